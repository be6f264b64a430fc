import { startPgpool, startPostgres, startProxy, startStandby } from '@inorder/harness'
import pg from 'pg'

interface Tables {
  /** SQL that runs before the standby is copied. */
  readonly onBoth?: string
  /** SQL whose result never reaches the standby. */
  readonly onPrimary?: string
}

/** Starts a database behind Pgpool-II. Its standby never catches up, so a test fails if it depends on a read there. */
export async function startLaggingPgpool(
  open: AsyncDisposableStack,
  { onBoth = '', onPrimary = '' }: Tables,
): Promise<{ url: string; direct: string }> {
  const primary = open.use(await startPostgres())
  const direct = await primary.createDatabase('shop')
  async function run(sql: string): Promise<void> {
    const owner = new pg.Pool({ connectionString: direct })
    await owner.query(sql).finally(() => owner.end())
  }
  await run(onBoth)
  const link = open.use(await startProxy(primary.port))
  const standby = open.use(await startStandby(primary, { via: link.port }))
  link.freeze()
  await run(onPrimary)
  const { port } = open.use(await startPgpool({ primary: primary.port, standby: standby.port }))
  return { direct, url: Object.assign(new URL(direct), { port: String(port) }).href }
}
