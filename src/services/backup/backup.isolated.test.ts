import { IDBFactory } from 'fake-indexeddb'
import { afterEach, expect, test, vi } from 'vitest'
import { loadStoredWork } from '#app/testing/stored-work.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { MAX_BACKUP_BYTES, serializeBackup } from './backup-file.ts'

afterEach(() => vi.restoreAllMocks())

/** Starts the app's storage modules in a browser that has nothing, or what version 1.7 left. */
async function openBrowser(contents: 'empty' | 'used') {
  localStorage.clear()
  globalThis.indexedDB = new IDBFactory()
  vi.resetModules()
  if (contents === 'used') await loadStoredWork('1.7')
  const { downloadBackup, restoreBackup } = await import('./backup.ts')
  const lessons = await import('../lessons/saved-lessons.ts')
  const { IndexedDbStore } = await import('../persistence/database.ts')
  const { uiStore } = await import('../ui-state/ui-store.ts')
  const download = vi.spyOn(await import('../persistence/files.ts'), 'downloadFile').mockReturnValue()
  const readAll = (name: string) => new IndexedDbStore(name).transact('readonly', (store) => store.getAll())
  await lessons.loadSavedLessons()
  return {
    ...lessons,
    listLessons: () => lessons.savedLessonStore.getState().all ?? [],
    getToast: () => uiStore.getState().toast,
    backUp: () => downloadBackup().then(() => new Blob([download.mock.lastCall?.[1] as string]).text()),
    restore: (text: string, size = text.length) =>
      restoreBackup({ size, arrayBuffer: () => new Blob([text]).arrayBuffer() }),
    dump: async () => ({
      entries: { ...localStorage } as Record<string, string>,
      lessons: await readAll('whitewater-lessons'),
      scenarios: await readAll('whitewater'),
      images: (await readAll('whitewater-images')).map(({ id, url }) => ({ id, url })),
    }),
  }
}

const isHomework = (key: string) => key.includes('wei zhang')

test('an empty browser gets all of the work, with images and undo history, and no student’s homework', async () => {
  const source = await openBrowser('used')
  const backup = await source.backUp()
  const before = await source.dump()
  expect(backup).not.toMatch(/wei zhang|Wei’s draft/i)
  const target = await openBrowser('empty')
  expect(await target.restore(backup)).toBe(true)
  const entries = Object.entries(before.entries).filter(
    ([key]) => !isHomework(key) && key !== 'whitewater.open',
  )
  expect(await target.dump()).toEqual({
    ...before,
    entries: Object.fromEntries(entries),
    scenarios: before.scenarios.map((scenario) => ({ ...scenario, left: true })),
  })
  expect(target.getToast()?.text).toContain(
    sourceText('backupContents', { lessons: 1, scenarios: 1, assignments: 1 }),
  )
})

test('a used browser keeps its own work beside the backup’s, however often that is restored', async () => {
  const writeOwn = async (word: string) => {
    const browser = await openBrowser('used')
    browser.updateLesson(browser.listLessons()[0]?.id ?? '', `${word} edit`)
    browser.addLesson(`${word} lesson`)
    Object.assign(localStorage, {
      'whitewater.program.source.own': word,
      'whitewater.course': JSON.stringify({ done: [word] }),
      'whitewater.read-steps': JSON.stringify({ both: ['start', word], [word]: ['start'] }),
      'whitewater.answers.quiz': JSON.stringify({ both: [word.length], [word]: [1] }),
      'whitewater.assignment.same': JSON.stringify({ link: word }),
    })
    await browser.loadSavedLessons()
    return browser
  }
  const backup = await (await writeOwn('home')).backUp()
  const office = await writeOwn('office')
  await office.restore(backup)
  const once = await office.dump()
  expect(once.lessons.map(({ text }) => text).sort()).toEqual([
    'home edit',
    'home lesson',
    'office edit',
    'office lesson',
  ])
  expect(once.scenarios).toHaveLength(1)
  const read = (key: string) => JSON.parse(once.entries[`whitewater.${key}`] ?? '')
  expect(once.entries['whitewater.program.source.own']).toBe('office')
  expect(read('program.earlier.own')).toMatchObject([{ source: 'home' }, { source: '// Mine' }])
  expect(read('course').done).toEqual(['office', 'home'])
  expect(read('read-steps')).toEqual({
    both: ['start', 'office', 'home'],
    office: ['start'],
    home: ['start'],
  })
  expect(read('answers.quiz')).toEqual({ both: [6], home: [1], office: [1] })
  const assignments = Object.entries(once.entries).filter(([key]) =>
    key.startsWith('whitewater.assignment.same'),
  )
  expect(assignments.map(([, json]) => JSON.parse(json).link)).toEqual(['office', 'home'])
  await office.restore(backup)
  expect(await office.dump()).toEqual(once)
})

