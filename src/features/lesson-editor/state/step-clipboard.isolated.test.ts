import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { createImageId, MAX_LESSON_IMAGES } from '#content/lessons/image-text.ts'
import { MAX_LESSON_STEPS } from '#content/lessons/markdown/parse-lesson.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { addImage, imageStore, loadImage, saveImages } from '#services/lessons/images.ts'
import { addLesson, findSavedLesson, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { recordSavedPage } from '#services/sharing/hosted-pages.ts'
import { setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { toClipboardText } from '../model/copied-steps.ts'
import { type Draft, listSelectedIndexes } from '../model/edits.ts'
import { SAMPLE_LESSON } from '../testing/sample-lesson.ts'
import { addRunToLesson } from './add-run.ts'
import { EditorSession } from './editor-session.ts'
import { createClusterStep } from './moments.ts'
import { copySelectedSteps, pasteFromClipboard, pasteText } from './step-clipboard.ts'

const toLessonText = (...pieces: string[]) => `---\ntitle: A\n---\n\n${pieces.join('\n\n')}\n`
const SECTIONS = toLessonText('# X', '## a', '## b', '# Y', '## c', '## d')
const IMAGE_URL = 'data:image/png;base64,DDDD'
const IMAGE_ID = createImageId(IMAGE_URL)
const WITH_IMAGE = toLessonText('## Figure', `![Logs][${IMAGE_ID}]`, '<!-- Point at it. -->')

function open(text: string, selection: readonly number[] = [0]) {
  const session = new EditorSession({ text })
  session.connect()
  session.select(selection[0] ?? 0, selection)
  return session
}

function copy(session: EditorSession, action: 'cut' | 'copy' = 'copy'): string {
  let copied = ''
  copySelectedSteps(session, action, {
    setData(_, text) {
      copied = text
    },
  })
  return copied
}

const getText = (session: EditorSession) => session.state.getState().text
const getDraft = (session: EditorSession) => session.state.getState().draft as Draft
const readSteps = (text: string) => getDraft(new EditorSession({ text })).lesson.steps
const listHeadings = (text: string) =>
  readSteps(text)
    .map(({ section, title }) => section + title)
    .join(' ')
const getToast = () => uiStore.getState().toast?.text

beforeEach(() => {
  savedLessonStore.setState({ all: [] })
  localStorage.clear()
  setToast(null)
})
afterEach(async () => {
  await finishPendingWork()
  vi.unstubAllGlobals()
})

test.for([
  ['join the section that they land in', [0, 2], 'Xa Xb Yc Ya Yc Yd'],
  ['keep their heading if they are a whole section', [0, 1], 'Xa Xb Yc Xa Xb Yd'],
] as const)('pasted steps %s, are selected, and go with one undo', ([, selection, headings]) => {
  const target = open(SECTIONS, [2])
  pasteText(target, copy(open(SECTIONS, selection)))
  expect(listHeadings(getText(target))).toBe(headings)
  expect(readSteps(getText(target)).map(({ id }) => id)).toEqual(expect.arrayContaining(['a', 'a-2']))
  expect(listSelectedIndexes(getDraft(target))).toEqual([3, 4])
  target.undoOrRedo('undo')
  expect(getText(target)).toBe(SECTIONS)
})

test('an image and the notes reach a browser that has never seen them, with Windows line endings', () => {
  addImage(IMAGE_ID, IMAGE_URL)
  const copied = copy(open(WITH_IMAGE))
  imageStore.setState({}, true)
  const target = open(SECTIONS)
  pasteText(target, copied.replaceAll('\n', '\r\n'))
  expect(readSteps(getText(target))[1]).toMatchObject({ image: { id: IMAGE_ID }, notes: 'Point at it.' })
  expect(imageStore.getState()[IMAGE_ID]).toBe(IMAGE_URL)
})

test('an image that is only in storage is copied too', async () => {
  addImage(IMAGE_ID, IMAGE_URL)
  await saveImages(WITH_IMAGE)
  imageStore.setState({}, true)
  let written = ''
  document.execCommand = () => {
    written = document.querySelector('textarea')?.value ?? ''
    return true
  }
  copy(open(WITH_IMAGE))
  await expect.poll(() => written).toContain(IMAGE_URL)
})

test('copying stores an image of an unsaved lesson, so that the menu of another tab can paste it', async () => {
  const url = 'data:image/png;base64,EEEE'
  const id = createImageId(url)
  addImage(id, url)
  copy(open(toLessonText('## Figure', `![Logs][${id}]`)))
  imageStore.setState({}, true)
  await loadImage(id)
  expect(imageStore.getState()[id]).toBe(url)
})

test('a step that is cut and pasted back keeps its published ID', () => {
  const session = open(SECTIONS)
  recordSavedPage(session.save(), { text: SECTIONS, steps: readSteps(SECTIONS), hasNotes: false })
  const copied = copy(session, 'cut')
  session.select(2)
  pasteText(session, copied)
  expect(readSteps(getText(session)).map(({ id }) => id)).toEqual(['b', 'c', 'd', 'a'])
})

test.for([
  ['is missing', undefined],
  ['is denied', { readText: () => Promise.reject(new Error()), write: () => Promise.reject(new Error()) }],
] as const)('the menu copies and pastes if the Clipboard API %s', async ([, clipboard]) => {
  vi.stubGlobal('navigator', { ...navigator, clipboard })
  document.execCommand = () => false
  const target = open(SECTIONS)
  await pasteFromClipboard(target)
  expect(getToast()).toBe(sourceText('clipboardUnreadable'))
  copySelectedSteps(open(SECTIONS, [3]), 'copy')
  await pasteFromClipboard(target)
  expect(listHeadings(getText(target))).toBe('Xa Xd Xb Yc Yd')
})

test('the menu forgets a copy after ten minutes', async () => {
  vi.stubGlobal('navigator', { ...navigator, clipboard: undefined })
  const clock = vi.spyOn(Date, 'now').mockReturnValue(0)
  onTestFinished(() => clock.mockRestore())
  copy(open(SECTIONS, [3]))
  await expect.poll(getToast).toBe('1 slide copied')
  const target = open(SECTIONS)
  for (const minutes of [9, 11]) {
    clock.mockReturnValue(minutes * 60_000)
    await pasteFromClipboard(target)
    expect(listHeadings(getText(target))).toBe('Xa Xd Xb Yc Yd')
  }
  expect(getToast()).toBe(sourceText('clipboardUnreadable'))
  expect(localStorage.getItem('whitewater.copiedSteps')).toBeNull()
})

describe('a paste changes nothing, and says why,', () => {
  const forge = (...pieces: string[]) => toClipboardText(toLessonText(...pieces), () => null)
  const repeat = (count: number, format: (i: number) => string) =>
    Array.from({ length: count }, (_, i) => format(i))
  const intact = forge('## e', 'Some text.', '## f')

  function expectRefusal(text: string, pasted: string, message: string): void {
    const session = open(text)
    session.showView('slides')
    pasteText(session, pasted)
    expect(session.state.getState()).toMatchObject({ id: null, text })
    expect(getToast()).toContain(message)
  }

  test.for([
    ['nothing', '', 'noStepsToPaste'],
    ['other Markdown', SAMPLE_LESSON, 'noStepsToPaste'],
    ['5 MB of junk', '[!'.repeat(2_500_000), 'noStepsToPaste'],
    ['a copy that has lost its last step', intact.replace('## f\n', ''), 'copiedStepsDamaged'],
    ['a copy with a mistake', forge('## e\n> at: soon'), 'copiedStepsUnreadable'],
    [
      'a copy of a step that does not exist',
      forge('## e', '```include\nlesson: none\n```'),
      'copiedStepsUnreadable',
    ],
  ] as const)('if it is %s', ([, pasted, id]) => expectRefusal(SECTIONS, pasted, sourceText(id)))

  test('if the lesson has a mistake', () => expectRefusal(`${SECTIONS}> at: soon\n`, intact, 'is corrected'))

  test('if there would be too many steps', { tags: 'slow' }, () =>
    expectRefusal(
      toLessonText(...repeat(MAX_LESSON_STEPS - 1, (i) => `## s${i}`)),
      intact,
      'at most 500 slides',
    ),
  )

  test('if there would be too many images', () =>
    expectRefusal(
      toLessonText(...repeat(MAX_LESSON_IMAGES, (i) => `## s${i}\n\n![][image-${i}]`)),
      forge('## e', '![][image-e]'),
      `at most ${MAX_LESSON_IMAGES} images`,
    ))
})

test.for(['a saved lesson', 'a new copy'])('a run is added to %s as one undo step', (kind) => {
  const saved = kind === 'a saved lesson' ? findSavedLesson(addLesson(SECTIONS)) : undefined
  const steps = ['e', 'f'].map((title) => ({ ...createClusterStep(3), id: 'a', title }))
  addRunToLesson(steps, { text: SECTIONS, saved }, 3)
  const [added, ...others] = savedLessonStore.getState().all ?? []
  expect(others).toEqual([])
  expect(location.hash).toBe(`#/write/${added?.id}/4`)
  expect(listHeadings(added?.text ?? '')).toBe('Xa Xb Yc Ye Yf Yd')
  const session = new EditorSession({ text: added?.text ?? '', saved: added })
  session.connect()
  session.undoOrRedo('undo')
  expect(getText(session)).toBe(SECTIONS)
})
