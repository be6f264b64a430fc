import { runCommand } from '@inorder/harness'

/** Commits all files of a folder. If it has no repository, it gets one with the branch `main`. */
export async function commitAll(cwd: string): Promise<void> {
  for (const args of [
    ['init', '--quiet', '--initial-branch=main'],
    ['config', 'user.name', 'A test'],
    ['config', 'user.email', 'test@localhost'],
    ['add', '--all'],
    ['commit', '--quiet', '--allow-empty', '--message=Add all files'],
  ])
    await runCommand('git', args, { cwd })
}