test('an older backup takes back no later edit but offers its own version, and brings back a deleted lesson', async () => {
  const browser = await openBrowser('empty')
  const [edited = ''] = ['Edited', 'Deleted'].map(browser.addLesson)
  const backup = await browser.backUp()
  browser.updateLesson(edited, 'Edited again')
  for (const lesson of browser.listLessons()) if (lesson.id !== edited) browser.removeLesson(lesson)
  await browser.restore(backup)
  const listTexts = () => browser.listLessons().map(({ text }) => text)
  expect(listTexts().sort()).toEqual(['Deleted', 'Edited again'])
  expect(browser.getToast()?.text).toContain(sourceText('backupLessonsOlder'))
  browser.getToast()?.action?.run()
  await expect.poll(() => listTexts().sort()).toEqual(['Deleted', 'Edited', 'Edited again'])
  await browser.restore(backup)
  expect(browser.getToast()?.text).not.toContain(sourceText('backupLessonsOlder'))
  browser.updateLesson(browser.listLessons().find(({ isFromBackup }) => isFromBackup)?.id ?? '', 'Reused')
  await browser.restore(backup)
  browser.getToast()?.action?.run()
  await expect.poll(() => listTexts().sort()).toEqual(['Deleted', 'Edited', 'Edited again', 'Reused'])
})

test('a slow restore shows its progress, and canceling it changes nothing', async () => {
  const backup = await (await openBrowser('used')).backUp()
  const browser = await openBrowser('empty')
  const before = await browser.dump()
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 1000))
  const { uiStore } = await import('../ui-state/ui-store.ts')
  const texts: string[] = []
  uiStore.subscribe(({ toast }) => {
    if (toast !== null) texts.push(toast.text)
    toast?.action?.run()
  })
  expect(await browser.restore(backup)).toBe(false)
  expect(texts).toEqual(['Checking the backup… 0%'])
  expect(browser.getToast()).toBeNull()
  expect(await browser.dump()).toEqual(before)
})

test('a damaged or oversized backup is refused, and changes nothing', async () => {
  const backup = await (await openBrowser('used')).backUp()
  const { work } = JSON.parse(backup)
  const [imageId = ''] = Object.keys(work.images)
  const browser = await openBrowser('empty')
  const before = await browser.dump()
  for (const damaged of [
    '',
    backup.slice(50),
    backup.slice(0, -200),
    backup.replace('Ask who', 'Ask wh0'),
    serializeBackup({ ...work, lessons: [...work.lessons, { id: 'my-bad' }] }),
    serializeBackup({ ...work, images: { [imageId]: 'data:image/gif;base64,AAAA' } }),
  ]) {
    expect(await browser.restore(damaged)).toBe(false)
    expect(browser.getToast()).toMatchObject({
      tone: 'bad',
      text: expect.stringContaining(sourceText('backupDamaged')),
    })
  }
  for (const other of ['null', 'Student,Score\r\nAda,1', '---\ntitle: A\n---', '{"whitewaterResult":1}']) {
    expect(await browser.restore(other)).toBe(false)
    expect(browser.getToast()?.text).toBe(sourceText('notBackup'))
  }
  await browser.restore(backup, MAX_BACKUP_BYTES + 1)
  expect(browser.getToast()?.text).toBe(sourceText('backupTooLarge', { maxSize: 400 }))
  expect(await browser.dump()).toEqual(before)
})

test('a backup that an editor has reformatted still opens', async () => {
  const backup = await (await openBrowser('used')).backUp()
  const reformatted = JSON.stringify(JSON.parse(backup), null, 2).replaceAll('\n', '\r\n')
  expect(await (await openBrowser('empty')).restore(reformatted)).toBe(true)
})

test('a file cannot set the address that links lead to, or a student’s answers', async () => {
  const keys = ['hosted-address', 'page-address.my-1', 'homework.ya15m7.q1.ada']
  const entries = Object.fromEntries(keys.map((key) => [`whitewater.${key}`, 'x']))
  const browser = await openBrowser('empty')
  expect(await browser.restore(serializeBackup({ lessons: [], scenarios: [], images: {}, entries }))).toBe(
    true,
  )
  expect(Object.values(localStorage)).not.toContain('x')
})

test('a browser that cannot store the backup says so', async () => {
  const backup = await (await openBrowser('used')).backUp()
  const browser = await openBrowser('empty')
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError')
  })
  expect(await browser.restore(backup)).toBe(false)
  expect(browser.getToast()?.text).toBe(sourceText('backupNotStored'))
})

const toBackup = (entries: Record<string, string>) =>
  serializeBackup({ lessons: [], scenarios: [], images: {}, entries })

