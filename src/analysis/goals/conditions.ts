// Evaluates `ClusterConditions` on a run. Lessons use them for the goal that a user must reach, and for the
// assertions that keep a lesson's text true. For example, `{ leaders: 2, committed: { atLeast: 3 } }` holds
// when two servers lead and index 3 is committed.
//
// Each condition, such as `leaders`, has an entry in `CONDITIONS` that builds a "probe": a function that
// checks the run as it is at the time of the call. Some probes remember what they saw in earlier calls.

import { dequal } from 'dequal'
import { serverId } from '#core/base/ids.ts'
import type { Server } from '#core/raft/model/server.ts'
import {
  type Amount,
  type ByServer,
  type ClusterConditions,
  type ClusterSituation,
  isAtLeast,
  type RunOccurrence,
} from '#core/scenario/conditions.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { isHostRunning } from '#core/simulation/cluster/host.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import {
  areAllAnswered,
  areLogsEqual,
  countExtraEntries,
  doLogsConflict,
  findCommittedVoters,
  findLongestWait,
  findTermAt,
  formatLogTerms,
  hasOldEntryOnMajority,
  isAcknowledgedWriteLost,
  isVoteSplit,
  listReplies,
} from './measures.ts'
import { isOccurrence } from './occurrences.ts'
import { WatchedRun } from './watched-run.ts'

/** The conditions that do not hold, by name. */
export type UnmetConditions = Record<string, Mismatch>

interface Mismatch {
  /** The expected value, as the lesson claims it. Of a list of things that must all be true, only the missing ones. */
  readonly claimed: unknown
  /** The value that the run has instead, if the condition measures one. */
  readonly actual?: unknown
}

/** Runs a scenario up to a position, and returns its world and the conditions that do not hold there. */
export function runAndCheckConditions(
  setup: SimulationConfig,
  position: StoredPosition,
  conditions: ClusterConditions,
): { world: World; unmet: UnmetConditions } {
  const run = new WatchedRun(setup)
  const listUnmet = watchConditions(conditions, run)
  // A condition about order records its progress each time it is evaluated, so it has to be evaluated after every
  // event. The others are evaluated only at the end.
  const recordProgress = () => void listUnmet()
  run.advanceTo(position, dependsOnOrder(conditions) ? recordProgress : undefined)
  return { world: run.world, unmet: listUnmet() }
}

function dependsOnOrder({ inOrder, any = [], not }: ClusterConditions): boolean {
  if (inOrder !== undefined || any.some(dependsOnOrder)) return true
  return not ? dependsOnOrder(not) : false
}

/**
 * Returns a function that evaluates conditions on a run as it is at the time of the call. Conditions about
 * order remember their progress, so call it after every event, and use it for one run only.
 */
function watchConditions(conditions: ClusterConditions, run: WatchedRun): () => UnmetConditions {
  const probes = Object.entries(conditions).map(([name, expected]) => {
    const createProbe = CONDITIONS[name as keyof ClusterConditions] as Condition<unknown>
    return { name, probe: createProbe(expected, run) }
  })
  return () => {
    const unmet: UnmetConditions = {}
    for (const { name, probe } of probes) {
      const mismatch = probe()
      if (mismatch !== null) unmet[name] = mismatch
    }
    return unmet
  }
}

/** Like `watchConditions`, but the function returns whether all of them hold. */
export function watchGoal(goal: ClusterConditions, run: WatchedRun): () => boolean {
  const listUnmet = watchConditions(goal, run)
  return () => Object.keys(listUnmet()).length === 0
}

/** Builds a probe, which returns how the run differs from what is expected, or `null` if it does not. */
type Condition<T> = (expected: T, run: WatchedRun) => () => Mismatch | null

/** Whether a value is as expected. With `atLeast`, a number may be higher and a list may have further items. */
function matches(actual: unknown, expected: unknown): boolean {
  if (!isAtLeast(expected)) return dequal(toComparable(actual, expected), expected)
  const minimum = expected.atLeast
  const value = toComparable(actual, minimum)
  if (Array.isArray(minimum) && Array.isArray(value)) return minimum.every((item) => value.includes(item))
  return typeof value === 'number' && value >= Number(minimum)
}

/** Replaces a list by its length if a number is expected, as in `leaders: 2`. */
const toComparable = (actual: unknown, expected: unknown): unknown =>
  typeof expected === 'number' && Array.isArray(actual) ? actual.length : actual

/** Builds a condition that measures one value of the run, and compares it with the expected one. */
const comparing =
  <T>(measure: (run: WatchedRun, expected: T) => unknown): Condition<T> =>
  (expected, run) =>
  () => {
    const actual = measure(run, expected)
    return matches(actual, expected) ? null : { claimed: expected, actual }
  }

/** Builds a condition that measures a value of each server that it names, as in `{ 1: 3, 2: 4 }`. */
const byServer =
  (measure: (server: Server) => unknown): Condition<ByServer<unknown>> =>
  (expected, { world }) =>
  () => {
    const values = Object.entries(expected).map(([id, expectedValue]) => {
      const server = world.hostOf(serverId(Number(id)))?.server
      return { id, expectedValue, actual: server && measure(server) }
    })
    if (values.every(({ actual, expectedValue }) => matches(actual, expectedValue))) return null
    return { claimed: expected, actual: Object.fromEntries(values.map(({ id, actual }) => [id, actual])) }
  }

