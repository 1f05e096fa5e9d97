import { expect, test, vi } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { searchCourse } from '#content/search/search.ts'
import { Run } from '#engine/client/run/run.ts'
import { resolveLectureParts } from '#services/lectures/lecture-parts.ts'
import { buildTourOutline } from '#services/tour/outline.ts'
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
    part.scenes.flatMap(({ stops }) => stops.map((step) => ({ part, step }))),
  )
  const tour = { parts: buildTourOutline(entries), stepNumber: 1, goToStep: vi.fn(), showDetour: vi.fn() }
  const items = [...listPaletteItems(new Run(), COURSE_LESSONS), ...listOutlineItems(tour)]
  const results = withLessonMatches(searchPaletteItems(items, query), searchCourse(query))
  return { tour, results: keepResultsInPresentation(results, tour, query) }
}

test('the first result for Figure 8 jumps to the part of the lecture about it', () => {
  const { tour, results } = search('Figure 8', 'two-leaders', 'is-a-majority-enough')
  results[0]?.run?.()
  expect(tour.goToStep.mock.calls[0]?.[0]).toBeGreaterThanOrEqual(tour.parts[1]?.firstStep ?? Number.NaN)
})

test('a lecture without Figure 8 shows it as a detour', async () => {
  const { tour, results } = search('Figure 8', 'two-leaders')
  results[0]?.run?.()
  await vi.waitFor(() => expect(tour.showDetour).toHaveBeenCalledOnce())
  expect(tour.goToStep).not.toHaveBeenCalled()
})

test('no result is listed twice', () => {
  const { results } = search('', 'two-leaders')
  const names = results.map(({ category, label, detail }) => [category, label, detail].join())
  expect(names).toEqual([...new Set(names)])
})
