// @module-tag long/editor

// Stepping, a replay and the generated slides must show the same stages in the same order. Each is observed in a
// player of its own.

import { range } from 'd3-array'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Episode } from '#analysis/episodes/episode.ts'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { micros } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, sampleByTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { createRandomRun, dropInvalidActs } from '#narrator/testing/fault-runs.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { listEpisodes, replayEpisode } from '#services/actions/replay.ts'
import { freezeSlide } from '#services/lesson-player/freeze-slide.ts'
import { ALL_LIBRARY_IDS, libraryRun, randomRun } from '#ui/pictures/logs/testing/logs-runs.ts'
import { toScene } from './moments.ts'
import { listSlides, makeRunSlides } from './run-slides.ts'

stubAnimationFrames()

const PRESSES = 70
const RANDOM_RUNS = byTestSize({ full: 2, long: 150 })
const SEEDS = range((FUZZ_SEED - 1) * RANDOM_RUNS, FUZZ_SEED * RANDOM_RUNS)

describe('stepping, replays and slides show the same stages', () => {
  test('of a repair that follows a catch-up', async () => {
    await checkStory(await loadReportedRun('catch-up-first'), ['commit', 'delete', 'copy'])
  })
  test.for(sampleByTestSize(ALL_LIBRARY_IDS, 3))('in %s', { tags: 'slow' }, (id) =>
    checkStory(libraryRun(id).scenario),
  )
  test.for(SEEDS)('with the faults of seed %i', { tags: 'slow' }, (seed) =>
    checkStory(dropInvalidActs({ ...FRESH_SCENARIO, ...createRandomRun(seed) })),
  )
  // In seed 32, another event comes at the very instant of a sending.
  test.for([...new Set([32, ...SEEDS])])(
    'with the settings and commands of seed %i',
    { tags: 'slow' },
    (seed) => checkStory(dropInvalidActs(randomRun(seed).scenario)),
  )
})

/** @param expected Some stages that the replays must include. */
async function checkStory(scenario: Scenario, expected: readonly string[] = []): Promise<void> {
  const scene = toScene(scenario)
  const stepped = await watchStepping(scene)
  const end = stepped.at(-1) as Sight
  expect(await watchSlides(scene, end.at, stepped.length)).toEqual(stepped)

  const { run } = await open(scene)
  await run.simulateTo(micros(end.at), () => false)
  const replayed: Sight[] = []
  for (const episode of listEpisodes(run).filter((episode) => episode.end.at < end.at)) {
    const sights = await watchReplay(run, episode)

    expect(listStages(sights, episode), JSON.stringify(episode)).toEqual(listStages(stepped, episode))
    replayed.push(...sights)
  }
  expect(expected.filter((stage) => !replayed.some((sight) => sight.stage === stage))).toEqual([])
}

async function open(scene: Scenario): Promise<Stepper> {
  const stepper = await Stepper.open(scene)
  onTestFinished(() => stepper.run.close())
  return stepper
}

/** Returns what a run's caption is about, and how much its picture shows. */
function look({ player }: Run) {
  const moment = player.getMoment() as PlaybackMoment
  const subject = findCaptionSubject(moment)
  return {
    ...moment.position,
    innerStage: moment.position.stage,
    stage: subject?.phase === 'stuck' ? 'stuck' : subject?.stage,
    event: subject?.firstEvent ?? -1,
    logs: moment.frame.servers
      .map(({ role, lastIndex, commitIndex }) => [role, lastIndex, commitIndex])
      .join(' '),
  }
}
type Sight = ReturnType<typeof look>

const listStages = (sights: readonly Sight[], { start, end }: Episode): string[] =>
  sights
    .filter(({ stage, event }) => stage && stage !== 'stuck' && event >= start.event && event <= end.event)
    .map(({ stage, event }) => `${stage} in event ${event}`)
    .filter((name, i, all) => name !== all[i - 1])

async function watchStepping(scene: Scenario): Promise<Sight[]> {
  const stepper = await open(scene)
  const sights: Sight[] = []
  while (sights.length < PRESSES && (await stepper.press(1, 1)).length > 0) sights.push(look(stepper.run))
  return sights
}

/** Saves the slides of all episodes, reads them back, and looks at the first `count` after the opening. */
async function watchSlides(scene: Scenario, watchedTo: number, count: number): Promise<Sight[]> {
  const slides = await makeRunSlides((await open(scene)).run, { watchedTo })
  const steps = listSlides(slides, slides.parts, slides.parts).map(({ step }, i) => ({
    ...step,
    id: `step-${i}`,
  }))
  const saved = parseLessonFile(formatLesson({ ...BLANK_LESSON, steps }))
  if (!saved.ok) return expect.unreachable(saved.sentence)
  const { run } = await open(FRESH_SCENARIO)
  const sights: Sight[] = []
  for (const index of range(1, steps.length).slice(0, count))
    sights.push(look(await freezeSlide(run, saved.lesson, { index, kind: 'plain' })))
  return sights
}

async function watchReplay(run: Run, episode: Episode): Promise<Sight[]> {
  run.state.setState({ autoRate: 8 })
  run.player.start()
  const sights: Sight[] = []
  let isDone = false
  void replayEpisode(run, episode).finally(() => {
    isDone = true
  })
  while (!isDone) {
    runStubbedAnimationFrames()
    await new Promise(setImmediate)
    if (run.state.getState().playing) sights.push(look(run))
  }
  return sights
}
