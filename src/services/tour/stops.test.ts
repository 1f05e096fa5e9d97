import { beforeEach, expect, test } from 'vitest'
import { logIndex, millis, serverId } from '../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/fresh.ts'
import type { HighlightTarget } from '../../core/scenario/stops.ts'
import { validateScenario } from '../../core/scenario/validate.ts'
import { Run } from '../../engine/client/run/run.ts'
import { holdFrames } from '../../engine/client/run/testing/test-frames.ts'
import { SlowPort } from '../../engine/worker/testing/test-port.ts'
import { act, redo, undo } from '../actions/edit.ts'
import { goToTime } from '../actions/navigate.ts'
import { readJournal } from '../persistence/journal.ts'
import { compactFile, journalOf } from '../persistence/shelf.ts'
import { page } from '../ui-state/page.ts'
import {
  addStop,
  changeStop,
  deleteStop,
  FIRST_QUESTIONS,
  moveStopHere,
  openStop,
  pointAt,
  reorderStop,
} from './stops.ts'
import { go, isAtStop, leaveTour, openStory, tourOf } from './tour.ts'

let run: Run
let port: SlowPort
holdFrames()

const stops = () => run.state.getState().scenario.stops
const texts = () => stops().map(({ text }) => text)
const steps = () => run.state.getState().undoable.length

async function addAt(ms: number, text: string): Promise<void> {
  goToTime(run, millis(ms))
  await port.answerAll()
  addStop(run, { text, targets: [] })
  await port.answerAll()
}

beforeEach(async () => {
  run = new Run()
  tourOf(run)
  run.state.setState({ playing: false })
  run.player.start()
  run.start(() => {
    port = new SlowPort()
    return port
  })
  await port.answerAll()
})

test('stops are told in the order of their moments, however they were added', async () => {
  await addAt(300, 'last')
  await addAt(100, 'first')
  await addAt(200, 'between')
  expect(stops().map(({ at, text }) => [at, text])).toEqual([
    [millis(100), 'first'],
    [millis(200), 'between'],
    [millis(300), 'last'],
  ])
  expect(openStop(run)).toBe(1)
  expect(isAtStop(run, tourOf(run).getState())).toBe(true)
  expect(validateScenario(run.state.getState().scenario)).toMatchObject({ ok: true })
})

test('typing is one step, and undo leads to the stop', async () => {
  await addAt(100, 'S')
  await addAt(200, 'later')
  openStory(run, 0)
  await port.answerAll()
  for (const text of ['S1', 'S1 lea', 'S1 leads.']) changeStop(run, 0, { text }, text !== 'S1')
  expect([texts(), steps()]).toEqual([['S1 leads.', 'later'], 3])
  undo(run)
  await port.answerAll()
  expect([texts(), openStop(run), run.player.now]).toEqual([['S', 'later'], 0, millis(100)])
  redo(run)
  expect(texts()).toEqual(['S1 leads.', 'later'])
})

test('a journal holds what was typed, as one step', async () => {
  await addAt(100, '')
  changeStop(run, 0, { notes: 'Ask' })
  changeStop(run, 0, { notes: 'Ask them.' }, true)
  const { steps, undoable, scenario } = run.state.getState()
  const read = readJournal(journalOf(compactFile(DEFAULT_SCENARIO), steps), DEFAULT_SCENARIO.view)
  if (!read.ok) throw new Error(read.sentence)
  expect(read.edits.scenario.stops).toEqual(scenario.stops)
  expect(read.edits.undoable).toHaveLength(undoable.length)
})

test('nothing is a step that changes nothing', async () => {
  await addAt(100, 'same')
  changeStop(run, 0, { text: 'same' })
  expect(steps()).toBe(1)
})

test('a stop is told earlier, moved to another moment, and deleted', async () => {
  await addAt(100, 'a')
  await addAt(200, 'b')
  reorderStop(run, 1, -1)
  await port.answerAll()
  expect([texts(), openStop(run)]).toEqual([['b', 'a'], 0])
  reorderStop(run, 0, -1)
  expect(texts()).toEqual(['b', 'a'])
  goToTime(run, millis(150))
  await port.answerAll()
  expect(openStop(run)).toBe(0)
  moveStopHere(run, 0)
  await port.answerAll()
  expect([stops()[0]?.at, run.player.now]).toEqual([millis(150), millis(150)])
  deleteStop(run, 0)
  expect(texts()).toEqual(['a'])
  undo(run)
  undo(run)
  undo(run)
  expect(texts()).toEqual(['a', 'b'])
})

test('a stop points at what was clicked, and lets go of what is clicked again', async () => {
  await addAt(100, '')
  const message = { from: 1, to: 2, n: 1, copy: 0 }
  const targets: readonly HighlightTarget[] = [
    { kind: 'server', server: serverId(2) },
    { kind: 'entry', server: serverId(2), index: logIndex(1) },
    { kind: 'message', message },
  ]
  for (const target of targets) pointAt(run, target)
  expect(stops()[0]?.targets).toEqual(targets)
  pointAt(run, { message: { copy: 0, n: 1, to: 2, from: 1 }, kind: 'message' })
  expect(stops()[0]?.targets).toEqual(targets.slice(0, 2))
})

test('what is done to the cluster keeps the stops before it, and ends the later ones', async () => {
  await addAt(100, 'before')
  await addAt(200, 'here')
  await addAt(300, 'after')
  goToTime(run, millis(200))
  await port.answerAll()
  act(run, { kind: 'Crash', server: serverId(1) })
  await port.answerAll()
  expect(texts()).toEqual(['before', 'here'])
  expect(page.getState().notice?.text).toBe('Your change ended the story here.')
  // The stop shows the server still up.
  expect(isAtStop(run, tourOf(run).getState())).toBe(false)
  go(run, -1)
  await port.answerAll()
  expect(run.state.getState().frame?.servers[0]?.state).toBe('up')
  undo(run)
  expect(texts()).toEqual(['before', 'here', 'after'])
})

test('a story that was closed is told again from the stop that is opened', async () => {
  await addAt(100, 'a')
  await addAt(200, 'b')
  leaveTour(run)
  expect(openStop(run)).toBe(-1)
  openStory(run, 0)
  await port.answerAll()
  expect([openStop(run), run.player.now]).toEqual([0, millis(100)])
})

test('a story has a hundred stops at most, and says so', async () => {
  await addAt(100, '')
  const [stop] = stops()
  if (stop === undefined) throw new Error('there is no stop')
  const scenario = { ...DEFAULT_SCENARIO, stops: Array.from({ length: 100 }, () => stop) }
  void run.open(scenario)
  await port.answerAll()
  addStop(run)
  expect(stops()).toHaveLength(100)
  expect(page.getState().notice?.text).toBe('A story has at most 100 stops. Delete one first.')
})

test('each question is sound as it begins', async () => {
  await addAt(100, '')
  for (const question of Object.values(FIRST_QUESTIONS)) {
    changeStop(run, 0, { question })
    expect(validateScenario(run.state.getState().scenario)).toMatchObject({ ok: true })
  }
})
