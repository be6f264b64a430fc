import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { available } from '@inorder/harness'
import { expect, test } from 'vitest'
import { openEmptyProject } from './readme-install.ts'

test.skipIf(!available('redis', { own: true }))(
  'Yarn 1 installs the tarballs as pack says, and asks no registry for a package of Inorder',
  { timeout: 900_000 },
  async () => {
    const asked: unknown[] = []
    await using registry = createServer(({ url }, response) => {
      asked.push(url)
      response.writeHead(404).end('{}')
    }).listen(0, '127.0.0.1')
    await once(registry, 'listening')
    await using project = await openEmptyProject()
    const address = `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`
    await writeFile(join(project.folder, '.npmrc'), `@inorder:registry=${address}\n`)
    // Yarn has its own default registry, so it gets the registry that npm uses on this machine.
    const withYarn = (commands: string): Promise<string> =>
      project.type(
        `export YARN_REGISTRY="$(npm config get registry)" YARN_CACHE_FOLDER=../cache\nyarn() { npx --yes yarn@1.22.22 "$@"; }\n${commands}`,
      )

    const advice = await project.type(project.block('git clone').replace(/^npm install .*/m, ''))
    const entries = JSON.parse(/^\{$.*?^\}$/ms.exec(advice)?.[0] ?? '') as object
    await writeFile(join(project.folder, 'package.json'), JSON.stringify({ private: true, ...entries }))
    await withYarn(/^yarn install.*/m.exec(advice)?.[0] ?? 'false')
    expect(asked).toEqual([])
    expect(await withYarn('yarn --silent inorder --help')).toContain('doctor')
    expect(await project.publish('first-events.mjs')).toEqual({ ok: true, events: 6, keys: 2 })

    await expect(withYarn('rm package.json yarn.lock && yarn add ./vendor/inorder-*.tgz')).rejects.toThrow('@inorder')
    expect(asked).not.toEqual([])
  },
)
