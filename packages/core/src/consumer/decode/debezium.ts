import { isUtf8 } from 'node:buffer'
import { type DecodedMessage, type ForeignMessage, headerIn } from './decoder.ts'
import { membersOf, unquoted } from './json-members.ts'

/** The router sends the column `type` only with `table.fields.additional.placement`, usually under one of these names. */
const typeNames = ['eventtype', 'type']

/** Reads a message of Debezium's outbox event router. A payload that is not text stays as it is. */
export function decodeDebezium(message: ForeignMessage): DecodedMessage {
  const { body, text } = message
  // On RabbitMQ the key travels as the routing key, if at all. A coarser one still keeps the order.
  const key = message.key ?? headerIn(message, 'routingkey')
  const id = headerIn(message, 'id')
  if (id === undefined) throw new Error("Not a message of Debezium's outbox router: the header id is missing")
  const value = converted(text)
  const members = membersOf(value)
  const inEnvelope = members.has('payload') ? members.get('eventType') : undefined
  const type = typeNames.map((name) => headerIn(message, name)).find(Boolean) ?? inEnvelope
  // An envelope with more fields stays whole, or a handler would not get them.
  const payload = inEnvelope !== undefined && members.size === 2 ? members.get('payload') : undefined
  const plain = (json: string): string => unquoted(converted(json))
  return {
    id: plain(id),
    key: key === undefined ? null : plain(key),
    type: type === undefined ? null : plain(type),
    ...(body !== null && isUtf8(body) && { payload: unquoted(payload ?? value) }),
  }
}

/** With `schemas.enable`, the JSON converter wraps every key and value. */
function converted(json: string): string {
  const members = membersOf(json)
  const isWrapped = members.size === 2 && membersOf(members.get('schema') ?? '').has('optional')
  return (isWrapped ? members.get('payload') : undefined) ?? json
}
