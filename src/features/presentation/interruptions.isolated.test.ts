// @module-tag long/stepping

// A lecture survives any question. Whatever the presenter does on a slide, they get back to it, and go on as rehearsed.

import { range } from 'd3-array'
import { expect, onTestFinished, test, vi } from 'vitest'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { getDemonstrationId, type Lesson } from '#content/lessons/lesson.ts'
import { EXAMPLES } from '#content/reasons/examples.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import type { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { crashOrRestartServer } from '#services/actions/cluster.ts'
import { resumePlayback } from '#services/actions/playback.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { openWhy } from '#services/actions/why.ts'
import { createLessonRun, interruptWithDetour } from '#services/lesson-player/detour.ts'
import { getGoalPlayer } from '#services/lesson-player/goal-player.ts'
import { keepImprovisedRuns } from '#services/lesson-player/improvised-runs.ts'
import {
  getCurrentStep,
  getLessonStore,
  isAtStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { loadLesson, resolveLessonStep } from '#services/lessons/load-lesson.ts'
import { scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { endComparison, startPresenting, stopPresenting, uiStore } from '#services/ui-state/ui-store.ts'
import {
  advancePresentation,
  getMainLesson,
  goBackInPresentation,
  isAwayFromPresentation,
  returnToPresentation,
} from './control/navigation.ts'

stubAnimationFrames()
// A detour ends at a navigation, and so listens for one.
vi.stubGlobal('addEventListener', () => undefined)

/** Where "Why?" can lead. */
const DESTINATIONS = Object.values(EXAMPLES).flatMap(({ bug, lesson }) => [
  ...(bug ? [[getDemonstrationId(bug)] as const] : []),
  ...(lesson ? [lesson] : []),
])

/** Returns the run that the audience sees. */
const getShown = (run: Run): Run => uiStore.getState().detour?.run ?? run

const readState = (run: Run) => getLessonStore(run).getState()

async function play(run: Run, ms: number): Promise<void> {
  for (const _ of range(0, ms + 1, 250)) {
    const { player } = getShown(run)
    player.tick(ms && 250)
    await player.settled()
    await new Promise((resolve) => setImmediate(resolve))
  }
}

/** Plays until the slide has come to rest, and returns what the audience then sees. */
async function watch(run: Run, context = '') {
  await play(run, 0)
  for (
    let i = 0;
    readState(run).isPlayingToStep || readState(run).isSeeking || run.state.getState().playing;
    i++
  ) {
    expect(i, `${context} comes to rest`).toBeLessThan(200)
    await play(run, 250)
  }
  // The answer to a "what if" question is a comparison, which needs a page.
  endComparison()
  const { lesson, index, isAnswerRevealed, chosenAnswers, isFinished, attempt } = readState(run)
  const hasCluster = getCurrentStep(readState(run))?.scene !== null
  const { frame } = run.state.getState()
  return {
    slide: `${lesson.id} ${index + 1}`,
    ...{ isAnswerRevealed, chosenAnswers, isFinished, goal: attempt?.phase },
    isAtStep: isAtStep(run, readState(run)),
    cluster:
      hasCluster &&
      frame?.servers.map(({ state, role, currentTerm, lastIndex }) => [state, role, currentTerm, lastIndex]),
  }
}

async function present(lecture: Lesson): Promise<Run> {
  startPresenting()
  const run = createLessonRun(lecture)
  onTestFinished(() => {
    run.close()
    stopPresenting()
  })
  getGoalPlayer(run)
  void startLesson(run, lecture)
  run.start(createDirectPort)
  return run
}

async function takeDetour(run: Run, random: RandomSequence): Promise<void> {
  const [id, stepId] = random.pick(DESTINATIONS)
  const lesson = await loadLesson(id)
  if (typeof lesson === 'string') return expect.unreachable(lesson)
  void interruptWithDetour(
    run,
    lesson,
    resolveLessonStep(lesson, { stepNumber: 1, ...(stepId && { stepId }) }).stepNumber - 1,
  )
}

/** Does a few things that a question from the hall might lead to. Returns their names. */
async function interrupt(live: Run, random: RandomSequence): Promise<string[]> {
  let run = live
  const onCluster = {
    crash: () => crashOrRestartServer(run, 1),
    crashLeader: () => requestQuickAction(run, 'crashLeader'),
    send: () => requestQuickAction(run, 'send'),
    split: () => requestQuickAction(run, 'split'),
    async play() {
      resumePlayback(run)
      await play(run, 5000)
    },
    why: () => openWhy(run),
  }
  const names: string[] = []
  for (const _ of range(random.between(1, 4))) {
    run = getShown(live)
    const state = readState(run)
    // Acting on an open goal is a way to solve it.
    const canAct =
      !state.isFinished &&
      getCurrentStep(state)?.scene !== null &&
      getCurrentStep(state)?.question?.kind !== 'goal'
    const [name, act] =
      canAct && random.chance(65)
        ? random.pick(Object.entries(onCluster))
        : (['detour', () => takeDetour(run, random)] as const)
    names.push(name)
    await act()
    await play(run, random.pick([0, 500, 3000]))
  }
  return names
}

/** Presses Escape, or one key of the clicker, until the presenter is back. */
async function comeBack(run: Run, random: RandomSequence): Promise<void> {
  const press = random.pick([returnToPresentation, goBackInPresentation, advancePresentation])
  for (let count = 0; isAwayFromPresentation(getShown(run)); count++) {
    expect(count, press.name).toBeLessThan(
      press === advancePresentation ? 60 : 3 + Number(press !== returnToPresentation),
    )
    press(getShown(run))
    await play(run, 0)
    endComparison()
  }
}

const CASES = splitByTestSize(READY_LECTURES, Infinity).flatMap((lecture) =>
  range(byTestSize({ full: 1, long: 4 })).map((i) => ({
    lecture,
    id: lecture.id,
    seed: 100 * FUZZ_SEED + i,
  })),
)

test.for(CASES)(
  'every slide of $id can be interrupted, in mid-play and at rest (seed $seed)',
  { tags: 'sized', timeout: 120_000 },
  async ({ lecture, seed }) => {
    const random = new RandomSequence(seed, RandomPurpose.Search, 0)
    const [rehearsal, live] = [await present(lecture), await present(lecture)]
    keepImprovisedRuns(rehearsal)
    for (let isOver = false; !isOver;) {
      const expected = await watch(rehearsal)
      await play(live, random.pick([0, 500, 1500]))
      const wasPlaying = readState(live).isPlayingToStep
      for (const when of wasPlaying ? ['in mid-play', 'at rest'] : ['at rest']) {
        if (when === 'at rest') await watch(live)
        const actions = await interrupt(live, random)
        const context = `${expected.slide}, ${when}: ${actions}`
        // The outline and the speaker window go on naming the slide.
        const { lesson, index } = getMainLesson(readState(getShown(live)))
        expect(`${lesson.id} ${index + 1}`, context).toBe(expected.slide)
        await comeBack(live, random)
        expect(await watch(live, context), context).toEqual(expected)
      }
      isOver = expected.isFinished
      for (const run of [rehearsal, live]) advancePresentation(run)
    }
    expect((await scenarioRepository.all()).records, 'merely presenting saves no run').toEqual([])
  },
)
