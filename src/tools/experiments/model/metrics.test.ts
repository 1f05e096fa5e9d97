import { expect, test } from 'vitest'
import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { millis } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  scriptItemAt as at,
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
} from '#core/simulation/testing/observed-run.ts'
import type { MetricId } from './metrics.ts'
import { measureRun } from './testing/measure.ts'

type Options = NonNullable<Parameters<typeof createTestSimulationConfig>[0]>

const LIMIT_MS = 3000
const SEEDS = [1, 2, 3, 4, 5]
const FIXED_LATENCY = { latencyMin: 10_000, latencyMax: 10_000 }

/** Measures a run, and records the same run separately. */
function observe(metric: MetricId, options: Options, limitMs = LIMIT_MS) {
  const measured = measureRun(metric, createTestSimulationConfig(options), millis(limitMs))
  const recorded = new RecordingTestSimulation(options).until(limitMs)
  const timesOf = (kind: string) =>
    recorded.facts.filter(({ fact }) => fact.kind === kind).map(({ at }) => at)
  return { measured, recorded, timesOf }
}

const ledByS1 = (...script: SimulationConfig['script']) => [...ELECT_S1_SCRIPT, ...script]
const putAt = (ms: number) => at(ms, clientPutIntervention('1'))

test.for([
  ['a crash', at(400, { kind: 'Crash', server: 1 })],
  ['a pause', at(400, { kind: 'Pause', server: 1 })],
  ['isolation', at(400, { kind: 'Isolate', server: 1 })],
  ['a partition', at(400, { kind: 'Partition', groups: [[1, 2]] })],
] as const)(
  'after %s of the leader, the time without one runs until the next election is won',
  ([, fault]) => {
    for (const seed of SEEDS) {
      const { measured, timesOf } = observe('time-without-leader', {
        seed,
        servers: 5,
        script: ledByS1(fault),
      })
      const until = timesOf('BecameLeader')[1] ?? NaN
      expect(measured).toEqual({ value: (until - fault.at) / 1000, isFinished: true, from: fault.at, until })
    }
  },
)

test('the first election is measured only if no fault follows it', () => {
  const fresh = observe('time-without-leader', { script: [putAt(900)] })
  expect(fresh.measured).toMatchObject({ from: 0, until: fresh.timesOf('BecameLeader')[0] })
  const script = ledByS1(at(400, { kind: 'Crash', server: 2 }))
  expect(observe('time-without-leader', { script }).measured).toEqual({ value: 0, isFinished: true })
})

test('a leader whose followers have crashed does not count until one is back', () => {
  const crashes = [2, 3].map((server) => at(400, { kind: 'Crash', server }))
  const stuck = observe('time-without-leader', { script: ledByS1(...crashes) })
  expect(stuck.measured).toMatchObject({ value: LIMIT_MS - 400, isFinished: false })
  const script = ledByS1(...crashes, at(900, { kind: 'Restart', server: 2 }))
  expect(observe('time-without-leader', { script }).measured).toMatchObject({ value: 500, isFinished: true })
})

test.for([1, 2])('elections after the last intervention count too (seed %i)', (seed) => {
  const script = ledByS1(at(200, { kind: 'Isolate', server: 3 }), at(1000, { kind: 'Heal' }))
  const options = { seed, script, settings: { noOp: true } }
  const sampled = new RecordingTestSimulation(options)
  let leaderlessMs = 0
  for (let ms = 200; ms < LIMIT_MS; ms++) {
    const cluster = summarizeCluster(sampled.until(ms).world)
    if (!cluster.servers.some((each) => each.role === 'leader' && canServerReachQuorum(cluster, each)))
      leaderlessMs++
  }
  expect(leaderlessMs).toBeGreaterThan(10)
  expect(Math.abs(observe('time-without-leader', options).measured.value - leaderlessMs)).toBeLessThan(2)
  const withPreVote = { ...options, settings: { preVote: true } }
  expect(observe('time-without-leader', withPreVote).measured.value).toBe(0)
})

test.for([false, true])('elections are the terms in which votes are requested (PreVote: %s)', (preVote) => {
  const script = [at(0, { kind: 'Isolate', server: 3 })]
  const options = { logs: ['19', '19', '1'], script, settings: { preVote } }
  const { measured, recorded } = observe('elections', options)
  const terms = recorded.flights.flatMap(({ message }) =>
    message.kind === 'RequestVote' ? [message.term] : [],
  )
  expect(measured.value).toBe(new Set(terms).size)
  expect(measured.value > 5).toBe(!preVote)
})

test('a command without an answer raises the commit latency and leaves the run unfinished', () => {
  const crashes = [2, 3].map((server) => at(200, { kind: 'Crash', server }))
  const options = { settings: FIXED_LATENCY, script: ledByS1(putAt(100), ...crashes, putAt(300)) }
  expect(observe('commit-latency', options, 1000).measured).toEqual({
    value: (40 + 700) / 2,
    isFinished: false,
  })
  const { measured, recorded } = observe('commit-latency', options, 60_000)
  const waited = recorded.factsOfKind('ClientGaveUp')[0]?.waited ?? NaN
  expect(measured).toEqual({ value: (40 + waited / 1000) / 2, isFinished: false })
})

