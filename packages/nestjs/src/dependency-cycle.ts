import { OutboxError } from '@inorder/core'
import type { InjectionToken } from '@nestjs/common'
import type { ModulesContainer } from '@nestjs/core'

type NestModule = NonNullable<ReturnType<ModulesContainer['get']>>
type Provider = NonNullable<ReturnType<NestModule['providers']['get']>>

/**
 * Refuses an outbox or a consumer whose factory injects something that needs it. Nest reports a cycle of two providers, and
 * waits forever in a longer one.
 *
 * @param marker a token that only the module of `token` provides.
 * @param describe makes the message from the providers of the cycle.
 * @throws OutboxError OPTIONS_INVALID
 */
export function refuseCycle(
  modules: ModulesContainer,
  marker: symbol,
  token: InjectionToken,
  describe: (path: string) => string,
): void {
  const home = [...modules.values()].find(({ providers }) => providers.has(marker))
  const made = home?.providers.get(token)
  if (home === undefined || made === undefined)
    throw new OutboxError(
      'OPTIONS_INVALID',
      'InorderModule cannot read the providers of this version of NestJS. Use NestJS 10, 11 or 12, or update @inorder/nestjs.',
    )
  const seen = new Set<Provider>()

  function visit(module: NestModule, provider: Provider, path: readonly string[]): void {
    seen.add(provider)
    for (const needed of dependenciesOf(provider)) {
      const owner = module.providers.has(needed) ? module : exporterOf(needed, module.imports)
      const next = owner?.providers.get(needed)
      if (owner === undefined || next === undefined) continue
      const longer = [...path, String(next.name)]
      if (next === made) throw new OutboxError('OPTIONS_INVALID', describe(longer.join(' -> ')))
      if (!seen.has(next)) visit(owner, next, longer)
    }
  }

  visit(home, made, [String(made.name)])
}

/** A `forwardRef` is in the result as an object that names no provider. That is right: Nest does not wait for it. */
function dependenciesOf({ inject, metatype }: Provider): InjectionToken[] {
  if (Array.isArray(inject)) return inject.map((each) => (typeof each === 'object' ? each.token : each))
  if (typeof metatype !== 'function') return []
  const listed = <T>(key: string): T[] => (Reflect.getMetadata(key, metatype) as T[] | undefined) ?? []
  const parameters = [...listed<InjectionToken>('design:paramtypes')]
  for (const { index, param } of listed<{ index: number; param: InjectionToken }>('self:paramtypes'))
    parameters[index] = param
  return [...parameters, ...listed<{ type: InjectionToken }>('self:properties_metadata').map(({ type }) => type)]
}

/** Nest counts global modules among the imports of every module. */
function exporterOf(token: InjectionToken, imports: Iterable<NestModule>): NestModule | undefined {
  const visible = new Set(imports)
  for (const module of visible) {
    if (module.exports.has(token) && module.providers.has(token)) return module
    for (const inner of module.imports) if (module.exports.has(inner.metatype)) visible.add(inner)
  }
  return undefined
}
