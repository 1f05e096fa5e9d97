// @module-tag long/completeness

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findCommandToRetry } from '#analysis/queries/clients.ts'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { getSides, listPartitionSides } from '#analysis/queries/partition.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import {
  crashServer,
  cutLink,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { type BarButton, pressBarButton } from '../commands/bar-buttons.ts'
import { listOneClickButtons } from '../commands/testing/buttons.ts'
import { setToast, uiStore } from '../ui-state/ui-store.ts'
import {
  addServerToCluster,
  crashAllServers,
  crashOrRestartServer,
  crashServerAndDropMessages,
  toggleServerIsolation,
} from './cluster.ts'
import { addInterventions, undoEdit } from './edit.ts'
import { pausePlayback, resumePlayback, seekToStart, seekToTime } from './playback.ts'
import { requestQuickAction } from './quick-actions.ts'
import { findRepairToReplay } from './replay.ts'
import { sendCommand } from './send-command.ts'
import { changeRunSettings } from './settings.ts'
import { findCutOffLeader, findServerToRestart, findWorkingLeader, suggestCommand } from './suggestions.ts'
import {
  cancelWaitingActions,
  getWaitingActionsStore,
  type QuickAction,
  undoLastClick,
} from './waiting-actions.ts'

stubAnimationFrames()

/** How far time moves between two frames, as it does in fast playback. */
const STEP_MS = 15
const GET = { kind: 'Get', key: 'x' } as const

/** Opens a fresh cluster, and returns functions that act on it as a user would. */
async function open(changes: Partial<Scenario> = {}) {
  const port = new InProcessSimulationWorker()
  const run = new Run({ ...FRESH_SCENARIO, ...changes })
  run.start(() => port)
  await port.respondToAll()
  const frame = () => run.state.getState().frame as Frame
  const act = async (action: () => void) => {
    action()
    await port.respondToAll()
  }
  const waitUntil = async (isDone: () => boolean) => {
    const deadline = run.player.now + millis(5000)
    while (!isDone()) {
      expect(run.player.now).toBeLessThan(deadline)
      await act(() => seekToTime(run, run.player.now + millis(STEP_MS)))
    }
  }
  const findButton = (kind: BarButton['kind']) =>
    listOneClickButtons(frame(), run.state.getState().scenario).find((button) => button.kind === kind)
  return {
    run,
    frame,
    act,
    waitUntil,
    click: (action: QuickAction) => act(() => requestQuickAction(run, action)),
    findButton,
    /** Presses buttons of the bar, faster than the worker responds. */
    press: (...kinds: BarButton['kind'][]) =>
      act(() => {
        for (const kind of kinds) pressBarButton(run, findButton(kind) ?? expect.unreachable(kind))
      }),
    jump: (ms: number) => act(() => seekToTime(run, run.player.now + millis(ms))),
    logs: () =>
      frame().servers.map(({ entries }) =>
        entries
          .map(({ command }) => (command.kind === 'Put' ? formatCommandAsInLog(command) : command.kind))
          .join(' '),
      ),
    wait(ms: number) {
      const end = run.player.now + millis(ms)
      return waitUntil(() => run.player.now >= end)
    },
    waiting: () => getWaitingActionsStore(run).getState().actions,
    script: () => run.state.getState().scenario.script.map((item) => item.act),
  }
}

type Session = Awaited<ReturnType<typeof open>>

