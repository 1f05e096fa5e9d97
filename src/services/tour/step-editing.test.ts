import { beforeEach, expect, test } from 'vitest'
import { logIndex, millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { addIntervention, redoEdit, undoEdit } from '../actions/edit.ts'
import { seekToTime } from '../actions/playback.ts'
import { parseEditJournal } from '../persistence/journal.ts'
import { serializeEditJournal, serializeScenarioCompact } from '../persistence/scenario-repository.ts'
import { uiStore } from '../ui-state/ui-store.ts'
import {
  addTourStep,
  deleteTourStep,
  getEditableTourStepIndex,
  moveTourStepToPlayhead,
  reorderTourStep,
  TOUR_QUESTION_TEMPLATES,
  toggleTourStepHighlight,
  updateTourStep,
} from './step-editing.ts'
import { getTourStore, goToAdjacentTourStep, isAtTourStep, leaveTour, previewTourFromStep } from './tour.ts'

let run: Run
let port: InProcessSimulationWorker
stubAnimationFrames()

const stops = () => run.state.getState().scenario.stops
const texts = () => stops().map(({ text }) => text)
const steps = () => run.state.getState().undoable.length

async function addAt(ms: number, text: string): Promise<void> {
  seekToTime(run, millis(ms))
  await port.respondToAll()
  addTourStep(run, { text, targets: [] })
  await port.respondToAll()
}

beforeEach(async () => {
  run = new Run()
  getTourStore(run)
  run.state.setState({ playing: false })
  run.player.start()
  run.start(() => {
    port = new InProcessSimulationWorker()
    return port
  })
  await port.respondToAll()
})

test('new steps are inserted in time order', async () => {
  await addAt(300, 'last')
  await addAt(100, 'first')
  await addAt(200, 'between')
  expect(stops().map(({ at, text }) => [at, text])).toEqual([
    [millis(100), 'first'],
    [millis(200), 'between'],
    [millis(300), 'last'],
  ])
  expect(getEditableTourStepIndex(run)).toBe(1)
  expect(isAtTourStep(run, getTourStore(run).getState())).toBe(true)
  expect(validateScenario(run.state.getState().scenario)).toMatchObject({ ok: true })
})

test('typing is one undo entry, and undo returns to the step', async () => {
  await addAt(100, 'S')
  await addAt(200, 'later')
  previewTourFromStep(run, 0)
  await port.respondToAll()
  for (const text of ['S1', 'S1 lea', 'S1 leads.']) updateTourStep(run, 0, { text }, text !== 'S1')
  expect([texts(), steps()]).toEqual([['S1 leads.', 'later'], 3])
  undoEdit(run)
  await port.respondToAll()
  expect([texts(), getEditableTourStepIndex(run), run.player.now]).toEqual([['S', 'later'], 0, millis(100)])
  redoEdit(run)
  expect(texts()).toEqual(['S1 leads.', 'later'])
})

test('typing is still one undo entry after the journal is restored', async () => {
  await addAt(100, '')
  updateTourStep(run, 0, { notes: 'Ask' })
  updateTourStep(run, 0, { notes: 'Ask them.' }, true)
  const { steps, undoable, scenario } = run.state.getState()
  const read = parseEditJournal(
    serializeEditJournal(serializeScenarioCompact(DEFAULT_SCENARIO), steps),
    DEFAULT_SCENARIO.view,
  )
  if (!read.ok) throw new Error(read.sentence)
  expect(read.edits.scenario.stops).toEqual(scenario.stops)
  expect(read.edits.undoable).toHaveLength(undoable.length)
})

test('a no-op change adds no undo entry', async () => {
  await addAt(100, 'same')
  updateTourStep(run, 0, { text: 'same' })
  expect(steps()).toBe(1)
})

test('a step can be reordered, moved in time and deleted', async () => {
  await addAt(100, 'a')
  await addAt(200, 'b')
  reorderTourStep(run, 1, -1)
  await port.respondToAll()
  expect([texts(), getEditableTourStepIndex(run)]).toEqual([['b', 'a'], 0])
  reorderTourStep(run, 0, -1)
  expect(texts()).toEqual(['b', 'a'])
  seekToTime(run, millis(150))
  await port.respondToAll()
  expect(getEditableTourStepIndex(run)).toBe(0)
  moveTourStepToPlayhead(run, 0)
  await port.respondToAll()
  expect([stops()[0]?.at, run.player.now]).toEqual([millis(150), millis(150)])
  deleteTourStep(run, 0)
  expect(texts()).toEqual(['a'])
  undoEdit(run)
  undoEdit(run)
  undoEdit(run)
  expect(texts()).toEqual(['a', 'b'])
})

test('clicking a target toggles its highlight', async () => {
  await addAt(100, '')
  const message = { from: 1, to: 2, n: 1, copy: 0 }
  const targets: readonly HighlightTarget[] = [
    { kind: 'server', server: serverId(2) },
    { kind: 'entry', server: serverId(2), index: logIndex(1) },
    { kind: 'message', message },
  ]
  for (const target of targets) toggleTourStepHighlight(run, target)
  expect(stops()[0]?.targets).toEqual(targets)
  toggleTourStepHighlight(run, { message: { copy: 0, n: 1, to: 2, from: 1 }, kind: 'message' })
  expect(stops()[0]?.targets).toEqual(targets.slice(0, 2))
})

test('an intervention keeps earlier steps and removes later ones', async () => {
  await addAt(100, 'before')
  await addAt(200, 'here')
  await addAt(300, 'after')
  seekToTime(run, millis(200))
  await port.respondToAll()
  addIntervention(run, { kind: 'Crash', server: serverId(1) })
  await port.respondToAll()
  expect(texts()).toEqual(['before', 'here'])
  expect(uiStore.getState().toast?.text).toBe('Your change cut the tour short here.')
  // The step is positioned before the crash.
  expect(isAtTourStep(run, getTourStore(run).getState())).toBe(false)
  goToAdjacentTourStep(run, -1)
  await port.respondToAll()
  expect(run.state.getState().frame?.servers[0]?.state).toBe('up')
  undoEdit(run)
  expect(texts()).toEqual(['before', 'here', 'after'])
})

test('previewing a step reopens a closed tour', async () => {
  await addAt(100, 'a')
  await addAt(200, 'b')
  leaveTour(run)
  expect(getEditableTourStepIndex(run)).toBe(-1)
  previewTourFromStep(run, 0)
  await port.respondToAll()
  expect([getEditableTourStepIndex(run), run.player.now]).toEqual([0, millis(100)])
})

test('refuses more than 100 steps, with a toast', async () => {
  await addAt(100, '')
  const [stop] = stops()
  if (stop === undefined) throw new Error('there is no stop')
  const scenario = { ...DEFAULT_SCENARIO, stops: Array.from({ length: 100 }, () => stop) }
  void run.open(scenario)
  await port.respondToAll()
  addTourStep(run)
  expect(stops()).toHaveLength(100)
  expect(uiStore.getState().toast?.text).toBe('A tour can have at most 100 steps. Delete one first.')
})

test('every question template is valid', async () => {
  await addAt(100, '')
  for (const question of Object.values(TOUR_QUESTION_TEMPLATES)) {
    updateTourStep(run, 0, { question })
    expect(validateScenario(run.state.getState().scenario)).toMatchObject({ ok: true })
  }
})
