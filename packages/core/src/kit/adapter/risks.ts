import { choiceOption, listOption, type OptionRule } from '../option-table.ts'

/** Unsafe settings of a broker that users can accept by name, each with what they give up. */
export type Risks<Name extends string> = Readonly<Record<Name, string>>

/** The rule for the option `accept` of a receiver. */
export function acceptOption(risks: Risks<string>): OptionRule {
  const names = listOption(choiceOption(...Object.keys(risks)))
  return { check: (value) => (Array.isArray(value) && value.length === 0 ? undefined : names.check(value)) }
}

/** The end of a QUEUE_UNSAFE message. */
export function acceptAdvice<Name extends string>(risks: Risks<Name>, found: readonly NoInfer<Name>[]): string {
  const names = [...new Set(found)]
  const [list, losses] = [names.map((name) => `'${name}'`), names.map((name) => risks[name])]
  return `If you cannot change that, give the receiver accept: [${list.join(', ')}]. Then ${losses.join(', and ')}.`
}
