import { expect, test, vi } from 'vitest'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { includeSteps } from '#content/lessons/include.ts'
import { BLANK_LESSON, getDemonstrationId } from '#content/lessons/lesson.ts'
import { getLesson } from '#content/lessons/testing/lesson-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { buildOutline } from '#services/lesson-player/outline.ts'
import { findExample } from './find-example.ts'
import { listPaletteItems } from './palette-items.ts'
import { answerQuestion, findLessonItems, searchPalette } from './palette-search.ts'
import { keepResultsInPresentation, listOutlineItems, showAsDetours } from './presentation-items.ts'

/** Searches the palette during a lecture of the given lessons. */
function search(query: string, ...lessons: string[]) {
  const steps = lessons.flatMap((id) =>
    includeSteps(READY_LECTURES.find((it) => it.id === id) ?? getLesson(id)),
  )
  const state = {
    sections: buildOutline({ ...BLANK_LESSON, steps }),
    stepNumber: 1,
    goToStep: vi.fn(),
    showDetour: vi.fn(),
  }
  const items = [...listPaletteItems(new Run(), COURSE_LESSONS), ...listOutlineItems(state)]
  const answers = answerQuestion(items, query)
  if (answers !== null) return { state, results: showAsDetours(answers, state) }
  const results = searchPalette(items, query, findLessonItems(query))
  return { state, results: keepResultsInPresentation(results, state, query) }
}

test('the first result for Figure 8 jumps to the section of the lecture about it', () => {
  const { state, results } = search('Figure 8', 'two-leaders', 'is-a-majority-enough')
  results[0]?.run?.()
  expect(state.goToStep.mock.calls[0]?.[0]).toBeGreaterThanOrEqual(state.sections[1]?.firstStep ?? Number.NaN)
})

test('a lecture without Figure 8 shows it as a detour', async () => {
  const { state, results } = search('Figure 8', 'two-leaders')
  results[0]?.run?.()
  await vi.dynamicImportSettled()
  await vi.waitFor(() => expect(state.showDetour).toHaveBeenCalledOnce())
  expect(state.goToStep).not.toHaveBeenCalled()
})

test('no result is listed twice', () => {
  const { results } = search('', 'two-leaders')
  const names = results.map(({ category, label, detail }) => [category, label, detail].join())
  expect(names).toEqual([...new Set(names)])
})

test('the results do not quote the lessons, whose answers the audience would see', () => {
  const { results } = search('can there be two leaders at once', 'two-leaders')
  expect(results.map(({ label }) => label)).toContain(getLesson('two-leaders').title)
  expect(results.filter(({ excerpt }) => excerpt !== undefined)).toEqual([])
})

test('a slide whose text merely has the words somewhere is not moved to the top', () => {
  const { results } = search('add a server', 'raft-in-45-minutes')
  expect(results.map(({ category }) => category).indexOf('In this presentation')).toBeGreaterThan(0)
})

test.for([
  [
    'S3 has been down for ages and missed like fifty entries, how does it catch up when it comes back?',
    'whose-log-is-right',
  ],
  [
    'How does the lease thing work for reads, and isn’t that kind of cheating?',
    'may-the-leader-answer-alone',
  ],
  [
    'If S4 votes for S2 and then reboots and forgets, could it vote for S5 in the same term?',
    'what-must-be-on-disk',
  ],
  ['wait so three of the five crash and then what', 'more-than-half-down'],
  [
    'When the partition heals, what happens to all the stuff the old leader was accepting?',
    'minority-leader',
  ],
  ['what if a server votes twice', getDemonstrationId('vote-twice')],
] as const)('the spoken question "%s" finds %s', ([question, id]) => {
  const { results } = search(question, 'two-leaders')
  expect(results.slice(0, 5).map(({ opens }) => opens?.id)).toContain(id)
})

test('a question lists each step once', () => {
  const steps = search('Does a candidate vote for itself?', 'two-leaders').results.flatMap(({ opens }) =>
    opens ? `${opens.id}/${opens.step}` : [],
  )
  expect(steps).toEqual([...new Set(steps)])
})

test('a scenario without steps is a detour too', () =>
  expect(findExample({ kind: 'scenario', id: 'fresh' }).steps.map(({ scene }) => scene?.servers)).toEqual([
    5,
  ]))
