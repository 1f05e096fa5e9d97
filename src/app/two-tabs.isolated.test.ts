// Whatever is made and not deleted is there, once, and a backup holds nothing that was deleted and not restored.
// Every piece of work carries a word of its own, by which the test finds it.

import { range } from 'd3-array'
import { IDBFactory } from 'fake-indexeddb'
import { beforeEach, expect, test, vi } from 'vitest'
import { createImageId, listImageIds } from '#content/lessons/image-text.ts'
import { micros } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { encodeAssignmentLink } from '#features/homework/data/assignment.ts'
import {
  closeTab,
  focusTab,
  loadModules,
  openTab,
  type Page,
  settleTab,
  type Tab,
} from './testing/browser-tab.ts'

vi.stubGlobal('requestAnimationFrame', () => undefined)

beforeEach(() => {
  localStorage.clear()
  globalThis.indexedDB = new IDBFactory()
})

function rename(tab: Tab, name: string): void {
  const start = { at: micros(0), skip: null }
  tab.editScenario(tab.run, start, start, (draft) => void Object.assign(draft, { name }))
  tab.saveOpenScenario(tab.run)
}
const writeNote = (tab: Tab, note: string) =>
  tab.saveEnteredIntroduction(tab.run, { title: '', note, opening: 'leadIn' })
const listRuns = async (tab: Page) =>
  (await tab.scenarioRepository.all()).records
    .map(({ name, introduction }) => [name, introduction?.note])
    .sort()

async function openRunInTwoTabs() {
  const first = await openTab()
  rename(first, 'Run')
  return [first, await openTab()] as const
}

test('a tab that is reloaded or closed untouched keeps another’s note, and then shows it', async () => {
  const [first, second] = await openRunInTwoTabs()
  writeNote(focusTab(first), 'Note')
  await closeTab(first)
  const reloaded = await openTab(await closeTab(second))
  expect(reloaded.getEnteredIntroduction(reloaded.run)?.note).toBe('Note')
  expect(await listRuns(await closeTab(reloaded))).toEqual([['Run', 'Note']])
})

test('one tab’s note joins another’s edit, and two notes are both kept', async () => {
  const [first, second] = await openRunInTwoTabs()
  writeNote(focusTab(first), 'First')
  rename(focusTab(second), 'Edited')
  expect(await listRuns(second)).toEqual([['Edited', 'First']])
  writeNote(second, 'Second')
  expect(await listRuns(second)).toEqual([
    ['Edited', 'First'],
    ['Edited', 'Second'],
  ])
})

test('an untouched tab does not bring back a deleted run, but an edit does', async () => {
  const [first, second] = await openRunInTwoTabs()
  await first.deleteSavedScenario(first.getOpenScenarioId(first.run))
  const reloaded = await openTab(await closeTab(second))
  reloaded.saveOpenScenario(reloaded.run)
  expect(await listRuns(reloaded)).toEqual([])
  rename(reloaded, 'Edited')
  expect(await listRuns(reloaded)).toEqual([['Edited', undefined]])
})

test('an untouched tab adds no deleted edit to the older version that a backup has restored', async () => {
  const first = await openTab()
  rename(first, 'Old')
  const backup = await backUp(first)
  rename(first, 'Deleted')
  await settleTab(first)
  const second = await openTab()
  await second.deleteSavedScenario(second.getOpenScenarioId(second.run))
  await second.restoreBackup(new File([backup], 'backup.json'))
  expect(await listRuns(await closeTab(first))).toEqual([['Old', undefined]])
})

async function backUp(tab: Tab): Promise<string> {
  await tab.downloadBackup()
  return new Blob([tab.download.mock.lastCall?.[1] ?? '']).text()
}

