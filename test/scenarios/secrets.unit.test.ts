import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'

/** Each has `hunter` in every part of its password. */
const addresses = [
  'postgres://shop:hunter2@localhost/shop',
  'postgres://shop:hunter@hunter/hunter#hunter hunter@localhost/shop',
  `postgres://shop:${'hunter'.repeat(20)}@localhost/shop`,
  'postgres://localhost/shop?password=hunter2',
  'shop:hunter2@localhost:5432/shop',
  `host=localhost password='hunter\\' hunter' dbname=shop`,
  'Host=localhost;Password=hunter hunter;Database=shop',
]

const entryPoints = [
  ...['', '/consumer', '/doctor', '/handlers', '/many', '/watch'].map((path) => `@inorder/core${path}`),
  ...['http', 'kafka', 'memory', 'rabbitmq', 'redis-streams', 'sqs-fifo'].map((name) => `@inorder/relay-${name}`),
  '../../packages/dashboard/src/index.ts',
  '../../packages/nestjs/src/index.ts',
  '@inorder/telemetry',
]

type Call = (argument: unknown) => unknown

/** The functions that take options or a client. None of them connects before it has checked them. */
async function factoriesOf(entryPoint: string): Promise<[string, Call][]> {
  const exported = (await import(entryPoint)) as Record<string, unknown>
  const ofNest = (exported.InorderModule ?? {}) as Record<string, Call>
  const methods = Object.getOwnPropertyNames(ofNest).filter((name) => name.startsWith('for'))
  return [
    ...methods.map((name): [string, Call] => [name, (argument) => ofNest[name]?.(argument)]),
    ...(Object.entries(exported) as [string, Call][]).filter(([name]) =>
      /^(create|define|from|find|diagnose|relayMany|overview)|^[a-z]\w+(Publisher|Receiver|Reader)$/.test(name),
    ),
  ]
}

/** What a logger prints of the error, with its problems and causes. */
async function refusalOf(call: Call, argument: unknown): Promise<string> {
  try {
    await call(argument)
    return ''
  } catch (error) {
    return inspect(error, { depth: 8 })
  }
}

describe.each(entryPoints)('an error of %s', (entryPoint) => {
  it('shows no password of an address that is given in place of the options, or of any option', async () => {
    const factories = await factoriesOf(entryPoint)
    expect(factories).not.toEqual([])
    const leaks = new Set<string>()
    for (const [name, call] of factories) {
      const [, listed = ''] = /the options are ([\w, ]+)/.exec(await refusalOf(call, { unknown: 1 })) ?? []
      for (const address of addresses) {
        const inOptions = listed.split(', ').map((option) => ({ [option]: address, unknown: 1 }))
        for (const argument of [address, { [address]: 1 }, ...inOptions]) {
          const [leak] = /.{0,80}hunter/.exec(await refusalOf(call, argument)) ?? []
          if (leak !== undefined) leaks.add(`${name}: ${leak}`)
        }
      }
    }
    expect([...leaks]).toEqual([])
  })
})
