import { dequal } from 'dequal'
import { type Micros, serverId } from '#core/base/ids.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { ClusterConditions, RunOccurrence } from '#core/scenario/conditions.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import {
  areLogsEqual,
  countAnsweredIfAll,
  countEntriesAheadOfLeader,
  countTermsAheadOfLeader,
  doLogsConflict,
  findCommittedVoters,
  findHighestTerm,
  findLongestWait,
  findTermAt,
  formatLogTerms,
  hasOldEntryOnMajority,
  isAcknowledgedWriteLost,
  isRunning,
  isVoteSplit,
  listReplies,
  listRunningLeaders,
  wasUntouchedLeaderDeposed,
} from './measures.ts'
import { isOccurrence } from './occurrences.ts'
import { isWriteAcknowledgment, WatchedRun } from './watched-run.ts'

/** The conditions that do not hold, by name, each with the value that it asks for and the one that was found. */
export type UnmetConditions = Record<string, { readonly claimed: unknown; readonly actual: unknown }>

/** Runs a scenario up to a position, and returns its world and the conditions that do not hold there. */
export function runAndCheckConditions(
  setup: SimulationConfig,
  { at, skip }: { readonly at: Micros; readonly skip: number | null },
  conditions: ClusterConditions,
): { world: World; unmet: UnmetConditions } {
  const run = new WatchedRun(setup)
  const listUnmet = watchConditions(conditions, run)
  run.advanceTo({ at, skip }, dependsOnOrder(conditions) ? listUnmet : undefined)
  return { world: run.world, unmet: listUnmet() }
}

const dependsOnOrder = ({ inOrder, all = [], any = [], not }: ClusterConditions): boolean =>
  inOrder !== undefined || [...all, ...any, ...(not ? [not] : [])].some(dependsOnOrder)

/**
 * Returns a function that evaluates conditions on a run as it is at the time of the call. Conditions about order
 * remember their progress, so call it after every event, and use it for one run only.
 */
function watchConditions(conditions: ClusterConditions, run: WatchedRun): () => UnmetConditions {
  const probes = Object.entries(conditions).map(([name, claimed]) => {
    const watch = CONDITIONS[name as keyof ClusterConditions] as Condition<unknown>
    return { name, claimed, probe: watch(claimed, run) }
  })
  return () => {
    const unmet: UnmetConditions = {}
    for (const { name, claimed, probe } of probes) {
      const { holds, actual } = probe()
      if (!holds) unmet[name] = { claimed, actual }
    }
    return unmet
  }
}

/** Like `watchConditions`, but the function returns whether all of them hold. */
export function watchGoal(goal: ClusterConditions, run: WatchedRun): () => boolean {
  const listUnmet = watchConditions(goal, run)
  return () => Object.keys(listUnmet()).length === 0
}

type Condition<T> = (
  wanted: T,
  run: WatchedRun,
) => () => { readonly holds: boolean; readonly actual: unknown }

const comparing =
  <Wanted, Actual>(
    measure: (run: WatchedRun, wanted: Wanted) => Actual,
    holds: (actual: Actual, wanted: Wanted) => boolean,
  ): Condition<Wanted> =>
  (wanted, run) =>
  () => {
    const actual = measure(run, wanted)
    return { holds: holds(actual, wanted), actual }
  }

const exactly = <T>(measure: (run: WatchedRun, wanted: T) => unknown) => comparing(measure, dequal)

const atLeast = (measure: (run: WatchedRun) => number) =>
  comparing<number, number>(measure, (actual, wanted) => actual >= wanted)

const including = <T>(list: (run: WatchedRun) => readonly T[]) =>
  comparing<T, readonly T[]>(list, (actual, wanted) => actual.includes(wanted))

/** Compares a value of each server that the condition names. */
const byServer = (measure: (server: Server) => unknown) =>
  exactly<object>(({ world }, wanted) =>
    Object.fromEntries(
      Object.keys(wanted).map((id) => {
        const server = world.hostOf(serverId(Number(id)))?.server
        return [id, server && measure(server)]
      }),
    ),
  )

/** A condition on the facts that pass a test. It looks at each fact once, because a long run has many. */
const onFacts =
  <T>(
    isRelevant: (fact: Fact, wanted: T) => boolean,
    condition: (facts: readonly Fact[]) => Condition<T>,
  ): Condition<T> =>
  (wanted, run) => {
    const relevant: Fact[] = []
    const probe = condition(relevant)(wanted, run)
    let seen = 0
    return () => {
      relevant.push(...run.facts.slice(seen).filter((fact) => isRelevant(fact, wanted)))
      seen = run.facts.length
      return probe()
    }
  }