test('a backup has the images of lessons, undo histories, drafts and links, and storage keeps the others', async () => {
  const browser = await openTab()
  const { EMPTY_DRAFT, takeImages } = browser
  const listLessons = () => browser.savedLessonStore.getState().all ?? []
  const toUrl = (name: string) => `data:image/png;base64,${btoa(name)}`
  const toFile = (name: string) => `---\ntitle: ${name}\n---\n\n## One\n\n![A picture](${toUrl(name)})\n`
  const used = ['shown', 'undo', 'redo', 'draft', 'set aside', 'link']
  const ids = Object.fromEntries([...used, 'deleted'].map((name) => [name, browser.addLesson(toFile(name))]))
  // The edit leaves part of the image's ID in place, so no patch has all of it.
  browser.updateLesson(ids['undo'] ?? '', takeImages(toFile('undo')).replace('[image-', '[imago-'))
  const redone = browser.addLesson('Empty')
  browser.updateLesson(redone, takeImages(toFile('redo')))
  browser.undoOrRedoLesson(redone, 'undo')
  const toDraft = (name: string) => ({ ...EMPTY_DRAFT, ownLessons: [takeImages(toFile(name))] })
  Object.assign(localStorage, {
    'whitewater.homework.draft': JSON.stringify(toDraft('draft')),
    'whitewater.homework.draft.a': JSON.stringify(toDraft('set aside')),
    'whitewater.assignment.a': JSON.stringify({ link: await encodeAssignmentLink(toDraft('link')) }),
    [`whitewater.page-contents.${ids['deleted']}`]: '{"title":"deleted"}',
  })
  await backUp(browser)
  for (const lesson of listLessons())
    if (![ids['shown'], ids['undo'], redone].includes(lesson.id)) browser.removeLesson(lesson)
  const backup = await backUp(browser)
  expect(Object.values(JSON.parse(backup).work.images).sort()).toEqual(used.map(toUrl).sort())
  expect(backup).not.toContain('deleted')
  expect(Object.values(await browser.readImages([createImageId(toUrl('deleted'))]))).toEqual([
    toUrl('deleted'),
  ])
})

const findWords = (value: unknown): string[] => JSON.stringify(value ?? '').match(/word\d+x/g) ?? []
/** Makes an image whose data is a word. */
const toImage = (word: string) => `\n\n![A picture](data:image/png;base64,${word})`

/** Lists each kind of work as its page would, without IDs and dates. */
async function readWork(page: Page): Promise<Record<string, unknown[]>> {
  page.savedLessonStore.setState({ all: null })
  await page.loadSavedLessons()
  const texts = (page.savedLessonStore.getState().all ?? []).map(({ text }) => text)
  const { records } = await page.scenarioRepository.all()
  return {
    lessons: await Promise.all(texts.map(async (text) => [text, await page.readImages(listImageIds(text))])),
    runs: records.map(({ journal, introduction }) => [journal, introduction]),
    links: page.listSavedAssignments().map(({ link }) => link),
    drafts: [page.loadDraft(), ...(await page.listSetAsideDrafts())],
    programs: [page.loadProgram('own'), ...page.listEarlierPrograms('own').map(({ source }) => source)],
    answers: Object.keys(page.loadLessonAnswers('quiz')),
    done: [...page.courseProgress.get().done],
    homework: Object.keys(localStorage).filter((key) => key.endsWith('.ada')),
    board: [page.lastBoard.get()],
    experiment: [page.lastExperiment.get()],
  }
}

const SEEDS = range(byTestSize({ quick: 2, full: 20 })).map((i) => FUZZ_SEED * 100 + i)

