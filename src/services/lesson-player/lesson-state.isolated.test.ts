import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { findLesson } from '#content/built-in/find-lesson.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { BLANK_LESSON, BLANK_STEP } from '#content/lessons/lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis, serverId } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { isForcedTimeout } from '#core/simulation/model/facts.ts'
import { shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { addIntervention, redoEdit, renameScenario, undoEdit } from '../actions/edit.ts'
import { pausePlayback, stepPlayback } from '../actions/playback.ts'
import { setToast, startPresenting, stopPresenting, uiStore } from '../ui-state/ui-store.ts'
import { isScriptedTimeout } from './current-step.ts'
import { explainViolation } from './explain-violation.ts'
import {
  getLessonStore,
  getReachedStepIndex,
  goToAdjacentStep,
  isAtStep,
  isLessonSuspended,
  jumpToStep,
  leaveLesson,
  returnToStep,
  startLesson,
} from './lesson-state.ts'
import { revealAnswerOrAdvance } from './questions.ts'

stubAnimationFrames()

const stepAt = (ms: number, more: Partial<ScenarioStep> = {}): ScenarioStep => ({
  at: millis(ms),
  skip: null,
  text: `At ${ms}.`,
  targets: [],
  shows: [],
  question: null,
  notes: '',
  ...more,
})
const scenarioWithSteps: Scenario = {
  ...DEFAULT_SCENARIO,
  name: 'A story',
  view: { ...DEFAULT_SCENARIO.view, at: millis(100) },
  steps: [stepAt(100), stepAt(160), stepAt(400)],
}

let run: Run
let port: InProcessSimulationWorker

/** Runs animation frames and worker responses until any transition has finished. */
async function settle(): Promise<void> {
  for (let i = 0; i < 400; i++) {
    runStubbedAnimationFrames()
    await Promise.resolve()
    if (port.requests.length > 0) await port.respondToAll()
  }
}

const getLesson = () => getLessonStore(run).getState().lesson

/** Returns a lesson of the steps of several scenarios. */
const joinScenes = (...scenes: Scenario[]): Lesson => ({
  ...BLANK_LESSON,
  id: 'joined',
  steps: scenes.flatMap((scene) => toLesson(scene).steps),
})

const stepPosition = () => {
  const state = getLessonStore(run).getState()
  return {
    index: getReachedStepIndex(run, state),
    isAtStep: isAtStep(run, state),
    now: run.player.now / 1000,
  }
}

beforeEach(async () => {
  run = new Run()
  port = new InProcessSimulationWorker()
  run.player.pause()
  run.state.setState({ autoRate: 4 })
  run.player.start()
  run.start(() => port)
  getLessonStore(run)
  void run.open(scenarioWithSteps)
  await settle()
})

describe('the steps of a scenario, as a lesson', () => {
  test('starts paused at the first step, titled with the scenario name', () => {
    expect(getLessonStore(run).getState()).toMatchObject({ index: 0, isPlayingToStep: false })
    expect(getLesson().title).toBe('A story')
    expect(stepPosition()).toEqual({ index: 0, isAtStep: true, now: 100 })
  })

  test('plays to the next step and pauses', async () => {
    expect(revealAnswerOrAdvance(run)).toBe(true)
    expect(run.state.getState().playing).toBe(true)
    expect(stepPosition()).toMatchObject({ index: 1, isAtStep: false })
    await settle()
    expect(run.state.getState().playing).toBe(false)
    expect(stepPosition()).toEqual({ index: 1, isAtStep: true, now: 160 })
  })

  test('is seeking until the frame of the step is displayed', async () => {
    const isSeeking = () => getLessonStore(run).getState().isSeeking
    void jumpToStep(run, 2)
    expect([isSeeking(), stepPosition().now]).toEqual([true, 100])
    await settle()
    expect([isSeeking(), stepPosition().now]).toEqual([false, 400])
    void jumpToStep(run, 2)
    expect(isSeeking()).toBe(false)
    void jumpToStep(run, 0)
    void jumpToStep(run, 1)
    await settle()
    expect([isSeeking(), stepPosition().now]).toEqual([false, 160])
  })

  test('advances from a step that is still loading', async () => {
    void jumpToStep(run, 1)
    expect(stepPosition()).toMatchObject({ index: 1, isAtStep: false })
    revealAnswerOrAdvance(run)
    await settle()
    expect(stepPosition()).toEqual({ index: 2, isAtStep: true, now: 400 })
  })

  test('continues from the current playback position', async () => {
    void run.player.seek({ kind: 'time', at: millis(300) })
    await settle()
    expect(stepPosition()).toEqual({ index: 1, isAtStep: false, now: 300 })
    goToAdjacentStep(run, -1)
    await settle()
    expect(stepPosition()).toEqual({ index: 1, isAtStep: true, now: 160 })
    void run.player.seek({ kind: 'time', at: millis(50) })
    await settle()
    expect([stepPosition().index, goToAdjacentStep(run, -1)]).toEqual([-1, false])
    goToAdjacentStep(run, 1)
    await settle()
    expect(stepPosition()).toEqual({ index: 0, isAtStep: true, now: 100 })
  })

  test('does not advance past the last step', async () => {
    await Promise.all([jumpToStep(run, 2), settle()])
    expect(stepPosition()).toMatchObject({ index: 2, isAtStep: true })
    expect(revealAnswerOrAdvance(run)).toBe(false)
  })

  test('starts at the preceding step when opened between steps', async () => {
    void run.open({ ...scenarioWithSteps, view: { ...scenarioWithSteps.view, at: millis(170) } })
    await settle()
    expect(stepPosition()).toEqual({ index: 1, isAtStep: false, now: 170 })
  })

  test('survives a rename, is truncated by an intervention, and is restored by undo', async () => {
    renameScenario(run, 'Mine')
    await settle()
    expect(getLessonStore(run).getState().index).toBe(0)
    expect(getLesson().title).toBe('Mine')
    expect(stepPosition().isAtStep).toBe(true)
    addIntervention(run, { kind: 'Crash', server: serverId(1) })
    await settle()
    expect(getLesson().steps.map(({ text }) => text)).toEqual(['At 100.'])
    expect(uiStore.getState().toast?.text).toBe('Your change removed the later steps.')
    // The step is positioned before the crash.
    expect(stepPosition().isAtStep).toBe(false)
    goToAdjacentStep(run, -1)
    await settle()
    expect(run.state.getState().frame?.servers[0]?.state).toBe('up')
    undoEdit(run)
    await settle()
    expect(getLesson().steps).toHaveLength(3)
  })

  test('ends when it is closed, and when another scenario is opened', async () => {
    leaveLesson(run)
    expect(getLessonStore(run).getState().index).toBe(-1)
    void run.open(scenarioWithSteps)
    expect(getLessonStore(run).getState().index).toBe(0)
    void run.open(DEFAULT_SCENARIO)
    expect(getLessonStore(run).getState().index).toBe(-1)
    await settle()
  })
})

describe('an intervention in present mode', () => {
  const crash = { kind: 'Crash', server: serverId(1) } as const
  const isSuspended = () => isLessonSuspended(run, getLessonStore(run).getState())
  const isDown = () => run.state.getState().frame?.servers[0]?.state === 'down'

  beforeEach(async () => {
    startPresenting()
    setToast(null)
    await Promise.all([jumpToStep(run, 1), settle()])
  })
  afterEach(() => stopPresenting())

  test('is undone on return, even if a second one is still waiting for the worker', async () => {
    for (const server of [1, 2]) addIntervention(run, { kind: 'Crash', server: serverId(server) })
    void returnToStep(run)
    await settle()
    expect(run.state.getState().scenario.script).toEqual([])
    expect(stepPosition().isAtStep).toBe(true)
  })

  test('leaves playback paused if the presenter has paused since the first one', {
    tags: 'slow',
  }, async () => {
    addIntervention(run, crash)
    await settle()
    pausePlayback(run)
    addIntervention(run, { kind: 'Restart', server: serverId(1) })
    await settle()
    expect(run.state.getState().playing).toBe(false)
  })

  test('suspends the lesson and starts playback', { tags: 'slow' }, async () => {
    addIntervention(run, crash)
    await settle()
    expect(run.state.getState().playing).toBe(true)
    expect(isDown()).toBe(true)
    expect(run.player.now).toBeGreaterThan(400_000)
    expect(stepPosition().index).toBe(1)
    expect([isSuspended(), getLesson().steps.length, stepPosition().isAtStep]).toEqual([true, 3, false])
    expect(uiStore.getState().toast).toBeNull()
  })

  test.for([1, -1] as const)(
    'is reverted, with all other edits, by a step of %i',
    { tags: 'slow' },
    async (by) => {
      addIntervention(run, crash)
      await settle()
      const leader = run.state.getState().frame?.servers.find(({ role }) => role === 'leader')
      addIntervention(run, { kind: 'Crash', server: leader?.id ?? serverId(2) })
      run.player.pause()
      await settle()
      expect(isSuspended()).toBe(true)
      expect(goToAdjacentStep(run, by)).toBe(true)
      await settle()
      expect(stepPosition()).toEqual({ index: 1, isAtStep: true, now: 160 })
      expect([isSuspended(), isDown()]).toEqual([false, false])
    },
  )

  test('preserves the given answer, and can be redone', { tags: 'slow' }, async () => {
    getLessonStore(run).setState({ isAnswerRevealed: true, chosenAnswers: [2] })
    addIntervention(run, crash)
    await settle()
    await Promise.all([returnToStep(run), settle()])
    expect(getLessonStore(run).getState()).toMatchObject({ isAnswerRevealed: true, chosenAnswers: [2] })
    redoEdit(run)
    await settle()
    expect([isSuspended(), isDown()]).toEqual([true, true])
  })

  test('during a transition stays on the step that it leads to', { tags: 'slow' }, async () => {
    goToAdjacentStep(run, 1)
    for (let i = 0; i < 4; i++) runStubbedAnimationFrames()
    addIntervention(run, crash)
    await settle()
    goToAdjacentStep(run, -1)
    await settle()
    expect(stepPosition()).toEqual({ index: 2, isAtStep: true, now: 400 })
  })

  test('is reverted by jumping to a step', { tags: 'slow' }, async () => {
    addIntervention(run, crash)
    await settle()
    await Promise.all([jumpToStep(run, 2), settle()])
    expect(stepPosition()).toEqual({ index: 2, isAtStep: true, now: 400 })
    expect(isDown()).toBe(false)
  })

  test('in a later scene returns to that scene', { tags: 'slow' }, async () => {
    const other = {
      ...scenarioWithSteps,
      script: [{ at: millis(300), skip: 0, act: crash }],
      steps: [stepAt(500)],
    }
    void startLesson(run, joinScenes(scenarioWithSteps, other), 3)
    await settle()
    expect(isDown()).toBe(true)
    addIntervention(run, { kind: 'Restart', server: serverId(1) })
    await settle()
    expect(isDown()).toBe(false)
    goToAdjacentStep(run, -1)
    await settle()
    expect(stepPosition()).toEqual({ index: 3, isAtStep: true, now: 500 })
    expect(isDown()).toBe(true)
  })

  test('no longer suspends the lesson once another scenario is opened', { tags: 'slow' }, async () => {
    addIntervention(run, crash)
    await settle()
    void run.open(DEFAULT_SCENARIO)
    await settle()
    expect([isSuspended(), getLesson().steps]).toEqual([false, []])
  })
})

test('a lesson moves forward and backward across scenes', async () => {
  const crash = { at: millis(300), skip: 0, act: { kind: 'Crash', server: serverId(1) } } as const
  const other = { ...scenarioWithSteps, script: [crash], steps: [stepAt(500)] }
  void startLesson(run, joinScenes(scenarioWithSteps, other), 2)
  await settle()
  expect(stepPosition()).toEqual({ index: 2, isAtStep: true, now: 400 })
  goToAdjacentStep(run, 1)
  await settle()
  expect(stepPosition()).toEqual({ index: 3, isAtStep: true, now: 500 })
  expect(run.state.getState().frame?.servers[0]?.state).toBe('down')
  goToAdjacentStep(run, -1)
  await settle()
  expect(run.state.getState().frame?.servers[0]?.state).toBe('up')
})

test.for([
  [['logs'], 30_000],
  [['stages'], 8000],
] as const)('the way to a step that shows %j takes at most %i ms', async ([shows, maxMs]) => {
  void startLesson(run, joinScenes({ ...scenarioWithSteps, steps: [stepAt(100), stepAt(400, { shows })] }), 0)
  await settle()
  const playTo = vi.spyOn(run.player, 'playTo')
  goToAdjacentStep(run, 1)
  await settle()
  expect(playTo).toHaveBeenCalledExactlyOnceWith(expect.anything(), { maxMs })
})

test('a new scene that opens with a task plays only its lead-in', async () => {
  const lesson = findLesson('is-a-majority-enough') ?? expect.fail()
  const { steps } = lesson
  const index = steps.findIndex(({ question }) => question?.kind === 'goal')
  void startLesson(run, lesson, index - 1)
  await settle()
  const opened = vi.spyOn(run, 'open')
  goToAdjacentStep(run, 1)
  await settle()
  expect(opened.mock.calls[0]?.[0].view.at).toBe((steps[index]?.at ?? 0) - millis(100))
})

test('the explanation of a violation steps through the causes in the same run', async () => {
  const found = SCENARIO_LIBRARY.find(({ id }) => id === 'lost-vote')?.scenario ?? DEFAULT_SCENARIO
  void run.open({ ...found, steps: [], view: { ...found.view, at: millis(300) } })
  await settle()
  const { frame, scenario } = run.state.getState()
  const event = frame?.end?.event ?? -1
  const started = explainViolation(run, event)
  await settle()
  expect(await started).toBe(true)
  const { steps } = getLesson()
  expect(getLesson().title).toBe('How it happened')
  expect(steps.length).toBeGreaterThan(1)
  expect(run.state.getState().scenario).toBe(scenario)
  expect(stepPosition()).toMatchObject({ index: 0, isAtStep: true })
  for (const _ of steps.slice(1)) {
    goToAdjacentStep(run, 1)
    await settle()
  }
  expect(stepPosition()).toMatchObject({ index: steps.length - 1, isAtStep: true })
  expect(run.state.getState().frame?.eventCount).toBe(event + 1)
})

test('a goal in a cluster that has only been idle has no lead-in', async () => {
  const lesson = findLesson('raft-in-ten-minutes') ?? expect.fail()
  void startLesson(run, lesson, 3)
  await settle()
  const opened = vi.spyOn(run, 'open')
  goToAdjacentStep(run, 1)
  await settle()
  expect(opened.mock.calls[0]?.[0].view.at).toBe(lesson.steps[4]?.at)
})

describe('a slide', () => {
  const timeOut = (ms: number, id: number) =>
    ({ at: millis(ms), skip: 0, act: { kind: 'TimeOut', server: serverId(id) } }) as const
  const scene = {
    ...DEFAULT_SCENARIO,
    script: [timeOut(10, 1), timeOut(200, 2), timeOut(400, 3), timeOut(600, 4)],
  }
  const steps = [0, 700].map((ms) => ({ ...BLANK_STEP, scene, at: millis(ms) }))
  const own = { ...BLANK_LESSON, id: 'own', steps }

  afterEach(() => stopPresenting())

  test('plays for at most 10 seconds, from an intervention that is close enough', async () => {
    startPresenting()
    await Promise.all([startLesson(run, own), settle()])
    goToAdjacentStep(run, 1)
    const times: number[] = []
    while (getLessonStore(run).getState().isPlayingToStep) {
      runStubbedAnimationFrames()
      await Promise.resolve()
      if (port.requests.length > 0) await port.respondToAll()
      if (run.player.now > 0) times.push(run.player.now / 1000)
    }
    const seconds = (times.length * 16 * run.state.getState().autoRate) / 1000
    expect(seconds).toBeGreaterThan(5)
    expect(seconds).toBeLessThan(10.5)
    expect([times[0], times.at(-1)]).toEqual([600, 700])
  })

  test('tells its own timeouts from those of the user and of an explained scenario', async () => {
    await Promise.all([startLesson(run, own, 1), settle()])
    const state = getLessonStore(run).getState()
    const forced = run.records.facts.filter(({ fact }) => isForcedTimeout(fact))
    expect(forced.map((record) => isScriptedTimeout(state, record))).toEqual([true, true, true, true])
    expect(forced.some((record) => isScriptedTimeout(state, { ...record, at: millis(700) }))).toBe(false)
    const explained = { ...state, lesson: toLesson({ ...scene, steps }) }
    expect(forced.some((record) => isScriptedTimeout(explained, record))).toBe(false)
  })
})

describe('a lesson that its author has put in any order', () => {
  const crash = { at: millis(300), skip: 0, act: { kind: 'Crash', server: serverId(1) } } as const
  const scene = { ...scenarioWithSteps, script: [crash], steps: [] }
  const moment = (ms: number, skip: number | null = null) => ({ ...BLANK_STEP, scene, at: millis(ms), skip })
  const TEXT = { ...BLANK_STEP, text: 'Only text.' }
  const EXPERIMENT = { ...BLANK_STEP, experiment: 'pre-vote' }

  test.for([
    ['only text', [TEXT, TEXT, TEXT]],
    ['text around a run', [TEXT, moment(100), TEXT, moment(400), TEXT]],
    ['an experiment between two moments', [moment(100), EXPERIMENT, moment(160)]],
    ['an earlier moment', [moment(400), moment(100), TEXT, moment(50), moment(160)]],
    ['an earlier event at the same time', [moment(300, 1), moment(300, 0)]],
    ['text between two runs', [moment(400), TEXT, { ...moment(100), scene: { ...scene, seed: 2 } }]],
  ] as const)('with %s, reaches every step forward and backward', async ([, steps]) => {
    const expectStep = (index: number) => {
      const { scene, at } = steps[index] ?? expect.unreachable()
      expect(stepPosition()).toMatchObject({ index, isAtStep: true, ...(scene && { now: at / 1000 }) })
      expect(run.state.getState()).toMatchObject({
        playing: false,
        ...(scene && { scenario: { seed: scene.seed } }),
      })
    }
    await Promise.all([startLesson(run, { ...BLANK_LESSON, id: 'own', steps }), settle()])
    for (const by of [1, -1] as const)
      for (let count = 1; count <= steps.length; count++) {
        expectStep(by === 1 ? count - 1 : steps.length - count)
        expect(goToAdjacentStep(run, by)).toBe(count < steps.length)
        await settle()
      }
  })

  test('plays on from the moment before a text step', async () => {
    const steps = [moment(100), TEXT, moment(400)]
    await Promise.all([startLesson(run, { ...BLANK_LESSON, id: 'own', steps }), settle()])
    goToAdjacentStep(run, 1)
    await settle()
    goToAdjacentStep(run, 1)
    expect([run.state.getState().playing, stepPosition().now]).toEqual([true, 100])
  })
})

test('the winners of an election are not revealed in a lesson that was started meanwhile', {
  tags: 'slow',
}, async () => {
  const question = { kind: 'winners', text: 'Who can win?', reply: '' } as const
  const createLesson = () => joinScenes({ ...scenarioWithSteps, steps: [stepAt(100, { question })] })
  void startLesson(run, createLesson())
  await settle()
  expect(revealAnswerOrAdvance(run)).toBe(true)
  void startLesson(run, createLesson())
  await settle()
  expect(getLessonStore(run).getState()).toMatchObject({ isAnswerRevealed: false, electionForecasts: null })
})

test('a step is not reached at an earlier stage of its event, so Next returns to it', async () => {
  const scene = { ...DEFAULT_SCENARIO, ...shortRun({ logs: ['1', '1', '11'] }, [1, timeOut(3)]) }
  const steps = [
    { ...BLANK_STEP, scene, at: millis(5) },
    { ...BLANK_STEP, scene, at: millis(11), skip: 1, stage: 'compare' as const },
    { ...BLANK_STEP, scene, at: millis(50) },
  ]
  void startLesson(run, { ...BLANK_LESSON, steps }, 1)
  await settle()
  void stepPlayback(run, -1)
  await settle()
  expect([run.player.now, getReachedStepIndex(run, getLessonStore(run).getState())]).toEqual([millis(11), 0])
  goToAdjacentStep(run, 1)
  await settle()
  const state = getLessonStore(run).getState()
  expect([state.index, isAtStep(run, state)]).toEqual([1, true])
})