test('a command that was only just sent does not lower the commit latency', () => {
  const options = { settings: FIXED_LATENCY, script: ledByS1(putAt(100), putAt(995)) }
  expect(observe('commit-latency', options, 1000).measured).toEqual({ value: 40, isFinished: true })
})

test.for(SEEDS)(
  'the command metrics agree with the messages of a lossy run (seed %i)',
  { tags: 'slow' },
  (seed) => {
    const quiet = at(1500, { kind: 'Change', settings: { clientRate: 0, loss: 0 } })
    const settings = { clientRate: 20, loss: 100_000, duplicate: 200_000 }
    const options = { seed, settings, script: ledByS1(quiet) }
    const { measured, recorded } = observe('commit-latency', options)
    const took = new Map<number, number>()
    for (const { at: time, flight, how } of recorded.ends) {
      const { message } = flight
      if (message.kind !== 'ClientReply' || how !== 'arrived' || message.result === null) continue
      const request = recorded.flights.find(
        (other) => other.message.kind === 'ClientRequest' && other.message.serial === message.serial,
      )
      if (!took.has(message.serial)) took.set(message.serial, time - (request?.sentAt ?? NaN))
    }
    const times = [...took.values()]
    expect(measured.isFinished).toBe(true)
    expect(measured.value).toBeCloseTo(times.reduce((a, b) => a + b) / times.length / 1000)
    const inTime = times.filter((time) => time <= recorded.world.settings.clientTimeout)
    expect(observe('commands-answered', options).measured.value).toBeCloseTo(
      (100 * inTime.length) / times.length,
    )
    const originals = recorded.flights.filter(({ message, id }) => !/^Client/.test(message.kind) && !id.copy)
    expect(observe('messages-per-command', options).measured.value).toBeCloseTo(
      originals.length / times.length,
    )
  },
)

/** Checks that a follower gets the entries that S1 had at `fromMs` at exactly the measured time. */
function expectRepaired(options: Options, follower: number, fromMs: number): void {
  const { measured } = observe('repair-time', options)
  expect(measured).toMatchObject({ isFinished: true, from: millis(fromMs) })
  const replay = new RecordingTestSimulation(options).until(fromMs)
  const { length } = replay.server(1).log
  expect(replay.until(fromMs + measured.value - 0.001).server(follower).log.length).toBeLessThan(length)
  expect(replay.until(fromMs + measured.value).server(follower).log.length).toBeGreaterThanOrEqual(length)
}

const OUTAGE_OF_S3 = [
  at(400, { kind: 'Crash', server: 3 }),
  putAt(450),
  at(900, { kind: 'Restart', server: 3 }),
]

test.for(SEEDS)('a repair ends although commands keep arriving (seed %i)', (seed) => {
  const script = ledByS1(...OUTAGE_OF_S3, putAt(2000))
  expectRepaired({ seed, settings: { clientRate: 100 }, script }, 3, 900)
})

test('a repair does not wait for removed or unreachable servers, but does wait for a new one', () => {
  const removal = at(40, { kind: 'ChangeMembers', add: [], remove: [5] })
  const settings = { noOp: true, preVote: true, checkQuorum: true }
  for (const loss of [removal, at(40, { kind: 'Isolate', server: 5 })])
    expectRepaired({ servers: 5, settings, script: ledByS1(loss, ...OUTAGE_OF_S3) }, 3, 900)
  const script = ledByS1(putAt(100), at(300, { kind: 'ChangeMembers', add: [4], remove: [] }))
  expectRepaired({ settings, script }, 4, 300)
})

test('a log with a conflicting entry that nothing overwrites is never repaired', () => {
  const options = { logs: ['1', '1', '11'], script: ELECT_S1_SCRIPT }
  expect(observe('repair-time', options).measured).toMatchObject({
    isFinished: false,
    until: millis(LIMIT_MS),
  })
  expect(observe('repair-time', { ...options, settings: { noOp: true } }).measured.isFinished).toBe(true)
})

test('a follower that needs one snapshot after another is never repaired', () => {
  const settings = { noOp: true, clientRate: 50, snapshotAt: 5, snapshotChunk: 4 }
  const script = ledByS1(at(200, { kind: 'Crash', server: 3 }), at(1000, { kind: 'Restart', server: 3 }))
  expect(observe('repair-time', { settings, script }).measured.isFinished).toBe(false)
})

test.for([false, true])(
  'an outage for half of a run halves the share answered (sessions: %s)',
  (sessions) => {
    const outage = [1, 2, 3].map((server) => at(LIMIT_MS / 2, { kind: 'Crash', server }))
    const { measured } = observe('commands-answered', {
      settings: { clientRate: 50, sessions },
      script: ledByS1(...outage),
    })
    expect(measured.value).toBeGreaterThan(45)
    expect(measured.value).toBeLessThan(50)
  },
)
