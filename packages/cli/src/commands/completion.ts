import type { Command } from 'commander'
import type { LocalRunner } from '../command.ts'
import { type CommandNode, scriptOf, type Shell, shells, treeOf } from '../completion-script.ts'
import { CliError, exitCodes } from '../io.ts'
import type { LocalContext } from '../local-context.ts'

export function addCompletionCommand(program: Command, runner: LocalRunner): void {
  runner(
    program
      .command('completion')
      .description('print a script for tab completion; load it with `eval "$(inorder completion bash)"`')
      .argument('<shell>', `your shell: ${shells.join(', ')}`),
    (context, [shell = '']) => completion(context, shell, treeOf(program)),
  )
}

function completion({ io }: LocalContext, shell: string, tree: CommandNode): number {
  if (!isShell(shell))
    throw new CliError(
      `There is no completion script for '${shell}'. Use one of: ${shells.join(', ')}.`,
      exitCodes.usage,
    )
  io.stdout.write(scriptOf(shell, tree))
  return exitCodes.fine
}

function isShell(text: string): text is Shell {
  return (shells as readonly string[]).includes(text)
}
