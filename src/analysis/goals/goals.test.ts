import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { buildScenario, LONG_CLIENT_TIMEOUTS, type ScenarioOptions } from '#core/scenario/build-scenario.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  membershipChange,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { findGoalOutcome, findNextPause, withGoalMoves } from './attempt.ts'
import { findGoalProblems } from './check-goal.ts'
import { buildGoal, buildMoves } from './testing/build-goal.ts'

/** Five servers, of which S3 leads from 183 ms on. */
const buildCluster = (options: Partial<ScenarioOptions> = {}) =>
  buildScenario({ name: '', seed: 31, ...options })
const STEP = { at: millis(300), skip: null }
const put = (server: number, value: string) => clientRequest(server, buildPutCommand('x', value))
const PATIENT = LONG_CLIENT_TIMEOUTS

describe('a condition holds after the moves that bring it about, and not after similar ones', () => {
  type Moves = readonly (Intervention | number)[]
  const bothSides = [partitionNetwork([3, 1]), put(3, '1'), 500, put(2, '2'), 200]
  const missedWrite = [isolateServer(1), put(3, '1'), 100, crashServer(3), HEAL_NETWORK]
  const allTimeOut = [1, 2, 4, 5].map(expireElectionTimer)
  const staleRead = [
    put(3, '1'),
    100,
    isolateServer(3),
    500,
    put(2, '2'),
    200,
    clientRequest(3, buildGetCommand('x')),
  ]
  test.each<[ClusterConditions, ScenarioOptions['settings'], Moves, Moves]>([
    [
      { down: [3], happened: [{ kind: 'write-acknowledged', server: null }] },
      {},
      [put(3, '1'), 100, crashServer(3)],
      [crashServer(3)],
    ],
    [{ leaders: { atLeast: [4] } }, {}, [expireElectionTimer(4)], [expireElectionTimer(5)]],
    [{ leaders: { atLeast: 2 } }, {}, [isolateServer(3)], [crashServer(3)]],
    [
      { violations: { atLeast: ['ElectionSafety'] } },
      { voteTwice: true },
      [1, 2].map(expireElectionTimer),
      [isolateServer(3)],
    ],
    [{ now: ['split-vote'] }, {}, [crashServer(3), ...allTimeOut], [1, 2, 3].map(crashServer)],
    [{ terms: { atLeast: 3 } }, {}, [isolateServer(1)], [expireElectionTimer(1)]],
    [{ terms: { 1: { atLeast: 3 } } }, {}, [isolateServer(1)], [isolateServer(2)]],
    [{ down: 2 }, {}, [1, 2].map(crashServer), [crashServer(1)]],
    [{ leaders: 0 }, {}, [{ kind: 'Pause', server: serverId(3) }], [isolateServer(3)]],
    [{ down: { atLeast: [2] } }, {}, [1, 2].map(crashServer), [1, 4].map(crashServer)],
    [
      { extraEntries: 1 },
      PATIENT,
      [isolateServer(3), put(3, '1'), 500, crashServer(3), restartServer(3)],
      [put(3, '1')],
    ],
    [
      { now: ['all-answered'], happened: [{ kind: 'answered', server: null, times: 2 }] },
      PATIENT,
      [put(3, '1'), put(3, '2')],
      [put(3, '1')],
    ],
    [{ committed: { atLeast: 1 } }, PATIENT, [put(3, '1')], [isolateServer(3), put(3, '1')]],
    [
      { now: ['write-lost'] },
      { replyBeforeCommit: true },
      [isolateServer(3), put(3, '1')],
      [put(3, '1'), 100, crashServer(3)],
    ],
    [
      { now: ['write-lost'] },
      { voteWithoutComparing: true },
      [...missedWrite, expireElectionTimer(1)],
      [...missedWrite, expireElectionTimer(2)],
    ],
    [
      { happened: [{ kind: 'vote-refused-for-log', server: 2 }] },
      {},
      [...missedWrite, expireElectionTimer(1)],
      [crashServer(3)],
    ],
    [
      { inOrder: [{ now: ['logs-conflict'] }, { now: ['logs-equal'] }] },
      PATIENT,
      [...bothSides, HEAL_NETWORK],
      bothSides,
    ],
    [
      {
        happened: [
          { kind: 'entries-erased', server: null },
          { kind: 'stepped-down', server: 3 },
        ],
      },
      PATIENT,
      [...bothSides, HEAL_NETWORK],
      [isolateServer(3), 500, HEAL_NETWORK],
    ],
    [
      {
        happened: [
          { kind: 'crashed', server: 1 },
          { kind: 'crashed', server: 1 },
        ],
      },
      {},
      [crashServer(1), restartServer(1), crashServer(1)],
      [1, 2].map(crashServer),
    ],
    [
      { happened: [{ kind: 'crashed', server: null, servers: 2 }] },
      {},
      [1, 2].map(crashServer),
      [crashServer(1), restartServer(1), crashServer(1)],
    ],
    [
      { violations: { atLeast: ['Linearizability'] }, replies: { atLeast: ['1'] } },
      { reads: 'local' },
      staleRead,
      staleRead.filter((_, i) => i !== 2),
    ],
    [
      { voters: [1, 2, 3, 4] },
      { noOp: true },
      [membershipChange([], [5])],
      [isolateServer(3), 500, membershipChange([], [4])],
    ],
    [
      { any: [{ leaders: { atLeast: [1] } }, { leaders: { atLeast: [2] } }], not: { down: [] } },
      {},
      [crashServer(3), expireElectionTimer(2)],
      [expireElectionTimer(2)],
    ],
  ])('%j', (goal, settings = {}, reaching, missing) => {
    const play = (moves: Moves) =>
      findGoalOutcome(withGoalMoves(buildCluster({ settings }), STEP, buildMoves(...moves)), goal, STEP).kind
    expect([play([]), play(reaching), play(missing)]).toEqual(['missed', 'reached', 'missed'])
  })
})

