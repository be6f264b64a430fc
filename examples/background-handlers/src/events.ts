import { defineEvents } from '@inorder/core'
import { z } from 'zod'

const mail = { schema: z.object({ user: z.string() }), key: ({ user }: { user: string }) => user }

/** Events for background work. Work for one user is done in order. */
export const events = defineEvents({ 'mail.welcome': mail, 'mail.tips': mail }, { topic: 'mails' })
