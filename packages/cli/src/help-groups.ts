import { type Command, Help, type HelpConfiguration } from 'commander'

export const commandGroups: Readonly<Record<string, readonly string[]>> = {
  'Commands:': ['status', 'why', 'requeue', 'doctor', 'dashboard'],
  'Look closer:': ['events', 'event', 'blocked', 'failed', 'verify', 'tail', 'top', 'relays', 'audit'],
  'Change events:': ['discard', 'repair', 'replay', 'reschedule', 'pause', 'resume', 'erase', 'purge'],
  'Set up and run:': ['init', 'migrate', 'relay', 'health', 'ordering'],
}

/** The help of `inorder` itself: the commands in groups, and only then the options. */
export const groupedHelp: HelpConfiguration = {
  formatHelp(command, help) {
    if (command.parent !== null) return Help.prototype.formatHelp.call(help, command, help)
    const width = help.longestOptionTermLength(command, help)
    const all = help.visibleCommands(command)
    const grouped = Object.values(commandGroups).flat()
    const list = (title: string, commands: readonly Command[]): string[] =>
      help.formatItemList(
        title,
        commands.map((each) =>
          help.formatItem([each.name(), ...each.aliases()].join('|'), width, each.description(), help),
        ),
        help,
      )
    const options = help
      .visibleOptions(command)
      .map((each) => help.formatItem(each.flags, width, help.optionDescription(each), help))
    return [
      `Usage: ${help.commandUsage(command)}\n`,
      `${help.boxWrap(command.description(), help.helpWidth ?? 80)}\n`,
      ...Object.entries(commandGroups).flatMap(([title, names]) =>
        list(
          title,
          names.flatMap((name) => all.filter((each) => each.name() === name)),
        ),
      ),
      ...list(
        'Other commands:',
        all.filter((each) => !grouped.includes(each.name())),
      ),
      ...help.formatItemList('Options:', options, help),
    ].join('\n')
  },
}
