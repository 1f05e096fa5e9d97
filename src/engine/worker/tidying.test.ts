import { expect, test, vi } from 'vitest'
import { Tidying } from './tidying.ts'

test.each([
  ['once at the end of a long way', 50, 51, 1],
  ['not after a short way', 5, 6, 0],
  ['not where the viewer has stopped', 50, 49, 0],
])('the worker tidies up %s', (_, answers, end, times) => {
  const tidy = vi.fn()
  const tidying = new Tidying(tidy)
  for (let events = 1; events <= answers; events++) tidying.before({ reached: false, events })
  for (const events of [end, end + 1]) tidying.before({ reached: true, events })
  expect(tidy).toHaveBeenCalledTimes(times)
})
