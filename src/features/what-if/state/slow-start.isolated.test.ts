import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { startRunComparison } from './comparison.ts'

stubAnimationFrames()

const AT = millis(400)

async function runFrames(...workers: InProcessSimulationWorker[]): Promise<void> {
  for (let i = 0; i < 10; i++) {
    runStubbedAnimationFrames()
    for (const worker of workers) await worker.respondToAll()
  }
}

test('playback waits for a what-if run whose worker is slow to start', async () => {
  const [fast, slow] = [new InProcessSimulationWorker(), new InProcessSimulationWorker()]
  const original = new Run({ ...DEFAULT_SCENARIO, view: { ...DEFAULT_SCENARIO.view, at: AT, skip: null } })
  original.player.pause()
  original.player.start()
  original.start(() => fast)
  await runFrames(fast)
  const comparison = startRunComparison(original, { autoplay: true }, () => slow)
  await runFrames(fast)
  // Going ahead would give it a viewing time that its records later put at an earlier position.
  expect(original.player.now).toBe(AT)
  await runFrames(fast, slow)
  expect(original.player.now).toBeGreaterThan(AT)
  expect(comparison.variant.player.now).toBeGreaterThan(AT)
  comparison.close()
  original.close()
})
