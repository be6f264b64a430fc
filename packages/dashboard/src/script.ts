/**
 * Runs in the browser. It refreshes a live page, shows the age of the figures, and warns when they are out of date. It also
 * disables a button that was pressed. Every page works without it.
 *
 * A refresh changes only the nodes that differ. So the focus, a selection and typed text stay, and never delay a refresh.
 */
export const script = `
const [age, warning] = [document.getElementById('age'), document.getElementById('stale')]
const isLive = 'live' in document.body.dataset
let [title, ageMs, loadedAt, failure, isLoading] = [document.title, Number(age?.dataset.ms), Date.now(), '', false]

function patch(old, fresh) {
  if (old.nodeName !== fresh.nodeName) return old.replaceWith(fresh)
  if (old.nodeType !== Node.ELEMENT_NODE) return old.data === fresh.data || old.replaceWith(fresh)
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name)
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value)
  const [olds, freshes] = [[...old.childNodes], [...fresh.childNodes]]
  freshes.forEach((node, index) => (index < olds.length ? patch(olds[index], node) : old.append(node)))
  for (const node of olds.slice(freshes.length)) node.remove()
}

function span(ms) {
  const seconds = Math.round(ms / 1000)
  return seconds < 120 ? seconds + ' s' : seconds < 7200 ? Math.round(seconds / 60) + ' min' : Math.round(seconds / 3600) + ' h'
}

function show() {
  const sinceMs = Date.now() - loadedAt
  const isStale = failure !== '' || sinceMs > (isLive ? 15000 : 120000)
  const text = 'This page is out of date. ' + (isLive ? (failure || 'It has not been refreshed.') + ' It keeps trying.' : 'Reload it before you act.')
  if (!Number.isNaN(ageMs)) age.textContent = 'Figures are ' + span(ageMs + sinceMs) + ' old'
  if (isStale && warning.textContent !== text) warning.textContent = text
  warning.hidden = !isStale
  document.body.classList.toggle('stale', isStale)
  document.title = isStale ? title.replace(/^[^·]*/, 'Out of date ') : title
}

async function refresh() {
  if (document.hidden || isLoading) return
  isLoading = true
  try {
    const response = await fetch(location.href, { signal: AbortSignal.timeout(10000) })
    const fresh = new DOMParser().parseFromString(await response.text(), 'text/html')
    if (response.ok && 'live' in fresh.body.dataset) {
      patch(document.querySelector('main'), fresh.querySelector('main'))
      ;[title, ageMs, loadedAt, failure] = [fresh.title, Number(fresh.getElementById('age').dataset.ms), Date.now(), '']
    } else failure = 'The server answers ' + response.status + ': ' + (fresh.querySelector('h1')?.textContent.replace(/\\.?$/, '.') ?? 'not the dashboard.')
  } catch {
    failure = 'The dashboard does not answer.'
  }
  isLoading = false
  show()
}

if (isLive || age?.dataset.ms !== undefined) {
  show()
  setInterval(show, 1000)
}
if (isLive) {
  setTimeout(refresh, 1000)
  setInterval(refresh, 5000)
  document.addEventListener('visibilitychange', refresh)
}
addEventListener('submit', (event) => setTimeout(() => event.target.querySelectorAll('button').forEach((button) => (button.disabled = true))))
addEventListener('pageshow', () => document.querySelectorAll('button').forEach((button) => (button.disabled = false)))
`
