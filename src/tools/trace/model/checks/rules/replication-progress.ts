// Rules that find out why a leader in a trace does not replicate or commit entries (§5.3): it never lowers nextIndex
// after a refusal, never sends an entry, or never commits one that a majority stores. A single delay proves nothing, so
// each rule waits until the leader `isStuck`.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Log } from '#core/raft/model/log.ts'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import { findTerm, lacksEntry, lastCoveredIndex, outcomeOf } from '../../history/logs.ts'
import { isMajorityOf } from '../../history/quorum.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { isStuck, MIN_BACKGROUND_REPEATS, MIN_REPEATS } from './is-stuck.ts'
import { becomesLeader, defineRule, oncePerRun, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/** One less than the number of refused requests that count as stuck, because the first request is not a retry. */
const MIN_INFORMED_RETRIES = MIN_REPEATS - 1

/**
 * If AppendEntries fails because of log inconsistency, decrement nextIndex and retry.
 *
 * Only a mismatch that lasts until the end of the term counts, and it is reported at its first refusal. The leader
 * is not at fault if the refusals did not reach it.
 */
const nextIndexBacksOff = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: (transition) => receives(transition, 'AppendEntries'),
  needs: ['messageTerm', 'peer'],
  check(transition, history) {
    const { peer: leader, node: follower, messageTerm, entryId: prevLogEntry } = transition
    const mismatch = unresolvedMismatches(history).get(mismatchKey(leader, follower, messageTerm))
    if (mismatch?.refusals[0] !== transition) return holds()
    const { refusals, informedRetries } = mismatch
    const leaderKnew = informedRetries >= MIN_INFORMED_RETRIES
    if (!leaderKnew || !isStuck(refusals, MIN_REPEATS, history)) return holds()
    return violates({ follower, index: prevLogEntry?.index ?? 0, count: refusals.length }, { server: leader })
  },
})

/** A follower's refusals of one leader's requests since prevLogIndex last fell. */
interface Mismatch {
  readonly refusals: TraceTransition[]
  readonly prevLogIndex: number
  /** How many of the refusals the leader has received. */
  heardRefusals: number
  /** How many of the refused requests the leader sent although it had heard of earlier refusals. */
  informedRetries: number
}

type Mismatches = Map<string, Mismatch>

function mismatchKey(leader: number | null, follower: number | null, term: number | null): string {
  return `${leader} ${follower} ${term}`
}

/** The log mismatches that last until the end of their term. */
const unresolvedMismatches = oncePerRun((history) => {
  const mismatches: Mismatches = new Map()
  for (const transition of history.transitions) {
    if (leaderHearsRefusal(transition)) recordHeardRefusal(mismatches, transition)
    else if (sendsOrReceivesLeaderRequest(transition)) recordRequest(mismatches, transition, history)
  }
  return mismatches
})

function leaderHearsRefusal(transition: TraceTransition): boolean {
  const mayBeLeader = transition.role === null || transition.role === 'leader'
  return mayBeLeader && receives(transition, 'AppendEntriesReply') && !isKnownSuccess(transition)
}

// The trace may omit the outcome of a received reply, which is then neither of these.
const isKnownSuccess = ({ received }: TraceTransition): boolean => outcomeOf(received) === true
const isKnownRefusal = ({ received }: TraceTransition): boolean => outcomeOf(received) === false

function recordHeardRefusal(
  mismatches: Mismatches,
  { node, peer, messageTerm, term }: TraceTransition,
): void {
  const mismatch = mismatches.get(mismatchKey(node, peer, messageTerm ?? term))
  if (mismatch !== undefined) mismatch.heardRefusals++
}

function sendsOrReceivesLeaderRequest(transition: TraceTransition): transition is TransitionWith<'entryId'> {
  return isLeaderRequest(transition.event.message) && transition.entryId !== null
}

/**
 * Updates `mismatches` with a leader's request. A request that matches or backs off ends a mismatch. One that is
 * refused begins or continues one.
 */
