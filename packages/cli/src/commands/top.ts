import { setTimeout as delay } from 'node:timers/promises'
import type { Command } from 'commander'
import type { Context, Own, Runner } from '../command.ts'
import { exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import { loadShortError } from '../short-error.ts'
import { parseInterval } from '../times.ts'
import { takeView, type View, viewLine, viewScreen } from '../top-view.ts'

export function addTopCommand(program: Command, runner: Runner): void {
  runner(
    program
      .command('top')
      .description('show live rates, the oldest event, blocked keys and relays until Ctrl-C')
      .option('--interval <ms>', 'time between two reads of the database', parseInterval, 2000)
      .option('--once', 'print the figures once, and exit', false),
    top,
  )
}

// The alternate screen of a terminal, which restores the original when it ends; and a hidden cursor.
const enter = '\u001b[?1049h\u001b[?25l'
const leave = '\u001b[?25h\u001b[?1049l'
const home = '\u001b[H'
const clearLine = '\u001b[K'
const clearBelow = '\u001b[J'

async function top(context: Context, _: readonly string[], own: Own): Promise<number> {
  const { io, output } = context
  const { interval, once } = own as { interval: number; once: boolean }
  const screen = io.stdout.isTTY === true && !output.json && !once
  const shortError = await loadShortError()
  const terms = await context.terms()
  const show = (view: View): void => {
    output.object(view)
    if (output.json) return
    if (screen) {
      const lines = viewScreen(view, terms, shortError).map((line) => `${line}${clearLine}`)
      io.stdout.write(`${home}${lines.join('\n')}\n${clearBelow}`)
    } else if (once) for (const line of viewScreen(view, terms, shortError)) output.line(line)
    else output.line(viewLine(view, terms))
  }
  if (once) {
    show(await takeView(context))
    return exitCodes.fine
  }
  // Also restores the terminal when a second Ctrl-C ends the process immediately.
  const restore = (): void => void io.stdout.write(leave)
  if (screen) {
    io.stdout.write(enter)
    process.once('exit', restore)
  }
  try {
    await watch(context, interval, show)
  } finally {
    if (screen) {
      process.off('exit', restore)
      restore()
    }
  }
  return exitCodes.fine
}

/** An unreachable database is reported in place of the numbers, and queried again; the first sample must succeed. */
async function watch(context: Context, interval: number, show: (view: View) => void): Promise<void> {
  const { signal } = context.io
  let seen: View | undefined
  while (!signal.aborted) {
    try {
      seen = await takeView(context)
    } catch (error) {
      if (seen === undefined) throw error
      seen = { ...seen, trouble: messageOf(error) }
    }
    show(seen)
    await delay(interval, undefined, { signal }).catch(() => undefined)
  }
}