/** Like `byServer`, but an amount that names no server is compared with the highest value of all servers. */
function byServerOrHighest(measure: (server: Server) => number): Condition<ByServer<Amount> | Amount> {
  const findHighest = ({ world }: WatchedRun) => Math.max(...world.hosts.map(({ server }) => measure(server)))
  return (expected, run) => {
    if (typeof expected === 'number' || isAtLeast(expected)) {
      const createProbeOfHighest = comparing(findHighest)
      return createProbeOfHighest(expected, run)
    }
    const createProbeOfEachServer = byServer(measure)
    return createProbeOfEachServer(expected, run)
  }
}

const listIds = ({ world }: WatchedRun, test: (host: Host) => boolean) =>
  world.hosts.filter(test).map(({ id }) => id)

const reportMissing = (missing: readonly unknown[]): Mismatch | null =>
  missing.length === 0 ? null : { claimed: missing }

/** Stands in for the server of a fact that has none. All such facts together count as one server. */
const NO_SERVER = 'none'

/**
 * The condition that certain things have happened, often enough and at enough servers. The probe keeps
 * tallies and reads only the facts recorded since its last call, because a long run has many.
 */
const happened: Condition<readonly RunOccurrence[]> = (expected, run) => {
  const tallies = expected.map((occurrence) => ({
    occurrence,
    timesLeft: countRequiredTimes(occurrence, expected),
    servers: new Set<unknown>(),
  }))
  let readCount = 0
  return () => {
    for (const fact of run.facts.slice(readCount))
      for (const tally of tallies.filter(({ occurrence }) => isOccurrence(fact, occurrence))) {
        tally.timesLeft--
        tally.servers.add('server' in fact ? fact.server : NO_SERVER)
      }
    readCount = run.facts.length
    const incomplete = tallies.filter(
      ({ occurrence, timesLeft, servers }) => timesLeft > 0 || servers.size < (occurrence.servers ?? 0),
    )
    return reportMissing(incomplete.map(({ occurrence }) => occurrence))
  }
}

/** An occurrence that is listed several times must happen as often as all those listings ask for together. */
const countRequiredTimes = (occurrence: RunOccurrence, all: readonly RunOccurrence[]): number =>
  all.filter((listed) => dequal(listed, occurrence)).reduce((sum, { times = 1 }) => sum + times, 0)

const SITUATION_TESTS: Readonly<Record<ClusterSituation, (run: WatchedRun) => boolean>> = {
  'split-vote': isVoteSplit,
  'logs-equal': ({ world }) => areLogsEqual(world),
  'logs-conflict': ({ world }) => doLogsConflict(world),
  'old-entry-on-majority': ({ world }) => hasOldEntryOnMajority(world),
  'write-lost': isAcknowledgedWriteLost,
  'all-answered': ({ world }) => areAllAnswered(world),
}

/**
 * Returns a function that says which of `parts` hold. It evaluates all of them on every call, so that each
 * can keep track of its progress.
 */
function watchParts(parts: readonly ClusterConditions[], run: WatchedRun): () => boolean[] {
  const tests = parts.map((part) => watchGoal(part, run))
  return () => tests.map((test) => test())
}

/** How each condition is evaluated. `ClusterConditions` documents what each one means. */
const CONDITIONS: {
  readonly [Name in keyof ClusterConditions]-?: Condition<Exclude<ClusterConditions[Name], undefined>>
} = {
  leaders: comparing((run) => listIds(run, (host) => isHostRunning(host) && host.server.role === 'leader')),
  down: comparing((run) => listIds(run, ({ up }) => !up)),
  terms: byServerOrHighest(({ currentTerm }) => currentTerm),
  lastIndexes: byServerOrHighest(({ log }) => log.length),
  snapshots: byServerOrHighest(({ snapshot }) => snapshot?.lastIncludedIndex ?? 0),
  committed: comparing(({ world }) => world.highestCommitIndex),
  logs: byServer(formatLogTerms),
  stored: comparing((run, { index, term }) => ({
    index,
    term,
    on: listIds(run, ({ server }) => findTermAt(server, index) === term),
  })),
  extraEntries: comparing(({ world }) => countExtraEntries(world)),
  data: comparing(({ world }, rows) =>
    rows.map(([id, key]) => [id, key, world.hostOf(serverId(id))?.server.store.get(key) ?? null]),
  ),
  voters: (expected, run) =>
    Array.isArray(expected)
      ? comparing(({ world }) => findCommittedVoters(world))(expected, run)
      : byServer(({ configurations }) => configurations.at(-1)?.configuration.voters)(expected, run),
  replies: comparing(({ world }) => listReplies(world)),
  clientWaiting:
    (expected, { world }) =>
    () => {
      const actual = findLongestWait(world)
      return matches(actual, { atLeast: expected }) ? null : { claimed: expected, actual }
    },
  violations: comparing(({ violations }) => [...violations]),
  now: (expected, run) => () => reportMissing(expected.filter((name) => !SITUATION_TESTS[name](run))),
  happened,

  any(expected, run) {
    const testParts = watchParts(expected, run)
    return () => (testParts().includes(true) ? null : { claimed: expected })
  },
  not(expected, run) {
    const holds = watchGoal(expected, run)
    return () => (holds() ? { claimed: expected } : null)
  },
  inOrder(expected, run) {
    const testParts = watchParts(expected, run)
    let reachedCount = 0
    return () => {
      const results = testParts()
      while (results[reachedCount] === true) reachedCount++
      return reachedCount === expected.length ? null : { claimed: expected }
    }
  },
}
