// What the editor's views do to a session, without rendering them.

import type { KeyboardEvent } from 'react'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { MAX_LESSON_STEPS } from '#content/lessons/markdown/parse-lesson.ts'
import { millis } from '#core/base/ids.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { crashServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { applyEditOperation } from '#engine/client/run/edit-history.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import {
  addLesson,
  findSavedLesson,
  savedLessonStore,
  updateLesson,
} from '#services/lessons/saved-lessons.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { type Draft, TITLE_INDEX, updateStep, updateTitleSlide } from '../model/edits.ts'
import { EditorSession } from '../state/editor-session.ts'
import { connectLiveCluster } from '../state/live-cluster.ts'
import { captureMoment } from '../state/moments.ts'
import { addImageFiles } from './add-images.ts'
import { listStepMenuItems, STEP_ACTIONS } from './step-actions.ts'

stubAnimationFrames()

/** One-line pieces are at lines 5, 7, 9 and so on. */
const toText = (...pieces: string[]) => `---\ntitle: A\n---\n\n${pieces.join('\n\n')}\n`
const ABC = toText('## a', '## b', '## c')

function open(text = ABC, stepNumber = 2) {
  const session = new EditorSession({ text }, stepNumber)
  onTestFinished(session.connect())
  return session
}
const getDraft = ({ state }: EditorSession) => state.getState().draft as Draft
const list = (session: EditorSession, field: keyof LessonStep) =>
  getDraft(session).lesson.steps.map((step) => step[field])
const type = (session: EditorSession, field: 'text' | 'notes', value: string) =>
  session.edit((draft) => updateStep(draft, { [field]: value }), field)

afterEach(finishPendingWork)

test('a lesson opens at the given step or the title slide, or else at its first step', () =>
  expect([0, 3, 4].map((number) => getDraft(open(ABC, number)).index)).toEqual([TITLE_INDEX, 2, 0]))

test('a new lesson is saved, and gets an address, only when it changes', () => {
  const session = open()
  session.write(ABC)
  expect([session.edit((draft) => draft), session.state.getState().id]).toEqual([false, null])
  session.write(toText('## d'))
  const { id } = session.state.getState()
  expect([findSavedLesson(id)?.text, location.hash]).toEqual([toText('## d'), `#/write/${id}`])
})

test.for([
  [2, TITLE_INDEX, 1],
  [5, 0, 5],
  [8, 1, 7],
  [9, 2, 9],
] as const)('line %i of the Markdown selects slide %i, which starts at line %i', ([line, index, start]) => {
  const session = open()
  session.showView('slides', line)
  expect([getDraft(session).index, session.findSelectedLine()]).toEqual([index, start])
})

test('the selection follows its step through outside changes, or stays as near as it can', () => {
  const session = open()
  updateLesson(session.save(), toText('## c', '## a', '## b'))
  expect(getDraft(session).index).toBe(2)
  updateLesson(session.save(), toText('## c', '## a'))
  expect(getDraft(session).index).toBe(1)
})

test('after a conflict in this lesson, and no other, editing goes on in the copy', () => {
  const session = open()
  const [from, to] = [session.save(), addLesson(toText('## copy'))]
  savedLessonStore.setState({ fork: { from: 'other', to } })
  expect(session.save()).toBe(from)
  savedLessonStore.setState({ fork: { from, to } })
  expect(session.save()).toBe(to)
})

test('typing in another field, or after selecting again, is undone separately', () => {
  const session = open()
  type(session, 'text', 'One')
  session.select(1)
  type(session, 'text', 'Two')
  type(session, 'notes', 'Three')
  for (const text of ['Two', 'One', '']) {
    session.undoOrRedo('undo')
    expect(list(session, 'text')[1]).toBe(text)
  }
})

test('typing Markdown is undone back to the last move of the cursor', () => {
  const session = open()
  for (const [i, moveCount] of [0, 1, 1].entries()) session.write(toText(`## s${i}`), moveCount)
  session.undoOrRedo('undo')
  expect(list(session, 'title')).toEqual(['s0'])
})

test('undoing a change of the title slide shows that slide', () => {
  const session = open()
  session.edit((draft) => updateTitleSlide(draft, { author: 'Ana' }))
  session.undoOrRedo('undo')
  expect(getDraft(session).index).toBe(TITLE_INDEX)
})

test('a lesson can have the maximum number of steps, but no more steps or text', () => {
  const resize = (length: number) => {
    const steps = Array.from({ length }, (_, i) => ({ ...BLANK_STEP, id: `s${i}` }))
    return open().edit(({ lesson }) => ({ lesson: { ...lesson, steps }, index: 0 }), 'text')
  }
  expect([MAX_LESSON_STEPS, MAX_LESSON_STEPS + 1].map(resize)).toEqual([true, false])
  expect(type(open(), 'notes', 'n'.repeat(MAX_LESSON_FILE_LENGTH))).toBe(false)
})

