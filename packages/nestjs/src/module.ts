import { type EventSchemas, OutboxError, type RelayOptions } from '@inorder/core'
import { within } from '@inorder/core/adapter'
import {
  type DynamicModule,
  type FactoryProvider,
  type InjectionToken,
  Logger,
  type ModuleMetadata,
  Scope,
} from '@nestjs/common'
import { ModuleRef, ModulesContainer } from '@nestjs/core'
import { consumerToken, openConsumer, refusal, type UnnamedConsumerOptions } from './consumer.ts'
import { refuseCycle } from './dependency-cycle.ts'
import { type LifeCycle, lifeCycleModules, lifeCycleToken } from './life-cycle.ts'
import { withNestLogger } from './logger.ts'
import {
  checkConsumerOptions,
  checkFactoryOptions,
  type InorderConsumerOptions,
  type InorderModuleOptions,
} from './options.ts'
import { type InorderOutbox, openOutbox, outboxToken } from './outbox.ts'

/** How Nest makes options from other providers. */
export interface InorderFactory<Options> extends Pick<ModuleMetadata, 'imports'> {
  /** Tells several outboxes apart. Default: none, and `InorderOutbox` is injected by its class. */
  readonly name?: string
  readonly inject?: FactoryProvider['inject']
  readonly useFactory: FactoryProvider<Options>['useFactory']
  /** How long `useFactory` may take, in ms. Default: 600,000, because it may run migrations. Then the start fails. */
  readonly timeoutMs?: number
}

export type InorderModuleAsyncOptions<Db = unknown> = InorderFactory<InorderModuleOptions<Db>>

/** Makes an outbox injectable in the whole application, and runs its relay and consumers as long as the application runs. */
// Nest identifies a module by its class.
// eslint-disable-next-line @typescript-eslint/no-extraneous-class
export class InorderModule {
  static forRoot<Db>({ name, ...options }: InorderModuleOptions<Db> & { readonly name?: string }): DynamicModule {
    return InorderModule.forRootAsync({ ...(name === undefined ? {} : { name }), useFactory: () => options })
  }

  static forRootAsync<Db>(factory: InorderModuleAsyncOptions<Db>): DynamicModule {
    const make = withDeadline('InorderModule.forRootAsync', factory)
    const token = outboxToken(factory.name)
    const id = Symbol('outbox of InorderModule')
    const inputs = 'inject of forRootAsync'
    return {
      module: InorderModule,
      global: true,
      imports: [...(factory.imports ?? []), ...lifeCycleModules],
      providers: [
        // Only a warning: an outbox for each request can still write events.
        checks(id, token, outboxCycle, (problem) => new Logger('InorderModule').warn(problem)),
        // Without this step Nest reports the shortest cycle first, and advises forwardRef, which does not help.
        { provide: inputs, inject: factory.inject ?? [], useFactory: (...injected: unknown[]) => injected },
        // The factory runs here, so a test that overrides this provider needs no database.
        {
          provide: token,
          inject: [lifeCycleToken, inputs],
          async useFactory({ outboxes }: LifeCycle, injected: unknown[]) {
            const { open, injectable } = openOutbox(factory.name, await make(injected))
            outboxes.set(id, open)
            return injectable
          },
        },
      ],
      exports: [token],
    }
  }

  /**
   * Adds the relay to an outbox that has none. `useFactory` returns the options of the relay. It may inject services that
   * use `InorderOutbox` or `@Transactional()`, which the factory of `forRootAsync` cannot.
   */
  static forRelay(factory: InorderFactory<RelayOptions>): DynamicModule {
    const make = withDeadline('InorderModule.forRelay', factory)
    const token = Symbol('relay of InorderModule')
    return {
      module: InorderModule,
      imports: [...(factory.imports ?? []), ...lifeCycleModules],
      providers: [
        {
          provide: Symbol('scope of the relay'),
          inject: [ModuleRef],
          useFactory: (module: ModuleRef) => ifPerRequest(module, token, refuse),
        },
        {
          provide: token,
          inject: [lifeCycleToken, outboxToken(factory.name), ...(factory.inject ?? [])],
          async useFactory({ outboxes }: LifeCycle, outbox: InorderOutbox, ...injected: unknown[]) {
            const open = [...outboxes.values()].find(({ name }) => name === factory.name)
            // A test has overridden the outbox.
            if (open === undefined) return {}
            const options = await make(injected)
            if (open.relay !== undefined)
              throw new OutboxError(
                'OPTIONS_INVALID',
                'InorderModule.forRelay: the outbox already has a relay. Keep either the option relay or one forRelay.',
              )
            open.relay = outbox.core.relay(withNestLogger(options, outbox.core))
            return {}
          },
        },
      ],
    }
  }

