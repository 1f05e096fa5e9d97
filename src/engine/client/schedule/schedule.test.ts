// @module-tag long/schedule

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import { LOOK_AHEAD_EVENTS } from '#analysis/story/look-ahead.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { HOLD_MS, TRANSITION_MS } from './holds.ts'
import { MIN_CAPTION_MS } from './reading-time.ts'
import { PlaybackSchedule } from './schedule.ts'
import type { Telling } from './telling.ts'
import { HeadlessPlayback, playMoments } from './testing/play-moments.ts'

const ROUNDING_MS = 1e-6
const [s1, s3] = [serverId(1), serverId(3)]
const PUT: Intervention = { kind: 'Command', server: null, command: { kind: 'Put', key: 'x', value: '1' } }

const scenarioWith = (settings: Partial<Settings>, ...acts: [ms: number, act: Intervention][]): Scenario => ({
  ...FRESH_SCENARIO,
  settings: { ...FRESH_SCENARIO.settings, ...settings },
  script: acts.map(([ms, act]) => ({ at: millis(ms), skip: 0, act })),
})

function simulate(scenario: Scenario, until: number, unit: Telling['unit'] = 'stage'): HeadlessPlayback {
  const playback = new HeadlessPlayback(scenario, { unit })
  playback.frameAt({ kind: 'time', at: until as Micros })
  return playback
}

const listTopics = ({ schedule }: HeadlessPlayback) => schedule.beats.map(({ topic }) => topic)
const findGroup = ({ schedule }: HeadlessPlayback, topic: string) =>
  schedule.beats.find((group) => group.topic === topic)

const LIBRARY_RUNS = SCENARIO_LIBRARY.map(({ id, scenario }) => ({
  id,
  scenario,
  until: scenario.steps.at(-1)?.at ?? millis(500),
}))
const isLoss = (fact: Fact): boolean =>
  ['EntriesErased', 'SteppedDown', 'ServerCrashed', 'CommandLost'].includes(fact.kind) ||
  (fact.kind === 'TermAdopted' && fact.role === 'leader')

test.for(splitByTestSize(LIBRARY_RUNS, 8))(
  'the schedule of $id is sound',
  { tags: 'sized' },
  ({ scenario, until }) => checkSchedule(scenario, until),
)

test('the schedules of random runs are sound', { tags: 'slow' }, async () => {
  const isSound = fc.property(safeFuzzPlans, (plan) => {
    const { setup, world } = runFuzzPlan(plan)
    checkSchedule({ ...DEFAULT_SCENARIO, ...setup }, world.now)
  })
  await fc.assert(isSound, {
    seed: FUZZ_SEED,
    numRuns: byTestSize({ full: 40, long: 1000 }),
    endOnFailure: true,
  })
})

test('a removed leader is seen to step down, although more commands are on their way', () => {
  // While S3 is isolated, a command and its removal pile up, so that one reply commits both.
  const scenario = scenarioWith(
    {},
    [500, PUT],
    [600, { kind: 'Isolate', server: s3 }],
    [600, PUT],
    [610, { kind: 'ChangeMembers', add: [], remove: [s3] }],
    [640, { kind: 'Heal' }],
    [670, PUT],
    [680, PUT],
  )
  const playback = simulate(scenario, millis(800))
  expect(playback.records.facts.map(({ fact }) => fact)).toContainEqual(
    expect.objectContaining({ kind: 'SteppedDown', why: { kind: 'Removed' } }),
  )
  checkHolds(playback)
})

function checkSchedule(scenario: Scenario, until: number): void {
  const playback = simulate(scenario, until)
  checkHolds(playback)
  checkOrder(playback, scenario)
}

/** Captions stay two seconds, and every loss is seen happening. */
function checkHolds({ schedule, records }: HeadlessPlayback): void {
  const starts = schedule.beats.map(({ viewingMs }) => viewingMs)
  const gaps = starts.slice(1).map((ms, i) => ms - (starts[i] ?? 0))
  expect(Math.min(...gaps)).toBeGreaterThan(MIN_CAPTION_MS - ROUNDING_MS)
  for (const record of records.facts.filter(({ fact }) => isLoss(fact))) {
    const point = schedule.positionAt(schedule.viewingTimeOfEvent(record) + TRANSITION_MS / 2)
    expect(point).toMatchObject({
      at: record.at,
      eventCount: record.event + 1,
      transition: expect.closeTo(0.5),
    })
  }
}

