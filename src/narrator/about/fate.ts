// What becomes of an entry, whichever logs have it.

import { listLeaders } from '#analysis/queries/cluster.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { logIndex } from '#core/base/ids.ts'
import { isSamePayload } from '#core/raft/model/commands.ts'
import { majoritySize } from '#core/raft/model/configuration.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { findEntryTerm, hasEntry } from '../arguments/evidence.ts'
import { findVoters } from '../arguments/majorities.ts'
import { nameRange } from '../beats/name-entries.ts'
import { isDoomed } from '../status/unsettled.ts'
import { hasEntryFromLaterTerm, isDurable } from '../subject/conditions.ts'
import { findLast, isSafe, nameServers, say, type View } from './view.ts'

/** Identifies an entry in every log (§5.3). */
export interface Entry {
  readonly index: number
  readonly term: number
  /** The copy that is meant. After a broken rule, another log can have a different command with this index and term. */
  readonly own?: LogEntry | undefined
}

/**
 * - `everywhere`, `onMajority`: not committed yet, but no leader can be elected without it.
 * - `doomed`: it, or an entry before it, conflicts with a committed one.
 * - `unknown`: the frame does not show which entry is committed at its index.
 */
export type Fate = 'committed' | 'everywhere' | 'onMajority' | 'doomed' | 'open' | 'unknown'

/** Returns an entry's fate. Unless the view `isSafe`, it is only `committed`, `open` or `unknown`. */
export function findFate(view: View, entry: Entry): Fate {
  const { commitIndex, frame } = view
  const committedTerm = findCommittedTerm(view, Math.min(entry.index, commitIndex))
  if (!isSafe(view)) {
    const isMarked = listHolders(view, entry).some((server) => server.commitIndex >= entry.index)
    if (isMarked || (entry.index <= commitIndex && committedTerm === entry.term)) return 'committed'
    return entry.index > commitIndex && view.isStateKnown ? 'open' : 'unknown'
  }
  if (committedTerm === undefined) return 'unknown'
  if (isDoomed({ ...frame, highestCommitIndex: logIndex(commitIndex) }, entry)) return 'doomed'
  if (entry.index <= commitIndex) return 'committed'
  const stored = listHolders(view, entry).filter(({ writing }) => writing === null)
  if (stored.length === frame.servers.length && !mayBeOverwritten(view, entry)) return 'everywhere'
  return isOnMajorityInItsTerm(view, entry) ? 'onMajority' : 'open'
}

/** Returns the reason for an entry's fate. While that is undecided, it is `ifOpen`, which may say so. */
export const chooseFateReason = (view: View, entry: Entry, ifOpen: ReasonId = 'leader.commit'): ReasonId =>
  FATE_REASONS[findFate(view, entry)] ?? ifOpen

const FATE_REASONS: Partial<Record<Fate, ReasonId>> = {
  committed: 'leader.commit',
  everywhere: 'safeEntry',
  onMajority: 'safeEntry',
  doomed: 'doomedEntry',
}

/** Returns the term of the committed entry at an index, which is 0 at index 0. */
export const findCommittedTerm = ({ frame }: View, index: number): number | undefined =>
  index === 0 ? 0 : frame.committedTerms?.findLast((first) => first.index <= index)?.term

/** Whether a server's log or snapshot has an entry, or `undefined` if the frame does not show that. */
export function holds(view: View, server: ServerViewModel, entry: Entry): boolean | undefined {
  if (entry.index > server.lastIndex) return false
  const copy = server.entries.find(({ index }) => index === entry.index)
  if (copy && entry.own && !isSamePayload(copy.command, entry.own.command)) return false
  if (isSafe(view) && entry.index > server.commitIndex) return hasEntry(server, entry)
  const term =
    findEntryTerm(server, entry.index) ?? (isSafe(view) ? findCommittedTerm(view, entry.index) : undefined)
  return term === undefined ? undefined : term === entry.term
}

/** Lists the servers that are seen to have an entry. */
export const listHolders = (view: View, entry: Entry): ServerViewModel[] =>
  view.frame.servers.filter((server) => holds(view, server, entry))

/** Whether the frame shows of every server whether it has an entry. */
export const areHoldersKnown = (view: View, entry: Entry): boolean =>
  view.frame.servers.every((server) => holds(view, server, entry) !== undefined)

/** Whether a request from another term is under way, and may make its recipient delete the entry. */
function mayBeOverwritten({ frame }: View, entry: Entry): boolean {
  const undelivered = [...frame.inFlightMessages, ...frame.servers.flatMap(({ waiting }) => waiting)]
  const total = frame.servers.reduce((sum, { waitingCount }) => sum + waitingCount, frame.inFlightCount)
  if (undelivered.length < total) return true
  return undelivered.some(({ message }) => {
    const recipient = frame.servers[message.to - 1]
    if (message.kind !== 'AppendEntries' || recipient === undefined) return false
    if (message.term < recipient.currentTerm || message.term === entry.term) return false
    return message.entries.some((sent) => sent.index <= entry.index && !hasEntry(recipient, sent))
  })
}

