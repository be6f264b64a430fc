import { wireNames } from '@inorder/core/internal/kit'

export interface Content {
  readonly body: string
  readonly attributes: Readonly<Record<string, string>>
}

interface Notification {
  readonly Type?: unknown
  readonly TopicArn?: unknown
  readonly Message?: unknown
  readonly MessageAttributes?: Readonly<Record<string, { readonly Value: string }>>
}

/** Without raw delivery, SNS puts a message and its attributes into a JSON body. Any other message stays as it is. */
export function unwrapped(content: Content): Content {
  // The payload of an event may itself be a notification.
  if (wireNames.eventId in content.attributes || !content.body.includes('"TopicArn"')) return content
  try {
    const { Type, TopicArn, Message: body, MessageAttributes = {} } = JSON.parse(content.body) as Notification
    if (Type !== 'Notification' || typeof TopicArn !== 'string' || typeof body !== 'string') return content
    return {
      body,
      attributes: Object.fromEntries(Object.entries(MessageAttributes).map(([name, { Value }]) => [name, Value])),
    }
  } catch {
    return content
  }
}