test.for([
  ['board', '1.1', '112.11', 'backupBoardDiffers'],
  ['program.source.own', 'own', 'other', 'backupCodeDiffers'],
  ['program.passed.own', '1', '5', 'backupProgressDiffers'],
  ['answers.quiz', '{"q":[1]}', '{"q":[2]}', 'backupProgressDiffers'],
] as const)('restoring says so if the browser keeps its own %s', async ([name, own, backedUp, message]) => {
  const browser = await openBrowser('empty')
  const key = `whitewater.${name}`
  await browser.restore(toBackup({ [key]: own }))
  expect(browser.getToast()?.text).not.toContain(sourceText(message))
  await browser.restore(toBackup({ [key]: backedUp }))
  expect(browser.getToast()?.text).toContain(sourceText(message))
  browser.getToast()?.action?.run()
  expect([localStorage.getItem(key), location.hash]).toEqual([
    own,
    { board: '#/board/112.11', 'program.source.own': '#/build' }[name as string] ?? '',
  ])
  history.replaceState(null, '', '/')
})

test('each link of an assignment is counted once, as under Teach', async () => {
  const browser = await openBrowser('empty')
  const entries = ['a', 'b', 'b'].map((link, i) => [
    `whitewater.assignment.same.${i}`,
    JSON.stringify({ link }),
  ])
  await browser.restore(toBackup(Object.fromEntries(entries)))
  expect(browser.getToast()?.text).toContain(
    sourceText('backupContents', { lessons: 0, scenarios: 0, assignments: 2 }),
  )
})

const titled = (title: string, body = '') => `---\ntitle: ${title}\n---\n${body}`

test('a restore renames no lesson, and an older version keeps its date and says where it is from', async () => {
  const home = await openBrowser('empty')
  const shared = home.addLesson(titled('Week 1', 'shared'))
  const oldBackup = await home.backUp()
  const { savedAt } = home.findSavedLesson(shared) ?? expect.unreachable()
  home.updateLesson(shared, titled('Week 1', 'edited at home'))
  home.addLesson(titled('Week 2', 'made at home'))
  const backup = await home.backUp()

  const office = await openBrowser('empty')
  await office.restore(oldBackup)
  office.updateLesson(shared, titled('Week 1', 'edited at the office'))
  office.addLesson(titled('Week 2', 'made later at the office'))
  await office.restore(oldBackup)
  office.getToast()?.action?.run()
  await expect.poll(() => office.listLessons().length).toBe(3)
  await office.restore(backup)
  const labels = office
    .listLessons()
    .map((lesson) => [lesson.text.split('\n')[3], office.labelSavedLesson(lesson)])
  expect(Object.fromEntries(labels)).toEqual({
    'edited at the office': 'Week 1',
    'made later at the office': 'Week 2',
    'made at home': 'Week 2 (2)',
    shared: 'Week 1 (from a backup)',
    'edited at home': 'Week 1 (from a backup, 2)',
  })
  expect(office.listLessons().find(({ text }) => text.endsWith('shared'))?.savedAt).toBe(savedAt)
})

test('a lesson that the backup has retitled does not take the name of another', async () => {
  const office = await openBrowser('empty')
  const id = office.addLesson(titled('Draft'))
  const oldBackup = await office.backUp()
  office.updateLesson(id, titled('Week 1', 'retitled'))
  const backup = await office.backUp()
  const home = await openBrowser('empty')
  await home.restore(oldBackup)
  const own = home.addLesson(titled('Week 1'))
  await home.restore(backup)
  const label = (id: string) => home.labelSavedLesson(home.findSavedLesson(id) ?? expect.unreachable())
  expect([own, id].map(label)).toEqual(['Week 1', 'Week 1 (2)'])
})

test('a lesson that was received, and is at another step in the backup, is listed once', async () => {
  const browser = await openBrowser('empty')
  const atStep = (step: number) =>
    JSON.stringify([{ title: 'A', credits: '', fragment: `#/learn/m1.AAAA/${step}` }])
  localStorage.setItem('whitewater.received-lessons', atStep(3))
  await browser.restore(toBackup({ 'whitewater.received-lessons': atStep(2) }))
  expect(localStorage.getItem('whitewater.received-lessons')).toBe(atStep(3))
})

test('each document that a restore could not add is offered in turn', async () => {
  const browser = await openBrowser('empty')
  await browser.restore(toBackup({ 'whitewater.board': '1.1', 'whitewater.experiment': 'own' }))
  await browser.restore(toBackup({ 'whitewater.board': '1.2', 'whitewater.experiment': 'other' }))
  expect(browser.getToast()?.text).toContain('It also has a log board and an experiment.')
  expect(browser.getToast()?.text).toContain(sourceText('backupExperimentDiffers'))
  browser.getToast()?.action?.run()
  expect([location.hash, browser.getToast()?.action?.label]).toEqual(['#/board/1.2', 'Open its experiment'])
  history.replaceState(null, '', '/')
})

test('a picture is refused as one', async () => {
  const browser = await openBrowser('empty')
  const { restoreBackup } = await import('./backup.ts')
  expect(await restoreBackup(new File([new Uint8Array([0xff, 0xd8, 0xff, 0xe0, 0, 16])], 'a.jpg'))).toBe(
    false,
  )
  expect(browser.getToast()?.text).toBe('This file is an image, not a text file.')
})
