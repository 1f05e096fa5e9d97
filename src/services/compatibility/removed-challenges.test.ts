import { assert, expect, test } from 'vitest'
import { parseRoute } from '../routing/routes.ts'
import { loadRouteContent } from '../sharing/route-content.ts'

test.for([
  ['#/learn/two-leaders-at-once', { leaders: [1, 3] }],
  ['#/learn/race-ahead', { terms: { 2: { atLeast: 3 } } }],
  ['#/learn/hands-off/1', { happened: [{ server: 1 }] }],
  ['#/learn/stop-all-commits/goal', { clientWaiting: 100_000 }],
  ['#/learn/read-the-past', { violations: { atLeast: ['Linearizability'] } }],
] as const)('%s opens the goal that replaces the challenge', async ([fragment, goal]) => {
  const content = await loadRouteContent(parseRoute(fragment))
  assert(typeof content !== 'string' && content.kind === 'lesson')
  const { steps } = content.lesson
  expect(steps[content.stepNumber - 1]?.question).toMatchObject({ kind: 'goal', goal })
  expect(content.notice).toBe('')
})
