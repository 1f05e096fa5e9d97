import { beforeEach, expect, test, vi } from 'vitest'
import {
  currentNavigation,
  navigate,
  onNavigation,
  type RouteNavigation,
  replaceFragment,
  writeHistoryEntry,
} from './navigation.ts'
import { stubHistory } from './testing/fake-history.ts'

const listener = vi.fn<(navigation: RouteNavigation, hasFragmentChanged: boolean) => void>()

beforeEach(() => {
  stubHistory()
  listener.mockClear()
  return onNavigation(listener)
})

test('each navigation aborts the previous one', () => {
  const initial = currentNavigation()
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
  const { signal } = currentNavigation()
  writeHistoryEntry('replace', 'a', '#/learn/elections')
  replaceFragment('#/learn/elections/2')
  expect(currentNavigation()).toMatchObject({ route: { stepNumber: 2 }, scenarioId: 'a' })
  expect(signal.aborted).toBe(false)
  expect(listener).not.toHaveBeenCalled()
})

test('returning to a fragment that was replaced counts as a change', () => {
  navigate('#/learn/elections')
  replaceFragment('#/learn/elections/2')
  navigate('#/learn/elections')
  expect(listener.mock.lastCall).toMatchObject([{ route: { stepNumber: 1 } }, true])
})

test('Back reports the earlier scenario at the same URL', () => {
  writeHistoryEntry('replace', 'a', '')
  writeHistoryEntry('push', 'b', '')
  history.back()
  expect(listener.mock.calls).toMatchObject([[{ scenarioId: 'a' }, false]])
})
