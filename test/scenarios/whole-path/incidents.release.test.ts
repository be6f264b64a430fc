import { available } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Answers, askEverything, metricOf } from './answers.ts'
import { type Fact, type Incident, incidents } from './incidents.ts'
import { eventually, openPath, type PathFixture } from './path-fixture.ts'

type Source = keyof Answers

const inEach = (words: RegExp, ...sources: readonly Source[]): Partial<Record<Source, RegExp>> =>
  Object.fromEntries(sources.map((source) => [source, words]))

const verdicts = ['status', 'top', 'nowTab'] as const
const tabs = ['eventsTab', 'blockedTab', 'failuresTab', 'activityTab'] as const
const whys = ['whyKey', 'whyPaid', 'whyShipped', 'keyPage'] as const
const lists = ['blocked', 'failedGroups', 'failedList', 'events', 'relays', 'audit'] as const

/** The words with which each answer states a fact. They must appear if the fact is true, and only then. */
const statements: Readonly<Record<Fact, Partial<Record<Source, RegExp>>>> = {
  'the order waits': inEach(/^(?!.*handled by billing)/s, ...whys),
  'a handler has failed': inEach(
    /unknown currency|did not end within/,
    ...verdicts,
    ...whys,
    'blocked',
    'blockedTab',
    'logs',
  ),
  'a row is held': {
    ...inEach(/is held|Message #4 could not be read/, ...verdicts),
    ...inEach(/^ *#?4 .*held/m, 'failedList', 'events'),
    failedGroups: /^[\da-f]{12} +1 +1 /m,
    failuresTab: /In the inbox of billing(?!.*(has no failed|cannot be read))/s,
    doctor: /blocked by a held event|Message #4 could not be read/,
  },
  'a key is blocked': {
    ...inEach(/blocks its key|paused the key/, ...verdicts),
    blocked: /#4 +(held|retrying)|^paused:/m,
    blockedTab: /In the inbox of billing(?!.*(No key here is blocked|cannot be read))|an audit/s,
  },
  'the broker is down': inEach(/ECONNREFUSED/, ...verdicts, 'health', 'relays', 'doctor', 'logs'),
  'no relay runs': { ...inEach(/No relay is (running|alive)/, ...verdicts, 'health', 'doctor'), relays: /No relay/ },
  'no replica runs': inEach(/No replica (of the consumer )?(is|has)/, ...verdicts, 'relays', 'doctor'),
  'billing cannot be read': inEach(
    /billing:? (cannot|could not) be read|billing was not verified: .*Cannot reach/,
    ...verdicts,
    ...tabs,
    ...whys,
    ...lists,
    'doctor',
    'verify',
  ),
}

function expectAgreement(answers: Answers, { level, headline, detail = /./, why, facts }: Incident): void {
  for (const source of verdicts) expect(answers[source].text, source).toMatch(headline)
  for (const source of ['status', 'nowTab'] as const) expect(answers[source].text, source).toMatch(detail)
  for (const source of ['status', 'top'] as const)
    expect(/^(critical|warning|unknown|healthy) /m.exec(answers[source].text)?.[1]).toBe(
      level.replace('well', 'healthy'),
    )
  if (level !== 'well') for (const source of tabs) expect(answers[source].text, source).toMatch(headline)
  for (const source of whys) expect(answers[source].text, source).toMatch(why)
  expect(answers.verify.text.includes('billing: verified'), answers.verify.text).toBe(level === 'well')
  const contradictions = Object.entries(statements).flatMap(([fact, bySource]) =>
    Object.entries(bySource).flatMap(([source, words]) => {
      const { text } = answers[source as Source]
      return words.test(text) === facts.includes(fact as Fact) ? [] : `${source} is wrong about "${fact}":\n${text}`
    }),
  )
  expect(contradictions.join('\n\n')).toBe('')
}

/** Relays and replicas take the samples. Without a sample the figures must vanish, because old figures would say that all is well. */
function expectMetrics(scrape: string, { facts }: Incident): void {
  const count = (fact: Fact): number => Number(facts.includes(fact))
  const figuresOf = (schema: string): number[] =>
    [
      metricOf(scrape, 'outbox_relays_alive', schema),
      metricOf(scrape, 'outbox_events', schema, 'held'),
      metricOf(scrape, 'outbox_blocked_lanes', schema),
    ].filter((figure) => figure !== undefined)
  const isInboxSampled = !facts.includes('no replica runs') && !facts.includes('billing cannot be read')
  expect(figuresOf('outbox')).toEqual(facts.includes('no relay runs') ? [] : [1, 0, 0])
  expect(figuresOf('inbox_billing')).toEqual(
    isInboxSampled ? [1, count('a row is held'), count('a key is blocked')] : [],
  )
  expect(Math.sign(metricOf(scrape, 'outbox_breaker_open', 'outbox') ?? 0)).toBe(count('the broker is down'))
  expect(metricOf(scrape, 'outbox_handler_events_total', 'order.paid', 'failed') ?? 0).toBe(
    count('a handler has failed'),
  )
}

/** How the preview of each action shows that it has selected the events of the incident, and no others. */
const previews: Readonly<Record<string, RegExp>> = {
  ...Object.fromEntries(['requeue', 'reschedule', 'discard', 'replay'].map((name) => [name, /\b1 event\b/])),
  pause: /would be paused/,
  resume: /would be resumed/,
  repair: /\b2 events/,
}
const nameOf = (hint: string): string => hint.split(' ')[2] ?? ''
const isAction = (hint: string): boolean => nameOf(hint) in previews

describe.skipIf(!available('redis', { own: true })).each(incidents.map((each) => [each.name, each] as const))(
  'when %s',
  (_, incident) => {
    const { key = '2', level, headline, why, facts, action } = incident
    const disposal = new AsyncDisposableStack()
    let path: PathFixture
    let cure: Awaited<ReturnType<Incident['cause']>>
    let eventIds: string[]

    beforeAll(async () => {
      path = await openPath(disposal, incident.options)
      cure = await incident.cause(path)
      eventIds = await path.order(key)
      await eventually(async () => expect((await path.paste('npx @inorder/cli status')).stdout).toMatch(headline))
    })
    afterAll(() => disposal.disposeAsync())

    test('all commands, tabs and metrics agree', async () => {
      await path.freshReports()
      // Pages and metrics are each up to a few seconds old.
      await eventually(async () => expectAgreement(await askEverything(path, key, eventIds), incident))
      await eventually(async () => expectMetrics(await path.metrics.text(), incident))
      const probes = [
        await path.paste('npx @inorder/cli health --strict'),
        await path.paste('npx @inorder/cli health --strict --consumer billing'),
      ]
      expect(probes.some(({ code }) => code !== 0)).toBe(level === 'critical')
    })

    test('every suggested command works as printed, and concerns the right event', async () => {
      const { logs, ...others } = await askEverything(path, key, eventIds)
      const current = Object.values(others).flatMap((answer) => answer.hints)
      if (level === 'well') expect(current.filter(isAction)).toEqual([])
      const hints = new Set([...current, ...logs.hints])
      // This command needs a configured broker, and runs until it is stopped.
      hints.delete('npx @inorder/cli relay run')
      for (const hint of hints) {
        const ended = await path.paste(isAction(hint) ? `${hint} --dry-run` : hint)
        const seen = `${hint}\n${ended.stdout}${ended.stderr}`
        if (facts.includes('billing cannot be read') && ended.code === 3) continue
        // A line of the log cannot know which events will be overtaken by the time of its command.
        if (!current.includes(hint) && ended.stdout.includes('add --out-of-order')) continue
        expect(isAction(hint) ? [0] : [0, 1], seen).toContain(ended.code)
        expect(ended.stdout, seen).not.toBe('')
        if (isAction(hint)) expect(ended.stdout, seen).toMatch(previews[nameOf(hint)] ?? '')
        if (hint.startsWith('npx @inorder/cli why '))
          expect(ended.stdout, seen).toMatch(action === 'discard' ? /could not read this message/ : why)
      }
    })

    test('following the advice of status ends the incident, and the order takes effect once and in order', async () => {
      const actions = (await askEverything(path, key, eventIds)).status.hints.filter(isAction)
      expect(actions.map(nameOf)).toEqual(action === undefined ? [] : [action])
      await cure?.()
      for (const hint of actions) expect(await path.paste(`${hint} --yes`)).toMatchObject({ code: 0 })
      await eventually(async () => {
        expect(await path.effectsOf(key)).toEqual(['order.paid', 'order.shipped'])
        expect((await path.paste('npx @inorder/cli status')).stdout).toMatch(/^healthy /m)
      })
    })
  },
)