  /**
   * Runs a consumer as long as the application runs, and makes it injectable everywhere as `consumerToken(name)`. `useFactory`
   * returns the options of `createConsumer`, and may inject any singleton. `InorderOutbox` and `@Transactional()` join the
   * transaction of a handler. The application needs no outbox.
   */
  static forConsumer<Tx, Db, Given extends Tx = Tx, Schemas extends EventSchemas = never>(
    factory: InorderConsumerOptions & InorderFactory<UnnamedConsumerOptions<Tx, Db, Given, Schemas>>,
  ): DynamicModule {
    checkConsumerOptions(factory)
    const { name } = factory
    const make = withDeadline(`InorderModule.forConsumer ${name}`, factory)
    const token = consumerToken(name)
    const inputs = 'inject of forConsumer'
    return {
      module: InorderModule,
      global: true,
      imports: [...(factory.imports ?? []), ...lifeCycleModules],
      providers: [
        checks(Symbol('consumer of InorderModule'), token, consumerCycle, refuse),
        { provide: inputs, inject: factory.inject ?? [], useFactory: (...injected: unknown[]) => injected },
        {
          provide: token,
          inject: [lifeCycleToken, inputs],
          async useFactory({ outboxes, consumers }: LifeCycle, injected: unknown[]) {
            const options = (await make(injected)) as unknown as UnnamedConsumerOptions<unknown, unknown>
            if (consumers.has(name)) throw refusal(name, 'another consumer has this name. Rename one of them.')
            const { open, injectable } = openConsumer(factory, options, () => [...outboxes.values()])
            consumers.set(name, open)
            if (factory.migrate === true) await injectable.migrate()
            return injectable
          },
        },
      ],
      exports: [token],
    }
  }
}

function checks(
  id: symbol,
  token: InjectionToken,
  cycle: (path: string) => string,
  report: (problem: string) => void,
): FactoryProvider {
  function useFactory(module: ModuleRef): object {
    // Nest would need longer to inject the container than to find the cycle itself, and then advises forwardRef, which does not help.
    refuseCycle(module.get(ModulesContainer, { strict: false }), id, token, cycle)
    return ifPerRequest(module, token, report)
  }
  return { provide: id, inject: [ModuleRef], useFactory }
}

function outboxCycle(path: string): string {
  return `InorderModule.forRootAsync injects a provider that needs the outbox: ${path}. Move the relay and the services of its handlers to InorderModule.forRelay({ imports, inject, useFactory }).`
}

function consumerCycle(path: string): string {
  return `InorderModule.forConsumer injects a provider that needs the consumer: ${path}. Inject the consumer into a provider that its handlers do not use.`
}

function refuse(problem: string): never {
  throw new OutboxError('OPTIONS_INVALID', problem)
}

/** Nest calls no hook of a provider that injects a request-scoped one, and does not report that. */
function ifPerRequest(module: ModuleRef, token: InjectionToken, report: (problem: string) => void): object {
  return {
    onModuleInit() {
      if (module.introspect(token as symbol).scope === Scope.REQUEST)
        report(
          'A factory of InorderModule injects a request-scoped provider, so its relay or consumer cannot start. Inject singletons.',
        )
    },
  }
}

function withDeadline<Options>(
  owner: string,
  { useFactory, timeoutMs = 600_000 }: InorderFactory<Options>,
): (injected: readonly unknown[]) => Promise<Options> {
  checkFactoryOptions(owner, { useFactory, timeoutMs })
  return async (injected) => {
    const answer = await within(useFactory(...injected), timeoutMs)
    const late = `${owner}: useFactory did not end within ${String(timeoutMs)} ms. Check what it waits for, or raise timeoutMs.`
    return answer === undefined ? refuse(late) : answer.value
  }
}
