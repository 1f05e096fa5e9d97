import { afterEach, beforeEach, expect, test, vi } from 'vitest'

let navigation: typeof import('./navigation.ts')
let unsubscribe: () => void
const listener = vi.fn()
const METHODS = ['pushState', 'replaceState'] as const

/** Does what a page load does: starts with fresh modules, but the same history and sessionStorage. */
async function loadPage(): Promise<void> {
  unsubscribe?.()
  vi.clearAllTimers().resetModules()
  navigation = await import('./navigation.ts')
  unsubscribe = navigation.onNavigation(listener)
}

beforeEach(async () => {
  history.pushState(null, '', '#/teach')
  history.pushState(null, '', '#/board')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  listener.mockClear()
  await loadPage()
})

afterEach(() => {
  vi.restoreAllMocks().clearAllTimers()
  sessionStorage.clear()
})

/** Changes the address faster than it may be written, and ends at `#/board/last`. */
function holdKey(): void {
  for (let i = 0; i < 40; i++) navigation.replaceUrlFragment(`#/board/${i}`)
  navigation.replaceUrlFragment('#/board/last')
  expect(location.hash).not.toBe('#/board/last')
}

/** Goes Back or Forward. jsdom takes two turns of its timers for that, far less than a write waits. */
async function go(delta: number): Promise<void> {
  listener.mockClear()
  history.go(delta)
  await vi.waitFor(() => expect(listener).toHaveBeenCalled(), { interval: 1 })
}

const REFUSALS = {
  throws: () => {
    throw new DOMException('Too many writes', 'SecurityError')
  },
  ignores: () => undefined,
}

test('a key that is held for minutes stays under WebKit’s limit, and the address bar catches up', () => {
  const times: number[] = []
  const replaceState = history.replaceState.bind(history)
  vi.spyOn(history, 'replaceState').mockImplementation((...args) => {
    times.push(performance.now())
    replaceState(...args)
  })
  for (let i = 0; i <= 4000; i++) {
    vi.advanceTimersByTime(30)
    navigation.replaceUrlFragment(`#/board/${i}`)
    expect(navigation.currentUrlFragment()).toBe(`#/board/${i}`)
  }
  const counts = times.map((start) => times.filter((at) => at >= start && at <= start + 30_000).length)
  expect(Math.max(...counts)).toBeLessThanOrEqual(81)
  vi.advanceTimersByTime(600)
  expect(location.hash).toBe('#/board/4000')
})

test('a reload finds the address that was waiting', async () => {
  holdKey()
  await loadPage()
  expect(location.hash).toBe('#/board/last')
})

test.for([
  ['reload', '#/board/last', 'mine'],
  ['navigate', '#/board/old', null],
] as const)(
  'a page that a %s opens at an earlier address, without a state, shows %s',
  async ([type, hash, id]) => {
    navigation.writeBrowserHistoryEntry('replace', 'mine', '#/board/old')
    holdKey()
    vi.advanceTimersByTime(600)
    dispatchEvent(new PageTransitionEvent('pagehide'))
    // Chromium does this if that write came after the reload had begun.
    history.replaceState(null, '', '#/board/old')
    vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as PerformanceNavigationTiming])
    await loadPage()
    expect([location.hash, navigation.getHistoryEntryScenarioId()]).toEqual([hash, id])
    expect(sessionStorage).toHaveLength(0)
  },
)

test('a waiting address stays with its own entry through Back and Forward', async () => {
  holdKey()
  await go(-1)
  vi.advanceTimersByTime(5000)
  expect([location.hash, navigation.currentUrlFragment()]).toEqual(['#/teach', '#/teach'])
  await go(1)
  expect(location.hash).toBe('#/board/last')
})

test('a waiting address is written before a new entry', async () => {
  holdKey()
  navigation.startExcursion('#/learn')
  expect(location.hash).toBe('#/learn')
  sessionStorage.clear()
  await go(-1)
  expect(location.hash).toBe('#/board/last')
})

test.for(['throws', 'ignores'] as const)(
  'the app goes on while the browser %s, which then catches up',
  async (how) => {
    for (const method of METHODS) vi.spyOn(history, method).mockImplementation(REFUSALS[how])
    navigation.replaceUrlFragment('#/board/1')
    navigation.startExcursion('#/learn')
    expect(navigation.getExcursionOrigin()).toBe('#/board/1')
    navigation.navigate('#/trace')
    vi.advanceTimersByTime(5000)
    expect([location.hash, navigation.currentUrlFragment()]).toEqual(['#/board', '#/trace'])
    vi.restoreAllMocks()
    vi.advanceTimersByTime(600)
    expect(location.hash).toBe('#/trace')
    await go(-2)
    expect(location.hash).toBe('#/board/1')
  },
)

test('the way back from an entry that was refused does not leave the one below it', () => {
  const go = vi.spyOn(history, 'go')
  vi.spyOn(history, 'pushState').mockImplementation(REFUSALS.throws)
  navigation.startExcursion('#/learn')
  navigation.endExcursion()
  vi.advanceTimersByTime(5000)
  expect(listener.mock.calls.map(([{ route }]) => route.kind)).toEqual(['course', 'board'])
  expect(go).not.toHaveBeenCalled()
})
