/**
 * The slot of the lane of a text: the top byte of PostgreSQL's `hashtextextended(text, 0)`, which is Bob Jenkins's lookup3.
 *
 * Only for hints, because a writer may not read the column `lane`. It is wrong for a big-endian server, and for letters
 * beyond ASCII in a database that is not UTF8.
 */
export function slotOfText(text: string): number {
  const length = Buffer.byteLength(text)
  const wholeBlocks = length - (length % 12)
  const bytes = Buffer.alloc(wholeBlocks + 12)
  bytes.write(text)
  const state = new Int32Array(3).fill(0x9e3779b9 + length + 3923095)
  const word = (index: number): number => state[index % 3] ?? 0
  for (let at = 0; at < wholeBlocks; at += 12) {
    for (const index of [0, 1, 2]) state[index] = word(index) + bytes.readInt32LE(at + 4 * index)
    for (const [step, bits] of mixRotations.entries()) {
      state[step % 3] = (word(step) - word(step + 2)) ^ rotate(word(step + 2), bits)
      state[(step + 2) % 3] = word(step + 2) + word(step + 1)
    }
  }
  // The lowest byte of the last word stays empty.
  for (const index of [0, 1, 2])
    state[index] = word(index) + (bytes.readInt32LE(wholeBlocks + 4 * index) << (index === 2 ? 8 : 0))
  for (const [step, bits] of finalRotations.entries())
    state[(step + 2) % 3] = (word(step + 2) ^ word(step + 1)) - rotate(word(step + 1), bits)
  return (word(1) >> 24) + 128
}

const mixRotations = [4, 6, 8, 16, 19, 4]
const finalRotations = [14, 11, 25, 16, 4, 14, 24]

function rotate(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits))
}
