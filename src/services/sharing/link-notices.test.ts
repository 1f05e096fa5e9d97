import { expect, test } from 'vitest'
import { describeOlderEngine, ENGINE_VERSION, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import type { LecturePart } from '../compatibility/lecture-format.ts'
import { encodeLectureLink } from '../compatibility/testing/lecture-link.ts'
import { findLibraryEntry } from '../persistence/library.ts'
import { parseRoute } from '../routing/routes.ts'
import { describeMissingStep } from './link-notices.ts'
import { loadRouteContent } from './route-content.ts'

async function loadNotice(fragment: string): Promise<string> {
  const content = await loadRouteContent(parseRoute(fragment))
  if (typeof content === 'string') throw new Error(content)
  return content.notice
}

const loadLectureNotice = async (...parts: LecturePart[]): Promise<string> =>
  loadNotice(`#/talk/${await encodeLectureLink({ name: '', about: '', parts })})`)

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

test('a lecture has one notice for all its scenarios from older engines', async () => {
  const scenario = findLibraryEntry('leader-crash')?.scenario
  if (scenario === undefined) throw new Error('the scenario is missing')
  const own = (engine: number): LecturePart => ({ kind: 'own', scenario: { ...scenario, engine }, notes: '' })
  expect(await loadLectureNotice(own(ENGINE_VERSION))).toBe('')
  const notice = await loadLectureNotice(own(ENGINE_VERSION), own(1), own(ENGINE_VERSION - 1))
  expect(notice).toBe(describeOlderEngine({ ...FRESH_SCENARIO, engine: 1 }))
  expect(notice).toContain('older version')
})

test('a lecture says which of its parts are unknown', async () => {
  const lesson = (id: string): LecturePart => ({ kind: 'lesson', id, notes: '' })
  expect(await loadLectureNotice(lesson('two-leaders'), lesson('gone'), lesson('also-gone'))).toMatch(
    /^“gone” .* “also-gone” /,
  )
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
