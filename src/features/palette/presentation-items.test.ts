import { expect, test, vi } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { searchCourse } from '#content/search/search.ts'
import { Run } from '#engine/client/run/run.ts'
import { buildOutline } from '#services/lesson-player/outline.ts'
import { listPaletteItems, searchPaletteItems, withLessonMatches } from './palette-items.ts'
import { keepResultsInPresentation, listOutlineItems } from './presentation-items.ts'

/** Searches the palette during a lecture of the given lessons. */
function search(query: string, ...lessons: string[]) {
  const parts = resolveLectureParts({
    name: '',
    about: '',
    parts: lessons.map((id) => ({ kind: 'lesson', id, notes: '' })),
  })
  const entries = parts.flatMap((part) =>
    part.scenes.flatMap(({ steps }) => steps.map((step) => ({ part, step }))),
  )
  const state = { parts: buildOutline(entries), stepNumber: 1, goToStep: vi.fn(), showDetour: vi.fn() }
  const items = [...listPaletteItems(new Run(), COURSE_LESSONS), ...listOutlineItems(state)]
  const results = withLessonMatches(searchPaletteItems(items, query), searchCourse(query))
  return { state, results: keepResultsInPresentation(results, state, query) }
}

test('the first result for Figure 8 jumps to the part of the lecture about it', () => {
  const { state, results } = search('Figure 8', 'two-leaders', 'is-a-majority-enough')
  results[0]?.run?.()
  expect(state.goToStep.mock.calls[0]?.[0]).toBeGreaterThanOrEqual(state.parts[1]?.firstStep ?? Number.NaN)
})

test('a lecture without Figure 8 shows it as a detour', async () => {
  const { state, results } = search('Figure 8', 'two-leaders')
  results[0]?.run?.()
  await vi.waitFor(() => expect(state.showDetour).toHaveBeenCalledOnce())
  expect(state.goToStep).not.toHaveBeenCalled()
})

test('no result is listed twice', () => {
  const { results } = search('', 'two-leaders')
  const names = results.map(({ category, label, detail }) => [category, label, detail].join())
  expect(names).toEqual([...new Set(names)])
})
