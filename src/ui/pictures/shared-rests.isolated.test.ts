// @module-tag long/rests

// A link must open on what its sender saw: the same sentences, and the same pictures.

import { range } from 'd3-array'
import { expect, onTestFinished, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { decodeBookmark, encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO, moveView, type Scenario } from '#core/scenario/scenario.ts'
import { afterEventsAt, beforeEventsAt, toRunPosition } from '#core/simulation/history/position.ts'
import { buildPutCommand, clientRequest, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { renameScenario } from '#services/actions/edit.ts'
import { seekToViewingTime } from '#services/actions/playback.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { describeMissingStage } from '#services/sharing/link-introduction.ts'
import { getQrCodeTargetForRun } from '#services/sharing/qr-target.ts'
import { encodeRunLink } from '#services/sharing/share.ts'
import { buildLogsScene } from './logs/scene/logs-scene.ts'
import { buildRingScene } from './ring/scene/ring-scene.ts'

stubAnimationFrames()

/** Endless elections have no last rest. */
const MAX_RESTS = 100

async function open(scenario: Scenario): Promise<Stepper> {
  const stepper = await Stepper.open(scenario)
  onTestFinished(() => stepper.run.close())
  return stepper
}

const openAtStart = (scenario: Scenario) => open({ ...scenario, steps: [], view: FRESH_SCENARIO.view })

/** Returns what a paused run shows. */
async function see(stepper: Stepper) {
  const { moment, subject, claims } = await stepper.look()
  const { stepping, selection } = stepper.run.state.getState()
  const options = { width: 800, height: 500, subject, isAtRest: stepping !== null }
  const scenes = stepping && [buildRingScene(moment, options), buildLogsScene(moment, options)]
  return { claims, selection, scenes, stage: moment.position.stage, eventCount: moment.frame.eventCount }
}

async function expectSameThroughLink(sender: Stepper, recipient: Stepper): Promise<Scenario> {
  const seen = await see(sender)
  const link = await decodeScenarioLink(await encodeRunLink(sender.run))
  if (!link.ok) return expect.unreachable(link.sentence)
  await recipient.run.open(link.scenario)
  expect(await see(recipient), JSON.stringify(link.scenario.view)).toEqual(seen)
  expect(describeMissingStage(recipient.run, link.scenario.view)).toBe('')
  return link.scenario
}

/** Shares the first of every `stride` rests, after the first `skipped`. */
async function shareRests(scenario: Scenario, { skipped = 0, stride = 1 }): Promise<Scenario[]> {
  const [sender, recipient] = [await openAtStart(scenario), await open(FRESH_SCENARIO)]
  const shared: Scenario[] = []
  await sender.press(1, skipped)
  for (let i = 0; i < MAX_RESTS && (await sender.press(1, 1)).length > 0; i++)
    if (i % stride === 0) shared.push(await expectSameThroughLink(sender, recipient))
  return shared
}

test('each stage of a repair opens as it was shared, under a title that names the situation', async () => {
  const shared = await shareRests(await loadReportedRun('for-slides'), { skipped: 35 })
  expect(shared.map(({ view }) => view.stage)).toEqual(expect.arrayContaining(['request', 'delete', 'stuck']))
  expect(shared.at(-1)?.name).toBe('Writes on both sides of a partition')
})

test('the title gives away nothing that comes after the shared rest', async () => {
  const [sender, recipient] = [
    await openAtStart(await loadReportedRun('for-slides')),
    await open(FRESH_SCENARIO),
  ]
  await sender.press(1, 2)
  expect(await expectSameThroughLink(sender, recipient)).toMatchObject({
    name: 'The servers hold an election',
    view: { stage: 'campaign' },
  })
})

test('a command that is shown whole opens whole, while a link from 1.4 still opens before it is sent', async () => {
  const [sender, recipient] = [await open(FRESH_SCENARIO), await open(FRESH_SCENARIO)]
  await sender.run.player.seek({ kind: 'time', at: millis(400) })
  requestQuickAction(sender.run, 'send')
  await expect.poll(async () => (await see(sender)).stage).toBe('append')
  await sender.run.player.seek(toRunPosition(getViewStateToSave(sender.run)))
  const shared = await expectSameThroughLink(sender, recipient)
  expect((await see(recipient)).stage).toBeUndefined()
  await recipient.run.open({
    ...shared,
    view: moveView(shared.view, { at: shared.view.at, skip: shared.view.skip }),
  })
  expect((await see(recipient)).stage).toBe('append')
})

test('a rest opens as it was shared even if the selection has changed since the step', async () => {
  const sender = await openAtStart(await loadReportedRun('for-slides'))
  const recipient = await open(FRESH_SCENARIO)
  const select = (server: number | null) =>
    sender.run.state.setState({
      selection: server === null ? null : { kind: 'server', server: serverId(server) },
    })
  await sender.press(1, 35)
  const names = []
  for (const [followed, selected] of [
    [null, 3],
    [null, 4],
    [3, null],
    [3, 4],
    [4, 3],
    [4, null],
  ] as const) {
    select(followed)
    await sender.press(1, 1)
    select(selected)
    names.push(encodeBookmark((await expectSameThroughLink(sender, recipient)).view).stage?.split('/')[0])
  }
  expect(names).toEqual(['any', 'any', 'S3', 'S3', 'S4', 'S4'])
})

test('naming a run before sharing it keeps the rest', async () => {
  const sender = await open(FRESH_SCENARIO)
  await sender.press(1, 1)
  const seen = await see(sender)
  renameScenario(sender.run, 'What happens next?')
  expect(await see(sender)).toEqual(seen)
})

test('a QR code does not open a library scenario’s step while that step’s event is still to come', async () => {
  const { scenario } = SCENARIO_LIBRARY.find(({ id }) => id === 'burst') ?? expect.fail('no scenario')
  const { run } = await open(scenario)
  const { at } = scenario.steps[0] ?? expect.fail('no step')
  await run.player.seek(toRunPosition(afterEventsAt(at)))
  expect((await getQrCodeTargetForRun(run)).to).toBe('#/scenario/burst')
  await run.player.seek(toRunPosition(beforeEventsAt(at)))
  const link = await decodeScenarioLink((await getQrCodeTargetForRun(run)).to ?? '')
  expect(link).toMatchObject({ scenario: { view: beforeEventsAt(at) } })
})

/** Shares a pause in every 0.7 s of Auto speed, and returns the stages that the links name. */
async function sharePauses(scenario: Scenario, untilMs: number): Promise<(string | undefined)[]> {
  const [sender, recipient] = [await openAtStart(scenario), await open(FRESH_SCENARIO)]
  const stages = []
  for (const viewingMs of range(1000, untilMs, 700)) {
    await seekToViewingTime(sender.run, viewingMs)
    stages.push(encodeBookmark((await expectSameThroughLink(sender, recipient)).view).stage)
  }
  return stages
}

test('a pause at Auto speed opens on the same caption, even inside an event or at a summary', async () => {
  const script = [scriptItemAtMs(200, clientRequest(3, buildPutCommand('x', '1')))]
  expect(await sharePauses({ ...FRESH_SCENARIO, script }, 25_000)).toEqual(
    expect.arrayContaining(['main/append', 'main/store', 'main/commit']),
  )
})

test.for(['for-slides', 'five-commands', 'lossy-crash'] as const)(
  'so does every pause in %s',
  { tags: 'slow' },
  async (name) => {
    expect(await sharePauses(await loadReportedRun(name), 100_000)).toContain('main/append')
  },
)

test.for(['delete', 'any/timeOut', 'from-a-later-version'])(
  'the stage %s opens at its event, with a notice',
  async (stage) => {
    const sender = await open(FRESH_SCENARIO)
    await sender.press(1, 3)
    const view = decodeBookmark({ ...getViewStateToSave(sender.run), stage }) as Scenario['view']
    const recipient = await open({ ...FRESH_SCENARIO, view })
    await sender.run.player.seek(toRunPosition(view))
    expect(await see(recipient)).toEqual(await see(sender))
    expect(describeMissingStage(recipient.run, view)).not.toBe('')
  },
)

test('a stage that Auto speed told in version 1.6, and that only stepping tells now, keeps its caption', async () => {
  const { scenario } = SCENARIO_LIBRARY.find(({ id }) => id === 'long-absent') ?? expect.unreachable()
  const view = decodeBookmark({ ...scenario.view, at: millis(152.685), skip: 1, stage: 'main/append' })
  const { claims, moment } = await (await open({ ...scenario, view: view as Scenario['view'] })).look()
  expect([moment.now, claims[0]?.id]).toEqual([152_685, 'appendedCommand'])
})

test.for(SCENARIO_LIBRARY)(
  'the rests of $id open as they were shared',
  { tags: 'slow' },
  async ({ scenario }) => {
    expect(await shareRests(scenario, { stride: byTestSize({ full: 5, long: 1 }) })).not.toEqual([])
  },
)
