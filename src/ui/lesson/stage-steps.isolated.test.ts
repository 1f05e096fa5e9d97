import { afterEach, beforeAll, expect, test } from 'vitest'
import type { Beat } from '#analysis/story/beat.ts'
import { BLANK_LESSON, BLANK_STEP, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import { micros } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { getRestStage } from '#engine/client/schedule/stage-rests.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { stepPlayback } from '#services/actions/playback.ts'
import { freezeSlide } from '#services/lesson-player/freeze-slide.ts'
import {
  getLessonStore,
  goToAdjacentStep,
  isAtStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'

stubAnimationFrames()

function describePicture({ player, state }: Run) {
  const { position, transition, frame, facts, stages } = player.getMoment() as PlaybackMoment
  const { stepping, stage } = state.getState()
  const logs = frame.servers.map(({ entries, commitIndex }) => [entries.map(({ term }) => term), commitIndex])
  return {
    position,
    transition,
    logs,
    factCount: facts.length,
    stepping,
    stage,
    stages: stages.map(({ kind }) => kind),
  }
}

/** A step for each rest of a run, and what › shows there. */
const steps: LessonStep[] = []
const pictures: ReturnType<typeof describePicture>[] = []
const lesson: Lesson = { ...BLANK_LESSON, id: 'rests', steps }
let run: Run

beforeAll(async () => {
  const scene = { ...(await loadReportedRun('for-slides')), view: FRESH_SCENARIO.view }
  const stepper = await Stepper.open(scene)
  const { player } = stepper.run
  for (;;) {
    const [rest] = await stepper.press(1, 1)
    if (rest === undefined) break
    if (rest.kind !== 'beat') continue
    const stage = getRestStage(rest.moment.beat as Beat)
    steps.push({ ...BLANK_STEP, scene, ...player.currentPosition(rest.moment.frame), stage })
    pictures.push(describePicture(stepper.run))
  }
})

afterEach(() => run.close())

async function openRun(): Promise<void> {
  run = (await Stepper.open(FRESH_SCENARIO)).run
  run.state.setState({ autoRate: 8 })
  run.player.start()
}

const indexOf = (stage: Stage) => steps.findIndex((step) => step.stage === stage)
const isAtCurrentStep = (shown = run) => isAtStep(shown, getLessonStore(shown).getState())

async function move(by: 1 | -1): Promise<void> {
  goToAdjacentStep(run, by)
  const store = getLessonStore(run)
  while (store.getState().isPlayingToStep || store.getState().isSeeking) {
    runStubbedAnimationFrames()
    await new Promise(setImmediate)
  }
}

function expectStep(index: number, shown = run): void {
  expect(describePicture(shown)).toEqual(pictures[index])
  expect(getLessonStore(shown).getState().index).toBe(index)
  expect(isAtCurrentStep(shown)).toBe(true)
}

test.each([1, -1] as const)('moving by %i shows each rest as stepping does', async (by) => {
  await openRun()
  const [first = 0, ...others] = by === 1 ? steps.keys() : [...steps.keys()].reverse()
  await startLesson(run, lesson, first)
  for (const index of others) {
    await move(by)
    expectStep(index)
  }
})

test('a frozen slide shows each rest as stepping does', async () => {
  await openRun()
  for (const index of steps.keys())
    expectStep(index, await freezeSlide(run, lesson, { index, kind: 'plain' }))
})

test('the end of an event never shows while a lesson opens or moves inside it', async () => {
  await openRun()
  const index = indexOf('delete')
  const shown = new Set<string | undefined>()
  run.state.subscribe(({ frame }) => {
    if (frame?.lastEventAt === steps[index]?.at) shown.add(run.player.getMoment()?.position.stage)
  })
  await startLesson(run, lesson, index)
  await move(-1)
  await move(1)
  expect([...shown]).toEqual(['delete', 'match'])
})

test('a lesson opens at a stage before its run has started, as from a link', async () => {
  run = new Run()
  const opened = startLesson(run, lesson, indexOf('delete'))
  run.start(createDirectPort)
  await opened
  expectStep(indexOf('delete'))
})

test('Next works before a stage is displayed', async () => {
  await openRun()
  await startLesson(run, lesson, indexOf('delete'))
  goToAdjacentStep(run, -1)
  await move(1)
  expectStep(indexOf('delete'))
})

test('stepping to another stage of the event leaves the step', async () => {
  await openRun()
  await startLesson(run, lesson, indexOf('delete'))
  await stepPlayback(run, -1)
  expect(isAtCurrentStep()).toBe(false)
})

test('a time alone is enough to find a stage', async () => {
  await openRun()
  await startLesson(
    run,
    { ...lesson, steps: steps.map((step) => ({ ...step, skip: null })) },
    indexOf('delete'),
  )
  expectStep(indexOf('delete'))
})

test('a step can stop inside a repair that stepping only sums up', async () => {
  await openRun()
  const step = steps[indexOf('otherRepair')] as LessonStep
  const frozen = await freezeSlide(
    run,
    { ...lesson, steps: [{ ...step, stage: 'delete' }] },
    { index: 0, kind: 'plain' },
  )
  expect(describePicture(frozen).position).toMatchObject({ at: step.at, stage: 'delete' })
  expect(isAtCurrentStep(frozen)).toBe(true)
})

test.each([
  ['no stage', undefined, 0],
  ['a stage of another event', 'commit', 0],
  ['a stage that is over', 'delete', 1],
] as const)('a step with %s shows the whole event', async (_, stage, delay) => {
  await openRun()
  const step = steps[indexOf('delete')] as LessonStep
  await startLesson(run, {
    ...lesson,
    steps: [step, { ...step, at: micros(step.at + delay), skip: null, stage }],
  })
  await move(1)
  expect(describePicture(run)).toMatchObject({ stepping: null, stage: undefined, stages: [] })
  expect(isAtCurrentStep()).toBe(true)
})