/** Splits the network, writes on both sides and heals it, in four clicks with the given pauses between them. */
async function playStory(session: Session, pausesMs: readonly number[], isMinorityFirst: boolean) {
  const { run, frame, act, click, wait, waitUntil } = session
  const send = async (side: number) => {
    const cutOff = findCutOffLeader(frame())
    expect(cutOff).not.toBeNull()
    if (side === 1) await click('sendToMajority')
    else await act(() => sendCommand(run, cutOff))
  }
  const clicks = [
    () => click('split').then(() => waitUntil(() => frame().cuts.length > 0)),
    () => send(isMinorityFirst ? 0 : 1),
    () => send(isMinorityFirst ? 1 : 0),
    () => click('heal'),
  ]
  for (const [i, next] of clicks.entries()) {
    await wait(pausesMs[i] ?? 0)
    await next()
  }
  await waitUntil(() => frame().cuts.length === 0)
  const offered = () => findRepairToReplay(run, frame())
  await waitUntil(() => offered() !== null)
  // The replay goes on until the last copy of the minority's write is erased.
  const lostIn = frame().clients[0]?.pending[0]?.lostIn ?? Infinity
  expect(offered()).toMatchObject({ end: { event: expect.toSatisfy((event) => event >= lostIn) } })
  expect(findCommandToRetry(frame())).not.toBeNull()
}

describe('split, write on both sides and heal', () => {
  const pause = fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 400 }))
  const stories = fc.record({
    seed: fc.nat(),
    pausesMs: fc.array(pause, { minLength: 4, maxLength: 4 }),
    isMinorityFirst: fc.boolean(),
  })

  test.each(byTestSize({ quick: [5], full: [3, 5, 9] }))(
    'loses the minority’s write and keeps the other, with %i servers',
    { tags: 'sized' },
    async (servers) => {
      const numRuns = byTestSize({ quick: 0, full: 4, long: 30 })
      const fastest = { seed: FRESH_SCENARIO.seed, pausesMs: [0, 0, 0, 0], isMinorityFirst: true }
      for (const story of [fastest, ...(await fc.sample(stories, { seed: FUZZ_SEED + servers, numRuns }))]) {
        const session = await open({ servers, seed: story.seed })
        await playStory(session, story.pausesMs, story.isMinorityFirst)
        const writes = session.script().filter((act) => act.kind === 'Command')
        const [minority = []] = session.script().find((act) => act.kind === 'Partition')?.groups ?? []
        const lost = writes.find(({ server }) => minority.some((id) => id === server))
        const kept = writes.find((write) => write !== lost)
        expect(findCommandToRetry(session.frame())).toEqual(lost?.command)
        expect(lost?.command).not.toEqual(kept?.command)

        // However long the run goes on, the lost write stays lost.
        const world = new World(session.run.state.getState().scenario)
        while (world.now < millis(13_000)) world.advance()
        for (const { server } of world.hosts) {
          const log = server.log.buffer.slice(0, server.log.length).map(({ command }) => command)
          expect(log, JSON.stringify(story)).toEqual([kept?.command])
        }
        expect(world.clients[0]?.done).toMatchObject([
          { command: kept?.command, state: 'answered' },
          { command: lost?.command, state: 'given up', attempt: 1 },
        ])
        session.run.close()
      }
    },
  )

  /** Clicks through three rounds, each `pauseMs` after the last one's Heal. Only the majorities' writes may survive. */
  async function expectThreeConflicts(changes: Partial<Scenario>, pauseMs: number) {
    const { run, frame, press, wait, waitUntil, jump, logs } = await open(changes)
    for (let round = 0; round < 3; round++) {
      await press('split')
      await waitUntil(() => frame().cuts.length > 0)
      await press('sendTo', 'sendToMajority', 'heal')
      await waitUntil(() => frame().cuts.length === 0)
      expect(logs().join()).toContain(`x←${2 * round + 1}`)
      await wait(pauseMs)
    }
    await jump(1000)
    expect([...new Set(logs())], JSON.stringify({ changes, pauseMs })).toEqual(['y←2 y←4 y←6'])
    run.close()
  }

  test('works again, even before the old leader has stepped down', () =>
    expectThreeConflicts({ servers: 3 }, 0))

  test.for([3, 5, 9])('works three times with %i servers', { tags: 'slow' }, async (servers) => {
    for (const seed of [1, 2])
      for (const pauseMs of [0, 15, 300]) await expectThreeConflicts({ servers, seed }, pauseMs)
  })

  test('a retry of the lost write succeeds, and is offered only once', async () => {
    const session = await open()
    await playStory(session, [], true)
    const { frame, press, wait } = session
    const lost = findCommandToRetry(frame())
    await press('retry')
    expect(findCommandToRetry(frame())).toBeNull()
    await wait(100)
    expect(frame().clients[0]?.done.at(-1)).toMatchObject({ command: lost, state: 'answered' })
  })
})