/**
 * Whether a majority has an entry on disk while still in the entry's term. Every later leader then needs a vote that
 * one of those servers has yet to cast (§5.4.3).
 */
function isOnMajorityInItsTerm(view: View, entry: Entry): boolean {
  const { frame } = view
  const stored = listHolders(view, entry).filter(
    (server) => server.currentTerm === entry.term && isDurable(server, entry.index),
  )
  const voters = stored[0] && findVoters(stored[0].id, frame)
  if (!voters || hasEntryFromLaterTerm(frame, entry.term)) return false
  return stored.filter(({ id }) => voters.includes(id)).length >= majoritySize(voters)
}

/** The facts that list the entries that have left a log. */
export const REMOVALS = [
  'EntriesErased',
  'ServerCrashed',
  'SnapshotTaken',
  'SnapshotInstalled',
  'StorageLost',
  'LogTailLost',
] as const

/** Returns an entry's contents, from a log, a message or the record of its deletion. */
export function findContents(view: View, { index, term, own }: Entry): LogEntry | undefined {
  if (own !== undefined) return own
  const { servers, inFlightMessages } = view.frame
  const isIt = (other: LogEntry) => other.index === index && other.term === term
  const shown = [
    ...servers.flatMap(({ entries }) => entries),
    ...inFlightMessages.flatMap(({ message }) => (message.kind === 'AppendEntries' ? message.entries : [])),
  ]
  return (
    shown.find(isIt) ??
    findLast(view, REMOVALS, ({ removed }) => removed?.some(isIt) ?? false)?.fact.removed?.find(isIt)
  )
}

/** Returns the values for a sentence about an entry. */
export function nameEntry(view: View, entry: Entry) {
  const { index, term } = entry
  const found = findContents(view, entry)
  const { contents } = nameRange(found ? [found] : [], { first: index, last: index }, view.frame)
  return { contents, entry: contents, term }
}

/** Returns the one sentence on an entry's fate, or `null` if nothing is known of it. */
export function describeFate(view: View, entry: Entry, { canBeLost = false } = {}): Claim | null {
  const values = nameEntry(view, entry)
  switch (findFate(view, entry)) {
    case 'committed':
      return isSafe(view) ? say('fateIsCommitted', values) : describeUnsafeCommit(view, entry)
    case 'everywhere':
      return say('fateIsEverywhere', values)
    case 'onMajority':
      return say('fateIsOnMajority', values)
    case 'doomed':
      return describeRetry(view, entry) ?? say('fateIsDoomed', values)
    case 'open':
      return say(canBeLost ? 'fateCanBeLost' : 'fateIsOpen', values)
    case 'unknown':
      return null
  }
}

/** Says that a doomed entry's request is committed all the same, in another entry. */
function describeRetry(view: View, entry: Entry): Claim | null {
  const { client, serial } = findContents(view, entry)?.request ?? {}
  const retry = view.frame.servers
    .flatMap(({ entries }) => entries)
    .find(
      (other) =>
        other.request?.client === client &&
        other.request?.serial === serial &&
        findFate(view, other) === 'committed',
    )
  return client && retry ? say('fateIsRetried', { ...nameEntry(view, entry), index: retry.index }) : null
}

function describeUnsafeCommit(view: View, entry: Entry): Claim {
  const values = nameEntry(view, entry)
  if (isNowhere(view, entry)) return say('fateWasLost', values)
  const leader = findLeaderWithout(view, entry)
  return leader
    ? say('fateIsMissingFromLeader', { ...values, leader: leader.id })
    : say('fateWasCommitted', values)
}

export const isNowhere = (view: View, entry: Entry): boolean =>
  view.frame.servers.every((server) => holds(view, server, entry) === false)

/** Returns the latest leader, if it is from an entry's term or a later one, and lacks that entry. */
export function findLeaderWithout(view: View, entry: Entry): ServerViewModel | undefined {
  const [leader] = listLeaders(view.frame.servers)
  return leader && leader.currentTerm >= entry.term && holds(view, leader, entry) === false
    ? leader
    : undefined
}

/** Says which logs have an entry, if any do and the frame shows them all. */
export function describeHolders(view: View, entry: Entry): Claim | null {
  const holders = listHolders(view, entry)
  return holders.length > 0 && areHoldersKnown(view, entry)
    ? say('isStoredBy', { ...nameEntry(view, entry), ...nameServers(holders) })
    : null
}
