import { beforeEach, expect, test } from 'vitest'
import { listSavedAssignments, removeSavedAssignment, saveAssignment } from './saved-assignments.ts'

/** Stores a link as version 2.0 does, unless it is given a number. */
const store = (link: string, savedAt: number, number?: number) =>
  localStorage.setItem(
    `whitewater.assignment.${link}`,
    JSON.stringify({ title: 'Quiz', link, savedAt, number, itemCount: 1, points: 1 }),
  )

const list = () => listSavedAssignments().map(({ link, number }) => link + number)

function remove(link: string) {
  const saved = listSavedAssignments().find((each) => each.link === link) ?? expect.unreachable()
  removeSavedAssignment(saved)
  return saved
}

beforeEach(() => {
  localStorage.clear()
  for (const [i, link] of ['a', 'b', 'c'].entries()) store(link, 10 * i)
})

test('deleting a link, undoing that and adding another leave the numbers as they are', () => {
  expect(list()).toEqual(['c3', 'b2', 'a1'])
  const deleted = remove('a')
  expect(list()).toEqual(['c3', 'b2'])
  remove('b')
  expect(list()).toEqual(['c3'])
  store('d', 30)
  saveAssignment(deleted)
  expect(list()).toEqual(['d4', 'c3', 'a1'])
})

test('links from a backup get free numbers', () => {
  remove('b')
  store('b', 10)
  store('x', 15)
  store('y', 40, 3)
  expect(list()).toEqual(['y5', 'c3', 'x4', 'b2', 'a1'])
})