test.each([
  [3, 100],
  [5, 100],
  [5, 11_000],
])(
  'of %i servers, a write to the minority alone is overwritten by a command %i ms after healing',
  { tags: 'slow' },
  async (servers, ms) => {
    const { run, frame, act, click, wait, waitUntil, script } = await open({ servers })
    await click('split')
    await waitUntil(() => frame().cuts.length > 0)
    await click('send')
    await waitUntil(() => findWorkingLeader(frame()) !== null)
    await click('heal')
    await act(() => seekToTime(run, run.player.now + millis(ms)))
    const stranded = findCommandToRetry(frame())
    expect(script()[1]).toMatchObject({ command: stranded, once: true })

    await click('send')
    await wait(300)
    const operations = frame().clients.flatMap(({ pending, done }) => [...pending, ...done])
    expect(operations.find(({ serial }) => serial === 1)?.lostIn).toBeDefined()
    expect(findCommandToRetry(frame())).toEqual(stranded)
    expect(findRepairToReplay(run, frame())).toHaveProperty('end')
  },
)

describe('a split', () => {
  test.each([
    [3, [], 1],
    [4, [], 1],
    [5, [], 2],
    [9, [], 4],
    [5, [1], 1],
    [9, [1, 2], 2],
  ])('of %i servers with %j down leaves the leader in a minority of %i', async (servers, down, size) => {
    const script = down.map((id) => scriptItemAtMs(0, crashServer(id)))
    const { frame, click, waitUntil } = await open({ servers, script })
    await click('split')
    await waitUntil(() => frame().cuts.length > 0)
    const sides = listPartitionSides(frame())
    const minority = sides.find(({ majorityStatus }) => majorityStatus === 'minority')?.servers
    expect(minority).toHaveLength(size)
    expect(minority).toContain(currentLeader(frame().servers)?.id)
    expect(sides.map(({ majorityStatus }) => majorityStatus)).toContain('majority')
  })

  test.for([
    ['before any timer has run out', 3, false],
    ['before any timer has run out', 5, false],
    ['amid the votes', 5, true],
    ['amid the votes', 9, true],
  ] as const)(
    '%s, with %i servers, cuts off the first candidate at once',
    async ([, servers, isAmidVotes]) => {
      const findCandidate = ({ servers }: Frame) => servers.find(({ role }) => role === 'candidate')?.id
      const [undisturbed, session] = [await openWithLeader({ servers }), await openWithLeader({ servers })]
      await undisturbed.click('crashLeader')
      while (findCandidate(undisturbed.frame()) === undefined) await undisturbed.jump(1)
      const { run, frame, act, click, waiting, script } = session
      await click('crashLeader')
      if (isAmidVotes) await act(() => seekToTime(run, undisturbed.run.player.now))
      await click('split')
      expect(waiting()).toEqual([])
      expect(script()[1]).toMatchObject({
        groups: [expect.arrayContaining([findCandidate(undisturbed.frame())]), expect.anything()],
      })
      expect(findCutOffLeader(frame())).toBeNull()
    },
  )

  test('during an election leaves one Send, which waits for the majority’s leader', async () => {
    const { frame, press, jump, waitUntil, waiting } = await openWithLeader()
    await press('crashLeader')
    await press('split')
    await press('send')
    await waitUntil(() => waiting().length === 0)
    await jump(100)
    expect(frame().clients[0]?.done).toMatchObject([{ state: 'answered' }])
  })

  test('of two servers offers no majority to write to, and heals at once', async () => {
    const { frame, click, wait, waitUntil } = await open({ servers: 2 })
    await click('split')
    await waitUntil(() => frame().cuts.length > 0)
    expect(findCutOffLeader(frame())).toBeNull()
    await click('send')
    await wait(50)
    await click('heal')
    expect(frame().cuts).toEqual([])
  })

  test('of a single server does nothing', async () => {
    const { click, wait, script } = await open({ servers: 1 })
    await wait(400)
    await click('split')
    expect(script()).toEqual([])
  })
})

