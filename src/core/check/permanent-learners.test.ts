import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { currentConfiguration } from '../raft/model/server.ts'
import { LONG_CLIENT_TIMEOUTS } from '../scenario/build-scenario.ts'
import type { SimulationObserver } from '../simulation/cluster/event-context.ts'
import type { ScriptItem } from '../simulation/model/script.ts'
import {
  buildGetCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  membershipChange,
  restartServer,
  transferLeadershipTo,
} from '../simulation/model/script-builders.ts'
import type { Settings } from '../simulation/model/settings.ts'
import { addLearner, promoteLearner, setDiskLatency } from '../simulation/testing/intervention-builders.ts'
import {
  scriptItemAt as at,
  ELECT_S1_SCRIPT,
  clientPutIntervention as put,
} from '../simulation/testing/observed-run.ts'
import type { World } from '../simulation/world.ts'
import { runChecked } from './testing/checked-run.ts'
import { safeFuzzPlans } from './testing/fuzz-plans.ts'
import { runFuzzPlan } from './testing/fuzz-run.ts'

/** Runs three voters with S4 as a learner from about 200 ms on. */
function withLearner(settings: Partial<Settings>, script: readonly ScriptItem[], time = 2500) {
  const { run, violations } = runChecked(
    {
      settings: { noOp: true, ...settings },
      script: [...ELECT_S1_SCRIPT, at(100, addLearner(4)), ...script],
    },
    time,
  )
  expect(violations).toEqual([])
  const configurations = run.factsOfKind('ConfigurationAppended').map(({ configuration }) => configuration)
  return { run, configurations, refusals: run.factsOfKind('ChangeRefused').map(({ why }) => why) }
}

const WITH_S4 = { voters: [1, 2, 3], next: null, learners: [4] }

describe.each(['single', 'joint'] as const)(
  'permanent learners with %s changes (Thesis §4.2.1)',
  (membership) => {
    it('stay learners through a snapshot, a restart and a change of leader', () => {
      const { run } = withLearner({ membership, snapshotAt: 2 }, [
        at(300, crashServer(4)),
        ...['1', '2', '3', '4'].map((value) => at(350, put(value))),
        at(600, crashServer(1)),
        at(610, expireElectionTimer(2)),
        at(800, restartServer(4)),
        at(1200, crashServer(4)),
        at(1300, restartServer(4)),
        at(1300, expireElectionTimer(4)),
        at(1500, put('5', 2)),
      ])
      expect(run.factsOfKind('SnapshotInstalled').at(-1)).toMatchObject({ server: 4, leader: 2 })
      expect(currentConfiguration(run.server(4))).toEqual(WITH_S4)
      expect(run.server(4).store.get('x')).toBe('5')
      expect(run.factsOfKind('ElectionNotStarted')).toMatchObject([{ server: 4, why: 'Learner' }])
      expect(run.flights.filter(({ message }) => message.kind === 'RequestVote' && message.to === 4)).toEqual(
        [],
      )
    })

    it('are promoted once they keep up, and the other learners remain', () => {
      const { configurations } = withLearner({ membership }, [
        at(400, addLearner(5)),
        at(700, promoteLearner(4)),
      ])
      expect(configurations.slice(2)).toEqual([
        ...(membership === 'joint' ? [{ voters: [1, 2, 3], next: [1, 2, 3, 4], learners: [5] }] : []),
        { voters: [1, 2, 3, 4], next: null, learners: [5] },
      ])
    })

    it('are removed with a single entry, even while a new voter catches up', () => {
      expect(withLearner({ membership }, [at(400, membershipChange([], [4]))]).configurations).toEqual([
        WITH_S4,
        { voters: [1, 2, 3], next: null },
      ])
      expect(
        withLearner({ membership }, [at(400, membershipChange([5], [4]))]).configurations.at(-1),
      ).toEqual({
        voters: [1, 2, 3, 5],
        next: null,
      })
    })
  },
)

