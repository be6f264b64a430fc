import { type Benchmark, wanted } from './benchmark.ts'
import { rounded } from './figure.ts'
import { startBenchmarkServer } from './server.ts'
import { type Case, walOfALife } from './wal/life.ts'

const sizes = { '500 B': 500, '5 KB': 5000 }

const cases: Readonly<Record<string, Case>> = {
  'outbox with its defaults': { table: 'outbox' },
  'outbox that keeps no rows': { table: 'outbox', keepsNoRows: true },
  'outbox with wal_compression': { table: 'outbox', compressesWal: true },
  'outbox with random ids': { table: 'outbox', hasRandomIds: true },
  inbox: { table: 'inbox' },
}

/** The benchmark starts each vacuum and each checkpoint itself. `fsync` would only add time, because the bytes are the same. */
const settings = { autovacuum: 'off', checkpoint_timeout: '1d', max_wal_size: '4GB', fsync: 'off' }

export const wal: Benchmark = {
  name: 'wal',
  about: 'the bytes of WAL for the whole life of an event, from its insert to the vacuum after its purge',
  parts: () => Object.keys(cases),
  async run({ rows: eventsOfAStep = 100, only, say }) {
    await using server = await startBenchmarkServer(settings)
    const results = []
    for (const [name, given] of Object.entries(cases).filter(([part]) => wanted(only, part))) {
      const figures = []
      for (const [size, payloadBytes] of Object.entries(sizes)) {
        say(`${name}, ${size}`)
        const value = await walOfALife(server, given, { payloadBytes, eventsOfAStep })
        figures.push({ name: `${name}, ${size}`, value, unit: 'bytes' })
      }
      results.push({ name, figures })
    }
    const table = {
      title: 'Bytes of WAL for the whole life of an event, by the size of its payload',
      head: ['', ...Object.keys(sizes)],
      rows: results.map(({ name, figures }) => [name, ...figures.map(({ value }) => rounded(value))]),
    }
    return {
      tables: [table],
      figures: results.flatMap(({ figures }) => figures),
      environment: server.environment,
      broken: [],
    }
  },
}