/** Opens a fresh cluster in which S3 leads. */
const openWithLeader = (changes: Partial<Scenario> = {}) =>
  open({ ...changes, view: { ...FRESH_SCENARIO.view, at: millis(300) } })

describe('a command from the bar', () => {
  test.for(['ClientRequest', 'ClientReply'])(
    'does not delay healing while its %s is held, and can be retried',
    async (kind) => {
      const { run, frame, act, click, waitUntil, findButton } = await openWithLeader()
      const find = () => frame().inFlightMessages.find(({ message }) => message.kind === kind)
      await act(() => toggleServerIsolation(run, 1))
      await click('send')
      for (let i = 0; i < 20 && !find(); i++) await act(() => seekToTime(run, run.player.now + millis(5)))
      const message = find()?.id ?? expect.unreachable()
      await act(() => addInterventions(run, [{ kind: 'Delay', message, by: HOLD_DELAY }]))
      await click('heal')
      expect(frame().cuts).toEqual([])
      await waitUntil(() => findButton('retry') !== undefined)
      expect(find()?.id).toEqual(message)
    },
  )

  test('is not repeated after a crash until the user retries it', async () => {
    const { press, jump, waitUntil, logs, findButton } = await openWithLeader()
    await press('send')
    await waitUntil(() => logs()[2] === 'x←1')
    expect(findButton('retry')).toBeUndefined()
    await press('crashLeader')
    expect(findButton('retry')).toBeDefined()
    await jump(1000)
    expect(logs()).toEqual(Array(5).fill('x←1'))
    await press('retry')
    await jump(100)
    expect(logs()[0]).toBe('x←1 x←1')
    expect(findButton('retry')).toBeUndefined()
  })

  test('waits for the next leader, and every press counts', async () => {
    const { run, press, jump, waitUntil, waiting, logs } = await openWithLeader()
    await press('send', 'crashLeader')
    await jump(30)
    await press('send', 'retry', 'send')
    await waitUntil(() => waiting().length === 0)
    await jump(100)
    expect(logs()[0]).toBe('x←1 y←2 x←3')
    const times = run.state.getState().scenario.script.map(({ at }) => at)
    expect(new Set(times.slice(-3)).size).toBe(1)
  })

  test('can be retried after the client timeout if its leader has lost the majority', async () => {
    const script = [1, 2, 4].map((id) => scriptItemAtMs(290, crashServer(id)))
    const { press, jump, findButton } = await openWithLeader({ script })
    await press('send')
    await jump(200)
    expect(findButton('retry')).toBeUndefined()
    await jump(100)
    expect(findButton('retry')).toBeDefined()
  })

  test('is retried by the client if sessions are on', async () => {
    const settings = { ...FRESH_SCENARIO.settings, sessions: true }
    const { frame, press, jump, findButton } = await openWithLeader({ settings })
    await press('send')
    await jump(200)
    await press('send', 'crashLeader')
    await jump(50)
    expect(findButton('retry')).toBeUndefined()
    await jump(1000)
    expect(frame().clients[0]?.done.at(-1)).toMatchObject({ command: { key: 'y' }, state: 'answered' })
  })

  test('spares a membership change a command of its own', async () => {
    const { run, act, press, script } = await openWithLeader()
    await press('send')
    await act(() => addServerToCluster(run))
    expect(script().map(({ kind }) => kind)).toEqual(['Command', 'ChangeMembers'])
  })
})

