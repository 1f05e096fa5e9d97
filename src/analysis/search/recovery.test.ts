// @module-tag long/search

import { describe, expect, test } from 'vitest'
import { micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  isolateServer,
  membershipChange,
  scriptItemAtMs,
  setClockRate,
} from '#core/simulation/model/script-builders.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import {
  restartWithDataLoss,
  setDiskLatency,
  stallDisk,
} from '#core/simulation/testing/intervention-builders.ts'
import { World } from '#core/simulation/world.ts'
import { checkRecovery, RECOVERY_COMMAND_KEY, type RecoveryFailure } from './recovery.ts'
import { listFaultRepairs } from './recovery-conditions.ts'
import { RecoverySearch } from './search.ts'
import { finishShrinking, shrinkRecoveryFailureStepwise } from './shrink.ts'

type Steps = readonly (readonly [ms: number, act: Intervention])[]

const cluster = (
  steps: Steps,
  settings: Partial<Settings> = {},
  servers = 3,
  seed = 1,
): SimulationConfig => ({
  seed,
  servers,
  settings: { ...DEFAULT_SETTINGS, ...settings },
  initial: null,
  script: steps.map(([ms, act]) => scriptItemAtMs(ms, act)),
})

function expectStuck(setup: SimulationConfig): RecoveryFailure {
  const outcome = checkRecovery(setup)
  if (outcome.kind !== 'stuck') throw new Error(`the outcome is ${outcome.kind}`)
  return outcome
}

/** Replays a failure to its time limit, and lists when elections were won according to the servers' own facts. */
function replay({ run, stoppedAt, stoppedAfterEvents, timeLimit }: RecoveryFailure) {
  const world = new World(run)
  while (world.eventCount < stoppedAfterEvents) world.advance()
  expect(world.now).toBe(stoppedAt)
  expect(listFaultRepairs(world)).toEqual([])
  const wonAt: number[] = []
  world.observer = {
    fact: ({ kind }) => void (kind === 'BecameLeader' && wonAt.push(world.now)),
  }
  while (world.nextAt() <= stoppedAt + timeLimit) world.advance()
  const applied = world.hosts
    .filter(({ server }) => server.store.has(RECOVERY_COMMAND_KEY))
    .map(({ id }) => id)
  return { world, wonAt, applied }
}

const SLOW_HEARTBEAT = { heartbeatInterval: millis(400) }

