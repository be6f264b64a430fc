import { contract } from '../../../examples/orders/src/contract.ts'

/** Whether these waits, in seconds and one for each failure, are between half and all of the agreed backoff. */
export function isBackoff(waits: readonly number[]): boolean {
  return waits.every((seconds, index) => {
    const longest = Math.min(contract.longestBackoffMs, contract.firstBackoffMs * 2 ** index) / 1000
    return seconds <= longest && seconds >= longest / 2
  })
}