test.for(SEEDS)(
  'work in two tabs is there once, through anything that they do: seed %i',
  { tags: 'sized' },
  async (seed) => {
    const random = new RandomSequence(seed, RandomPurpose.Search, 0)
    const observer = await loadModules()
    /** What the tab's editors show, as they read it when they opened. */
    const withEditors = (tab: Tab) => ({
      ...tab,
      shown: { draft: tab.loadDraft(), program: tab.loadProgram('own') },
    })
    const tabs = [withEditors(await openTab()), withEditors(await openTab())]
    /** A word is `replaced` once the user has written over it. An earlier version may still have it. */
    const fates = new Map<string, 'kept' | 'deleted' | 'replaced'>()
    const mark = (value: unknown, fate: 'kept' | 'deleted' | 'replaced') => {
      for (const word of findWords(value)) if (fates.get(word) !== 'replaced') fates.set(word, fate)
    }
    const backups: string[] = []
    const story: string[] = []
    let work = await readWork(observer)

    for (const step of range(150)) {
      const side = random.below(2)
      const tab = focusTab(tabs[side] ?? expect.unreachable()) as (typeof tabs)[number]
      const { run, shown } = tab
      let wordCount = 0
      const make = (replaced?: unknown) => {
        const word = `word${step * 10 + wordCount++}x`
        mark(replaced, 'replaced')
        mark(word, 'kept')
        return word
      }
      /** Marks the words of one item as deleted, except those that a copy of it has too. */
      const markDeleted = (item: unknown, items: readonly unknown[]) => {
        const others = findWords(items.filter((other) => other !== item))
        mark(
          findWords(item).filter((word) => !others.includes(word)),
          'deleted',
        )
      }
      const withImages = async (text: string) => [text, await observer.readImages(listImageIds(text))]
      const markOpenRun = () =>
        mark([run.state.getState().operations, tab.getEnteredIntroduction(run)], 'kept')
      const lesson = random.pick(tab.savedLessonStore.getState().all ?? [])
      const saved = random.pick((await tab.listSavedScenariosExceptOpen(run)).records)
      const link = random.pick(tab.listSavedAssignments())
      const actions = {
        addLesson: () => tab.addLesson(make() + toImage(make())),
        async editLesson() {
          if (!lesson) return
          mark(await withImages(lesson.text), 'kept')
          tab.updateLesson(lesson.id, `${make()} ${lesson.text}`)
        },
        async deleteLesson() {
          const stored = observer.savedLessonStore.getState().all ?? []
          const items = await Promise.all(stored.map(({ text }) => withImages(text)))
          if (!lesson) return
          markDeleted(items[stored.findIndex(({ id }) => id === lesson.id)], items)
          tab.removeLesson(lesson)
        },
        followLessons: () => tab.loadSavedLessons(),
        newRun: () => void tab.openScenario(run, DEFAULT_SCENARIO),
        openRun: () => saved && tab.openSavedScenarioById(run, saved.id),
        editRun() {
          rename(tab, make())
          markOpenRun()
        },
        writeNote() {
          writeNote(tab, make(tab.getEnteredIntroduction(run)))
          markOpenRun()
        },
        async deleteRun() {
          const { records } = await observer.scenarioRepository.all()
          if (!saved) return
          markDeleted(
            records.find(({ id }) => id === saved.id),
            records,
          )
          await tab.deleteSavedScenario(saved.id)
        },
        handOutLink: () =>
          tab.saveAssignment({
            id: 'a',
            title: 'Week',
            link: make(),
            savedAt: step,
            number: null,
            itemCount: 1,
            points: 1,
          }),
        deleteLink() {
          mark(link, 'deleted')
          if (link) tab.removeSavedAssignment(link)
        },
        editDraft() {
          shown.draft = {
            ...tab.EMPTY_DRAFT,
            title: make(shown.draft),
            practice: [{ kind: 'vote', count: 1 }],
          }
          tab.saveDraft(shown.draft)
        },
        editProgram() {
          shown.program = make(shown.program)
          tab.saveProgram('own', shown.program)
        },
        answer: () => tab.saveLessonAnswer('quiz', make(), [1]),
        finishLesson: () => tab.markCourseItemDone(make()),
        doHomework: () => tab.saveHomeworkAnswer(`whitewater.homework.a.${make()}.ada`, [1]),
        // A browser keeps only the last of these.
        editBoard: () => tab.lastBoard.set(make(work['board'])),
        editExperiment: () => tab.lastExperiment.set(make(work['experiment'])),
        async reopen() {
          await closeTab(tab)
          tabs[side] = withEditors(await openTab(random.chance(50) ? tab : undefined))
        },
        async backUp() {
          const backup = await backUp(tab)
          backups.push(backup)
          const words = findWords(backup)
          const homework = findWords(work['homework'])
          expect(
            words.filter((word) => fates.get(word) === 'deleted' || homework.includes(word)),
            `${story}`,
          ).toEqual([])
          expect(
            listKept().filter((word) => !words.includes(word)),
            `${story}`,
          ).toEqual(homework.sort(byAge))
        },
        async restore() {
          const backup = random.pick(backups)
          if (!backup) return
          expect(
            await tab.restoreBackup({ size: 1, arrayBuffer: () => new Blob([backup]).arrayBuffer() }),
          ).toBe(true)
          mark(backup, 'kept')
        },
      }
      const listKept = () => [...fates].flatMap(([word, fate]) => (fate === 'kept' ? word : []))
      const byAge = (a: string, b: string) => Number(a.slice(4, -1)) - Number(b.slice(4, -1))
      const [name, act] = random.pick(Object.entries(actions))
      story.push(`${step}: ${name} in ${side}`)
      await act()
      await settleTab(tab)

      work = await readWork(observer)
      const words = findWords(work)
      expect(
        listKept().filter((word) => !words.includes(word)),
        `lost after ${story}`,
      ).toEqual([])
      expect(
        words.filter((word) => fates.get(word) === 'deleted'),
        `back after ${story}`,
      ).toEqual([])
      for (const [kind, items] of Object.entries(work))
        expect(new Set(items.map((item) => JSON.stringify(item))).size, `${kind} after ${story}`).toBe(
          items.length,
        )
    }
    for (const tab of tabs) await closeTab(tab)
  },
)
