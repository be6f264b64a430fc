import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

/** The built command: the compiler of the sources would double its memory. */
export const cli: string = fileURLToPath(new URL('../../packages/cli/dist/main.js', import.meta.url))
const reportMemory = "data:text/javascript,process.on('exit',()=>console.log(process.resourceUsage().maxRSS))"

/** Runs the command with `--json`, and returns its last answer with the time and the peak memory of the whole process. */
export async function inorder(
  url: string,
  ...args: string[]
): Promise<{ answer: unknown; seconds: number; megabytes: number }> {
  const began = performance.now()
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--import', reportMemory, cli, ...args, '--url', url, '--json'],
    { maxBuffer: 2 ** 26 },
  ).catch((error: unknown) => {
    // Exit code 1 reports a finding.
    if ((error as { code?: number }).code !== 1) throw error
    return error as { stdout: string }
  })
  const [answer = '', kibibytes] = stdout.trim().split('\n').slice(-2)
  return {
    answer: JSON.parse(answer),
    seconds: (performance.now() - began) / 1000,
    megabytes: (Number(kibibytes) * 1024) / 1e6,
  }
}
