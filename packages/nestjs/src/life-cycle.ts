import { OutboxError, type Relay } from '@inorder/core'
import type { Consumer } from '@inorder/core/consumer'
import { Module, type Type } from '@nestjs/common'
import { ModulesContainer } from '@nestjs/core'

/** An outbox that a module has made. One that a test has overridden is never made. */
export interface OpenOutbox {
  readonly name: string | undefined
  readonly db: unknown
  relay: Relay | undefined
  /** Runs `work` with this transaction as the current one of the outbox. */
  adopt<T>(tx: unknown, work: () => Promise<T>): Promise<T>
  close(): Promise<void>
}

export interface OpenConsumer {
  readonly consumer: Consumer
  /** @throws OutboxError OPTIONS_INVALID for a mistake that shows only when all outboxes exist. */
  check(): void
}

/** All outboxes and consumers of an application. Relays and consumers start together and stop together. */
export interface LifeCycle {
  readonly outboxes: Map<symbol, OpenOutbox>
  /** By name. */
  readonly consumers: Map<string, OpenConsumer>
  reset(): void
  start(): Promise<void>
  stop(): Promise<void>
}

export const lifeCycleToken: symbol = Symbol('life cycle of InorderModule')

/* eslint-disable @typescript-eslint/no-extraneous-class -- Nest identifies a module by its class. */
class InorderFirstModule {}
class InorderLastModule {}
/* eslint-enable @typescript-eslint/no-extraneous-class */

/**
 * Nest has no hook after all modules, and none before them. It sorts modules by their internal `distance`, so these two
 * take both ends of that order. Nest 10 destroys modules in the order of their start, and later versions in the reverse
 * order. So both modules stop the relays, and the one that Nest destroys first does the work.
 */
export const lifeCycleModules: readonly Type[] = [InorderFirstModule, InorderLastModule]

Module({
  providers: [
    { provide: lifeCycleToken, inject: [ModulesContainer], useFactory: createLifeCycle },
    {
      provide: 'hooks of InorderFirstModule',
      inject: [lifeCycleToken],
      useFactory: (life: LifeCycle) => ({ onModuleInit: () => life.reset(), onModuleDestroy: () => life.stop() }),
    },
  ],
  exports: [lifeCycleToken],
})(InorderFirstModule)

Module({
  imports: [InorderFirstModule],
  providers: [
    {
      provide: 'hooks of InorderLastModule',
      inject: [lifeCycleToken],
      useFactory: (life: LifeCycle) => ({
        onApplicationBootstrap: () => life.start(),
        onModuleDestroy: () => life.stop(),
      }),
    },
  ],
})(InorderLastModule)

/** @throws OutboxError OPTIONS_INVALID if Nest lacks the internal that orders its modules. */
export function createLifeCycle(modules: ModulesContainer): LifeCycle {
  place(modules, InorderFirstModule, Infinity)
  place(modules, InorderLastModule, -Infinity)
  const outboxes = new Map<symbol, OpenOutbox>()
  const consumers = new Map<string, OpenConsumer>()
  let starting: Promise<void> | undefined
  let stopping: Promise<unknown> | undefined

  async function stop(): Promise<void> {
    await (stopping ??= Promise.all([
      ...[...consumers.values()].map(({ consumer }) => consumer.stop()),
      ...[...outboxes.values()].map((outbox) => outbox.close()),
    ]))
  }

  async function startAll(): Promise<void> {
    try {
      for (const consumer of consumers.values()) consumer.check()
      await Promise.all([
        ...[...outboxes.values()].map(async ({ relay }) => relay?.start()),
        ...[...consumers.values()].map(({ consumer }) => consumer.start()),
      ])
    } catch (error) {
      await stop()
      throw error
    }
  }

  return {
    outboxes,
    consumers,
    // A testing module can run several applications, one at a time.
    reset() {
      if (stopping !== undefined) starting = stopping = undefined
    },
    // An HTTP application that is closed during its start still runs the remaining hooks.
    async start() {
      if (stopping === undefined) await (starting ??= startAll())
    },
    stop,
  }
}

function place(modules: ModulesContainer, type: Type, distance: number): void {
  const found = [...modules.values()].find(({ metatype }) => metatype === type)
  if (typeof found?.distance !== 'number' || !Reflect.set(found, 'distance', distance))
    throw new OutboxError(
      'OPTIONS_INVALID',
      'InorderModule cannot start the relay after all other modules, because modules of this version of NestJS have no "distance" to set. Use NestJS 10, 11 or 12, or update @inorder/nestjs.',
    )
}
