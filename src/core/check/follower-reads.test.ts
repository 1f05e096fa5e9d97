import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Micros } from '../base/ids.ts'
import type { Fact } from '../simulation/model/facts.ts'
import type { ScriptItem } from '../simulation/model/script.ts'
import {
  buildGetCommand,
  clientRequest,
  crashServer,
  cutLink,
  expireElectionTimer,
  isolateServer,
} from '../simulation/model/script-builders.ts'
import type { Settings } from '../simulation/model/settings.ts'
import { addLearner, setDiskLatency } from '../simulation/testing/intervention-builders.ts'
import {
  scriptItemAt as at,
  ELECT_S1_SCRIPT,
  clientPutIntervention as put,
} from '../simulation/testing/observed-run.ts'
import { runChecked } from './testing/checked-run.ts'
import { safeFuzzPlans } from './testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from './testing/fuzz-run.ts'

const get = (server: number) => clientRequest(server, buildGetCommand('x'))

function simulate(settings: Partial<Settings>, script: readonly ScriptItem[]) {
  const { run, violations } = runChecked(
    { settings: { noOp: true, ...settings }, script: [...ELECT_S1_SCRIPT, at(100, put('1')), ...script] },
    1500,
  )
  const answers = run
    .factsOfKind('ClientAnswered')
    .flatMap(({ server, result }) => (result.kind === 'Found' ? [`S${server}: ${result.value}`] : []))
  return { run, violations, answers }
}

describe('a read at a follower that missed a write', () => {
  const script = [at(300, isolateServer(3)), at(300, put('2')), at(390, get(3))]

  it('is redirected while follower reads are off', () => {
    expect(simulate({ reads: 'local' }, script)).toMatchObject({ answers: ['S1: 2'], violations: [] })
  })

  it('returns the old value with stale reads, and the checker names that follower', () => {
    const { answers, violations } = simulate({ followerReads: 'stale' }, script)
    expect(answers).toEqual(['S3: 1'])
    expect(violations).toMatchObject([{ kind: 'Linearizability', servers: [3] }])
  })

  it('is answered by another server with ReadIndex', () => {
    const { answers, violations } = simulate({ followerReads: 'readIndex' }, script)
    expect(answers).toEqual(['S1: 2'])
    expect(violations).toEqual([])
  })
})