describe('a server that is added during a partition', () => {
  test.for(['voter', 'learner'] as const)(
    'joins the larger side as a %s, in one undoable edit',
    async (as) => {
      const { run, frame, act } = await openWithLeader()
      await act(() => addInterventions(run, [partitionNetwork([1, 2]), cutLink(3, 4)]))
      const { cuts } = frame()
      await act(() => addServerToCluster(run, as))
      expect(getSides(frame()).map(String)).toEqual(['1,2', '3,4,5,6'])
      expect(frame().cuts.filter((cut) => !cut.includes(serverId(6)))).toEqual(cuts)
      await act(() => undoEdit(run))
      expect(getSides(frame()).map(String)).toEqual(['1,2', '3,4,5'])
    },
  )

  test('leaves a disconnected site disconnected', async () => {
    const { run, frame, act } = await openWithLeader()
    const sites = ['East', 'West'].map((name) => ({ name, servers: [] }))
    const latencies = sites.map(() => sites.map(() => millis(1)))
    await act(() =>
      addInterventions(run, [
        { kind: 'SetSites', sites, latencies },
        { kind: 'DisconnectSite', site: 'West' },
      ]),
    )
    await act(() => addServerToCluster(run))
    expect(frame().topology.disconnected).toEqual(['West'])
    expect(getSides(frame()).map(String)).toEqual(['1,2,3', '4,5,6'])
  })
})

test('leaders can be crashed until the majority is gone, and then restarted', async () => {
  const { frame, press, jump, findButton } = await openWithLeader()
  const downCounts: number[] = []
  for (const kind of [...Array(3).fill('crashLeader'), ...Array(3).fill('restart')]) {
    await press(kind)
    await jump(1000)
    downCounts.push(frame().servers.filter(({ state }) => state === 'down').length)
    expect(findButton('crashLeader') === undefined).toBe(downCounts.at(-1) === 3)
  }
  expect(downCounts).toEqual([1, 2, 3, 2, 1, 0])
})

describe('while paused', () => {
  test('the leader appends each command at once and in order, as one undo step', async () => {
    const { run, act, press, logs } = await openWithLeader()
    await press('send')
    pausePlayback(run)
    await press('send', 'send')
    expect(logs()).toEqual(['', '', 'x←1 y←2 x←3', '', ''])
    await act(() => undoEdit(run))
    expect(logs()[2]).toBe('x←1 y←2')
  })

  test.each<[string, (run: Run) => void]>([
    ['the bar', (run) => requestQuickAction(run, 'crashLeader')],
    ['its own toolbar', (run) => crashOrRestartServer(run, 3)],
    [
      'a power cut',
      (run) => {
        crashAllServers(run)
        for (const id of [1, 2, 4, 5]) crashOrRestartServer(run, id)
      },
    ],
  ])('a leader that is crashed by %s never sends the entry that it has just appended', async (_, crash) => {
    const { run, act, press, jump, logs } = await openWithLeader()
    pausePlayback(run)
    await press('send')
    await act(() => crash(run))
    resumePlayback(run)
    await jump(1000)
    expect(logs()).toEqual(['', '', 'x←1', '', ''])
    await press('send', 'restart')
    await jump(1000)
    expect(logs()).toEqual(Array(5).fill('y←2'))
  })

  test('a later crash does not stop the messages', async () => {
    const { run, press, jump, logs } = await openWithLeader()
    pausePlayback(run)
    await press('send')
    await jump(1)
    await press('crashLeader')
    await jump(50)
    expect(logs()).toEqual(Array(5).fill('x←1'))
  })

  test('actions happen at the chosen moment, and the run stays paused', async () => {
    const { run, click, wait } = await open()
    await wait(300)
    pausePlayback(run)
    const { now } = run.player
    for (const action of ['send', 'split', 'heal', 'crashLeader'] as const) await click(action)
    const { playing, scenario } = run.state.getState()
    expect(playing).toBe(false)
    expect(scenario.script).toMatchObject(
      ['Command', 'Deliver', 'Partition', 'Heal', 'Crash'].map((kind) => ({
        at: now,
        act: { kind },
      })),
    )
  })

  test.each([
    ['with the crash', false],
    ['after the crash', true],
  ])('dropping the leader’s messages %s keeps its new entry from the followers', async (_, isDown) => {
    const { run, frame, act, click, wait, waitUntil, script } = await open({
      settings: { ...FRESH_SCENARIO.settings, latencyMin: millis(20), latencyMax: millis(20) },
    })
    await wait(400)
    await click('send')
    await waitUntil(() => currentLeader(frame().servers)?.lastIndex === 1)
    pausePlayback(run)
    if (isDown) await act(() => crashOrRestartServer(run, 3))
    await act(() => crashServerAndDropMessages(run, isDown ? serverId(3) : 'leader'))
    await wait(100)
    expect(frame().servers.map(({ lastIndex }) => lastIndex)).toEqual([0, 0, 1, 0, 0])
    expect(frame().servers[2]?.state).toBe('down')
    await act(() => undoEdit(run))
    expect(script()).toHaveLength(isDown ? 2 : 1)
  })
})

