import { expect, onTestFinished, test, vi } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { crashServer, restartServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { applyEditOperation } from '#engine/client/run/edit-history.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { listChosenSteps, prepareRunChoice } from './lesson-from-run.ts'

stubAnimationFrames()

const STEP = {
  at: millis(400),
  skip: null,
  text: 'S3 leads.',
  targets: [],
  shows: [],
  question: null,
  notes: '',
}
/** Its script goes on after its only step. */
const EXPLAINED: Scenario = {
  ...FRESH_SCENARIO,
  script: [scriptItemAtMs(500, crashServer(3))],
  steps: [STEP],
}

async function convert(run: Run, options?: Parameters<typeof prepareRunChoice>[1]) {
  const port = new InProcessSimulationWorker()
  const { start } = Run.prototype
  const spy = vi.spyOn(Run.prototype, 'start').mockImplementation(function (this: Run) {
    start.call(this, () => port)
  })
  onTestFinished(() => spy.mockRestore())
  let isDone = false
  const converted = prepareRunChoice(run, options).finally(() => {
    isDone = true
  })
  while (!isDone) {
    await new Promise((resolve) => setImmediate(resolve))
    await port.respondToAll()
  }
  return listChosenSteps(await converted)
}

test('an unedited scenario keeps exactly its steps', async () => {
  expect(await convert(new Run(EXPLAINED))).toMatchObject([{ id: 'step-1', text: STEP.text }])
})

test('the progress rises toward the end of the script', async () => {
  const shares: number[] = []
  await convert(new Run(EXPLAINED), { onProgress: (done) => shares.push(done) })
  expect(shares).toEqual(shares.toSorted((a, b) => a - b))
  expect(shares[0]).toBeLessThan(0.5)
  expect(shares.at(-1)).toBeCloseTo(1)
})

test('what the user does after a scenario’s last step is told, and nothing is told twice', async () => {
  const run = new Run(EXPLAINED)
  const restart = scriptItemAtMs(1500, restartServer(3))
  const patches = [{ op: 'add' as const, path: ['script', 1], value: restart }]
  run.state.setState(applyEditOperation(run.state.getState(), { patches, before: restart, after: restart }))
  const [first, ...narrated] = await convert(run)
  expect(first?.text).toBe(STEP.text)
  expect(narrated[1]).toMatchObject({ id: 'step-3', at: millis(500) })
  expect(narrated.map(({ at }) => at)).toContain(restart.at)
  expect(narrated.every(({ scene }) => scene === first?.scene)).toBe(true)
})

test('a run that outgrows its records is told around the playhead', { tags: 'slow' }, async () => {
  const crash = scriptItemAtMs(40_000, crashServer(3))
  const { run } = await Stepper.open({
    ...FRESH_SCENARIO,
    settings: { ...FRESH_SCENARIO.settings, clientRate: 100 },
    script: [crash],
    view: { ...FRESH_SCENARIO.view, at: millis(40_100) },
  })
  await run.frameAt({ kind: 'time', at: millis(40_100) }, { first: 'head', columns: 1 })
  expect((await convert(run)).map(({ at }) => at)).toContain(crash.at)
})