describe('ReadIndex at a follower (Thesis §6.4)', () => {
  it.each(['log', 'readIndex', 'lease', 'local'] as const)(
    'adds no log entry when the leader’s mode is %s',
    (reads) => {
      const { run, answers } = simulate({ followerReads: 'readIndex', reads }, [
        at(900, get(2)),
        at(900, get(3)),
      ])
      expect(answers.toSorted()).toEqual(['S2: 1', 'S3: 1'])
      expect(run.server(1).log.length).toBe(2)
      expect(run.factsOfKind('ReadIndexGranted')[0]).toMatchObject({ index: 2, byLease: reads === 'lease' })
      expect([run.world.clients[0]?.leader]).toEqual(run.leaders())
    },
  )

  it('waits until the follower has applied the readIndex', () => {
    const backlog = ['2', '3', '4', '5'].map((value) => at(200, put(value)))
    const { run, answers } = simulate({ followerReads: 'readIndex', maxEntries: 1, checkQuorum: true }, [
      at(190, cutLink(1, 3)),
      ...backlog,
      at(320, { kind: 'Heal' }),
      at(320, setDiskLatency(3, 30)),
      at(320, get(3)),
    ])
    expect(run.factsOfKind('FollowerReadWaiting')).toMatchObject([{ server: 3 }])
    const [granted] = run.factsOfKind('ReadIndexGranted')
    expect(run.factsOfKind('ReadAnswered')[0]?.index).toBeGreaterThanOrEqual(granted?.index ?? Infinity)
    expect(answers[0]).toMatch(/^S3/)
  })

  it('gets no readIndex from a deposed leader', () => {
    const { run, violations } = runChecked(
      {
        servers: 5,
        settings: { noOp: true, followerReads: 'readIndex' },
        script: [
          ...ELECT_S1_SCRIPT,
          at(100, put('1')),
          at(200, { kind: 'Partition', groups: [[1, 2]] }),
          at(210, expireElectionTimer(3)),
          at(300, put('2', 3)),
          at(400, get(2)),
        ],
      },
      1500,
    )
    expect(run.factsOfKind('ReadStarted')[0]).toMatchObject({ server: 1, follower: 2 })
    expect(run.factsOfKind('ReadAnswered').filter(({ server }) => server <= 2)).toEqual([])
    expect(violations).toEqual([])
  })

  it('tells the client to retry once the follower has lost its leader', () => {
    const { run, answers } = simulate({ followerReads: 'readIndex' }, [
      at(300, crashServer(1)),
      at(300, get(2)),
      at(350, expireElectionTimer(3)),
    ])
    expect(run.factsOfKind('FollowerReadFailed')).toMatchObject([{ server: 2, leader: 1 }])
    expect(answers).toEqual(['S2: 1'])
  })

  it('works at a learner, and with sessions', () => {
    const script = [at(250, addLearner(4)), at(500, get(4))]
    expect(simulate({ followerReads: 'readIndex', sessions: true }, script).answers).toEqual(['S4: 1'])
  })

  it('never returns a stale value under random faults', { tags: 'slow' }, async () => {
    const plans = safeFuzzPlans.map((plan): FuzzPlan => {
      const reads = plan.seed % 2 === 0 ? 'log' : 'readIndex'
      const faults = { loss: 50_000, duplicate: 150_000, reorder: 150_000 }
      const clients = { sessions: true, mostSessions: 8, clientRate: 60, clientTimeout: 100_000 as Micros }
      return {
        ...plan,
        settings: { ...plan.settings, ...faults, ...clients, noOp: true, reads, followerReads: 'readIndex' },
        moves: plan.moves.map((move) =>
          move.kind === 'Change' || move.kind === 'SetLink' || move.c % 4 === 0
            ? { ...move, kind: 'Command', a: 2 * move.a + 1, b: 1, command: buildGetCommand('x') }
            : move,
        ),
      }
    })
    const facts: Fact[] = []
    const ignore = () => undefined
    const fact = (seen: Fact) =>
      void (/^(ReadAnswered|ClientAnswered|FollowerRead)/.test(seen.kind) && facts.push(seen))
    // `runFuzzPlan` throws if the history is not linearizable. `stale` is a second, simpler oracle.
    for (const plan of await fc.sample(plans, { numRuns: 80, seed: 28 }))
      runFuzzPlan(plan, {
        trace: () => ({ fact, event: ignore, sent: ignore, ended: ignore, redirected: ignore }),
      })
    const count = (matches: (seen: Fact) => boolean) => facts.filter(matches).length
    expect(count((seen) => seen.kind === 'ClientAnswered' && seen.stale)).toBe(0)
    expect(count((seen) => seen.kind === 'ReadAnswered' && seen.method.kind === 'follower')).toBeGreaterThan(
      100,
    )
    expect(count(({ kind }) => kind === 'FollowerReadWaiting')).toBeGreaterThan(5)
    expect(count(({ kind }) => kind === 'FollowerReadFailed')).toBeGreaterThan(5)
  })
})

it('the workload spreads its reads, but not its writes, over the servers', () => {
  const { run } = runChecked(
    { settings: { noOp: true, followerReads: 'readIndex', clientRate: 50 }, script: ELECT_S1_SCRIPT },
    3000,
  )
  const answeredBy = (kind: string) =>
    new Set(
      run.factsOfKind('ClientAnswered').flatMap((fact) => (fact.command.kind === kind ? [fact.server] : [])),
    )
  expect(answeredBy('Get').size).toBe(3)
  expect([...answeredBy('Put')]).toEqual([1])
  expect(run.factsOfKind('CommandRedirected').length).toBeLessThan(5)
})
