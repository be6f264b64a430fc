import { listOption, numberOption, optionProblems, type OptionRule, textOption } from '../../kit/option-table.ts'

/** The retention of a relay without `retainPublishedMs`, and of a purge for topics without a wish: 7 days. */
export const defaultRetainMs = 604_800_000

/** A hundred years: safe for a timestamp minus an interval. */
const longestRetainMs = 3_153_600_000_000

/** The options of a relay that say which events it keeps, and for how long. */
export interface RelayRetention {
  readonly group?: string | undefined
  readonly topics?: readonly string[] | undefined
  readonly retainPublishedMs?: number | undefined
}

/** How long a relay group wants to keep the published events of a topic. */
export interface Wish {
  readonly group: string
  /** Null stands for all topics. */
  readonly topic: string | null
  readonly retainMs: number
  /** False for the default of a relay that asked for nothing. */
  readonly isExplicit: boolean
  /** A row of `retentions`, the heartbeat of a live relay, or options that the caller knows. */
  readonly origin: 'stored' | 'live' | 'options'
}

/** The retention that is in force for a topic. */
export interface Rule {
  /** Null stands for every topic without its own rule. */
  readonly topic: string | null
  readonly retainMs: number
  /** The wish that won. Undefined when the caller's retention or the default applies. */
  readonly wish: Wish | undefined
  /** The shorter wishes of other groups. */
  readonly overridden: readonly Wish[]
}

/** What an operator asks of a purge. */
export interface Request {
  readonly retainPublishedMs?: number | undefined
  readonly force?: boolean | undefined
}

/** The topics that share a retention, so that one scan serves them. */
export interface PurgeScope {
  readonly retainMs: number
  /** Whether the scope has every topic but `topics`. */
  readonly isExcept: boolean
  readonly topics: readonly string[]
}

export function retainOption(): OptionRule {
  return numberOption({ min: 0, max: longestRetainMs, integer: false, infinite: true })
}

/** Checks `RelayRetention`, and ignores the other options of a relay. */
export function retentionOptions(): OptionRule {
  const name = textOption({ maxBytes: 255 })
  return {
    check(value) {
      if (typeof value !== 'object' || value === null) return 'must be the options of a relay'
      const { group, topics, retainPublishedMs }: RelayRetention = value
      const table = { group: name, topics: listOption(name), retainPublishedMs: retainOption() }
      const [problem] = optionProblems({ group, topics, retainPublishedMs }, table)
      return problem && `is wrong: ${problem.path} ${problem.message}`
    },
  }
}

/** The wishes of options that set a retention. */
export function explicitWishesOf(options: RelayRetention = {}): Wish[] {
  return wishesOf(options).filter(({ isExplicit }) => isExplicit)
}

export function wishesOf({ group = 'default', topics, retainPublishedMs }: RelayRetention): Wish[] {
  const [retainMs, isExplicit] = [retainPublishedMs ?? defaultRetainMs, retainPublishedMs !== undefined]
  return (topics ?? [null]).map((topic) => ({ group, topic, retainMs, isExplicit, origin: 'options' }))
}

/**
 * Decides the retention of every topic. Everything that deletes published events, or judges their age, asks here.
 *
 * - The longest wish wins, also that of a stopped group.
 * - Among the stored wishes of one group, an explicit one for the topic replaces that for all topics.
 * - Without a `request`, topics without a wish get no rule: relays leave them alone. With one they get its retention,
 *   or the default.
 * - The retention of a request replaces defaults and shorter wishes. With `force` it replaces every wish.
 */
export function decideRules(wishes: readonly Wish[], request?: Request): Rule[] {
  const given = request?.retainPublishedMs
  const named = [...new Set(wishes.flatMap(({ topic }) => topic ?? []))].sort()
  return [...named, null].flatMap((topic): Rule[] => {
    const covering = wishesFor(wishes, topic)
    const binding = covering.filter(
      ({ isExplicit, retainMs }) => given === undefined || (request?.force !== true && isExplicit && retainMs > given),
    )
    const [wish] = binding
    if (wish === undefined)
      return request === undefined ? [] : [{ topic, retainMs: given ?? defaultRetainMs, wish, overridden: [] }]
    const longestOfGroups = covering.filter((each) => each === covering.find(({ group }) => group === each.group))
    const overridden = longestOfGroups.filter(({ retainMs }) => retainMs < wish.retainMs)
    return [{ topic, retainMs: wish.retainMs, wish, overridden }]
  })
}

/** The longest first, and among equals the explicit ones. */
function wishesFor(wishes: readonly Wish[], topic: string | null): Wish[] {
  const own = wishes.filter((wish) => wish.topic === topic)
  const isReplaced = ({ origin, group }: Wish): boolean =>
    origin === 'stored' && own.some((wish) => wish.origin === 'stored' && wish.group === group && wish.isExplicit)
  const general = topic === null ? [] : wishes.filter((wish) => wish.topic === null && !isReplaced(wish))
  return [...own, ...general].sort((a, b) =>
    a.retainMs === b.retainMs ? Number(b.isExplicit) - Number(a.isExplicit) : b.retainMs - a.retainMs,
  )
}

/** One scope for each retention that ends, the longest first: its events are then not in the way of the next scan. */
export function scopesOf(rules: readonly Rule[]): PurgeScope[] {
  const retentions = [...new Set(rules.map(({ retainMs }) => retainMs))].filter((ms) => ms < Infinity)
  return retentions
    .sort((a, b) => b - a)
    .map((retainMs) => {
      const isExcept = rules.some((rule) => rule.topic === null && rule.retainMs === retainMs)
      const listed = rules.filter((rule) => (rule.retainMs === retainMs) !== isExcept)
      return { retainMs, isExcept, topics: listed.flatMap(({ topic }) => topic ?? []) }
    })
}