describe('without a leader', () => {
  test('Crash the leader starts playback, and crashes the first one that is elected', async () => {
    const { run, frame, click, wait, waiting, script } = await open()
    pausePlayback(run)
    await click('crashLeader')
    await click('crashLeader')
    expect(run.state.getState().playing).toBe(true)
    expect(waiting()).toEqual(['crashLeader'])
    await wait(300)
    expect(script()).toEqual([{ kind: 'Crash', server: 3 }])
    expect(findServerToRestart(frame(), run.state.getState().scenario)).toBe(3)
  })

  test('nothing waits for a leader that a crashed majority cannot elect', async () => {
    const crashes = [2, 5, 1].map((id) => scriptItemAtMs(0, crashServer(id)))
    const { run, frame, click, wait, waiting, script } = await open({ script: crashes })
    await wait(10)
    expect(findServerToRestart(frame(), run.state.getState().scenario)).toBe(1)
    for (const action of ['crashLeader', 'send', 'split'] as const) await click(action)
    expect(waiting()).toEqual([])
    expect(script().slice(3)).toMatchObject([{ kind: 'Command', server: null }, { kind: 'Partition' }])
  })

  test.each<[string, (run: Run) => unknown]>([
    ['cancelling', cancelWaitingActions],
    ['closing the run', (run) => run.close()],
    ['restarting the run', (run) => run.restart()],
    ['rewinding', (run) => seekToTime(run, 0)],
    ['undoing', undoEdit],
    ['opening a scenario', (run) => run.open({ ...FRESH_SCENARIO, seed: 5 })],
  ])('%s drops a waiting action, and says so', async (_, leave) => {
    const { run, act, click, wait, waiting } = await open()
    await act(() => sendCommand(run, null))
    await wait(30)
    await click('split')
    expect(waiting()).toEqual(['split'])
    setToast(null)
    await act(() => leave(run))
    expect(waiting()).toEqual([])
    expect(uiStore.getState().toast?.text).toBe(sourceText('waitingActionsCanceled'))
  })

  test('opening a scenario says that it drops an action that waits for a seek', async () => {
    const { run, act, waiting } = await open()
    expect(waiting()).toEqual([])
    setToast(null)
    await act(() => run.open(FRESH_SCENARIO))
    expect(uiStore.getState().toast).toBeNull()
    await act(() => {
      seekToTime(run, millis(5000))
      crashAllServers(run)
      void run.open(FRESH_SCENARIO)
    })
    expect(uiStore.getState().toast?.text).toBe(sourceText('waitingActionsCanceled'))
  })

  test('Undo takes back the newest click that waits, and leaves the edit before it', async () => {
    const { run, act, click, wait, waiting, script } = await open()
    await act(() => sendCommand(run, null))
    await wait(30)
    for (const action of ['send', 'split'] as const) await click(action)
    await act(() => undoLastClick(run))
    expect([waiting(), script().length]).toEqual([['send'], 1])
  })
})