test('occurrences before the step do not count', () => {
  const goal: ClusterConditions = { happened: [{ kind: 'elected', server: null }] }
  expect(findGoalOutcome(buildCluster(), goal, STEP).kind).toBe('missed')
  expect(findGoalOutcome(buildCluster(), goal, { at: millis(0), skip: null }).kind).toBe('reached')
})

test('a run stops at its event limit', { tags: 'slow' }, () => {
  const script = [scriptItemAtMs(900_000_000, isolateServer(3))]
  expect(findGoalOutcome(buildCluster({ script }), { leaders: { atLeast: 2 } }, STEP).kind).toBe('tooLong')
})

describe('playback pauses', () => {
  const pauseAfter = (act: Intervention, time: GoalQuestion['time'], cause: 'move' | 'play') => {
    const setup = buildCluster({ script: [scriptItemAtMs(300, act)] })
    return { setup, at: findNextPause(setup, STEP.at, { time, allow: [] }, cause) }
  }

  test('once the cluster has reacted to a move', () => {
    const { setup, at } = pauseAfter(crashServer(3), 'auto', 'move')
    const election = findGoalOutcome(setup, { leaders: { atLeast: 1 } }, STEP)
    expect(election.kind === 'reached' && election.at < at && at < election.at + millis(50)).toBe(true)
  })

  test('at once in manual time, and then after one hop', () => {
    expect(pauseAfter(expireElectionTimer(1), 'manual', 'move').at).toBe(STEP.at)
    const { setup, at } = pauseAfter(expireElectionTimer(1), 'manual', 'play')
    const timeOf = (goal: ClusterConditions) => findGoalOutcome(setup, goal, STEP) as { at: number }
    expect(at).toBeGreaterThan(timeOf({ happened: [{ kind: 'vote-granted', server: null }] }).at)
    expect(at).toBeLessThan(timeOf({ leaders: { atLeast: [1] } }).at)
  })
})

describe('the check of a goal', () => {
  const check = (changes: Partial<GoalQuestion>, options: Partial<ScenarioOptions> = {}) => {
    const question = buildGoal({
      goal: { leaders: { atLeast: [4] } },
      solution: buildMoves(expireElectionTimer(4)),
      ...changes,
    })
    const solved = withGoalMoves(buildCluster(options), STEP, question.solution)
    const scene = { ...solved, script: [...solved.script, ...(options.script ?? [])] }
    return findGoalProblems(scene, STEP, question).map(({ kind }) => kind)
  }
  const splitVote: Partial<GoalQuestion> = {
    goal: { now: ['split-vote'] },
    solution: buildMoves(crashServer(3), ...[1, 2, 4, 5].map(expireElectionTimer)),
  }

  test('accepts sound goals', () => {
    expect(check({ alsoSolvedBy: [buildMoves(crashServer(1), 200, expireElectionTimer(4))] })).toEqual([])
    expect(check({ allow: [], buttons: [expireElectionTimer(4)] })).toEqual([])
    expect(check({ ...splitVote, time: 'manual' })).toEqual([])
  })

  test('reports each kind of mistake', () => {
    expect(check({ allow: [] })).toEqual(['noControls'])
    expect(check({ goal: { leaders: { atLeast: [3] } } })).toEqual(['reachedByWaiting'])
    expect(check({ allow: ['crash'] })).toEqual(['notAllowed'])
    expect(check({ alsoSolvedBy: [buildMoves(expireElectionTimer(5))] })).toEqual(['notReached'])
    expect(check({ ...splitVote, time: 'auto' })).toEqual(['needsTiming'])
    expect(check({}, { script: [scriptItemAtMs(305, crashServer(1))] })).toEqual(['scriptInterferes'])
  })

  test('tries an impossible goal at random, and succeeds with a bug', { tags: 'slow' }, () => {
    const goal = {
      goal: { violations: { atLeast: ['ElectionSafety'] } },
      allow: ['time-out'],
      solution: [],
      isImpossible: true,
    } as const
    expect(check(goal)).toEqual([])
    expect(check(goal, { settings: { voteTwice: true } })).toEqual(['notImpossible'])
  })
})
