import { IDBFactory } from 'fake-indexeddb'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
// Compiles the course before any test's time runs.
import '../compatibility/convert-lecture.ts'
import { CONVERTED_TITLES, LECTURE, SAVED_WORK } from '../compatibility/testing/saved-work.ts'
import { IndexedDbStore, STORAGE_TIMEOUT_MS } from '../persistence/database.ts'

const [WITH_TOUR] = SAVED_WORK.indexedDB.whitewater

const put = (database: string, record: object) =>
  new IndexedDbStore(database).transact('readwrite', (store) => store.put(record))
const listStored = (database: string) =>
  new IndexedDbStore(database).transact('readonly', (store) => store.getAll())

beforeEach(async () => {
  vi.stubGlobal('indexedDB', new IDBFactory())
  localStorage.clear()
  for (const [key, value] of Object.entries(SAVED_WORK.localStorage)) localStorage.setItem(key, value)
  for (const [name, records] of Object.entries(SAVED_WORK.indexedDB))
    for (const record of records) await put(name, record)
})

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

/** Loads the modules again, as another tab or a reload does. The tab finishes its saves before the next test. */
async function openTab() {
  vi.resetModules()
  const tab = await import('./saved-lessons.ts')
  const { IndexedDbStore } = await import('../persistence/database.ts')
  const { finishPendingWork } = await import('#engine/client/testing/finish-pending-work.ts')
  onTestFinished(finishPendingWork)
  const list = () => (tab.savedLessonStore.getState().all ?? []).toSorted((a, b) => b.savedAt - a.savedAt)
  const listTitles = () => list().map(({ text }) => tab.peekLessonTitle(text))
  return { ...tab, list, listTitles, database: IndexedDbStore.prototype }
}

async function visit() {
  const tab = await openTab()
  await tab.loadSavedLessons()
  return tab
}

const listLessonKeys = () => Object.keys(localStorage).filter((key) => key.startsWith('whitewater.lesson.'))

test('lectures and lessons keep their IDs, and only a tour that the user edited becomes a lesson', async () => {
  const tab = await visit()
  expect(tab.listTitles()).toEqual(CONVERTED_TITLES)
  expect(tab.findSavedLesson(LECTURE.id)).toMatchObject({
    savedAt: LECTURE.savedAt,
    text: expect.stringContaining('Notes for part 5.'),
  })
  for (const [key, value] of Object.entries(SAVED_WORK.localStorage))
    if (key.startsWith('whitewater.lesson.'))
      expect(tab.findSavedLesson(JSON.parse(value).id)).toMatchObject(JSON.parse(value))
  expect(listLessonKeys()).toEqual([])
  expect(await listStored('whitewater')).toEqual(SAVED_WORK.indexedDB.whitewater)
})

test('a tour whose edits were all undone is not converted', async () => {
  await put('whitewater', { ...WITH_TOUR, journal: WITH_TOUR.journal + '\n"undo"'.repeat(50) })
  expect((await visit()).listTitles()).not.toContain(WITH_TOUR.name)
})

test('two tabs that convert at once make one copy', { tags: 'slow' }, async () => {
  const tabs = [await openTab(), await openTab()]
  await Promise.all(tabs.map((tab) => tab.loadSavedLessons()))
  for (const tab of tabs) expect(tab.listTitles()).toEqual(CONVERTED_TITLES)
  expect(await listStored('whitewater-lessons')).toHaveLength(CONVERTED_TITLES.length)
})

test('deleted lessons do not come back, even after their scenario is saved again', async () => {
  const tab = await visit()
  tab.list().forEach(tab.removeLesson)
  await put('whitewater', { ...WITH_TOUR, savedAt: WITH_TOUR.savedAt + 1000 })
  expect((await visit()).list()).toEqual([])
})

test('a conversion that is repeated, because it was interrupted, keeps the edits made since', {
  tags: 'slow',
}, async () => {
  const tab = await visit()
  tab.updateLesson(LECTURE.id, 'Edited')
  await tab.loadSavedLessons()
  localStorage.clear()
  const next = await visit()
  expect(next.findSavedLesson(LECTURE.id)?.text).toBe('Edited')
  expect(next.list()).toHaveLength(CONVERTED_TITLES.length)
})

test('what a tab with the earlier version saves later is converted too, beside any edits', {
  tags: 'slow',
}, async () => {
  const saveInEarlierTab = (name: string, delay: number) =>
    put('whitewater-lectures', {
      ...LECTURE,
      savedAt: LECTURE.savedAt + delay,
      file: LECTURE.file.replace('Raft: week 5', name),
    })
  await visit()
  await saveInEarlierTab('Second', 1)
  const tab = await visit()
  expect(tab.listTitles()).toEqual(CONVERTED_TITLES.with(2, 'Second'))
  tab.updateLesson(LECTURE.id, 'title: Edited')
  await saveInEarlierTab('Third', 2)
  expect((await visit()).listTitles()).toEqual(expect.arrayContaining(['Edited', 'Third']))
})

test('while the database rejects them, the lessons open and their originals stay', async () => {
  const tab = await openTab()
  vi.spyOn(tab.database, 'transact').mockRejectedValue(new Error('forbidden'))
  await tab.loadSavedLessons()
  expect(tab.listTitles()).toEqual(['Only in the log', 'Unfinished', 'Week 1'])
  expect(listLessonKeys()).toHaveLength(2)
  expect((await visit()).listTitles()).toEqual(CONVERTED_TITLES)
})

test('hanging storage delays the list by one timeout, and the rest follows once it responds', async () => {
  localStorage.clear()
  localStorage.setItem('whitewater.lesson.my-1', 'title: Damaged')
  const tab = await openTab()
  const { transact } = tab.database
  let respond = () => {}
  const responding = new Promise<void>((resolve) => {
    respond = resolve
  })
  vi.spyOn(tab.database, 'transact').mockImplementation(function (this: IndexedDbStore, mode, body) {
    return responding.then(() => transact.call(this, mode, body))
  })
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  void tab.loadSavedLessons()
  await vi.advanceTimersByTimeAsync(STORAGE_TIMEOUT_MS)
  expect(tab.savedLessonStore.getState().isPartial).toBe(true)
  expect(tab.listTitles()).toEqual(['Damaged'])
  vi.useRealTimers()
  respond()
  await expect.poll(tab.listTitles, { interval: 0 }).toEqual(['Crash, week 5', 'Raft: week 5', 'Damaged'])
})

test('a lecture that cannot be read is offered for download on every visit', async () => {
  const damaged = [{ ...LECTURE, id: 'newer', file: '{"whitewaterLecture":9}' }, { id: 'shapeless' }]
  for (const record of damaged) await put('whitewater-lectures', record)
  await visit()
  const tab = await visit()
  expect(tab.savedLessonStore.getState().unreadable).toEqual(expect.arrayContaining(damaged))
  expect(tab.listTitles()).toEqual(CONVERTED_TITLES)
})