test.for([
  '## Heading',
  '### Question',
  '> at: 5 ms',
  '<!-- note -->',
  '![a](b)',
  '[a]: b',
  '---',
  'a {#id}',
])('typing %j does not change the structure of the lesson', (text) => {
  const session = open()
  session.edit((draft) => updateStep(draft, { text, title: text }), 'text')
  expect(getDraft(open(session.state.getState().text))).toEqual(getDraft(session))
})

test.for([
  [{ key: 'ArrowUp', altKey: true }, 'bcad'],
  [{ key: 'ArrowDown', metaKey: true }, 'adbc'],
  [{ key: 'd', ctrlKey: true }, 'abcbcd'],
  [{ key: 'Backspace' }, 'ad'],
  [{ key: 'Delete' }, 'ad'],
  [{ key: 'ArrowUp' }, 'abcd'],
  [{ key: 'ArrowDown' }, 'abcd'],
  [{ key: 'd' }, 'abcd'],
] as const)('pressing %j on the middle of four steps gives %s', ([event, titles]) => {
  const session = open(`${ABC}\n## d\n`)
  session.select(1, [1, 2])
  for (const { matches, apply } of STEP_ACTIONS) if (matches(event as KeyboardEvent)) session.edit(apply)
  expect(list(session, 'title').join('')).toBe(titles)
})

test('the only step cannot be cut, moved or deleted from its menu', () => {
  const session = open(toText('## a'))
  const enabled = listStepMenuItems(session, getDraft(session)).filter(({ disabled }) => !disabled)
  expect(enabled.map(({ label }) => label)).toEqual(['Copy', 'Paste', 'Duplicate'])
})

test.for([
  ['start on the shown step', null, [false, true, true, false]],
  ['leave alone a step that was selected meanwhile', 1, [false, false, true, true, false]],
] as const)('two added images %s', async ([, selected, expected]) => {
  const imported = { url: 'data:image/png;base64,AAAA', notice: '' }
  vi.spyOn(await import('../state/import-image.ts'), 'importImage').mockResolvedValue(imported)
  const session = open(toText('## a', '## b\n> focus: text', '## c'))
  const added = addImageFiles(session, [new File([], 'a.png'), new File([], 'b.png')])
  if (selected !== null) session.select(selected)
  await added
  expect(list(session, 'image').map(Boolean)).toEqual(expected)
})

describe('the live cluster', () => {
  async function connect() {
    const scene = '```scenario\nservers: 3\nscript:\n  - 10 ms: time-out S1\n  - 80 ms: put x 1 to S1\n```'
    const session = open(toText(scene, '## a\n> at: 10 ms', '## b\n> at: 120 ms'), 1)
    const run = new Run()
    run.start(createDirectPort)
    onTestFinished(connectLiveCluster(session, run))
    await run.player.settled()
    return { session, run }
  }

  test('pauses at the selected step, and returns to it on selecting but not on typing', async () => {
    const { session, run } = await connect()
    expect([run.player.now, run.state.getState().playing]).toEqual([millis(10), false])
    session.select(1)
    await run.player.seek({ kind: 'time', at: millis(50) })
    type(session, 'text', 'Words')
    await run.player.settled()
    expect(run.player.now).toBe(millis(50))
    session.select(1)
    await run.player.settled()
    expect([run.player.now, getLessonStore(run).getState().index]).toEqual([millis(120), 1])
  })

  test('writes an action into the lesson, and offers to undo its effect on later steps', async () => {
    const { session, run } = await connect()
    const crash = scriptItemAtMs(50, crashServer(2))
    const patches = [{ op: 'add' as const, path: ['script', 1], value: crash }]
    run.state.setState(applyEditOperation(run.state.getState(), { patches, before: crash, after: crash }))
    expect(run.keepsLaterInterventions).toBe(true)
    expect(session.state.getState().text).toContain('50 ms: crash S2')
    expect(list(session, 'needsReview').map(Boolean)).toEqual([false, true])
    uiStore.getState().toast?.action?.run()
    expect(run.state.getState().scenario.script).toHaveLength(2)
    session.select(1)
    await run.player.settled()
    expect(run.player.now, 'selecting a step still seeks').toBe(millis(120))
  })

  test('is captured at its exact event, with the logs once they have entries', async () => {
    const { session, run } = await connect()
    const capture = () => captureMoment(run, run.state.getState().scenario)
    expect(capture()).toMatchObject({ at: millis(10), skip: 1, shows: [], targets: highlightServers(1) })
    session.select(1)
    await run.player.settled()
    expect(capture()).toMatchObject({ at: millis(120), skip: null, shows: ['ring', 'logs'] })
  })
})