function recordRequest(
  mismatches: Mismatches,
  transition: TransitionWith<'entryId'>,
  history: TraceHistory,
): void {
  const { node, peer, messageTerm, received, entryId: prevLogEntry } = transition
  const key = received ? mismatchKey(peer, node, messageTerm) : mismatchKey(node, peer, messageTerm)
  const comparison = compareWithFollowerLog(transition)
  if (comparison === 'match' || backsOff(transition, mismatches.get(key))) mismatches.delete(key)
  if (comparison !== 'mismatch' || !receivesCurrentAppendEntries(transition)) return

  const mismatch = mismatches.get(key) ?? {
    refusals: [],
    prevLogIndex: prevLogEntry.index,
    heardRefusals: 0,
    informedRetries: 0,
  }
  mismatches.set(key, mismatch)
  mismatch.refusals.push(transition)
  if (isInformedRetry(mismatch, history)) mismatch.informedRetries++
}

/**
 * Says whether a request matches the follower's log at prevLogIndex. The follower's answer decides if the trace shows
 * it, and otherwise the log does. A line that only sends the request shows neither.
 */
function compareWithFollowerLog({
  received,
  accepted,
  log,
  entryId: prevLogEntry,
}: TransitionWith<'entryId'>): 'match' | 'mismatch' | 'unknown' {
  if (received === null) return 'unknown'
  if (accepted !== null) return accepted ? 'match' : 'mismatch'
  if (log === null) return 'unknown'
  return lacksEntry(log, prevLogEntry) ? 'mismatch' : 'match'
}

/** Whether a request responds to a mismatch as it should, with a lower prevLogIndex or a snapshot. */
function backsOff(
  { event, entryId: prevLogEntry }: TransitionWith<'entryId'>,
  mismatch: Mismatch | undefined,
): boolean {
  return event.message?.kind === 'InstallSnapshot' || prevLogEntry.index < (mismatch?.prevLogIndex ?? 0)
}

/**
 * Whether a transition receives an AppendEntries from the server's own term. A request from another term is refused for
 * its term, not for the log.
 */
function receivesCurrentAppendEntries(transition: TraceTransition): boolean {
  const termInReply = transition.replyTransition?.sent?.term
  const ownTerm = transition.term ?? termInReply
  return receives(transition, 'AppendEntries') && transition.messageTerm === ownTerm
}

/**
 * Whether the leader had heard of a refusal when it sent the latest request. Each heard refusal can account for only
 * one retry. If the trace shows no replies, all refusals count as heard.
 */
function isInformedRetry({ heardRefusals, informedRetries }: Mismatch, history: TraceHistory): boolean {
  if (!history.recordedKinds.has('recv AppendEntriesReply')) return true
  // Leave out the most recent refusal, which may have crossed this request in flight.
  const heardBeforeSending = heardRefusals - 1
  return heardBeforeSending > informedRetries
}

/**
 * A leader sends its entries to the followers, and commits those of its own term that a majority stores.
 *
 * Each term is checked once, by looking at the first entry of that term that the leader never committed. The leader is
 * at fault only if successful replies kept arriving.
 */
const leaderMakesProgress = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: becomesLeader,
  needs: ['term', 'log', 'commit', 'oldRole'],
  check({ node: leader, term }, history) {
    const { transitions, highestCommit } = history.inTerm(leader, term)
    const lastAsLeader = transitions.findLast(({ role }) => role === 'leader')
    if (!lastAsLeader?.log) return holds()
    const voters = history.votersAt(lastAsLeader)
    if (voters === null) return unchecked('members')
    const index = findEntryOfTerm(lastAsLeader.log, term, highestCommit)
    if (index === null) return holds()

    const repliesByCause = listRepliesWhileStalled({ leader, term, index, voters }, history)
    // Programs often send and commit on a background thread, which needs more time. Hence the higher threshold.
    const cause = STALL_CAUSES.find((suspect) =>
      isStuck(repliesByCause[suspect], MIN_BACKGROUND_REPEATS, history),
    )
    if (cause === undefined) return holds()
    const [firstReply = lastAsLeader, ...laterReplies] = repliesByCause[cause]
    return violates({ cause, index, count: laterReplies.length }, { at: firstReply })
  },
})

/** A leader either does not commit an entry that a majority stores, or does not send the entry at all. */
const STALL_CAUSES = ['uncommitted', 'unsent'] as const

/** An entry that a leader appended in its own term and never committed. */
interface StalledEntry {
  readonly leader: number
  readonly term: number
  readonly index: number
  readonly voters: readonly number[]
}

/** Returns the index of the first entry of `term` beyond both `afterIndex` and the snapshot, if there is one. */
function findEntryOfTerm(log: Log, term: number, afterIndex: number): number | null {
  for (let index = Math.max(afterIndex, log.lastCompactedIndex) + 1; index <= log.length; index++)
    if (findTerm(log, index) === term) return index
  return null
}

