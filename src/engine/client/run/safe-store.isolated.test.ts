import { expect, test, vi } from 'vitest'
import { reportErrorOnce } from './report-error.ts'
import { createErrorIsolatingStore } from './safe-store.ts'

vi.spyOn(await import('./report-error.ts'), 'reportErrorOnce').mockReturnValue()

test('a throwing listener blocks neither other listeners nor the update', () => {
  const state = createErrorIsolatingStore({ count: 0 })
  const seen: number[] = []
  const fault = new Error('injected error')
  state.subscribe(() => {
    throw fault
  })
  const stop = state.subscribe(({ count }, before) => seen.push(before.count, count))
  state.setState({ count: 1 })
  stop()
  state.setState({ count: 2 })
  expect(seen).toEqual([0, 1])
  expect(state.getState().count).toBe(2)
  expect(reportErrorOnce).toHaveBeenCalledWith(fault)
})
