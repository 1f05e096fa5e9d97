// The state of a simulation (`World`) as it is saved for seeking, and two things that are computed from it: whether the
// run has exceeded a size limit, and which entries of a log are committed.

import { type LogIndex, logIndex, type Micros, type Term } from '../../base/ids.ts'
import { type Log, termAt } from '../../raft/model/log.ts'
import type { Fact } from '../model/facts.ts'
import type { Settings } from '../model/settings.ts'
import type { Client } from './clients.ts'
import { copyClient } from './clients.ts'
import type { RunHalt } from './event-context.ts'
import type { Host } from './host.ts'
import { copyHost } from './host.ts'
import type { Network } from './network.ts'
import type { StaleReadDetector } from './stale-reads.ts'

/** A snapshot of a `World` from which the run can resume deterministically. */
export interface WorldState {
  readonly now: Micros
  /** The number of events so far. */
  readonly eventCount: number
  /** How many of those events happened at exactly `now`. */
  readonly eventCountAtTime: number
  /** The highest index that is committed, whichever server knows it. */
  readonly highestCommitIndex: LogIndex
  /**
   * The first committed entry of each term, in log order. Kept here because compaction removes entries from
   * the logs.
   */
  readonly committedTerms: readonly { readonly index: LogIndex; readonly term: Term }[]
  /** How many of the scenario's interventions have been executed. */
  readonly interventionCount: number
  /** The number of log entries that leaders have appended. */
  readonly entryCount: number
  /** The number of terms that have begun, not counting the skipped ones. */
  readonly termCount: number
  /** The number of terms that were skipped, by starting in a high term or by setting a term by hand. */
  readonly skippedTermCount: number
  readonly settings: Settings
  readonly hosts: readonly Host[]
  readonly clients: readonly Client[]
  readonly network: Network
  /** When and why the run stopped permanently, or `null` if it can continue. */
  readonly halted: RunHalt | null
  /** For each key, the log index of the last write acknowledged to a client. */
  readonly ackedIndexByKey: ReadonlyMap<string, LogIndex>
  readonly staleReads: StaleReadDetector
}

/** Upper bounds that halt a run before it uses too much time or memory. */
export interface RunLimits {
  readonly events: number
  /** The maximum total number of log entries that leaders may append in one run. */
  readonly entries: number
  /** The maximum total number of commands that clients may issue in one run. */
  readonly commands: number
  readonly terms: number
}

/** The default limits on a run's size. They let an idle cluster run the longest scenario (about 180 million events). */
export const DEFAULT_RUN_LIMITS: RunLimits = {
  events: 250_000_000,
  entries: 300_000,
  commands: 300_000,
  terms: 300_000,
}

/** Returns a report that the run is too long if it has reached any of its size limits, otherwise `null`. */
export function findExceededRunLimit(
  {
    eventCount,
    entryCount,
    termCount,
    clients,
  }: Pick<WorldState, 'eventCount' | 'entryCount' | 'termCount' | 'clients'>,
  limits: RunLimits,
): Fact | null {
  let commandCount = 0
  for (const { lastSerial } of clients) commandCount += lastSerial
  if (eventCount >= limits.events) return tooLong('events', limits)
  if (entryCount >= limits.entries) return tooLong('entries', limits)
  if (commandCount >= limits.commands) return tooLong('commands', limits)
  return termCount >= limits.terms ? tooLong('terms', limits) : null
}

const tooLong = (what: keyof RunLimits, limits: RunLimits): Fact => ({
  kind: 'TooLong',
  what,
  limit: limits[what],
})

/** Returns the index of the last entry in `log` that has been committed, whether or not the log's server knows it. */
export function lastCommittedIndexIn(
  log: Log,
  run: Pick<WorldState, 'highestCommitIndex' | 'committedTerms'>,
): LogIndex {
  // Walk back past any entries that differ from the committed ones at the same indexes.
  let index = logIndex(Math.min(run.highestCommitIndex, log.length))
  while (index > log.lastCompactedIndex && termAt(log, index) !== committedTermAt(run, index))
    index = logIndex(index - 1)
  return index
}

/** Returns the term of the last committed entry at or before `index`, or 0 if there is none. */
export const committedTermAt = (
  { committedTerms }: Pick<WorldState, 'committedTerms'>,
  index: LogIndex,
): number => committedTerms.findLast((first) => first.index <= index)?.term ?? 0

/** Returns a copy of the state that shares nothing mutable with it. */
export function copyWorldState(from: WorldState): WorldState {
  const {
    now,
    eventCount,
    eventCountAtTime,
    highestCommitIndex,
    interventionCount,
    entryCount,
    termCount,
    settings,
    halted,
  } = from
  return {
    now,
    eventCount,
    eventCountAtTime,
    highestCommitIndex,
    committedTerms: from.committedTerms,
    interventionCount,
    entryCount,
    termCount,
    skippedTermCount: from.skippedTermCount,
    settings,
    hosts: from.hosts.map(copyHost),
    clients: from.clients.map(copyClient),
    network: from.network.copy(),
    halted,
    ackedIndexByKey: new Map(from.ackedIndexByKey),
    staleReads: from.staleReads.copy(),
  }
}
