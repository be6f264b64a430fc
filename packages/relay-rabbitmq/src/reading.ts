import { orAbort } from '@inorder/core/adapter'
import type { Channel, ChannelModel } from 'amqplib'
import { atFirstServer, type ConnectionSettings } from './connection.ts'

/** A channel to read from. `ended` aborts with it or with its connection, with the reason. */
export interface Reading {
  readonly model: ChannelModel
  readonly channel: Channel
  readonly ended: AbortSignal
  readonly signal: AbortSignal
}

export async function openReading(settings: ConnectionSettings, signal: AbortSignal): Promise<Reading> {
  return atFirstServer(settings, [signal], async (model, signals) => {
    const over = new AbortController()
    let reason: unknown
    const remember = (error: unknown): void => void (reason ??= error)
    const end = (error: unknown): void => over.abort(reason ?? error ?? new Error('RabbitMQ closed the connection'))
    model.on('error', remember)
    model.on('close', end)
    const channel = await orAbort(model.createChannel(), ...signals)
    channel.on('error', remember)
    channel.on('close', end)
    return { model, channel, ended: over.signal, signal }
  })
}

/** The answer to a request, or the reason why the channel ended. */
export async function ask<T>({ signal, ended }: Reading, request: PromiseLike<T>): Promise<T> {
  try {
    return await orAbort(Promise.resolve(request), signal, ended)
  } catch (error) {
    throw ended.aborted ? ended.reason : error
  }
}