test('each suggested command has a new value, also after rewinding', async () => {
  const { run, act, click, wait, script } = await open()
  const suggested: string[] = []
  await wait(300)
  for (const rewinds of [false, false, true, true, false]) {
    if (rewinds) await act(() => seekToTime(run, millis(300)))
    const command = suggestCommand(run.state.getState().scenario)
    await wait(10)
    await click('send')
    expect(script().at(-1)).toMatchObject({ command })
    suggested.push(formatCommandAsInLog(command))
  }
  expect(suggested).toEqual(['x←1', 'y←2', 'x←3', 'y←4', 'x←5'])
})

describe('in a fresh cluster', () => {
  test('a setting changed at time 0 applies to the first timers, survives rewinding, and can be undone', async () => {
    const { run, frame, act, script } = await open()
    const leaderAt = async (ms: number) => {
      await act(() => seekToTime(run, millis(ms)))
      return currentLeader(frame().servers)?.id
    }
    await act(() => changeRunSettings(run, { electionTimeoutMax: millis(150) }))
    expect(await leaderAt(1000)).toBeUndefined()
    await act(() => seekToStart(run))
    await act(() => sendCommand(run, null))
    expect(script().map(({ kind }) => kind)).toEqual(['Change', 'Command'])
    await act(() => undoEdit(run))
    await act(() => undoEdit(run))
    expect(await leaderAt(1000)).toBe(3)
  })

  test('the first entry is the user’s own command', async () => {
    const { frame, click, wait } = await open()
    await wait(400)
    expect(frame().servers.map(({ lastIndex }) => lastIndex)).toEqual([0, 0, 0, 0, 0])
    await click('send')
    await wait(100)
    expect(frame().highestCommitIndex).toBe(1)
    expect(frame().clients[0]?.done).toMatchObject([{ command: { kind: 'Put' }, state: 'answered' }])
  })

  test.for([
    ['readIndex', 10],
    ['readIndex', 400],
    ['lease', 400],
  ] as const)('a read is answered after choosing %s at %i ms', async ([reads, ms]) => {
    const { run, frame, act, wait } = await open()
    await wait(ms)
    await act(() => changeRunSettings(run, { reads }))
    expect(frame().settings).toMatchObject({ reads, noOp: true })
    await act(() => sendCommand(run, null, GET))
    await wait(600)
    expect(frame().clients[0]?.done).toContainEqual(
      expect.objectContaining({ command: GET, state: 'answered' }),
    )
    expect(currentLeader(frame().servers)).toMatchObject({ currentTerm: 1, lastIndex: 1 })
  })

  test('the no-op can be turned off again, and a read that waits does not delay healing', async () => {
    const { run, frame, act, click, wait } = await open()
    await act(() => changeRunSettings(run, { reads: 'readIndex' }))
    await act(() => changeRunSettings(run, { noOp: false }))
    await wait(400)
    await act(() => toggleServerIsolation(run, 1))
    await act(() => sendCommand(run, serverId(3), GET))
    await wait(50)
    await click('heal')
    expect(frame().cuts).toEqual([])
    expect(frame().clients[0]?.pending).toMatchObject([{ command: GET, server: 3 }])
  })

  test('a server can be added, after a command that lets the leader commit in its term', async () => {
    const { run, frame, act, wait, waitUntil, script } = await open()
    await wait(400)
    for (const id of [6, 7].map(serverId)) {
      await act(() => addServerToCluster(run))
      await waitUntil(() => frame().clients[0]?.pending.length === 0)
      expect(currentLeader(frame().servers)?.members.voters).toContain(id)
    }
    expect(script().map(({ kind }) => kind)).toEqual(['Command', 'ChangeMembers', 'ChangeMembers'])
  })
})
