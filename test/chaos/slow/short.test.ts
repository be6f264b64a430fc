import { expect, test } from 'vitest'
import { patience, play } from '../play.ts'

// This test runs with every change. The release run plays all cases, in full.release.test.ts.

test('three relays keep up with a plain loop while answers or commits are slow', { timeout: patience }, async () => {
  const verdict = await play(0, 'slow', '--short')
  expect(verdict).toMatchObject({
    cases: [
      { slowness: 'answers', relays: 3 },
      { slowness: 'commits', relays: 3 },
    ],
  })
})
