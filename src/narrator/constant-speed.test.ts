import { pairs, range } from 'd3-array'
import { expect, test } from 'vitest'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { crash, restart, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { CONSTANT_RATES } from '#engine/client/run/state.ts'
import { getConstantTelling } from '#engine/client/schedule/telling.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { changePlaybackSpeed, setConstantSpeed, setPlaybackSpeed } from '#services/actions/playback.ts'
import { encodeRunLink } from '#services/sharing/share.ts'
import { Stepper } from './testing/stepper.ts'
import { readCaption, Viewer } from './testing/story/viewer.ts'

const readText = ({ moment }: Viewer) => readCaption(moment).map(formatClaim).join(' ')

/** Opens a cluster that has a leader, and switches to a constant speed. */
async function openAt(rate: number): Promise<Viewer> {
  const viewer = await Viewer.open(5)
  await viewer.run.player.seek({ kind: 'time', at: millis(1000) })
  setConstantSpeed(viewer.run, rate)
  return viewer
}

test.for(CONSTANT_RATES)('at %d of real time, time passes evenly, whatever the user does', async (rate) => {
  const viewer = await openAt(rate)
  const times = [viewer.moment.now]
  for (const kind of ['send', 'crashLeader', 'send', 'split', 'sendToMajority', 'heal'] as const) {
    await viewer.press({ kind })
    for (const _ of range(20)) {
      await viewer.watch(10 / rate)
      times.push(viewer.moment.now)
    }
  }
  expect(pairs(times, (a, b) => Math.abs(b - a - millis(10))).filter((error) => error > 1)).toEqual([])
  expect(viewer.run.state.getState().scenario.script).toHaveLength(6)
})

test('the caption shows the latest outcome while it is true, and otherwise the status', async () => {
  const viewer = await openAt(1)
  await viewer.press({ kind: 'send' })
  expect(readText(viewer)).toBe('C1 sends x←1 to S3.')
  await viewer.watch(1000)
  expect(readText(viewer)).toMatch(/^x←1 is committed/)
  await viewer.press({ kind: 'crashLeader' })
  expect(readText(viewer)).toMatch(/^S3 has crashed/)
  await viewer.watch(1000)
  const leader = currentLeader(viewer.moment.frame.servers)?.id
  expect(readText(viewer)).toMatch(`S${leader} is the leader`)
  await viewer.watch(6000)
  expect(readText(viewer)).toMatch(`S${leader} leads`)
})

test('a write that a cut-off leader cannot commit is told as soon as it is appended', async () => {
  const viewer = await openAt(1)
  await viewer.press({ kind: 'split' })
  await viewer.watch(1000)
  await viewer.press({ kind: 'sendTo', server: serverId(3) })
  await viewer.watch(200)
  expect(readText(viewer)).toMatch('x←1 is on S3 and S4, but not committed.')
})

test('what clicks have made Auto speed skip is not skipped at a constant speed', async () => {
  const viewer = await Viewer.open(5)
  await viewer.watch(14_000)
  for (const act of [crash(1), crash(2), restart(1), restart(2), crash(4), restart(4), crash(5)]) {
    addIntervention(viewer.run, act as Intervention)
    await viewer.run.player.settled()
    await viewer.watch(600)
  }
  await viewer.watch(3000)
  setConstantSpeed(viewer.run, 1)
  const times = []
  for (const _ of range(400)) {
    await viewer.watch(100)
    times.push(viewer.moment.now)
  }
  expect(pairs(times, (a, b) => Math.abs(b - a - millis(100))).filter((error) => error > 1)).toEqual([])
})

test('a crash at time 0 is told at a constant speed', () => {
  const scenario = { ...FRESH_SCENARIO, ...shortRun({}, [0, crash(2)]) }
  const moment = new HeadlessPlayback(scenario, getConstantTelling(1)).momentAt(1)
  expect(readCaption(moment)[0]?.id).toBe('isDown')
})

test('a restart is no longer told once the server has caught up', async () => {
  const viewer = await openAt(1)
  addIntervention(viewer.run, { kind: 'Crash', server: serverId(1) })
  await viewer.press({ kind: 'send' })
  await viewer.watch(400)
  await viewer.press({ kind: 'restart', server: serverId(1) })
  expect(readText(viewer)).toMatch(/S1 has restarted/)
  await viewer.watch(400)
  expect(readText(viewer)).not.toMatch(/S1 has restarted/)
})

test('the workload’s commits do not take the caption', async () => {
  const viewer = await openAt(1)
  addIntervention(viewer.run, { kind: 'Change', settings: { clientRate: 5 } })
  await viewer.watch(7000)
  const texts = new Set<string>()
  for (const _ of range(60)) {
    await viewer.watch(50)
    texts.add(readText(viewer))
  }
  expect([...texts]).toEqual([expect.stringContaining('C2 keeps sending commands')])
})

test('pausing shows the caption of Auto speed, and so does a link', async () => {
  const viewer = await openAt(0.01)
  await viewer.press({ kind: 'send' })
  await viewer.watch(2200)
  expect(readText(viewer)).toBe('C1 sends x←1 to S3.')
  const link = await decodeScenarioLink(await encodeRunLink(viewer.run))
  viewer.run.player.pause()
  expect(readText(viewer)).toMatch(/^S3 asks its followers to store x←1/)
  const recipient = await Stepper.open(link.ok ? link.scenario : expect.unreachable())
  expect((await recipient.look()).claims).toEqual(readCaption(viewer.moment))
})

test('the keys for speed stay among the constant speeds, until another is chosen', async () => {
  const { run } = await openAt(0.01)
  const press = (slowDownBy: 1 | -1) => {
    changePlaybackSpeed(run, slowDownBy)
    return run.state.getState().constantRate
  }
  expect([press(1), press(-1), press(-1), press(-1)]).toEqual([0.01, 0.05, 1, 1])
  setPlaybackSpeed(run, 2)
  expect(press(1)).toBeNull()
})
