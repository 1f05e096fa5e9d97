import type { LogBoardState } from '#analysis/logs/board.ts'
import { millis, serverId, type Term, term } from '#core/base/ids.ts'
import { RandomPurpose, randomIntBetween } from '#core/base/random.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { type CommitStatus, computeCommitStatuses } from '../analyze.ts'
import { findLeaderHistoryProducingLogs } from '../history.ts'

/** Builds a `LogBoardState` from one string per log, where each digit is an entry's term, such as `112`. */
export const logBoardFromStrings = (
  logs: readonly string[],
  currentTerms: readonly (number | null)[] = [],
): LogBoardState =>
  logs.map((log, s) => ({
    log: Array.from(log, (digit) => term(Number(digit))),
    currentTerm: (currentTerms[s] ?? null) as Term | null,
    votedFor: null,
    up: true,
  }))

/** A model state: the logs, and the longest prefix ever committed. */
interface Reached {
  readonly logs: readonly string[]
  readonly committed: string
}

/**
 * Tests `findLeaderHistoryProducingLogs` against a brute-force model that runs Raft one term at a time. Returns the
 * sets of logs on which the two disagree.
 * @param until Each server's currentTerm, in ascending order.
 */
export function checkLogBoardAgainstTermModel(
  until: readonly number[],
  maxEntries: number,
  lastWritten: number,
): string[] {
  const reached = new Map<string, Set<string>>()
  for (const { logs, committed } of explore(until, maxEntries, lastWritten)) {
    const key = canonicalOrder(logs, until).join()
    reached.set(key, (reached.get(key) ?? new Set()).add(committed))
  }
  const all = generateAllPossibleLogs(maxEntries, lastWritten)
  const mismatches: string[] = []
  for (const logs of enumerateLogCombinations(
    until.map((last) => all.filter((log) => Number(log.at(-1) ?? 0) <= last)),
  )) {
    const key = logs.join()
    if (key !== canonicalOrder(logs, until).join()) continue
    const expected = expectedCommitStatuses(logs, reached.get(key))
    const board = logBoardFromStrings(logs, until)
    const found = findLeaderHistoryProducingLogs(board) === null ? null : computeCommitStatuses(board)
    if (JSON.stringify(found) !== JSON.stringify(expected)) mismatches.push(key)
  }
  return mismatches
}

/**
 * Returns the commit status that a test should expect for each entry, or `null` if the logs are unreachable.
 * @param committed The committed log prefix of each execution that produces these logs.
 */
export function expectedCommitStatuses(
  logs: readonly string[],
  committed: ReadonlySet<string> | undefined,
): CommitStatus[][] | null {
  if (committed === undefined) return null
  return logs.map((log) =>
    Array.from(log, (_, i) => {
      const times = [...committed].filter((prefix) => prefix.startsWith(log.slice(0, i + 1))).length
      return times === 0 ? 'no' : times === committed.size ? 'yes' : 'maybe'
    }),
  )
}

/**
 * Returns every state that Raft can reach, by trying all elections, appends and replications in each term.
 * Shares no code with the search under test.
 */
function explore(until: readonly number[], maxEntries: number, lastWritten: number): Reached[] {
  const start: Reached = { logs: until.map(() => ''), committed: '' }
  const all = new Map([[keyOf(start, until), start]])
  for (let now = 1; now <= Math.max(...until); now++)
    for (const state of [...all.values()])
      for (const next of successors(state, now, until, now <= lastWritten ? maxEntries : 0))
        all.set(keyOf(next, until), next)
  return [...all.values()]
}

const keyOf = ({ logs, committed }: Reached, until: readonly number[]): string =>
  `${canonicalOrder(logs, until)} ${committed}`

/** Sorts the logs of servers that have the same last term, since those servers are interchangeable. */
function canonicalOrder(logs: readonly string[], until: readonly number[]): string[] {
  return [...new Set(until)].flatMap((last) => logs.filter((_, s) => until[s] === last).sort())
}