/** Evaluates every part, even if the result is known, so that each can keep track of its progress. */
const combining =
  (holds: (results: readonly boolean[]) => boolean): Condition<readonly ClusterConditions[]> =>
  (parts, run) => {
    const tests = parts.map((part) => watchGoal(part, run))
    return () => {
      const actual = tests.map((test) => test())
      return { holds: holds(actual), actual }
    }
  }

const listIds = ({ world }: WatchedRun, test: (host: Host) => boolean) =>
  world.hosts.filter(test).map(({ id }) => id)

const listMissingOccurrences = (wanted: readonly RunOccurrence[], facts: readonly Fact[]) =>
  wanted.filter(
    (occurrence) =>
      facts.filter((fact) => isOccurrence(fact, occurrence)).length <
      wanted.filter((other) => dequal(other, occurrence)).length,
  )

const CONDITIONS: {
  readonly [Name in keyof ClusterConditions]-?: Condition<Exclude<ClusterConditions[Name], undefined>>
} = {
  leaders: exactly((run) => listIds(run, ({ up, server }) => up && server.role === 'leader')),
  terms: byServer(({ currentTerm }) => currentTerm),
  down: exactly((run) => listIds(run, ({ up }) => !up)),
  committed: exactly(({ world }) => world.committed),
  stored: exactly((run, { index, term }) => ({
    index,
    term,
    on: listIds(run, ({ server }) => findTermAt(server, index) === term),
  })),
  logs: byServer(formatLogTerms),
  data: exactly(({ world }, rows) =>
    rows.map(([id, key]) => [id, key, world.hostOf(serverId(id))?.server.store.get(key) ?? null]),
  ),
  voters: byServer(({ configurations }) => configurations.at(-1)?.configuration.voters),
  snapshots: byServer(({ snapshot }) => snapshot?.lastIncludedIndex ?? 0),
  lastIndexes: byServer(({ log }) => log.length),
  replies: exactly(({ world }) => listReplies(world)),
  violations: exactly(({ violations }) => [...violations]),

  leader: including<number>(({ world }) => listRunningLeaders(world).map(({ id }) => id)),
  leadersAtOnce: atLeast(({ world }) => listRunningLeaders(world).length),
  leadersInOneTerm: atLeast(({ leadersByTerm }) =>
    Math.max(0, ...Array.from(leadersByTerm.values(), ({ size }) => size)),
  ),
  splitVote: exactly(isVoteSplit),
  termAtLeast: atLeast(({ world }) => findHighestTerm(world)),
  termsAheadOfLeader: atLeast(({ world }) => countTermsAheadOfLeader(world)),
  untouchedLeaderDeposed: exactly(wasUntouchedLeaderDeposed),
  committedAtLeast: atLeast(({ world }) => world.committed),
  entriesAheadOfLeader: atLeast(({ world }) => countEntriesAheadOfLeader(world)),
  logsEqual: exactly(({ world }) => areLogsEqual(world)),
  logsConflict: exactly(({ world }) => doLogsConflict(world)),
  oldEntryOnMajority: exactly(({ world }) => hasOldEntryOnMajority(world)),
  members: exactly(({ world }) => findCommittedVoters(world)),
  allRunning: exactly(({ world }) => world.hosts.every(isRunning)),
  serversCrashed: onFacts(
    ({ kind }) => kind === 'ServerCrashed',
    (crashes) => atLeast(() => new Set(crashes.map((fact) => 'server' in fact && fact.server)).size),
  ),
  writesAcknowledged: onFacts(isWriteAcknowledgment, (replies) => atLeast(() => replies.length)),
  acknowledgedWriteLost: exactly(isAcknowledgedWriteLost),
  allAnswered: atLeast(({ world }) => countAnsweredIfAll(world)),
  clientWaiting: atLeast(({ world }) => findLongestWait(world)),
  readReturned: onFacts<string | null>(
    ({ kind }) => kind === 'ClientAnswered',
    (replies) =>
      including(() =>
        replies.flatMap((fact) =>
          fact.kind === 'ClientAnswered' && fact.result.kind === 'Found' ? [fact.result.value] : [],
        ),
      ),
  ),
  violation: including(({ violations }) => [...violations]),
  happened: onFacts(
    (fact, wanted) => wanted.some((occurrence) => isOccurrence(fact, occurrence)),
    (facts) =>
      comparing(
        (_, wanted) => ({ missing: listMissingOccurrences(wanted, facts) }),
        ({ missing }) => missing.length === 0,
      ),
  ),

  all: combining((results) => results.every(Boolean)),
  any: combining((results) => results.some(Boolean)),
  not: (part, run) => combining(([holds]) => !holds)([part], run),
  inOrder(parts, run) {
    const tests = parts.map((part) => watchGoal(part, run))
    let reached = 0
    return () => {
      const results = tests.map((test) => test())
      while (results[reached] === true) reached++
      return { holds: reached === parts.length, actual: { reached } }
    }
  },
}
