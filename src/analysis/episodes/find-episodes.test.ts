// @module-tag long/episodes

// The oracle reads the servers' logs and roles and the clients' operations before and after each event. It never
// looks at a fact.

import { sum } from 'd3-array'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { logIndex, millis, WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { termAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Episode } from './episode.ts'
import { findRecordedEpisodes } from './testing/recorded-episodes.ts'

const RANDOM_EVENTS = byTestSize({ full: 30_000, long: 800_000 })

/** What the oracle saw. `sentIn` is the event that sent the message that caused it. */
interface Observations {
  readonly wins: { winner: number; term: number; event: number; stoodIn: number }[]
  readonly stepDowns: number[]
  /** For each request that its client or the simulator has settled, how and in which event. */
  readonly outcomes: Map<string, { fate: string; event: number; isWorkload: boolean }>
  readonly mismatches: { follower: number; leader: number; event: number; sentIn: number; erases: boolean }[]
  readonly installations: { follower: number; event: number }[]
  /** For each event, the server that stored or committed something new. */
  readonly refills: Map<number, number>
}

function observe(setup: SimulationConfig, limit: { eventCount?: number; ms?: number }) {
  const history = createSafetyCheckedHistory(setup)
  const { world } = history
  const seen: Observations = {
    wins: [],
    stepDowns: [],
    outcomes: new Map(),
    mismatches: [],
    installations: [],
    refills: new Map(),
  }
  const termChanges = new Map<number, number>()
  let before = world.snapshot()
  while (
    world.eventCount < (limit.eventCount ?? Infinity) &&
    history.nextEventTime() <= millis(limit.ms ?? 1e6)
  ) {
    const event = world.eventCount
    if (history.seek(event + 1) === event) break
    const after = world.snapshot()
    for (const { id, server } of after.hosts) {
      const was = before.hosts[id - 1]?.server
      if (server.currentTerm !== was?.currentTerm) termChanges.set(id, event)
      if (was?.role === 'leader' && server.role !== 'leader') seen.stepDowns.push(event)
      if (server.role === 'leader' && (was?.role !== 'leader' || was.currentTerm !== server.currentTerm))
        seen.wins.push({ winner: id, term: server.currentTerm, event, stoodIn: termChanges.get(id) ?? -1 })
      if (
        was !== undefined &&
        (server.commitIndex > was.commitIndex ||
          server.log.length !== was.log.length ||
          hasErased(was, server) ||
          server.log.lastCompactedIndex > was.log.lastCompactedIndex)
      )
        seen.refills.set(event, id)
    }
    const what = history.lastEvent?.trigger
    if (what?.kind === 'Arrival') observeArrival(seen, { event, flight: what.flight, before, after })
    if (what?.kind === 'Act' && what.item.act.kind === 'Deliver') {
      // What a hurried message leads to begins with the intervention.
      const flight = before.network.find(what.item.act.message)
      if (flight) observeArrival(seen, { event, flight: { ...flight, sentIn: event }, before, after })
    }
    for (const client of after.clients) observeOutcomes(seen, client, event)
    before = after
  }
  const [episodes, ofWholeEvents] = (['stage', 'event'] as const).map((unit) =>
    findRecordedEpisodes(history.recording, setup.settings, unit),
  ) as [Episode[], Episode[]]
  return { seen, episodes, ofWholeEvents, eventCount: world.eventCount }
}

function observeOutcomes(
  { outcomes }: Observations,
  { id, pending, done }: WorldState['clients'][number],
  event: number,
): void {
  for (const { serial, command, attempt, state, lostIn } of [...pending, ...done]) {
    const fate = lostIn === undefined ? state : 'lost'
    const key = `${id} ${serial}`
    const isNew = ['answered', 'lost', 'given up'].includes(fate) && outcomes.get(key)?.fate !== fate
    if (isNew && command.kind !== 'OpenSession' && attempt > 0)
      outcomes.set(key, { fate, event, isWorkload: id === WORKLOAD_CLIENT_ID })
  }
}

function observeArrival(
  seen: Observations,
  {
    event,
    flight,
    before,
    after,
  }: { event: number; flight: InFlightMessage; before: WorldState; after: WorldState },
): void {
  const { message, sentIn } = flight
  const [host, is] = [before.hosts[message.to - 1], after.hosts[message.to - 1]?.server]
  if (host === undefined || is === undefined || !host.up || host.paused) return
  const { id: follower, server: was } = host
  if (
    message.kind === 'InstallSnapshot' &&
    is.snapshot?.lastIncludedIndex === message.lastIncludedIndex &&
    was.commitIndex < is.commitIndex
  )
    seen.installations.push({ follower, event })
  if (message.kind !== 'AppendEntries' || message.term < was.currentTerm) return
  const { prevLogIndex, prevLogTerm } = message
  const failsCheck =
    prevLogIndex > was.log.length ||
    (prevLogIndex > was.log.lastCompactedIndex && termAt(was.log, prevLogIndex) !== prevLogTerm)
  if (failsCheck || hasErased(was, is))
    seen.mismatches.push({ follower, leader: message.from, event, sentIn, erases: !failsCheck })
}

function hasErased({ log: old }: Server, { log }: Server): boolean {
  const last = logIndex(old.length)
  return log.length < last || (last > log.lastCompactedIndex && termAt(log, last) !== termAt(old, last))
}

const covers = ({ start, end }: Episode, event: number) => start.event <= event && event <= end.event

function checkAgainstOracle({ seen, episodes, ofWholeEvents }: ReturnType<typeof observe>): void {
  checkEpisodes(seen, episodes)
  checkEpisodes(seen, ofWholeEvents, false)
}

/** @param tellsRejections False for whole events, which leave out a rejection that closely follows another beat. */
function checkEpisodes(seen: Observations, episodes: readonly Episode[], tellsRejections = true): void {
  for (const { start, end } of episodes) expect(start.event <= end.event && start.at <= end.at).toBe(true)

  const won = episodes.flatMap((episode) =>
    episode.kind === 'election' && episode.isComplete ? episode : [],
  )
  expect(won.map(({ winner, term, end }) => [winner, term, end.event]).sort()).toEqual(
    seen.wins.map(({ winner, term, event }) => [winner, term, event]).sort(),
  )
  for (const { event, stoodIn } of seen.wins)
    expect(won.find(({ end }) => end.event === event)?.start.event).toBeLessThanOrEqual(stoodIn)

  const listEnds = (fate: string) =>
    episodes.flatMap((it) => ('outcome' in it && it.outcome === fate ? it.end.event : [])).sort()
  const listOutcomes = (fate: string) => [...seen.outcomes.values()].filter((it) => it.fate === fate)
  const listEvents = (fate: string) => listOutcomes(fate).map(({ event }) => event)
  // The story may leave out some of a workload's requests and replies, but nobody else's.
  const listTold = (fate: string) => listOutcomes(fate).flatMap((it) => (it.isWorkload ? [] : it.event))
  const expectCount = (count: number, fate: string) => {
    expect(count).toBeGreaterThanOrEqual(listTold(fate).length)
    expect(count).toBeLessThanOrEqual(listEvents(fate).length)
  }
  expect(listEvents('lost')).toEqual(expect.arrayContaining(listEnds('lost')))
  expect(listEnds('lost')).toEqual(expect.arrayContaining(listTold('lost')))
  expectCount(listEnds('lost').length, 'lost')
  // Answered commands can share an episode, which ends at the last of their replies.
  const answered = episodes.flatMap((it) => ('outcome' in it && it.outcome === 'answered' ? it : []))
  expect(listEvents('answered')).toEqual(expect.arrayContaining(listEnds('answered')))
  expect(listTold('answered').filter((event) => !answered.some((it) => covers(it, event)))).toEqual([])
  expectCount(
    sum(answered, ({ otherCommandCount = 0 }) => 1 + otherCommandCount),
    'answered',
  )
  // Each request that a client has given up is marked as that, unless its command is committed.
  const abandonedCount = listEnds('abandoned').length
  expect(abandonedCount).toBeLessThanOrEqual(listEvents('given up').length)
  expect(abandonedCount + listEnds('committed').length).toBeGreaterThanOrEqual(listTold('given up').length)

  const catchUps = episodes.flatMap((episode) => ('followers' in episode ? episode : []))
  const find = (kind: Episode['kind'], follower: number, event: number) =>
    catchUps.filter(
      (it) => it.kind === kind && it.followers.some((id) => id === follower) && covers(it, event),
    )
  for (const { follower, leader, event, erases } of seen.mismatches) {
    // Of a leader's followers, the story tells the rejections of one. The others appear once they delete or catch up.
    const isSummedUp = catchUps.some(
      (it) =>
        it.leader === leader &&
        (!it.isComplete || covers(it, event)) &&
        it.followers.some((id) => id !== follower),
    )
    const repairs = [...find('repair', follower, event), ...find('snapshot', follower, event)]
    if (erases || (tellsRejections && !isSummedUp))
      expect(
        repairs.map((repair) => repair.leader),
        `event ${event}`,
      ).toContain(leader)
  }
  for (const { follower, event } of seen.installations)
    expect(find('snapshot', follower, event)).not.toEqual([])
  for (const episode of catchUps.filter(({ isComplete }) => isComplete))
    expect(episode.followers).toContain(seen.refills.get(episode.end.event))
  for (const episode of catchUps.filter(({ kind }) => kind === 'repair')) {
    const first = seen.mismatches.find(
      ({ event, leader, follower }) =>
        leader === episode.leader && covers(episode, event) && find('snapshot', follower, event).length === 0,
    )
    if (first !== undefined && episode.followers.length === 1 && episode.followers[0] === first.follower)
      expect(episode.start.event).toBeLessThanOrEqual(first.sentIn)
  }
}

function observeLibrary(id: string) {
  const entry = SCENARIO_LIBRARY.find((other) => other.id === id)
  if (entry === undefined) throw new Error(`there is no scenario ${id}`)
  const { scenario } = entry
  return observe(scenario, { ms: (scenario.steps.at(-1)?.at ?? 0) / 1000 + 100 })
}

/** Lists the episodes other than commands as their kind and the servers that they are about. */
function outline(id: string) {
  const run = observeLibrary(id)
  checkAgainstOracle(run)
  return run.episodes.flatMap((episode): (string | number | null)[][] => {
    if (episode.kind === 'election') return [[episode.kind, episode.winner]]
    if ('followers' in episode) return [[episode.kind, ...episode.followers]]
    return episode.kind === 'command' ? [] : [[episode.kind]]
  })
}

describe('the episodes of the library', () => {
  test('a split vote is an election without a winner', () => {
    expect(outline('split-vote')).toEqual([
      ['election', null],
      ['election', 5],
    ])
  })

  test('in Figure 7, the logs that are too long are repaired only by the next command', () => {
    expect(outline('figure-7')).toEqual([
      ['election', 1],
      ['repair', 2, 3, 6, 7],
      ['repair', 4, 5],
    ])
  })

  test('in Figure 8, the last leader repairs every other log', () => {
    expect(outline('figure-8-overwritten').slice(-3)).toEqual([
      ['election', 5],
      ['repair', 2, 3, 4],
      ['repair', 1],
    ])
  })

  test('the repair after a partition includes the moment at which the old leader steps down', () => {
    const { episodes, seen } = observeLibrary('minority-leader')
    const repairs = episodes.filter(({ kind }) => kind === 'repair')
    expect(repairs).toMatchObject([{ leader: 5, followers: [1, 2], isComplete: true }])
    expect(seen.stepDowns.map((event) => repairs.some((repair) => covers(repair, event)))).toEqual([true])
  })

  test('a snapshot in several chunks is one transfer', () => {
    expect(outline('long-absent-chunks').filter(([kind]) => kind === 'snapshot')).toEqual([['snapshot', 3]])
  })

  test('both phases of joint consensus are one membership change', () => {
    expect(outline('replace-two-joint').filter(([kind]) => kind === 'membership')).toHaveLength(1)
  })
})

test.for([
  { seed: 38, situation: 'the entries that complete a repair have no beat' },
  { seed: 372, situation: 'a repair begins with a hurried message' },
  { seed: 521, situation: 'a client gives up an unsent request while an equal one is open' },
  { seed: 611, situation: 'the message that deposes a leader overtakes the first probe' },
])('episodes agree with the servers when $situation', { tags: 'slow' }, async ({ seed }) => {
  const { setup, world } = runFuzzPlan((await fc.sample(safeFuzzPlans, { seed, numRuns: 1 }))[0] as FuzzPlan)
  checkAgainstOracle(observe(setup, { eventCount: world.eventCount }))
})

test(`episodes agree with the servers' states in ${RANDOM_EVENTS} events of random runs`, {
  tags: 'slow',
}, async () => {
  const kinds = new Set<Episode['kind']>()
  for (let seed = (FUZZ_SEED - 1) * RANDOM_EVENTS + 1, eventCount = 0; eventCount < RANDOM_EVENTS; seed++) {
    for (const plan of await fc.sample(safeFuzzPlans, { seed, numRuns: 1 })) {
      const { setup, world } = runFuzzPlan(plan)
      const run = observe(setup, { eventCount: world.eventCount })
      checkAgainstOracle(run)
      eventCount += run.eventCount
      for (const { kind } of run.episodes) kinds.add(kind)
    }
  }
  expect([...kinds]).toEqual(expect.arrayContaining(['election', 'command', 'repair']))
})
