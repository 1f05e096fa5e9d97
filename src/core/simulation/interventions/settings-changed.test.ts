import { describe, expect, it } from 'vitest'
import type { Unbranded } from '../../raft/testing/server-test-bench.ts'
import { hashWorldState } from '../cluster/state-hash.ts'
import type { Intervention } from '../model/script.ts'
import type { Settings } from '../model/settings.ts'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '../testing/observed-run.ts'

type Change = Partial<Unbranded<Settings>>
const change = (time: number, settings: Change) => scriptItemAt(time, { kind: 'Change', settings })
const get = (server: number): Unbranded<Intervention> => ({
  kind: 'Command',
  server,
  command: { kind: 'Get', key: 'x' },
})

/** The leader S1 is isolated, and S2 is elected and commits a new value. */
const deposed = [
  scriptItemAt(210, { kind: 'TimeOut', server: 1 }),
  scriptItemAt(300, clientPutIntervention('old')),
  scriptItemAt(400, { kind: 'Isolate', server: 1 }),
  scriptItemAt(620, { kind: 'TimeOut', server: 2 }),
  scriptItemAt(700, clientPutIntervention('new', 2)),
]

describe('changing lease settings invalidates the lease (Thesis §6.4.1)', () => {
  it.each<[string, Change, Change]>([
    [
      'enabling leases',
      { reads: 'log', electionTimeoutMin: 1_000_000, electionTimeoutMax: 2_000_000 },
      { reads: 'lease' },
    ],
    [
      'enabling leases while pipelining',
      { reads: 'readIndex', pipeline: 4, electionTimeoutMin: 1_000_000, electionTimeoutMax: 2_000_000 },
      { reads: 'lease' },
    ],
    [
      'raising the election timeout',
      { reads: 'lease', electionTimeoutMin: 100_000, electionTimeoutMax: 200_000 },
      { electionTimeoutMin: 3_000_000, electionTimeoutMax: 4_000_000 },
    ],
  ])('%s', (_, before, after) => {
    const script = [...deposed, change(800, after), scriptItemAt(810, get(1))]
    const run = new RecordingTestSimulation({ settings: { noOp: true, ...before }, script }).until(1200)
    expect(run.factsOfKind('CommandAnswered')).toHaveLength(2)
    expect(run.factsOfKind('ReadAnswered').map(({ server }) => server)).not.toContain(1)
  })
})

it('a membership change finishes with the method that it started with (§6)', () => {
  const members = scriptItemAt(300, { kind: 'ChangeMembers', add: [4, 5], remove: [2, 3] })
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(100, clientPutIntervention('a')),
    members,
    change(322, { membership: 'single' }),
  ]
  const run = new RecordingTestSimulation({ settings: { noOp: true, membership: 'joint' }, script }).until(
    900,
  )
  const all = run.factsOfKind('ConfigurationAppended').map(({ configuration }) => configuration)
  expect(all).toEqual([
    { voters: [1, 2, 3], next: [1, 4, 5] },
    { voters: [1, 4, 5], next: null },
  ])
})

it('a command that was sent without a session is never sent with one (Thesis §6.3)', () => {
  const reply = (n: number) => ({ from: 1, to: 11, n, copy: 0 })
  const settings = { latencyMin: 10_000, latencyMax: 10_000, clientTimeout: 100_000 }
  const lost = scriptItemAt(135, { kind: 'Drop', message: reply(1) })
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(100, clientPutIntervention('A')),
    change(115, { sessions: true }),
    scriptItemAt(116, clientPutIntervention('B')),
    lost,
  ]
  const run = new RecordingTestSimulation({ settings, script }).until(800)
  const sent = run.flights.flatMap(({ message }) => (message.kind === 'ClientRequest' ? [message] : []))
  const sessionsOf = (wanted: number) =>
    sent.flatMap(({ serial, session }) => (serial === wanted ? [session] : []))
  expect(sessionsOf(2)).toEqual([2])
  expect(sessionsOf(1).length).toBeGreaterThan(1)
  expect(new Set(sessionsOf(1))).toEqual(new Set([null]))
})

it('a disk keeps its latency override across a crash', () => {
  const script = [
    scriptItemAt(1, { kind: 'SetDisk', server: 2, latency: 50_000 }),
    scriptItemAt(10, { kind: 'Crash', server: 2 }),
    scriptItemAt(20, { kind: 'Restart', server: 2 }),
  ]
  expect(new RecordingTestSimulation({ script }).until(30).host(2).writing.latency).toBe(50_000)
})

it('a world snapshot is unaffected when disk latency drops to 0 during a write', () => {
  const script = [
    ...ELECT_S1_SCRIPT,
    change(10, { diskLatency: 0 }),
    scriptItemAt(200, clientPutIntervention('a')),
  ]
  const run = new RecordingTestSimulation({ settings: { diskLatency: 30_000 }, script }).until(5)
  const snapshot = run.world.snapshot()
  const end = hashWorldState(run.until(400).world)
  run.world.restore(snapshot)
  expect(hashWorldState(run.until(400).world)).toBe(end)
})

it('a leader with lease reads steps down when it loses its majority (Thesis §6.2)', () => {
  // Only S2 receives from S1, and S1 receives nothing. Unless S1 steps down, S2 follows it forever.
  const cuts = [
    [1, 3],
    [3, 1],
    [2, 1],
  ].map(([from, to]) => scriptItemAt(500, { kind: 'Cut', from: from as number, to: to as number }))
  const script = [scriptItemAt(310, { kind: 'TimeOut', server: 1 }), ...cuts, change(600, { clientRate: 20 })]
  const run = new RecordingTestSimulation({ settings: { noOp: true, reads: 'lease' }, script }).until(20_000)
  expect(run.factsOfKind('SteppedDown')[0]).toMatchObject({ server: 1, why: { kind: 'NoQuorum' } })
  expect(run.server(2).commitIndex).toBeGreaterThan(100)
})

describe('a setting changed at time 0 is an initial condition', () => {
  it('with equal timeouts, nobody wins', () => {
    const script = [change(0, { electionTimeoutMax: 150_000 })]
    const settings = { electionTimeoutMin: 150_000, electionTimeoutMax: 300_000 }
    const run = new RecordingTestSimulation({ servers: 3, settings, script }).until(5000)
    expect(run.factsOfKind('BecameCandidate').length).toBeGreaterThan(30)
    expect(run.factsOfKind('BecameLeader')).toEqual([])
  })

  it.each<[Change, Change]>([
    [{ electionTimeoutMax: 160_000 }, { electionTimeoutMin: 400_000, electionTimeoutMax: 500_000 }],
    [{ clientRate: 500 }, { clientRate: 5 }],
    [{ reads: 'lease' }, { latencyMin: 1000 }],
    [{ reads: 'lease' }, { reads: 'log' }],
  ])('%j and then %j give the same run as starting with both', (first, second) => {
    const timeOut = scriptItemAt(0, { kind: 'TimeOut', server: 1 })
    const base = { electionTimeoutMin: 150_000, electionTimeoutMax: 300_000 }
    const changed = new RecordingTestSimulation({
      settings: base,
      script: [change(0, first), timeOut, change(0, second)],
    })
    const started = new RecordingTestSimulation({
      settings: { ...base, ...first, ...second },
      script: [timeOut],
    })
    const traffic = (run: RecordingTestSimulation) =>
      run.until(1000).flights.map(({ endsAt, message }) => [endsAt, message])
    expect(traffic(changed)).toEqual(traffic(started))
  })
})
