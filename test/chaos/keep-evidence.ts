import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Writes all evidence and the verdict into a new folder, one file each, and returns its path. */
export async function keepEvidence(evidence: object, verdict: { campaign: string; seed: number }): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), `inorder-chaos-${verdict.campaign}-${verdict.seed}-`))
  const files = Object.entries({ ...evidence, verdict })
  for (const [name, content] of files) {
    if (typeof content === 'object') await writeFile(join(folder, `${name}.json`), JSON.stringify(content, readable, 1))
  }
  return folder
}

function readable(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') return value.toString()
  if (value instanceof Map || value instanceof Set) return [...(value as Iterable<unknown>)]
  return value
}
