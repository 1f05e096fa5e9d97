import { expect, test } from 'vitest'
import { explainDemonstration } from '#content/lessons/explain-demonstration.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import {
  getLessonStore,
  goToAdjacentStep,
  isAtStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'

const TICK_MS = 250

/** Presses Next at each step, and expects playback to rest at the next one, even if it passes a violation. */
async function expectToPlayThrough(bug: Bug): Promise<void> {
  const stepper = await Stepper.open(FRESH_SCENARIO)
  const { run } = stepper
  const lesson = explainDemonstration(bug)
  const store = getLessonStore(run)
  await startLesson(run, lesson)
  for (let index = 1; index < lesson.steps.length; index++) {
    goToAdjacentStep(run, 1)
    while (store.getState().isPlayingToStep) {
      run.player.tick(TICK_MS)
      await stepper.look()
    }
    expect([store.getState().index, isAtStep(run, store.getState())]).toEqual([index, true])
  }
  run.close()
}

const VOTE_TWICE = BUGS.find(({ key }) => key === 'voteTwice') as Bug

test('a demonstration plays from step to step', () => expectToPlayThrough(VOTE_TWICE))

test.for(BUGS)('the demonstration of $name plays from step to step', { tags: 'slow' }, expectToPlayThrough)
