// Steps through a command, a repair and stuck states, and acts at their rests.

import { pairs } from 'd3-array'
import { dequal } from 'dequal'
import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { isRepairStage, type Stage } from '#core/scenario/stages.ts'
import {
  crash,
  cut,
  ELECT_S1,
  put,
  restart,
  shortRun,
  slowLink,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { createDeposedLeaderRun } from '#narrator/testing/deposed-leader.ts'
import { SCRIPTED_RUNS } from '#narrator/testing/fault-runs.ts'
import { type SeenRest, Stepper } from '#narrator/testing/stepper.ts'
import { crashServers } from '#services/actions/cluster.ts'
import { resumePlayback, setPausedStatusSource, stepPlaybackByEvent } from '#services/actions/playback.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { sendCommand } from '#services/actions/send-command.ts'
import type { QuickAction } from '#services/actions/waiting-actions.ts'
import { libraryRun } from '../../pictures/logs/testing/logs-runs.ts'
import { buildRingScene } from '../../pictures/ring/scene/ring-scene.ts'

stubAnimationFrames()

const openIdleCluster = () =>
  Stepper.open({ ...FRESH_SCENARIO, view: { ...FRESH_SCENARIO.view, at: millis(500) } })
const readHeadlines = (rests: readonly SeenRest[]) => rests.map(({ claims }) => claims[0]?.id)
const listLogLengths = (rest?: SeenRest) => rest?.moment.frame.servers.map(({ lastIndex }) => lastIndex)

function act(stepper: Stepper, action: QuickAction): Promise<SeenRest> {
  requestQuickAction(stepper.run, action)
  return stepper.look()
}

async function stepToStage(stepper: Stepper, stage: Stage): Promise<SeenRest> {
  for (;;) {
    const [rest = expect.unreachable(`no ${stage} stage`)] = await stepper.press(1, 1)
    if (rest.caption?.stage === stage) return rest
  }
}

describe('a repair', () => {
  test('of a deposed leader has eight rests', async () => {
    const rests = await (await Stepper.open(createDeposedLeaderRun())).press(1, 10)
    const first = readHeadlines(rests).indexOf('leaderSendsHeartbeat')
    expect(rests.slice(first, first + 8).map(({ claims }) => claims.map(({ id }) => id))).toEqual([
      ['leaderSendsHeartbeat', 'stillLeadsOldTerm'],
      ['stepsDownForHigherTerm', expect.any(String)],
      ['failsCheck', 'expectsOtherTerm'],
      ['lowersNextIndex', 'skipsConflictingTerm'],
      ['shareEntry', 'logsAgree'],
      ['deletesConflict', 'neverCommitted', 'commandsWereLost'],
      ['copiesAndCatchesUp'],
      ['learnsAndApplies'],
    ])
  })

  test.for([
    { selected: undefined, followed: 7, stages: 'request reject backUp reject backUp match delete copy' },
    { selected: 3, followed: 3, stages: 'request reject backUp match copy' },
  ])('of Figure 7 follows S$followed if $selected is selected', async ({ selected, followed, stages }) => {
    const rests = await (await Stepper.open(libraryRun('figure-7').scenario, selected)).press(1, 16)
    const told = rests
      .filter(({ moment }) => moment.now < millis(130))
      .filter(
        ({ caption }) => caption?.stage && caption.stage !== 'otherRepair' && isRepairStage(caption.stage),
      )
    expect(told.map(({ caption, claims }) => [caption?.stage, claims[0]?.values.server])).toEqual(
      stages.split(' ').map((stage) => [stage, followed]),
    )
  })

  test('shows neither a loss nor a commit before its stage', async () => {
    const stepper = await Stepper.open(createDeposedLeaderRun())
    const countLost = ({ moment }: SeenRest) =>
      moment.frame.clients[0]?.pending.filter((one) => 'lostIn' in one).length
    expect(countLost(await stepToStage(stepper, 'match'))).toBe(0)
    expect(countLost(await stepToStage(stepper, 'delete'))).toBe(2)
    const [copied] = (await stepToStage(stepper, 'copy')).moment.frame.servers
    expect(copied).toMatchObject({ lastIndex: 3, commitIndex: 1, store: [['x', '1']] })
  })
})

describe('from a rest inside an event', () => {
  const readLog = ({ moment }: SeenRest) => moment.frame.servers[0]?.tailTerms

  test.for([
    ['an action', (stepper: Stepper) => crashServers(stepper.run, [serverId(1)]), [1, 2, 2], 1],
    ['the next event', (stepper: Stepper) => stepPlaybackByEvent(stepper.run, 1), [1, 2, 2], 0],
    ['the previous event', (stepper: Stepper) => stepPlaybackByEvent(stepper.run, -1), [1, 1, 1], -1],
  ] as const)('%s leaves no event half done', async ([, move, log, events]) => {
    const stepper = await Stepper.open(createDeposedLeaderRun())
    const inside = await stepToStage(stepper, 'delete')
    expect(readLog(inside)).toEqual([1])
    move(stepper)
    await expect.poll(async () => readLog(await stepper.look()), { interval: 1 }).toEqual(log)
    expect((await stepper.look()).moment.frame.eventCount).toBe(inside.moment.frame.eventCount + events)
  })

  test('a link opens inside that event too', async () => {
    const stepper = await Stepper.open(createDeposedLeaderRun())
    const { position } = (await stepToStage(stepper, 'delete')).moment
    const opened = await (await Stepper.open(getScenarioForExport(stepper.run))).look()
    expect(opened.moment.position).toEqual(position)
  })
})

describe('from a pause', () => {
  test('Send and Crash leave the entry on the leader alone, and no message is ever drawn', {
    tags: 'slow',
  }, async () => {
    const stepper = await openIdleCluster()
    await act(stepper, 'send')
    expect((await act(stepper, 'crashLeader')).claims.map(({ id }) => id)).toEqual([
      'isDown',
      'onlyCopyIsOnDisk',
    ])
    expect(listLogLengths((await stepper.press(1, 3)).at(-1))).toEqual([0, 0, 1, 0, 0])
    expect(readHeadlines(await stepper.press(-1, 4)).slice(2)).toEqual(['isDown', 'appendedCommand'])

    const replay = [
      ...playMoments(stepper.run.state.getState().scenario, { stepMs: 200, until: millis(600) }),
    ]
    expect(replay.flatMap((moment) => buildRingScene(moment, { width: 900, height: 700 }).losses)).toEqual([])
    const messages = replay.flatMap(({ frame }) => frame.inFlightMessages.map(({ message }) => message))
    expect(
      messages.filter((message) => message.kind === 'AppendEntries' && message.entries.length > 0),
    ).toEqual([])
  })

  test('a crash in a goal drops no messages, which the goal may not allow', async () => {
    const stepper = await openIdleCluster()
    const { run } = stepper
    await act(stepper, 'send')
    setPausedStatusSource(run, () => 'pausedByGoal')
    crashServers(run, [serverId(3)])
    await stepper.look()
    expect(run.state.getState().scenario.script.map(({ act }) => act.kind)).toEqual([
      'Command',
      'Deliver',
      'Crash',
    ])
  })

  test('a second Send lets the first entry leave, which is then stored like any other', async () => {
    const stepper = await openIdleCluster()
    for (const action of ['send', 'send', 'crashLeader'] as const) await act(stepper, action)
    const [rest] = await stepper.press(1, 1)
    expect(rest?.claims[0]).toMatchObject({ id: 'storeAndReply', values: { servers: [1, 2, 4, 5] } })
    expect(listLogLengths(rest)).toEqual([1, 1, 2, 1, 1])
  })

  test('Send, a step and Crash let the entry outlive its leader', async () => {
    const stepper = await openIdleCluster()
    await act(stepper, 'send')
    await stepper.press(1, 1)
    await act(stepper, 'crashLeader')
    expect(listLogLengths((await stepper.press(1, 1)).at(-1))).toEqual([1, 1, 1, 1, 1])
  })
})

describe('a step rests', () => {
  test('at two leaders, and at a write that cannot be committed before the client gives up', async () => {
    const stepper = await openIdleCluster()
    await act(stepper, 'split')
    expect(readHeadlines(await stepper.press(1, 7)).at(-1)).toBe('rivalsWithOneMajority')
    sendCommand(stepper.run, serverId(3))
    const rests = await stepper.press(1, 3)
    expect(readHeadlines(rests)).toEqual(['asksAllToStore', 'storeAndReply', 'writeIsStuck'])
    expect(rests.at(-1)?.claims[1]?.values).toMatchObject({ copyCount: 2, needed: 3 })
    expect(readHeadlines(await stepper.press(-1, 6))).toContain('rivalsWithOneMajority')
  })

  test.for([
    ['one cut link', 'deposeEachOther'],
    ['lost votes', 'electionsRepeat'],
    ['a removed server', 'electionsRepeat'],
    ['rare heartbeats', 'electionsRepeat'],
  ] as const)('at the pattern of elections with %s', { tags: 'slow' }, async ([name, pattern]) => {
    expect(readHeadlines(await (await Stepper.open(SCRIPTED_RUNS[name])).press(1, 70))).toContain(pattern)
  })

  test('at the refusal of a leader that has stepped down for a candidate with a shorter log', async () => {
    const stepper = await Stepper.open(
      shortRun(
        { servers: 3 },
        ELECT_S1,
        [50, crash(3)],
        [60, put(1)],
        [175, cut(1, 3), restart(3), timeOut(3)],
      ),
    )
    const rests = await stepper.press(1, 22)
    const stepDown = rests.findIndex(({ claims }) => claims[1]?.id === 'takesTermAndStepsDown')
    const { claims } = rests.slice(stepDown).find(({ caption }) => caption?.stage === 'vote') ?? {}
    expect(claims).toMatchObject([
      { id: 'groupRefusedVote', values: { servers: [1, 2], candidate: 3 } },
      { id: 'wasMoreUpToDate' },
      { id: 'ruleProtectsEntry' },
    ])
  })

  test('at a write that waits for stalled disks, after naming them all', async () => {
    const stalls = [2, 3].map((server) => ({ kind: 'StallDisk', server, duration: millis(60_000) }) as const)
    const rests = await (
      await Stepper.open(shortRun({ servers: 3 }, ELECT_S1, [90, ...stalls], [100, put(1)]))
    ).press(1, 11)
    expect(rests[5]?.claims.map(({ values }) => values.server)).toEqual([2, 3])
    expect(readHeadlines(rests).slice(-2)).toEqual(['writeBeforeReplying', 'writeIsStuck'])
  })

  test('at all of three candidates, and then at their split vote', async () => {
    const rests = await (await Stepper.open(shortRun({ servers: 3 }, [1, ...[1, 2, 3].map(timeOut)]))).press(
      1,
      2,
    )
    expect(rests.map(({ claims }) => claims[0])).toMatchObject([
      { id: 'raisesTerm', values: { servers: [1, 2, 3] } },
      { id: 'termIsSplit', values: { servers: [1, 2, 3] } },
    ])
  })

  test('once at the refusals among three candidates', async () => {
    const slow = [slowLink(2, 4, 30), slowLink(3, 4, 60), slowLink(4, 2, 90)]
    const stepper = await Stepper.open(shortRun({ servers: 5 }, [1, ...slow, ...[2, 3, 4].map(timeOut)]))
    const captions = (await stepper.press(1, 8)).map(({ claims }) => claims)
    expect(pairs(captions).filter(([a, b]) => dequal(a, b))).toEqual([])
  })
})

test('every follower that stores a command is named, even after an interruption', async () => {
  const rests = await (await Stepper.open(libraryRun('figure-7').scenario)).press(1, 30)
  const stores = rests
    .flatMap(({ claims }) => claims)
    .filter(({ id }) => id === 'storeAndReply' || id === 'copiesEntries')
  expect(stores.flatMap(({ values }) => values.servers ?? values.server ?? []).sort()).toEqual([
    2, 3, 4, 5, 6, 7,
  ])
})

test('a run that is compared with another never rests inside an event', async () => {
  const [stepper, other] = [
    await Stepper.open(createDeposedLeaderRun()),
    await Stepper.open(createDeposedLeaderRun()),
  ]
  other.run.player.follow(stepper.run.player)
  const rests = await stepper.press(1, 6)
  expect(readHeadlines(rests)).toContain('groupDeletedAndCaughtUp')
  expect(rests.flatMap(({ moment }) => moment.position.stage ?? [])).toEqual([])
})

test('a run is still divided into stages while an action is waiting', async () => {
  const stepper = await openIdleCluster()
  const playOn = async () => {
    stepper.run.player.tick(16)
    return (await stepper.look()).moment.schedule.telling.unit
  }
  await act(stepper, 'split')
  resumePlayback(stepper.run)
  expect(await playOn()).toBe('stage')
  await act(stepper, 'sendToMajority')
  expect(await playOn()).toBe('stage')
})
