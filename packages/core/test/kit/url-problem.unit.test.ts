import { describe, expect, test } from 'vitest'
import { urlProblem } from '../../src/kit/url-problem.ts'

const problem = (text: string): string | undefined => urlProblem(text, ['postgres', 'postgresql'])

describe('a database URL', () => {
  test.each([
    'postgres://shop@localhost/shop',
    'postgresql://shop:secret@127.0.0.1:5432/shop?sslmode=require',
    'postgres://shop:p%40ss%23@db.example.com/shop',
    'postgres://shop:p@ss@db/shop',
    'postgres://shop@/shop?host=/var/run/postgresql',
    'postgres:///shop?user=a@b',
    'postgres://[::1]:5432/shop',
  ])('%s is valid', (text) => {
    expect(problem(text)).toBeUndefined()
  })

  test.each([
    'postgres://shop:se#cret@db/shop',
    'postgres://shop:p/ss@db/shop',
    'postgres://shop:p?ss@db/shop',
    // A valid URL, of the host "shop" and the port 12.
    'postgres://shop:12/3@db/shop',
    'postgres://shop:100%@db/shop',
    'postgres://shop:se%cdcret@db/shop',
    'postgres://shop:se@cr/et@db/shop',
  ])('%s is refused with the characters to encode', (text) => {
    expect(problem(text)).toMatch(/special character .* # as %23/)
  })

  test('in quotes, as docker --env-file passes it, is refused with a note about the quotes', () => {
    expect(problem('"postgres://shop@db/shop"')).toContain('begins or ends with a quote')
    expect(problem(' postgres://shop@db/shop')).toContain('a space')
  })

  test.each(['postgres://shop@a,b/shop', 'postgres://a:5432,b:5432/shop'])('%s is refused for its hosts', (text) => {
    expect(problem(text)).toBe('has several hosts. Name only one host')
  })

  test('with another scheme is refused with the expected one', () => {
    expect(problem('mysql://db/shop')).toBe('must begin with postgres:// or postgresql://')
    expect(problem('postgres://db:port/shop')).toContain('is not a valid address')
  })
})
