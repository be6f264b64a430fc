import { OutboxError, type ReceiverContext } from '@inorder/core'
import { replyCode } from './failure.ts'
import { type Link, replyOf } from './link.ts'

type Claimant = Pick<ReceiverContext, 'name' | 'owner' | 'notice'>

/** Keeps two consumers out of one group, where each would get only some messages. */
export class GroupClaims {
  /** The claims that Redis refused, by group and stream. Each controller ends the notice about its claim. */
  readonly #refused = new Map<string, AbortController>()

  /**
   * Claims the group. Only two refusals become a notice instead of an error. A full Redis must still be read, because only
   * entries that were read can be trimmed. And a user who lacks only the commands for a claim can still read safely, as long as no
   * other consumer has the group.
   *
   * @throws OutboxError QUEUE_UNSAFE if the group has another owner.
   */
  async claim(link: Link, { name: group, owner = group, notice }: Claimant, stream: string): Promise<void> {
    const id = `${group} ${stream}`
    const outdated = this.#refused.get(id) ?? new AbortController()
    try {
      await claimGroup(link, group, owner, stream)
      this.#refused.delete(id)
      outdated.abort()
    } catch (cause) {
      const reply = replyOf(cause)
      const isFull = replyCode(reply) === 'OOM'
      if (!isFull && !/^(NOPERM|ERR unknown)/i.test(reply)) throw cause
      const what = `The consumer ${owner} cannot keep other consumers out of its group ${group}: ${reply.replace(/\.?$/, '.')}`
      const fix = isFull ? 'Raise maxmemory of Redis.' : 'Allow XINFO CONSUMERS and XGROUP CREATECONSUMER.'
      this.#refused.set(id, outdated)
      notice?.(what, `${fix} Until then the consumer receives, and keeps trying.`, outdated.signal)
    }
  }

  isRefused({ name: group }: Claimant, stream: string): boolean {
    return this.#refused.has(`${group} ${stream}`)
  }
}

/**
 * Records the owner of a group as an idle member.
 *
 * @throws OutboxError QUEUE_UNSAFE if the group has another owner.
 */
async function claimGroup(link: Link, group: string, owner: string, stream: string): Promise<void> {
  const prefix = 'inorder-owner:'
  const members = (await link.call('XINFO', ['CONSUMERS', stream, group])) as unknown[][]
  const owners = members.map(([, name]) => String(name)).filter((name) => name.startsWith(prefix))
  const other = owners.find((name) => name !== prefix + owner)
  if (other !== undefined)
    throw new OutboxError(
      'QUEUE_UNSAFE',
      `The group ${group} belongs to a consumer with another name, so each would get only some messages. Give this one its own group. If the other has stopped permanently, run XGROUP DELCONSUMER ${stream} ${JSON.stringify(group)} ${other}`,
    )
  if (owners.length > 0) return
  const created = await link.call('XGROUP', ['CREATECONSUMER', stream, group, prefix + owner])
  // Another consumer may have started at the same time.
  if (Number(created) === 1) await claimGroup(link, group, owner, stream)
}