describe('checkRecovery', () => {
  const linkSettings = { ...DEFAULT_SETTINGS, loss: 1_000_000 }
  test.for<readonly [string, Steps, Partial<Settings>?]>([
    ['a crashed majority', [1, 2].map((id) => [500, crashServer(id)])],
    ['a paused server', [[500, { kind: 'Pause', server: serverId(2) }]]],
    ['a cut link', [[500, isolateServer(2)]]],
    ['total loss', [[500, expireElectionTimer(1)]], { loss: 1_000_000 }],
    [
      'a lossy link',
      [2, 3].map((id) => [
        0,
        { kind: 'SetLink', from: serverId(1), to: serverId(id), settings: linkSettings },
      ]),
    ],
    ['a stalled disk', [[500, stallDisk(2, 60_000)]]],
    ['a slow disk', [[500, setDiskLatency(2, 60_000)]]],
    ['a fast clock', [[500, setClockRate(2, 10_000)]]],
  ])('ends the fault first: %s', ([, steps, settings]) => {
    expect(checkRecovery(cluster(steps, settings)).kind).toBe('recovered')
  })

  test('shuts down a removed server that keeps starting elections (Thesis §4.2.3)', () => {
    const steps: Steps = [
      [10, membershipChange([], [3])],
      [340, expireElectionTimer(1)],
    ]
    expect(checkRecovery(cluster(steps, {}, 3, 3)).kind).toBe('recovered')
  })

  test('sends the command again to a new leader that appends no no-op (§5.4.2)', () => {
    const steps: Steps = [
      [390, membershipChange([], [1])],
      [620, clientRequest(1, buildPutCommand('x', '3'))],
    ]
    expect(checkRecovery(cluster(steps, { noOp: false }, 2, 12)).kind).toBe('recovered')
  })

  test('sends another command so that a new leader without a no-op can commit a removal (§5.4.2)', () => {
    const settings = { noOp: false, membership: 'joint', catchUp: false } as const
    const setup = cluster([[10, membershipChange([4], [1, 2])]], settings, 2, 1_180_279_970)
    expect(checkRecovery(setup).kind).toBe('recovered')
  })

  test.for<readonly [string, Steps, readonly number[]]>([
    ['a minority', [[500, crashServer(3)]], [3]],
    ['a majority', [2, 3].map((id) => [500, crashServer(id)]), []],
    [
      'a minority that a change of voters makes necessary',
      [
        [500, crashServer(3)],
        [500, membershipChange([], [2])],
      ],
      [],
    ],
  ])('leaves crashed servers down on request only if Raft can do without them: %s', ([, steps, leftDown]) => {
    const options = { leavesMinorityDown: true }
    expect(checkRecovery(cluster(steps), options).kind).toBe('recovered')
    expect(checkRecovery(cluster(steps, { ignoreElectionTimeout: true }), options)).toMatchObject({
      leftDown,
    })
  })

  test('allows more time when the timeouts are longer', () => {
    const slow = {
      electionTimeoutMin: millis(20_000),
      electionTimeoutMax: millis(40_000),
      heartbeatInterval: millis(5000),
    }
    const outcome = checkRecovery(cluster([], slow))
    expect(outcome.kind === 'recovered' && outcome.took).toBeGreaterThan(millis(100_000))
  })

  test('is undecided if a safety violation ends the run', () => {
    const steps: Steps = [
      [0, expireElectionTimer(1)],
      [0, expireElectionTimer(2)],
    ]
    expect(checkRecovery(cluster(steps, { countMinority: true })).kind).toBe('undecided')
  })

  test('reports unstable leaders when heartbeats are slower than the election timeout (§5.6)', () => {
    const failure = expectStuck(cluster([], SLOW_HEARTBEAT))
    const { wonAt, applied } = replay(failure)
    expect(failure.obstacle).toEqual({
      kind: 'UnstableLeader',
      needed: millis(600),
      elections: wonAt.length,
      isCommitted: true,
    })
    expect(wonAt.length).toBeGreaterThan(10)
    expect(applied).not.toEqual([])
  })

  test('reports no leader when a round trip outlasts the election timeout (§5.6)', () => {
    const failure = expectStuck(cluster([], { latencyMin: millis(200), latencyMax: millis(220) }))
    const { wonAt, world } = replay(failure)
    const highestTerm = Math.max(...world.hosts.map(({ server }) => server.currentTerm))
    expect(failure.obstacle).toEqual({ kind: 'NoLeader', duration: failure.timeLimit, highestTerm })
    expect(wonAt).toEqual([])
  })

  test.for([
    ['NotApplied', [2], [1, 3]],
    ['NotCommitted', [2, 3], []],
  ] as const)('reports %s when followers lose entries that they acknowledged', ([kind, wiped, expected]) => {
    const losses = wiped.map((id) => [500, restartWithDataLoss(id, 'disk')] as const)
    const failure = expectStuck(cluster([[0, expireElectionTimer(1)], ...losses]))
    expect(replay(failure).applied).toEqual(expected)
    const members = expect.arrayContaining(wiped.map((server) => ({ server, lastIndex: 0, matchIndex: 1 })))
    expect(failure.obstacle).toEqual({ kind, leader: 1, members })
  })
})

describe('RecoverySearch', () => {
  const scenarioCount = byTestSize({ full: 150, long: 1500 })
  test.for<Partial<Settings>>([
    {},
    { noOp: false, backUp: 'one', maxEntries: 1 },
    { preVote: true },
    { checkQuorum: true, membership: 'joint' },
    { preVote: true, checkQuorum: true, sessions: true, reads: 'lease' },
    { sessions: true, mostSessions: 1, reads: 'readIndex', followerReads: 'readIndex', clientRate: 10 },
    { snapshotAt: 3, snapshotChunk: 16, retainedEntries: 1, catchUp: false },
    {
      pipeline: 4,
      batchDelay: millis(5),
      parallelWrite: true,
      heartbeatsBypassDisk: true,
      diskLatency: millis(5),
    },
    {
      electionTimeoutMin: millis(12),
      electionTimeoutMax: millis(24),
      heartbeatInterval: millis(5),
      latencyMin: micros(500),
      latencyMax: millis(1),
    },
  ])('raises no false alarm on correct Raft with %j', { tags: 'slow' }, (changes) => {
    const settings = { ...DEFAULT_SETTINGS, ...changes }
    const search = new RecoverySearch({ settings, seed: 1, optionalFaults: ['sites', 'learners', 'disks'] })
    expect(search.step(scenarioCount)).toMatchObject({ scenarioCount, found: null })
  })

  test('shrinks a failure to the data loss that causes it, with every other fault ended', {
    tags: 'slow',
  }, () => {
    const settings = DEFAULT_SETTINGS
    const { found } = new RecoverySearch({ settings, seed: 1, optionalFaults: ['data-loss'] }).step(100)
    if (found === null) throw new Error('data loss can keep a follower from catching up')
    const { setup, failure } = finishShrinking(
      shrinkRecoveryFailureStepwise(found, { settings, maxRuns: 30 }),
    )
    expect(setup.script.length).toBeLessThan(found.setup.script.length)
    expect(failure.obstacle.kind).toBe(found.failure.obstacle.kind)
    expect(replay(failure).applied.length).toBeLessThan(setup.servers)
    const script = setup.script.filter(({ act }) => !act.kind.startsWith('RestartWithout'))
    expect(checkRecovery({ ...setup, script }).kind).toBe('recovered')
  })
})
