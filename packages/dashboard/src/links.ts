import type { EventFacts } from '@inorder/core'
import { type Html, html, given } from './html.ts'

/** Where a page is, relative to the requested page. `folder` leads to the pages of another place. */
export function address(
  page: 'event' | 'events' | 'key' | 'action' | 'activity' | 'search',
  fields: Readonly<Record<string, string>>,
  folder = '',
): string {
  return `${folder}${page}?${new URLSearchParams(fields).toString()}`
}

export function eventLink({ id }: Pick<EventFacts, 'id'>, folder: string, text = `#${id}`): Html {
  return html`<a href="${address('event', { id }, folder)}">${text}</a>`
}

export function keyLink(topic: string, key: string | null): Html {
  if (key === null) return html`<small>${given(topic)}, no key</small>`
  return html`<a${key.length > 40 && html` class="long"`} href="${address('key', { topic, key })}">${given(key)}</a> <small class="topic">${given(topic)}</small>`
}

/** A link to the page that says what an action is going to do, and asks. */
export function actionLink(text: string, fields: Readonly<Record<string, string>>, folder = ''): Html {
  return html`<a class="button" href="${address('action', fields, folder)}">${text}</a>`
}
