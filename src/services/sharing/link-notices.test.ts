import { expect, test } from 'vitest'
import { describeOlderEngine, ENGINE_VERSION, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { parseRoute } from '../routing/routes.ts'
import { describeMissingStep } from './link-notices.ts'
import { loadRouteContent } from './route-content.ts'

async function loadNotice(fragment: string): Promise<string> {
  const content = await loadRouteContent(parseRoute(fragment))
  if (typeof content === 'string') throw new Error(content)
  return content.notice
}

test.for([
  [1, 0, ''],
  [1, 6, ''],
  [6, 6, ''],
  [7, 6, 'There is no step 7, so this link opens step 6 of 6.'],
  [0, 6, 'There is no step 0, so this link opens step 1 of 6.'],
  [2, 0, 'This scenario has no steps, so there is no step 2.'],
] as const)('step %i of %i', ([stepNumber, stepCount, notice]) => {
  expect(describeMissingStep(stepNumber, stepCount)).toBe(notice)
})

test('a lesson has a notice only for a step that it lacks', async () => {
  expect(await loadNotice('#/learn/is-a-majority-enough/9')).toBe('')
  expect(await loadNotice('#/learn/is-a-majority-enough/100')).toBe(describeMissingStep(100, 9))
})

test('engine 5 gets a notice only for a setting changed at time 0', () => {
  const noticeFor = (engine: number, ms: number) =>
    describeOlderEngine({
      ...FRESH_SCENARIO,
      engine,
      script: [scriptItemAtMs(ms, { kind: 'Change', settings: { noOp: true } })],
    })
  expect(noticeFor(5, 0)).not.toBe('')
  expect([noticeFor(5, 1), noticeFor(ENGINE_VERSION, 0)]).toEqual(['', ''])
})
