import 'fake-indexeddb/auto'
import { beforeEach, expect, test, vi } from 'vitest'
import { type Lecture, MAX_LECTURE_PARTS } from '../../core/scenario/lecture.ts'
import { serializeLecture } from '../../core/scenario/lecture-file.ts'
import { page } from '../ui-state/page.ts'
import { lectureShelf } from './kept-lectures.ts'
import {
  addLecture,
  addPart,
  changeLecture,
  changePart,
  lectures,
  movePart,
  readLectures,
  removeLecture,
  restoreLecture,
  stepHistory,
} from './lectures.ts'

const part = (id: string) => ({ kind: 'lesson', id, notes: '' }) as const
const lecture: Lecture = { name: 'Week 5', about: '', parts: [part('a'), part('b'), part('c')] }

const kept = (id: string) => lectures.getState().all?.find((one) => one.id === id)
const idsIn = (id: string) =>
  kept(id)
    ?.lecture.parts.map((one) => (one.kind === 'own' ? 'own' : one.id))
    .join()
const undo = () => page.getState().notice?.action?.run()
/** As after a reload: only what the browser keeps is known. */
async function reload(): Promise<void> {
  await readLectures()
  expect(lectureShelf.hasUnsaved).toBe(false)
  lectures.setState({ all: null })
  await readLectures()
}

vi.stubGlobal('location', { hash: '' })

beforeEach(async () => {
  for (const { id } of (await lectureShelf.all()).works) await lectureShelf.remove(id)
  lectures.setState({ all: [] })
})

test('every change outlives a reload', async () => {
  const id = addLecture(lecture)
  changeLecture(id, { name: 'Week 6' })
  movePart(id, 2, -1)
  addPart(id, part('d'))
  changePart(id, 0, { ...part('a'), notes: 'Ask the hall.' })
  await reload()
  expect(idsIn(id)).toBe('a,c,b,d')
  expect(kept(id)?.lecture).toMatchObject({ name: 'Week 6', parts: [{ notes: 'Ask the hall.' }, {}, {}, {}] })
})

test('what is taken out or deleted can be put back', async () => {
  const id = addLecture(lecture)
  changePart(id, 1, null)
  expect(idsIn(id)).toBe('a,c')
  undo()
  expect(idsIn(id)).toBe('a,b,c')
  const whole = kept(id)
  if (whole !== undefined) removeLecture(whole)
  expect(kept(id)).toBeUndefined()
  if (whole !== undefined) await restoreLecture(whole)
  await reload()
  expect(idsIn(id)).toBe('a,b,c')
})

test('a lecture takes no more parts than can be read again', async () => {
  const id = addLecture({ ...lecture, parts: [] })
  for (let i = 0; i <= MAX_LECTURE_PARTS; i++) addPart(id, part(`p${i}`))
  expect(page.getState().notice?.text).toBe('A lecture has at most 40 parts.')
  await reload()
  expect(kept(id)?.lecture.parts).toHaveLength(MAX_LECTURE_PARTS)
})

test('the first part does not move up, nor the last one down', () => {
  const id = addLecture(lecture)
  movePart(id, 0, -1)
  movePart(id, 2, 1)
  expect(idsIn(id)).toBe('a,b,c')
})

async function renameInOtherTab(id: string): Promise<void> {
  await readLectures()
  vi.resetModules()
  const other = await import('./lectures.ts')
  await other.readLectures()
  other.changeLecture(id, { name: 'Theirs' })
  await other.readLectures()
}

const names = () =>
  lectures
    .getState()
    .all?.map((one) => one.lecture.name)
    .sort()

test('tabs that take turns edit the same lecture', async () => {
  const id = addLecture(lecture)
  await renameInOtherTab(id)
  await readLectures()
  expect(names()).toEqual(['Theirs'])
  changeLecture(id, { name: 'Mine' })
  await reload()
  expect(names()).toEqual(['Mine'])
})

test('typing in a stale tab makes exactly one copy', async () => {
  const id = addLecture(lecture)
  await renameInOtherTab(id)
  for (const name of ['M', 'Mi', 'Mine']) changeLecture(id, { name }, 'name')
  await reload()
  expect(names()).toEqual(['Mine', 'Theirs'])
  expect(kept(id)?.lecture.name).toBe('Theirs')
})

test('an unversioned lecture can be edited, and an unversioned write is not overwritten', async () => {
  const record = { id: 'old', savedAt: 1, file: serializeLecture(lecture) }
  await lectureShelf.putAside(record)
  await reload()
  changeLecture('old', { name: 'Mine' })
  await reload()
  expect(names()).toEqual(['Mine'])
  const later = { ...record, savedAt: 2 }
  await lectureShelf.putAside(later)
  changeLecture('old', { about: 'More' })
  await reload()
  expect(names()).toEqual(['Mine', 'Week 5'])
})

test('every kind of change can be undone and redone across reloads', async () => {
  const id = addLecture(lecture)
  const states = [kept(id)?.lecture]
  for (const edit of [
    () => changePart(id, 1, { ...part('b'), notes: 'Notes' }),
    () => movePart(id, 1, -1),
    () => changePart(id, 0, null),
    () => changePart(id, 1, null),
    () => addPart(id, part('a')),
    () => changeLecture(id, { name: 'Week 6' }),
  ]) {
    edit()
    states.push(kept(id)?.lecture)
  }
  for (const direction of ['undo', 'redo'] as const) {
    for (const state of states.reverse().slice(1)) {
      await reload()
      stepHistory(id, direction)
      expect(kept(id)?.lecture).toEqual(state)
    }
  }
})

test('putting a part back cannot make the lecture too long to be read', async () => {
  const id = addLecture({ ...lecture, parts: Array(MAX_LECTURE_PARTS).fill(part('a')) })
  changePart(id, 0, null)
  addPart(id, part('b'))
  undo()
  await reload()
  expect(kept(id)?.lecture.parts).toHaveLength(MAX_LECTURE_PARTS)
})

test('a damaged lecture is reported and never overwritten', async () => {
  const id = addLecture(lecture)
  const damaged = { id, savedAt: 1, file: '{' }
  await lectureShelf.putAside(damaged)
  changeLecture(id, { name: 'Mine' })
  await reload()
  expect([names(), lectures.getState().unreadable]).toEqual([['Mine'], [damaged]])
})

test('a failed deletion is reported, and the lecture returns to the list', async () => {
  const id = addLecture(lecture)
  await reload()
  vi.spyOn(IDBObjectStore.prototype, 'delete').mockImplementationOnce(() => {
    throw new DOMException('I/O error', 'UnknownError')
  })
  lectures.getState().all?.forEach(removeLecture)
  expect(kept(id)).toBeUndefined()
  await vi.waitFor(() => expect(idsIn(id)).toBe('a,b,c'))
  expect(page.getState().notice?.text).toContain('could not delete')
})
