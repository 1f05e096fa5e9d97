import { afterEach, expect, test, vi } from 'vitest'
import { IN_PROGRESS, OLD_CURRENT, opensFresh } from './opens-fresh.ts'

afterEach(() => vi.unstubAllGlobals())

function browser(hash: string, place: unknown, getItem: (key: string) => string | null): void {
  vi.stubGlobal('location', { hash })
  vi.stubGlobal('history', { state: place })
  vi.stubGlobal('localStorage', { getItem })
}

test.for([
  ['', null, '', true, 'nothing'],
  ['#', null, '', true, 'an empty fragment'],
  ['#/elsewhere', null, '', true, 'a fragment that is no link'],
  ['#w1.abc', null, '', false, 'a link'],
  ['#/scenario/leader-crash', null, '', false, 'a scenario of the library'],
  ['#/join/learn/two-leaders', null, '', false, 'an invitation'],
  ['#/board/112.11.1', null, '', false, 'a log board'],
  ['#/trace', null, '', false, 'the page for traces'],
  ['', null, IN_PROGRESS, false, 'work in progress'],
  ['', null, OLD_CURRENT, false, 'work that was kept before there were journals'],
  ['', { whitewater: 'a' }, '', false, 'a reload'],
  ['', { other: 'a' }, '', true, 'the state of another program'],
] as const)('%s: %s: %s: opens fresh: %s: %s', ([hash, place, kept, fresh]) => {
  browser(hash, place, (key) => (key === kept ? '{}' : null))
  expect(opensFresh()).toBe(fresh)
})

test('a browser that lets nothing be kept opens links all the same', () => {
  const forbidden = () => {
    throw new Error('forbidden')
  }
  browser('', null, forbidden)
  expect(opensFresh()).toBe(true)
  browser('#w1.abc', null, forbidden)
  expect(opensFresh()).toBe(false)
})