/**
 * Lists the successful replies that show a leader stalling, by cause:
 * - `uncommitted`: a majority had already acknowledged the entry, so the leader could have committed it.
 * - `unsent`: the follower was ready for the entry and a majority was replying, yet the leader never sent it to anyone.
 */
function listRepliesWhileStalled(entry: StalledEntry, history: TraceHistory) {
  const { leader, voters } = entry
  const isMajority = (servers: ReadonlySet<number>) =>
    isMajorityOf(voters.filter((voter) => servers.has(voter)).length, voters)
  const waiting = new Set(isEverSent(entry, history) ? [] : listWaitingFollowers(entry, history))
  const replying = new Set([leader])
  const acknowledging = new Set([leader])
  const uncommitted: TraceTransition[] = []
  const unsent: TraceTransition[] = []
  for (const reply of listSuccessfulReplies(entry, history)) {
    replying.add(reply.follower)
    if (certainlyAcknowledges(reply, entry, history)) acknowledging.add(reply.follower)
    if (isMajority(acknowledging)) uncommitted.push(reply.transition)
    else if (isMajority(replying) && waiting.has(reply.follower)) unsent.push(reply.transition)
  }
  return { uncommitted, unsent }
}

function isEverSent({ leader, term, index }: StalledEntry, history: TraceHistory): boolean {
  const { transitions } = history.inTerm(leader, term)
  return transitions.some(({ sent }) => isLeaderRequest(sent) && lastCoveredIndex(sent) >= index)
}

/** Lists the voters whose last request in the term was a heartbeat that matched up to just before the entry. */
function listWaitingFollowers({ term, index, voters }: StalledEntry, history: TraceHistory): number[] {
  return voters.filter((voter) => {
    const lastRequest = history
      .inTerm(voter, term)
      .transitions.findLast((transition) => receives(transition, 'AppendEntries'))
    const isHeartbeat = lastRequest?.entries?.length === 0
    const lastAcknowledged = lastRequest?.lastAcknowledged
    return isHeartbeat && lastAcknowledged === index - 1
  })
}

/** A follower's reply, with the transition at which the leader receives it. */
interface Reply {
  readonly transition: TraceTransition
  readonly follower: number
  /** How many replies of any outcome the leader has had from this follower in the term, including this one. */
  readonly ordinal: number
}

/** Lists the replies, other than refusals, that the leader received while it led and had the entry. */
function listSuccessfulReplies({ leader, term, index }: StalledEntry, history: TraceHistory): Reply[] {
  const replies: Reply[] = []
  const counts = new Map<number, number>()
  for (const transition of history.inTerm(leader, term).transitions) {
    const { peer: follower, role, log } = transition
    if (follower === null || !receives(transition, 'AppendEntriesReply', 'InstallSnapshotReply')) continue
    const ordinal = (counts.get(follower) ?? 0) + 1
    counts.set(follower, ordinal)
    const leadsWithEntry = role === 'leader' && log !== null && log.length >= index
    if (leadsWithEntry && !isKnownRefusal(transition)) replies.push({ transition, follower, ordinal })
  }
  return replies
}

/**
 * Whether, by this reply, the leader must have heard that the follower stores the entry. Replies can be late, so
 * that is certain only once it has received more of them than the follower sent without the entry.
 */
function certainlyAcknowledges(reply: Reply, { term, index }: StalledEntry, history: TraceHistory): boolean {
  // For each reply that the follower sent, in order, the last index at which its log may have agreed with the leader's.
  const { matchAtReplies } = history.inTerm(reply.follower, term)
  const sentWithoutEntry = countLeadingMatches(matchAtReplies, (storedIndex) => storedIndex < index)
  // The same index by the time that this reply arrives. It is `Infinity` if the trace omits where a request ended.
  const storedIndexNow = history.findMatch(reply.follower, term, reply.transition)
  const storesEntry = Number.isFinite(storedIndexNow) && storedIndexNow >= index
  return reply.ordinal > sentWithoutEntry && storesEntry
}

/** The rules about entries that get stuck at their leader. */
export const REPLICATION_PROGRESS_RULES = {
  NextIndexBacksOff: nextIndexBacksOff,
  LeaderMakesProgress: leaderMakesProgress,
}
