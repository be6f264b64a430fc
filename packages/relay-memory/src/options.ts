import { numberOption, type OptionRule, syncFunctionOption, textOption } from '@inorder/core/adapter'
import { longestTimerMs } from '@inorder/core/internal/kit'

const matchNames: ReadonlySet<string> = new Set(['key', 'topic', 'eventId'])

export const milliseconds: OptionRule = numberOption({ min: 0, max: longestTimerMs, integer: false })
export const destinationName: OptionRule = textOption({ maxBytes: 4096 })
export const times: OptionRule = numberOption({ min: 1, infinite: true })

export const messageBody: OptionRule = {
  check: (value) => (typeof value === 'string' || value instanceof Uint8Array ? undefined : 'must be text or bytes'),
}

/** Which events a fault affects. */
export const match: OptionRule = {
  check(value) {
    if (typeof value === 'function') return syncFunctionOption().check(value)
    const named =
      typeof value === 'object' && value !== null && Object.keys(value).every((name) => matchNames.has(name))
    return named ? undefined : 'must be a function or { key?, topic?, eventId? }'
  },
}
