import { expect, test } from 'vitest'
import { unannouncedErrors, unannouncedLosses } from './released-docs.ts'

const page = `## outbox.relay

| Name | Default | Description |
| --- | --- | --- |
| \`maxAttempts\` | 10, or 27 with \`httpPublisher\` | How often the relay tries. |

### purge

| Flag | Meaning | Default |
| --- | --- | --- |
| \`--max-rows <rows>\` | Deletes at most so many rows. | \`1000\` |

## FILTER_EMPTY
`

test.each([
  ['maxAttempts', 'attempts', 'outbox.relay: maxAttempts has gone', 'Rename `maxAttempts`.'],
  ['--max-rows', '--rows', 'purge: --max-rows has gone', 'Rename `--max-rows`.'],
  ['FILTER_EMPTY', 'NO_FILTER', 'FILTER_EMPTY: FILTER_EMPTY has gone', 'Rename `FILTER_EMPTY`.'],
  ['27', '28', 'the default of maxAttempts is no longer 10, or 27', '`maxAttempts` has a new default.'],
  ['1000', '500', 'the default of --max-rows is no longer `1000`', '`--max-rows` has a new default.'],
])('the guard reports that %s has become %s, until a changeset announces it', (before, after, loss, note) => {
  const today = page.replace(before, after)
  expect(unannouncedLosses(page, today, '')).toEqual([expect.stringContaining(loss)])
  expect(unannouncedLosses(page, today, note)).toEqual([])
})

test('a changeset that names an option for another reason does not announce its new default', () => {
  expect(unannouncedLosses(page, page.replace('27', '28'), '`maxAttempts` accepts a bigint.')).toHaveLength(1)
})

test('the guard accepts a new name and a new description', () => {
  const today = page.replace('How often the relay tries. |', 'The number of attempts. |\n| `jitter` | 1 | New. |')
  expect(unannouncedLosses(page, today, '')).toEqual([])
})

test('the guard reports an error of the compiler, until a changeset names what the error quotes', () => {
  const output = "a.ts(1,1): error TS2769: No overload matches this call.\n  'leaseMs' does not exist.\n"
  expect(unannouncedErrors(output, 'Rename `pollLimit`.')).toEqual([output])
  expect(unannouncedErrors(output, 'Rename `leaseMs`.')).toEqual([])
})
