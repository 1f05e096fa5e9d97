import { afterEach, expect, test, vi } from 'vitest'
import { shouldOpenDefaultScenario } from './startup.ts'

afterEach(() => vi.unstubAllGlobals())

function stubBrowser(hash: string, historyState: unknown, getItem: (key: string) => string | null): void {
  vi.stubGlobal('location', { hash })
  vi.stubGlobal('history', { state: historyState })
  vi.stubGlobal('localStorage', { getItem })
}

test.for([
  ['', null, '', true, 'nothing'],
  ['#', null, '', true, 'an empty fragment'],
  ['#/elsewhere', null, '', false, 'an unknown address, which has its own page'],
  ['#w1.abc', null, '', false, 'a link'],
  ['#/scenario/leader-crash', null, '', false, 'a scenario of the library'],
  ['#/board/112.11.1', null, '', false, 'a log board'],
  ['#/trace', null, '', false, 'the page for traces'],
  ['', null, 'whitewater.open', false, 'work in progress'],
  ['', { whitewater: 'a' }, '', false, 'a reload'],
  ['', { other: 'a' }, '', true, 'the state of another program'],
] as const)(
  'fragment %s, history state %s, stored key %s: opens the default scenario: %s (%s)',
  ([hash, historyState, storedKey, fresh]) => {
    stubBrowser(hash, historyState, (key) => (key === storedKey ? '{}' : null))
    expect(shouldOpenDefaultScenario()).toBe(fresh)
  },
)

test('links still open when storage is blocked', () => {
  const forbidden = () => {
    throw new Error('forbidden')
  }
  stubBrowser('', null, forbidden)
  expect(shouldOpenDefaultScenario()).toBe(true)
  stubBrowser('#w1.abc', null, forbidden)
  expect(shouldOpenDefaultScenario()).toBe(false)
})
