// @module-tag slow
import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { RunRecordsCache } from '../client/playback/record-cache.ts'
import type { Frame } from '../protocol/protocol.ts'
import { SimulationWorkerSession } from './session.ts'

/** Nine servers that start an election every millisecond, with message latencies of up to a minute. */
const storm: Scenario = {
  ...DEFAULT_SCENARIO,
  servers: 9,
  settings: {
    ...BASIC_CLUSTER_SETTINGS,
    electionTimeoutMin: millis(1),
    electionTimeoutMax: millis(1),
    rpcTimeout: millis(1),
    duplicate: 1_000_000,
    latencyMax: millis(60_000),
  },
}
const FAR = { kind: 'time', at: millis(60_000) } as const

/** Creates a session whose time slice expires at every clock read, so each request does minimal work. */
function createTimeStarvedSession(scenario: Scenario) {
  let now = 0
  const session = new SimulationWorkerSession(() => {
    now += 1000
    return now
  })
  const mirror = new RunRecordsCache()
  session.load({ scenario, epoch: 1 })
  const frame = (): Frame => {
    const window = { first: 'head', columns: 10 } as const
    const response = session.frame({ position: FAR, window, lastDelta: mirror.lastDeltaNumber() })
    mirror.applyDelta(response.recordDelta)
    return response
  }
  return { mirror, session, frame }
}

test('a frame truncates the in-flight messages but counts them all', () => {
  const { frame } = createTimeStarvedSession(storm)
  const all = new World(storm)
  for (let responses = 1; ; responses++) {
    const { inFlightMessages, inFlightCount, eventCount, end } = frame()
    // Sorting is slow, so check only some frames.
    if (end === null && responses % 16 !== 1) continue
    while (all.eventCount < eventCount) all.advance()
    const sorted = [...all.network.inFlight.all()].sort((a, b) => a.endsAt - b.endsAt || a.seq - b.seq)
    expect(inFlightCount).toBe(sorted.length)
    expect(inFlightMessages.map(({ serial }) => serial)).toEqual(
      sorted.slice(0, 600).map(({ serial }) => serial),
    )
    if (end === null) continue
    expect(end.fact).toEqual({ kind: 'TooManyMessages', limit: 20_000 })
    expect(responses).toBeGreaterThan(10)
    return
  }
})

test('new and changed records arrive in bounded batches', () => {
  const at = millis(100)
  const script = [{ at, skip: 0, act: { kind: 'Partition', groups: [[1, 2, 3, 4]] } }]
  const { frame, mirror } = createTimeStarvedSession({ ...storm, script } as unknown as Scenario)
  let maxBatchSize = 0
  for (let response = frame(); response.end === null || response.recordDelta.unfinished; response = frame())
    maxBatchSize = Math.max(
      maxBatchSize,
      response.recordDelta.messages.length,
      response.recordDelta.changed.length,
    )
  expect(maxBatchSize).toBe(2000)
  const stopped = mirror.messages.filter(({ sentAt, lossReason }) => sentAt < at && lossReason)
  expect(stopped.length).toBeGreaterThan(2000)
})

test('hashing resumes across requests, even with frame requests in between', () => {
  const { session, frame } = createTimeStarvedSession(storm)
  const world = new World(storm)
  while (world.advance());
  let responses = 1
  for (; responses < 10_000; responses++) {
    const { hash } = session.hash({ position: FAR })
    if (responses % 7 === 0) frame()
    if (hash === 'later') continue
    expect(hash).toBe(hashWorldState(world))
    break
  }
  expect(responses).toBeGreaterThan(20_000 / 500)
})
