import { expect, test } from 'vitest'
import { explainDemonstration } from '#content/lessons/explain-demonstration.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import {
  getLessonStore,
  goToAdjacentStep,
  isAtStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'

const TICK_MS = 250

/** Opens a demonstration and presses Next. */
async function start(bug: Bug): Promise<Stepper> {
  const stepper = await Stepper.open(FRESH_SCENARIO)
  await startLesson(stepper.run, explainDemonstration(bug))
  goToAdjacentStep(stepper.run, 1)
  return stepper
}

const isAtHarm = (run: Run): boolean => isAtStep(run, getLessonStore(run).getState())

async function expectToBeTold(bug: Bug): Promise<void> {
  const stepper = await start(bug)
  const { run } = stepper
  const captions = new Set<string>()
  let playedMs = 0
  while (getLessonStore(run).getState().isPlayingToStep) {
    run.player.tick(TICK_MS)
    playedMs += TICK_MS
    const { caption } = await stepper.look()
    captions.add(`${caption?.firstEvent} ${caption?.stage}`)
  }
  expect(isAtHarm(run)).toBe(true)
  // Every beat of Auto speed had its caption, and the time to read it.
  const { schedule } = run.player
  const beats = schedule.beats.slice(
    0,
    schedule.countBeatsUpTo(run.player.getMoment()?.position ?? expect.unreachable()),
  )
  expect(beats.length).toBeGreaterThan(1)
  expect(beats.map(({ event, stage }) => `${event} ${stage}`).filter((beat) => !captions.has(beat))).toEqual(
    [],
  )
  expect(playedMs).toBeGreaterThan(run.player.getViewingTime() - 2000)
  run.close()
}

const MATCH_INDEX_BUG = BUGS.find(({ key }) => key === 'matchOwnLastIndex') as Bug

test('captions tell a demonstration up to its harm, where it rests', () => expectToBeTold(MATCH_INDEX_BUG))

test.for(BUGS)('captions tell the demonstration of $name', { tags: 'slow' }, expectToBeTold)

test('pressing Next again skips to the harm', async () => {
  const { run } = await start(MATCH_INDEX_BUG)
  goToAdjacentStep(run, 1)
  await run.player.settled()
  expect(isAtHarm(run)).toBe(true)
  run.close()
})
