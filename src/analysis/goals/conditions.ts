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

/** The conditions that do not hold, by name, each with what it asks for in vain and the value that was found, if it has one. */
export type UnmetConditions = Record<string, Mismatch>

interface Mismatch {
  readonly claimed: unknown
  readonly actual?: unknown
}

/** Runs a scenario up to a position, and returns its world and the conditions that do not hold there. */
export function runAndCheckConditions(
  setup: SimulationConfig,
  { at, skip }: StoredPosition,
  conditions: ClusterConditions,
): { world: World; unmet: UnmetConditions } {
  const run = new WatchedRun(setup)
  const listUnmet = watchConditions(conditions, run)
  run.advanceTo({ at, skip }, dependsOnOrder(conditions) ? listUnmet : undefined)
  return { world: run.world, unmet: listUnmet() }
}

const dependsOnOrder = ({ inOrder, any = [], not }: ClusterConditions): boolean =>
  inOrder !== undefined || [...any, ...(not ? [not] : [])].some(dependsOnOrder)

/**
 * Returns a function that evaluates conditions on a run as it is at the time of the call. Conditions about order
 * remember their progress, so call it after every event, and use it for one run only.
 */
function watchConditions(conditions: ClusterConditions, run: WatchedRun): () => UnmetConditions {
  const probes = Object.entries(conditions).map(([name, claimed]) => {
    const watch = CONDITIONS[name as keyof ClusterConditions] as Condition<unknown>
    return { name, probe: watch(claimed, run) }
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

/** Returns a function that says how the run differs from what is claimed, or returns `null` if it does not. */
type Condition<T> = (claimed: T, run: WatchedRun) => () => Mismatch | null

/** Compares a value with a claim about it, which may be a minimum. A number is compared with the length of a list. */
function matches(actual: unknown, claimed: unknown): boolean {
  const value = isAtLeast(claimed) ? claimed.atLeast : claimed
  const found = typeof value === 'number' && Array.isArray(actual) ? actual.length : actual
  if (!isAtLeast(claimed)) return dequal(found, value)
  return Array.isArray(value) && Array.isArray(found)
    ? value.every((item) => found.includes(item))
    : typeof found === 'number' && found >= Number(value)
}

const comparing =
  <T>(measure: (run: WatchedRun, claimed: T) => unknown): Condition<T> =>
  (claimed, run) =>
  () => {
    const actual = measure(run, claimed)
    return matches(actual, claimed) ? null : { claimed, actual }
  }

/** Compares a value of each server that the condition names. */
const byServer =
  (measure: (server: Server) => unknown): Condition<ByServer<unknown>> =>
  (claimed, { world }) =>
  () => {
    const values = Object.entries(claimed).map(([id, wanted]) => {
      const server = world.hostOf(serverId(Number(id)))?.server
      return { id, wanted, found: server && measure(server) }
    })
    if (values.every(({ found, wanted }) => matches(found, wanted))) return null
    return { claimed, actual: Object.fromEntries(values.map(({ id, found }) => [id, found])) }
  }

/** Like `byServer`, but a claim that names no server is about the highest value. */
const byServerOrHighest =
  (measure: (server: Server) => number): Condition<ByServer<Amount> | Amount> =>
  (claimed, run) =>
    typeof claimed === 'number' || isAtLeast(claimed)
      ? comparing(({ world }) => Math.max(...world.hosts.map(({ server }) => measure(server))))(claimed, run)
      : byServer(measure)(claimed, run)

const listIds = ({ world }: WatchedRun, test: (host: Host) => boolean) =>
  world.hosts.filter(test).map(({ id }) => id)

const reportMissing = (claimed: readonly unknown[]): Mismatch | null =>
  claimed.length === 0 ? null : { claimed }

/** Looks at each fact once, because a long run has many. */
const happened: Condition<readonly RunOccurrence[]> = (claimed, run) => {
  const tallies = claimed.map((occurrence) => ({
    occurrence,
    timesLeft: claimed.reduce((sum, other) => sum + (dequal(other, occurrence) ? (other.times ?? 1) : 0), 0),
    servers: new Set(),
  }))
  let seen = 0
  return () => {
    for (const fact of run.facts.slice(seen))
      for (const tally of tallies.filter(({ occurrence }) => isOccurrence(fact, occurrence))) {
        tally.timesLeft--
        tally.servers.add('server' in fact && fact.server)
      }
    seen = run.facts.length
    return reportMissing(
      tallies.flatMap(({ occurrence, timesLeft, servers }) =>
        timesLeft > 0 || servers.size < (occurrence.servers ?? 0) ? [occurrence] : [],
      ),
    )
  }
}

const SITUATION_TESTS: Readonly<Record<ClusterSituation, (run: WatchedRun) => boolean>> = {
  'split-vote': isVoteSplit,
  'logs-equal': ({ world }) => areLogsEqual(world),
  'logs-conflict': ({ world }) => doLogsConflict(world),
  'old-entry-on-majority': ({ world }) => hasOldEntryOnMajority(world),
  'write-lost': isAcknowledgedWriteLost,
  'all-answered': ({ world }) => areAllAnswered(world),
}

/** Evaluates every part, even if the result is known, so that each can keep track of its progress. */
function watchParts(parts: readonly ClusterConditions[], run: WatchedRun): () => boolean[] {
  const tests = parts.map((part) => watchGoal(part, run))
  return () => tests.map((test) => test())
}

const CONDITIONS: {
  readonly [Name in keyof ClusterConditions]-?: Condition<Exclude<ClusterConditions[Name], undefined>>
} = {
  leaders: comparing((run) => listIds(run, (host) => isHostRunning(host) && host.server.role === 'leader')),
  down: comparing((run) => listIds(run, ({ up }) => !up)),
  terms: byServerOrHighest(({ currentTerm }) => currentTerm),
  lastIndexes: byServerOrHighest(({ log }) => log.length),
  snapshots: byServerOrHighest(({ snapshot }) => snapshot?.lastIncludedIndex ?? 0),
  committed: comparing(({ world }) => world.committed),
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
  voters: (claimed, run) =>
    Array.isArray(claimed)
      ? comparing(({ world }) => findCommittedVoters(world))(claimed, run)
      : byServer(({ configurations }) => configurations.at(-1)?.configuration.voters)(claimed, run),
  replies: comparing(({ world }) => listReplies(world)),
  clientWaiting:
    (claimed, { world }) =>
    () => {
      const actual = findLongestWait(world)
      return matches(actual, { atLeast: claimed }) ? null : { claimed, actual }
    },
  violations: comparing(({ violations }) => [...violations]),
  now: (claimed, run) => () => reportMissing(claimed.filter((name) => !SITUATION_TESTS[name](run))),
  happened,

  any(claimed, run) {
    const testParts = watchParts(claimed, run)
    return () => (testParts().includes(true) ? null : { claimed })
  },
  not(claimed, run) {
    const holds = watchGoal(claimed, run)
    return () => (holds() ? { claimed } : null)
  },
  inOrder(claimed, run) {
    const testParts = watchParts(claimed, run)
    let reached = 0
    return () => {
      const results = testParts()
      while (results[reached] === true) reached++
      return reached === claimed.length ? null : { claimed }
    }
  },
}
