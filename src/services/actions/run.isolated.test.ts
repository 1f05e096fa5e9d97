import { expect, onTestFinished, test, vi } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { reportErrorOnce } from '#engine/client/run/report-error.ts'
import { Run } from '#engine/client/run/run.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { addIntervention } from './edit.ts'
import { seekToTime } from './playback.ts'

vi.spyOn(await import('#engine/client/run/report-error.ts'), 'reportErrorOnce').mockReturnValue()

let ticks: ((time: number) => void)[] = []
vi.stubGlobal('requestAnimationFrame', (tick: (time: number) => void) => ticks.push(tick))

/** Runs the pending animation frame callbacks. */
function paint(time: number): void {
  const due = ticks
  ticks = []
  for (const tick of due) tick(time)
}

async function started(): Promise<{ run: Run; port: InProcessSimulationWorker }> {
  const [run, port] = [new Run(DEFAULT_SCENARIO), new InProcessSimulationWorker()]
  run.player.pause()
  run.player.start()
  onTestFinished(() => run.close())
  run.start(() => port)
  await port.respondToAll()
  return { run, port }
}

test('two runs are independent', async () => {
  const [first, second] = [await started(), await started()]
  seekToTime(first.run, millis(250))
  await first.port.respondToAll()
  addIntervention(first.run, { kind: 'Crash', server: serverId(2) })
  await first.port.respondToAll()
  const states = ({ run }: typeof first) => run.state.getState().frame?.servers.map(({ state }) => state)
  expect(states(first)).toEqual(['up', 'down', 'up', 'up', 'up'])
  expect(states(second)).toEqual(['up', 'up', 'up', 'up', 'up'])
  expect([first.run.player.now, second.run.player.now]).toEqual([250_000, 0])
  expect(second.run.records.facts).toEqual([])
})

test('a throwing tick listener is reported, and stops neither the loop nor other listeners', async () => {
  const { run } = await started()
  const drawn: number[] = []
  run.player.play()
  run.player.onTick(() => {
    throw new Error('injected error')
  })
  run.player.onTick((now) => drawn.push(now))
  for (let i = 1; i <= 3; i++) paint(i * 16)
  expect(drawn).toHaveLength(4)
  expect(reportErrorOnce).toHaveBeenCalledTimes(4)
})

test('a tick listener can unsubscribe in its first call', async () => {
  const { run } = await started()
  let turns = 0
  run.player.onTick(() => {
    turns++
    return 'done'
  })
  paint(16)
  expect(turns).toBe(1)
})

test('a malformed frame fails the run, and a restart restores the position', async () => {
  const { run, port } = await started()
  seekToTime(run, millis(250))
  await port.respondToAll()
  seekToTime(run, millis(260))
  const { id } = port.requests.pop() ?? { id: 0 }
  port.onmessage?.({ data: { id, kind: 'response', response: { epoch: 1 } } })
  await new Promise((resolve) => setTimeout(resolve, 0))
  expect(run.state.getState().status.kind).toBe('failed')
  run.restart()
  await port.respondToAll()
  expect(run.state.getState()).toMatchObject({ status: { kind: 'ready' }, frame: { time: 250_000 } })
})

test('a paused run requests one frame per change, and resumes without a jump', async () => {
  const { run, port } = await started()
  paint(16)
  expect(ticks).toHaveLength(0)
  seekToTime(run, millis(1))
  await port.respondToAll()
  expect(ticks).toHaveLength(1)
  paint(32)
  expect(ticks).toHaveLength(0)
  const pausedAtMs = run.player.getViewingTime()
  run.player.play()
  paint(60_000)
  expect(run.player.getViewingTime()).toBeCloseTo(pausedAtMs + 16)
  expect(ticks).toHaveLength(1)
})

test('the watchdog detects a silent worker without any animation frames', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const run = new Run(DEFAULT_SCENARIO)
  run.player.start()
  run.start(() => new InProcessSimulationWorker())
  vi.advanceTimersByTime(9000)
  expect(run.state.getState().status.kind).toBe('starting')
  vi.advanceTimersByTime(1000)
  expect(run.state.getState().status.kind).toBe('failed')
  run.close()
})