describe('the leader refuses', () => {
  it('to promote a learner that is down', () => {
    const { refusals, configurations } = withLearner({}, [
      at(300, crashServer(4)),
      at(600, promoteLearner(4)),
      at(800, membershipChange([4], [])),
    ])
    expect(refusals).toEqual(['LearnerUnresponsive', 'LearnerUnresponsive'])
    expect(configurations).toEqual([WITH_S4])
  })

  it('to promote a learner that replies but is behind, until it has caught up', () => {
    const { refusals, configurations } = withLearner({ maxEntries: 1, ...LONG_CLIENT_TIMEOUTS }, [
      at(300, setDiskLatency(4, 60)),
      ...[...'123456789'].map((value) => at(300, put(value))),
      at(700, promoteLearner(4)),
      at(2000, promoteLearner(4)),
    ])
    expect(refusals).toEqual(['LearnerBehind'])
    expect(configurations.at(-1)).toEqual({ voters: [1, 2, 3, 4], next: null })
  })

  it('to demote a voter, to promote a non-member, or to hand over to a learner', () => {
    const { run, refusals } = withLearner({}, [
      at(300, addLearner(2)),
      at(400, transferLeadershipTo(1, 4)),
      at(500, membershipChange([], [4])),
      at(800, promoteLearner(4)),
    ])
    expect(refusals).toEqual(['AlreadyVoter', 'NotALearner'])
    expect(run.factsOfKind('TransferRefused')).toMatchObject([{ why: 'NotAVoter' }])
  })
})

it.each(['log', 'readIndex', 'lease'] as const)(
  'a leader and two learners are no quorum with %s reads',
  (reads) => {
    const { run } = withLearner({ reads, checkQuorum: true }, [
      at(300, addLearner(5)),
      at(600, crashServer(2)),
      at(600, crashServer(3)),
      at(620, put('1')),
      at(760, clientRequest(1, buildGetCommand('x'))),
    ])
    expect(run.server(4).log.length).toBeGreaterThan(3)
    expect(run.world.highestCommitIndex).toBe(3)
    expect(run.factsOfKind('ReadAnswered')).toEqual([])
    expect(run.factsOfKind('SteppedDown')).toMatchObject([{ server: 1, why: { kind: 'NoQuorum' } }])
    expect(run.leaders()).toEqual([])
  },
)

it('a new server that never comes up costs the quorum as a voter, but not as a learner', () => {
  const isAnswered = (join: ScriptItem['act']) => {
    const script = [
      ...ELECT_S1_SCRIPT,
      at(150, crashServer(3)),
      at(200, join),
      at(200, crashServer(4)),
      at(1200, put('1')),
    ]
    const { run } = runChecked({ settings: { noOp: true, catchUp: false }, script }, 2000)
    return run.factsOfKind('ClientAnswered').some(({ command }) => command.kind === 'Put')
  }
  expect(isAnswered(membershipChange([4], []))).toBe(false)
  expect(isAnswered(addLearner(4))).toBe(true)
})

it('in random runs, a learner neither campaigns nor counts toward a quorum', { tags: 'slow' }, async () => {
  let checked = 0
  const trace = (world: World): SimulationObserver => ({
    fact(fact) {
      if (!('rule' in fact)) return
      const server = world.hostOf(fact.server)?.server
      const learners = server === undefined ? undefined : currentConfiguration(server).learners
      if (learners === undefined) return
      const counted =
        fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted'
          ? [fact.server]
          : fact.kind === 'BecameLeader'
            ? fact.voters
            : fact.kind === 'Committed'
              ? fact.storedOn
              : []
      checked += counted.length
      expect(counted.filter((id) => learners.includes(id))).toEqual([])
    },
  })
  for (const plan of await fc.sample(safeFuzzPlans, { numRuns: 60, seed: 28 })) {
    const moves = plan.moves.map((move) =>
      move.kind === 'Drop' || move.kind === 'Change' ? { ...move, kind: 'AddLearner' as const } : move,
    )
    runFuzzPlan({ ...plan, moves }, { trace })
  }
  expect(checked).toBeGreaterThan(200)
})

it('the first learner does not campaign after a restart with only older configurations', () => {
  const script = [
    ...ELECT_S1_SCRIPT,
    at(100, membershipChange([], [3])),
    at(100, crashServer(3)),
    ...[...'123456789'].map((value) => at(300, put(value))),
    at(1000, addLearner(4)),
  ]
  const settings = { noOp: true, maxEntries: 1 }
  const adopted = runChecked({ settings, script }, 2500).run.facts.find(
    ({ fact }) => fact.kind === 'ConfigurationAdopted' && fact.server === 4,
  )
  const time = Math.ceil((adopted?.at ?? NaN) / 1000)
  const faults = [
    at(time, { kind: 'Isolate', server: 4 }),
    at(time, crashServer(4)),
    at(time, restartServer(4)),
  ]
  const { run } = runChecked({ settings, script: [...script, ...faults] }, 2500)
  expect(currentConfiguration(run.server(4))).toEqual({ voters: [1, 2], next: null })
  expect(run.factsOfKind('BecameCandidate').filter(({ server }) => server === 4)).toEqual([])
})