function* successors(
  state: Reached,
  now: number,
  until: readonly number[],
  maxEntries: number,
): Generator<Reached> {
  const { logs } = state
  const reachesTerm = until.map((last) => last >= now)
  for (const [leader, base] of logs.entries()) {
    const votes = logs.filter((log, s) => reachesTerm[s] && !isMoreUpToDateLog(log, base)).length
    if (!reachesTerm[leader] || votes * 2 <= logs.length) continue
    for (let log = base; log === base || log.length <= maxEntries; log += now) {
      const choices = logs.map((old, s) => {
        if (s === leader) return [log]
        return reachesTerm[s] ? [old, ...possibleFollowerLogs(old, log)] : [old]
      })
      for (const nextLogs of enumerateLogCombinations(choices)) {
        const committed = committedIn(nextLogs, log, now)
        yield { logs: nextLogs, committed: committed || state.committed }
      }
    }
  }
}

/** Whether log `a` is strictly more up-to-date than log `b` (§5.4.1). */
export function isMoreUpToDateLog(a: string, b: string): boolean {
  const [x, y] = [a.at(-1) ?? '0', b.at(-1) ?? '0']
  return x > y || (x === y && a.length > b.length)
}

/** Returns every new log that a follower could have after receiving part of the leader's log (§5.3). */
export const possibleFollowerLogs = (old: string, log: string): string[] =>
  Array.from(log, (_, i) => log.slice(0, i + 1)).filter((part) => !old.startsWith(part))

/**
 * Returns the log prefix that the leader commits in its term, or an empty string if there is none (§5.4.2).
 */
function committedIn(logs: readonly string[], log: string, now: number): string {
  for (let part = log; part.endsWith(`${now}`); part = part.slice(0, -1))
    if (logs.filter((other) => other.startsWith(part)).length * 2 > logs.length) return part
  return ''
}

/** Yields every way to pick one log per server from that server's `choices`. */
export function* enumerateLogCombinations(
  choices: readonly (readonly string[])[],
): Generator<readonly string[]> {
  const [first, ...rest] = choices
  if (first === undefined) return yield []
  for (const log of first) for (const others of enumerateLogCombinations(rest)) yield [log, ...others]
}

/** Returns every log of up to `maxEntries` entries whose terms are nondecreasing and at most `lastTerm`. */
export function generateAllPossibleLogs(maxEntries: number, lastTerm: number): string[] {
  const all = ['']
  for (const log of all)
    for (let next = Number(log.at(-1) ?? 1); log.length < maxEntries && next <= lastTerm; next++)
      all.push(`${log}${next}`)
  return all
}

/** Returns the logs, terms and votes on a simulation's disks as a `LogBoardState`. */
export const logBoardFromWorld = (world: World): LogBoardState =>
  world.hosts.map(({ disk: { log, currentTerm, votedFor }, up }) => ({
    log: log.buffer.slice(0, log.length).map((entry) => entry.term),
    currentTerm,
    votedFor: currentTerm === 0 ? null : (votedFor ?? 'nobody'),
    up,
  }))

/** Creates a simulation with random crashes, partitions and elections on a lossy network. */
export function createFaultyWorld(seed: number): World {
  const pick = (stream: number, n: number, low: number, high: number) =>
    randomIntBetween(seed, RandomPurpose.Search, stream, n, low, high)
  const servers = pick(0, 0, 2, 5)
  const script: ScriptItem[] = []
  for (let i = 0; i < 60; i++) {
    const server = serverId(pick(1, i, 1, servers))
    const other = serverId(pick(2, i, 1, servers))
    const interventions: readonly Intervention[] = [
      { kind: 'Crash', server },
      { kind: 'Restart', server },
      { kind: 'Restart', server: other },
      { kind: 'TimeOut', server },
      { kind: 'TimeOut', server: other },
      { kind: 'Partition', groups: [[server, other]] },
      { kind: 'Heal' },
    ]
    script.push({ at: millis(40 * i), skip: 0, act: interventions[pick(3, i, 0, 6)] as Intervention })
  }
  const network = { loss: 100_000, reorder: 100_000, clientRate: 15 }
  const settings = { ...BASIC_CLUSTER_SETTINGS, ...network, maxEntries: pick(4, 0, 1, 3) }
  return new World({ seed, servers, settings, initial: null, script })
}

/** Serializes a `LogBoardState` for use as a map key and in failure messages. */
export const serializeLogBoardState = (board: LogBoardState): string =>
  JSON.stringify(board.map(({ log, currentTerm, votedFor, up }) => [log, currentTerm, votedFor, up]))
