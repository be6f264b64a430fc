import { described } from './described-options.ts'
import { type Described, type Option, readOptions } from './read-options.ts'

const tableHead = '| Name | Default | Description |\n| --- | --- | --- |'

/** The whole page. The same sources always give the same text. */
export function optionsPage(): string {
  return `# Options

<!-- Written by npm run generate:reference -->

Most programs need only [createOutbox](#createoutbox), [the fields of an event](#fields-of-an-event), [outbox.relay](#outboxrelay),
[createConsumer](#createconsumer), and the options of their broker: [Kafka](#kafkapublisher), [SQS](#sqsfifopublisher),
[RabbitMQ](#rabbitmqpublisher) or [Redis](#redisstreamspublisher). Your editor shows the same descriptions when you point at an option.

Pass durations as a number of milliseconds, and sizes as a number of bytes. Where a table says "5 seconds", the value in code is
\`5000\`. If you pass an unknown option or an invalid value, the call throws [OPTIONS_INVALID](errors.md#options_invalid), which lists
the mistakes.

The tables use the following terms. [The glossary](glossary.md) has more.

- A **key** says what an event is about, such as one order. Events with the same topic and key stay in order.
- A **destination** is a topic, queue or stream at the broker, or the endpoint of a webhook.
- A **replica** is one running process of a consumer. All replicas share one **inbox**: the tables that store received events.
- A **dead letter** is an event that is no longer retried, until you **requeue** it. Its state is \`held\` if later events of its key
  wait for it, and \`failed\` if they continue.

${described.map(section).join('\n\n')}
`
}

function section(each: Described): string {
  const { title, text, usual = [] } = each
  const options = readOptions(each)
  const tables = [
    options.filter(({ name }) => usual.includes(name)),
    options.filter(({ name }) => !usual.includes(name)),
  ].flatMap((list) => (list.length === 0 ? [] : [tableHead, ...list.map(row)].join('\n')))
  return `## ${title}\n\n${text}\n\n${tables.join('\n\nYou will need the following options less often.\n\n')}`
}

function row({ name, type, required, default: stated, meaning }: Option): string {
  const choices = /^(readonly \(?)?(\| )?'/.test(type) ? (type.match(/'[^']+'/g) ?? []) : []
  const unnamed = choices.some((choice) => !meaning.includes(choice))
  const values = unnamed ? ` Possible values: ${choices.map((choice) => `\`${choice}\``).join(', ')}.` : ''
  const cells = [`\`${name}\``, required ? '**required**' : stated || 'none', `${meaning}${values}`]
  return `| ${cells.map(cell).join(' | ')} |`
}

function cell(text: string): string {
  return text.replaceAll('<', '&lt;').replaceAll('|', '\\|').replaceAll('\n', '<br><br>')
}
