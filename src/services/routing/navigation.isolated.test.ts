import { beforeEach, expect, test, vi } from 'vitest'
import {
  type BrowserNavigation,
  currentBrowserNavigation,
  navigate,
  onNavigation,
  replaceUrlFragment,
  writeBrowserHistoryEntry,
} from './navigation.ts'
import { stubBrowserHistory } from './testing/fake-history.ts'

const listener = vi.fn<(navigation: BrowserNavigation, hasFragmentChanged: boolean) => void>()

beforeEach(() => {
  stubBrowserHistory()
  listener.mockClear()
  return onNavigation(listener)
})

test('each navigation aborts the previous one', () => {
  const initial = currentBrowserNavigation()
  navigate('#/learn')
  navigate('#/trace')
  const navigations = [initial, ...listener.mock.calls.map(([navigation]) => navigation)]
  expect(navigations.map(({ route, signal }) => [route.kind, signal.aborted])).toEqual([
    ['cluster', true],
    ['course', true],
    ['trace', false],
  ])
})

test('replacing the fragment keeps the scenario, and neither notifies nor aborts', () => {
  const { signal } = currentBrowserNavigation()
  writeBrowserHistoryEntry('replace', 'a', '#/learn/elections')
  replaceUrlFragment('#/learn/elections/2')
  expect(currentBrowserNavigation()).toMatchObject({ route: { stepNumber: 2 }, scenarioId: 'a' })
  expect(signal.aborted).toBe(false)
  expect(listener).not.toHaveBeenCalled()
})

test('returning to a fragment that was replaced counts as a change', () => {
  navigate('#/learn/elections')
  replaceUrlFragment('#/learn/elections/2')
  navigate('#/learn/elections')
  expect(listener.mock.lastCall).toMatchObject([{ route: { stepNumber: 1 } }, true])
})

test('Back reports the earlier scenario at the same URL', () => {
  writeBrowserHistoryEntry('replace', 'a', '')
  writeBrowserHistoryEntry('push', 'b', '')
  history.back()
  expect(listener.mock.calls).toMatchObject([[{ scenarioId: 'a' }, false]])
})
