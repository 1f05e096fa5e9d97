import { cleanup, render, screen, within } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { COURSE_LESSONS, OUTAGES } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { withCourseNumber } from '#services/lessons/load-lesson.ts'
import { LessonPath } from './LessonPath.tsx'

afterEach(cleanup)

const LESSONS = COURSE_LESSONS.filter((lesson) => !OUTAGES.includes(lesson))
const IDS = LESSONS.map(({ id }) => id)

function renderPath(doneIds: readonly string[], lessons: readonly Lesson[] = LESSONS) {
  const { container } = render(<LessonPath lessons={lessons} firstNumber={0} doneIds={doneIds} />)
  const primaryLinks = [...container.querySelectorAll('.primary')].map((button) => button.closest('a'))
  return primaryLinks.map((link) => link?.getAttribute('href'))
}

test('lists each lesson once, in order, with the number that its own page shows', () => {
  renderPath(IDS.slice(0, 1))
  const rows = screen.getAllByRole('listitem').map((row) => {
    const [number, title] = ['.path-marker', 'b'].map((part) => row.querySelector(part)?.textContent)
    return [number ? `${number} · ${title}` : title, within(row).getByRole('link').getAttribute('href')]
  })
  expect(rows).toEqual(LESSONS.map((lesson) => [withCourseNumber(lesson).title, `#/learn/${lesson.id}`]))
})

test.for([
  ['the introduction at first', [], 0],
  ['the lesson after those that are done', IDS.slice(0, 3), 3],
  ['the lesson after the latest, although others were skipped', [...IDS.slice(9, 10), ...IDS.slice(4, 5)], 5],
  ['a skipped lesson at the end', IDS.toSpliced(2, 1), 2],
  ['the introduction after only an outage', OUTAGES.slice(0, 1).map(({ id }) => id), 0],
] as const)('the one primary button leads to %s', ([, doneIds, index]) => {
  expect(renderPath(doneIds)).toEqual([`#/learn/${IDS[index]}`])
})

test('says in words which lessons are done, and which is next', () => {
  renderPath(IDS.slice(0, 2))
  expect(screen.getAllByRole('link', { name: / Done$/ })).toHaveLength(2)
  expect(screen.getByRole('link', { current: 'step' }).getAttribute('href')).toBe(`#/learn/${IDS[2]}`)
  expect(screen.getByText(`Up next · 2 of ${IDS.length} done`)).toBeDefined()
})

test('a finished path leads on to the exercises', () => {
  const doneIds = OUTAGES.map(({ id }) => id)
  expect(renderPath(doneIds, OUTAGES)).toEqual(['#/learn/exercises'])
})