/** Events keep their order, and their times do not depend on records beyond the look ahead. */
function checkOrder({ schedule, records }: HeadlessPlayback, scenario: Scenario): void {
  const growing = new PlaybackSchedule(scenario.settings)
  const sampled = records.facts.filter((_, i) => i % Math.ceil(records.facts.length / 40) === 0)
  const times = sampled.map((record) => {
    const { facts, messages } = records.storySource
    const knownEventCount = record.event + 1 + LOOK_AHEAD_EVENTS
    const isKnown = ({ event }: { event: number }) => event < knownEventCount
    growing.extend({ facts: facts.filter(isKnown), messages: messages.filter(isKnown), knownEventCount })
    return growing.viewingTimeOfEvent(record)
  })
  expect(times).toEqual(sampled.map((record) => expect.closeTo(schedule.viewingTimeOfEvent(record), 5)))
  const listBeats = ({ beats }: PlaybackSchedule) =>
    beats
      .filter(({ event }) => event <= (sampled.at(-1)?.event ?? -1))
      .map(({ position, rest, level, viewingMs }) => ({ position, rest, level, viewingMs }))
  expect(listBeats(growing)).toEqual(listBeats(schedule))
  expect(times).toEqual(times.toSorted((a, b) => a - b))
}

describe('the pace', () => {
  test('a fresh cluster holds at a timeout, the last vote and the new leader, within nine seconds', () => {
    const playback = simulate(FRESH_SCENARIO, millis(600))
    expect(listTopics(playback)).toEqual(['timeout', 'voteGranted', 'newLeader'])
    const votes = findGroup(playback, 'voteGranted')?.facts.filter(({ fact }) => fact.kind === 'VoteGranted')
    expect(votes).toHaveLength(4)
    expect(findGroup(playback, 'newLeader')?.viewingMs).toBeGreaterThan(5000)
    expect(findGroup(playback, 'newLeader')?.viewingMs).toBeLessThan(9000)
  })

  test('the first command has stages, the next goes round in about eight seconds, and its commit is shown', () => {
    const leader = simulate(FRESH_SCENARIO, millis(600)).records.facts.findLast(
      ({ fact }) => fact.kind === 'BecameLeader',
    )?.fact
    const server = leader?.kind === 'BecameLeader' ? leader.server : null
    const playback = simulate(
      scenarioWith({}, [300, { ...PUT, server }], [600, { ...PUT, server }]),
      millis(900),
    )
    const [first, next] = [playback.schedule.beats.slice(3, 10), playback.schedule.beats.slice(10)]
    expect(first.map(({ stage, topic }) => stage ?? topic).join(' ')).toBe(
      'request append send store commit reply learn',
    )
    expect(next.map(({ topic }) => topic)).toEqual(['request', 'append', 'commit', 'reply'])
    const [request, reply] = [next[0], next[3]]
    expect((reply?.viewingMs ?? 0) - (request?.viewingMs ?? 0)).toBeCloseTo(8000, -3.4)
    const heartbeats = playback.records.messages.filter(
      ({ tone, sentAt, significantTransitTime }) =>
        tone === 'heartbeat' && sentAt > millis(600) && significantTransitTime,
    )
    expect(heartbeats).toHaveLength(4)
  })

  test('in a lesson, Figure 7 is repaired in about 40 seconds, holding at the probes of the worst log', () => {
    const { scenario, until } = LIBRARY_RUNS.find(({ id }) => id === 'figure-7') ?? expect.unreachable()
    const { schedule, records } = simulate(scenario, until, 'event')
    const held = records.facts.filter(
      (record) => schedule.positionAt(schedule.viewingTimeOfEvent(record)).eventCount === record.event + 1,
    )
    const refusers = held.flatMap(({ fact }) => (fact.kind === 'AppendRefused' ? [fact.server] : []))
    expect(refusers).toEqual([7, 7])
    const catchUps = schedule.beats.filter(({ topic }) => topic === 'catchUp')
    expect(catchUps).toHaveLength(2)
    expect(schedule.viewingTimeOf(cursorAt(until))).toBeLessThan(43_000)
  })

  test('only the first catch-up has stages', () => {
    const missWrite = (ms: number): [number, Intervention][] => [
      [ms, { kind: 'Crash', server: s1 }],
      [ms + 10, { ...PUT, server: s3 }],
      [ms + 200, { kind: 'Restart', server: s1 }],
    ]
    const { schedule } = simulate(scenarioWith({}, ...missWrite(300), ...missWrite(800)), millis(1300))
    const listAfter = (ms: number) =>
      schedule.beats
        .filter(({ at }) => at > millis(ms) && at < millis(ms + 200))
        .map(({ stage, topic }) => stage ?? topic)
    expect([listAfter(500), listAfter(1000)]).toEqual([['request', 'copy', 'apply'], ['otherRepair']])
  })

  test.for([0.1, 1, 15, 40])(
    'a significant message crosses in about a second at a latency of %f ms',
    (ms) => {
      const scenario = scenarioWith({ latencyMin: millis(0.8 * ms), latencyMax: millis(1.2 * ms) }, [
        900,
        PUT,
      ])
      const moments = [...playMoments(scenario, { stepMs: 50, until: millis(1300) })]
      const moving = moments.filter(({ now }, i) => now !== moments[i - 1]?.now)
      for (const kind of ['RequestVote', 'ClientRequest', 'ClientReply']) {
        const flights = moving.flatMap(({ frame }) => frame.inFlightMessages)
        const serial = flights.find(({ message }) => message.kind === kind)?.serial
        const travelMs = 50 * flights.filter((flight) => flight.serial === serial).length
        expect(travelMs, kind).toBeGreaterThan(850)
        expect(travelMs, kind).toBeLessThan(1600)
      }
    },
  )

  test('after the leader crashes, the timers are seen running out', () => {
    const playback = simulate(scenarioWith({}, [600, { kind: 'Crash', server: s3 }]), millis(1000))
    const [crash, timeout] = playback.schedule.beats.slice(3)
    expect([crash?.topic, timeout?.topic]).toEqual(['serverFault', 'timeout'])
    const raceMs = (timeout?.viewingMs ?? 0) - (crash?.viewingMs ?? 0) - HOLD_MS
    expect(raceMs).toBeGreaterThan(2300)
    expect(raceMs).toBeLessThan(3600)
  })

  test('the rate rises gradually after an election', () => {
    const playback = simulate(FRESH_SCENARIO, millis(600))
    const start = (findGroup(playback, 'newLeader')?.viewingMs ?? 0) + HOLD_MS
    const times = Array.from({ length: 300 }, (_, i) => playback.schedule.positionAt(start + 16 * i).at)
    const steps = times.slice(1).map((now, i) => now - (times[i] ?? 0))
    expect(Math.max(...steps.slice(1).map((step, i) => step / (steps[i] ?? 1)))).toBeLessThan(1.3)
    expect(steps.at(-1)).toBeGreaterThan(10 * (steps[0] ?? Infinity))
  })

  const slowLink = { ...FRESH_SCENARIO.settings, latencyMin: millis(5000), latencyMax: millis(5000) }
  const endlessSplit = { electionTimeoutMax: FRESH_SCENARIO.settings.electionTimeoutMin }

  test.for([
    ['heartbeats', scenarioWith({}), 7],
    [
      'a follower whose replies are cut',
      scenarioWith({}, [300, { kind: 'Cut', from: s1, to: s3 }], [310, PUT]),
      7,
    ],
    [
      'a crashed follower that lacks an entry',
      scenarioWith({}, [300, { kind: 'Crash', server: s1 }], [310, PUT]),
      7,
    ],
    ['an isolated candidate', scenarioWith({}, [300, { kind: 'Isolate', server: s1 }]), 15],
    [
      'a very slow link',
      scenarioWith({}, [300, { kind: 'SetLink', from: s3, to: s1, settings: slowLink }]),
      20,
    ],
    ['endless split votes', scenarioWith(endlessSplit), 15],
    ['a constant workload', scenarioWith({ clientRate: 100 }), 25],
  ] as const)('a simulated second passes quickly despite %s', { tags: 'slow' }, ([, scenario, seconds]) => {
    const { schedule } = simulate(scenario, millis(3000))
    const durationMs =
      schedule.viewingTimeOf(cursorAt(millis(3000))) - schedule.viewingTimeOf(cursorAt(millis(2000)))
    expect(durationMs).toBeLessThan(1000 * seconds)
  })

  test('a deposed leader’s stale requests are held at no more than once', () => {
    const groups = [[s3], [1, 2, 4, 5].map(serverId)]
    for (let healMs = 1200; healMs < 1250; healMs += 10) {
      const scenario = scenarioWith({}, [400, { kind: 'Partition', groups }], [healMs, { kind: 'Heal' }])
      const topics = listTopics(simulate(scenario, millis(1500)))
      const afterHeal = topics.slice(topics.lastIndexOf('environment') + 1)
      expect([['stepDown'], ['staleTerm', 'stepDown']]).toContainEqual(afterHeal)
    }
  })

  test('a fault under a workload is worth watching again', () => {
    const playback = simulate(
      scenarioWith({ clientRate: 100 }, [1500, { kind: 'Crash', server: s3 }]),
      millis(2500),
    )
    const topics = listTopics(playback)
    expect(topics.slice(topics.indexOf('serverFault'))).toEqual(
      expect.arrayContaining(['newLeader', 'commit']),
    )
  })
})

test('a very long run keeps only recent groups, at unchanged viewing times', { tags: 'slow' }, () => {
  const schedule = new PlaybackSchedule(FRESH_SCENARIO.settings)
  const heal = (event: number) => ({ event, at: millis(event), cause: -1, fact: { kind: 'Healed' } }) as const
  const facts = Array.from({ length: 40_000 }, (_, i) => heal(500 * i))
  schedule.extend({ facts: facts.slice(0, 3000), messages: [], knownEventCount: 500 * 3000 })
  const gapMs = schedule.viewingTimeOfEvent(heal(1000)) - schedule.viewingTimeOfEvent(heal(500))
  schedule.extend({ facts, messages: [], knownEventCount: Infinity })
  expect(schedule.beats.length).toBeLessThan(10_000)
  expect(schedule.beats.at(-1)?.viewingMs).toBeCloseTo(39_999 * gapMs, -1)
})
