import { expect, onTestFinished, test, vi } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import { InProcessSimulationWorker } from '../../worker/testing/in-process-worker.ts'
import { Run } from './run.ts'
import { runStubbedAnimationFrames, stubAnimationFrames } from './testing/animation-frames.ts'

stubAnimationFrames()

const WINDOW = { first: 'head', columns: 10 } as const
const MAX_RESPONSES = 400

const at = (ms: number): RunPosition => ({ kind: 'time', at: millis(ms) })

async function open() {
  const run = new Run(FRESH_SCENARIO)
  let port = new InProcessSimulationWorker()
  onTestFinished(() => run.close())
  run.player.pause()
  run.player.start()
  run.start(() => {
    port = new InProcessSimulationWorker()
    return port
  })
  await port.respondToAll()

  /** Answers requests one by one, with an animation frame after each, until `promise` resolves. */
  async function finish<T>(promise: Promise<T>): Promise<T> {
    let isDone = false
    void promise.then(() => {
      isDone = true
    })
    for (let responses = 0; !isDone; responses++) {
      expect(responses).toBeLessThan(MAX_RESPONSES)
      expect(port.requests.filter(({ request }) => request.kind === 'frame').length).toBeLessThan(2)
      await (port.requests.length > 0 ? port.respond() : new Promise((resolve) => setTimeout(resolve)))
      runStubbedAnimationFrames()
    }
    return promise
  }
  return { run, finish }
}

test('overlapping calls get their frames, and no record is sent twice', async () => {
  const { run, finish } = await open()
  const { truncation } = run.records
  const frames = await finish(Promise.all([20_000, 25_000].map((ms) => run.frameAt(at(ms), WINDOW))))
  expect(frames.map((frame) => frame?.time)).toEqual([millis(20_000), millis(25_000)])
  expect(run.records.truncation).toBe(truncation)
})

test('a seek and calls that aim far apart all arrive', { tags: 'slow' }, async () => {
  const { run, finish } = await open()
  const seek = run.player.seek(at(40_000))
  const [far, near] = [run.frameAt(at(90_000), WINDOW), run.frameAt(at(100), WINDOW)]
  const frames = await finish(Promise.all([far, near, seek]))
  expect(frames.map((frame) => frame?.time)).toEqual([millis(90_000), millis(100), undefined])
  expect(run.player.now).toBe(millis(40_000))
})

test('playback reaches its goal from a position whose records are still arriving', {
  tags: 'slow',
}, async () => {
  const { run, finish } = await open()
  const opened = run.open({ ...FRESH_SCENARIO, view: { ...FRESH_SCENARIO.view, at: millis(69_400) } })
  await finish(opened.then(() => run.player.playTo(at(70_000), { maxMs: 200 })))
  expect(run.player.now).toBe(millis(70_000))
})

test('an edit abandons the calls before it, and keeps the records that they received', async () => {
  const { run, finish } = await open()
  const applyDelta = vi.spyOn(run.records, 'applyDelta')
  const calls = [500, 600].map((ms) => run.frameAt(at(ms), WINDOW))
  const loaded = run.load(FRESH_SCENARIO, at(700))
  expect(await finish(Promise.all([...calls, loaded]))).toEqual([null, null, undefined])
  expect(run.player.now).toBe(millis(700))
  expect(applyDelta.mock.calls.map(([{ firstEvent }]) => firstEvent)).not.toContain(-Infinity)
})

test('a cancelled call lets a seek go ahead', async () => {
  const { run, finish } = await open()
  let isCancelled = false
  const call = run.frameAt(at(90_000), WINDOW, () => isCancelled)
  isCancelled = true
  await finish(run.player.seek(at(100)))
  expect(await call).toBeNull()
  expect(run.records.simulatedTo).toBeLessThan(millis(90_000))
})

test('a restart abandons the waiting calls, and the new worker serves later ones', async () => {
  const { run, finish } = await open()
  const calls = [500, 600].map((ms) => run.frameAt(at(ms), WINDOW))
  void run.player.seek(at(300))
  run.restart()
  expect(await Promise.all(calls)).toEqual([null, null])
  expect((await finish(run.frameAt(at(700), WINDOW)))?.time).toBe(millis(700))
  expect(run.state.getState()).toMatchObject({ status: { kind: 'ready' }, frame: { epoch: 2 } })
})

test('a seek resolves when the run is closed, before or during it', async () => {
  const { run, finish } = await open()
  const during = run.player.seek(at(40_000))
  run.close()
  await finish(during)
  await finish(run.player.seek(at(50_000)))
  expect(run.player.now).toBe(0)
})
