import type { Lecture } from '../compatibility/lecture-format.ts'
import 'fake-indexeddb/auto'
import { beforeEach, expect, test, vi } from 'vitest'
import { IndexedDbStore } from '../persistence/database.ts'
import { uiStore } from '../ui-state/ui-store.ts'

const part = (id: string) => ({ kind: 'lesson', id, notes: '' }) as const
const lecture: Lecture = { name: 'Week 5', about: '', parts: [part('a'), part('b'), part('c')] }

const findSaved = (id: string) => lectureStore.getState().all?.find((item) => item.id === id)
const idsIn = (id: string) =>
  findSaved(id)
    ?.lecture.parts.map((item) => ('id' in item ? item.id : item.kind))
    .join()
const undo = () => uiStore.getState().toast?.action?.run()
/** Simulates a page reload by discarding the in-memory state. */
async function reload(): Promise<void> {
  await loadSavedLectures()
  expect(lectureRepository.hasUnsaved).toBe(false)
  lectureStore.setState({ all: null })
  await loadSavedLectures()
}

vi.stubGlobal('location', { hash: '' })

beforeEach(async () => {
  for (const { id } of (await lectureRepository.all()).records) await lectureRepository.remove(id)
  lectureStore.setState({ all: [] })
})

test('every change survives a reload', async () => {
  const id = addLecture(lecture)
  updateLecture(id, { name: 'Week 6' })
  moveLecturePart(id, 2, -1)
  addLecturePart(id, part('d'))
  updateLecturePart(id, 0, { ...part('a'), notes: 'Ask the audience.' })
  await reload()
  expect(idsIn(id)).toBe('a,c,b,d')
  expect(findSaved(id)?.lecture).toMatchObject({
    name: 'Week 6',
    parts: [{ notes: 'Ask the audience.' }, {}, {}, {}],
  })
})

test('removed parts and deleted lectures can be restored', async () => {
  const id = addLecture(lecture)
  updateLecturePart(id, 1, null)
  expect(idsIn(id)).toBe('a,c')
  undo()
  expect(idsIn(id)).toBe('a,b,c')
  const whole = findSaved(id)
  if (whole !== undefined) removeLecture(whole)
  expect(findSaved(id)).toBeUndefined()
  if (whole !== undefined) await restoreLecture(whole)
  await reload()
  expect(idsIn(id)).toBe('a,b,c')
})

test('refuses parts beyond the maximum', async () => {
  const id = addLecture({ ...lecture, parts: [] })
  for (let i = 0; i <= MAX_LECTURE_PARTS; i++) addLecturePart(id, part(`p${i}`))
  expect(uiStore.getState().toast?.text).toBe('A lecture can have at most 40 parts.')
  await reload()
  expect(findSaved(id)?.lecture.parts).toHaveLength(MAX_LECTURE_PARTS)
})

test('parts cannot move past either end', () => {
  const id = addLecture(lecture)
  moveLecturePart(id, 0, -1)
  moveLecturePart(id, 2, 1)
  expect(idsIn(id)).toBe('a,b,c')
})

async function renameInOtherTab(id: string): Promise<void> {
  await loadSavedLectures()
  vi.resetModules()
  const other = await import('./lectures.ts')
  await other.loadSavedLectures()
  other.updateLecture(id, { name: 'Theirs' })
  await other.loadSavedLectures()
}

const names = () =>
  lectureStore
    .getState()
    .all?.map((item) => item.lecture.name)
    .sort()

test('tabs that take turns edit the same lecture', async () => {
  const id = addLecture(lecture)
  await renameInOtherTab(id)
  await loadSavedLectures()
  expect(names()).toEqual(['Theirs'])
  updateLecture(id, { name: 'Mine' })
  await reload()
  expect(names()).toEqual(['Mine'])
})

test('typing in a stale tab makes exactly one copy', async () => {
  const id = addLecture(lecture)
  await renameInOtherTab(id)
  for (const name of ['M', 'Mi', 'Mine']) updateLecture(id, { name }, 'name')
  await reload()
  expect(names()).toEqual(['Mine', 'Theirs'])
  expect(findSaved(id)?.lecture.name).toBe('Theirs')
})

test('every kind of change can be undone and redone across reloads', async () => {
  const id = addLecture(lecture)
  const states = [findSaved(id)?.lecture]
  for (const edit of [
    () => updateLecturePart(id, 1, { ...part('b'), notes: 'Notes' }),
    () => moveLecturePart(id, 1, -1),
    () => updateLecturePart(id, 0, null),
    () => updateLecturePart(id, 1, null),
    () => addLecturePart(id, part('a')),
    () => updateLecture(id, { name: 'Week 6' }),
  ]) {
    edit()
    states.push(findSaved(id)?.lecture)
  }
  for (const direction of ['undo', 'redo'] as const) {
    for (const state of states.reverse().slice(1)) {
      await reload()
      undoOrRedoLecture(id, direction)
      expect(findSaved(id)?.lecture).toEqual(state)
    }
  }
})

test('restoring a part cannot exceed the maximum', async () => {
  const id = addLecture({ ...lecture, parts: Array(MAX_LECTURE_PARTS).fill(part('a')) })
  updateLecturePart(id, 0, null)
  addLecturePart(id, part('b'))
  undo()
  await reload()
  expect(findSaved(id)?.lecture.parts).toHaveLength(MAX_LECTURE_PARTS)
})

test.each([
  ['a damaged lecture', { file: '{', version: {} }],
  ['a lecture without a version vector', { file: serializeLecture(lecture) }],
])('%s is reported and never overwritten', async (_, fields) => {
  const id = addLecture(lecture)
  const damaged = { id, savedAt: 1, ...fields }
  await new IndexedDbStore('whitewater-lectures').transact('readwrite', (store) => store.put(damaged))
  updateLecture(id, { name: 'Mine' })
  await reload()
  expect(names()).toEqual(['Mine'])
  expect(lectureStore.getState().unreadable).toContainEqual(damaged)
})

test('a failed deletion is reported, and the lecture returns to the list', async () => {
  const id = addLecture(lecture)
  await reload()
  vi.spyOn(IDBObjectStore.prototype, 'delete').mockImplementationOnce(() => {
    throw new DOMException('I/O error', 'UnknownError')
  })
  lectureStore.getState().all?.forEach(removeLecture)
  expect(findSaved(id)).toBeUndefined()
  await expect.poll(() => idsIn(id)).toBe('a,b,c')
  expect(uiStore.getState().toast?.text).toContain('could not delete')
})
