// A Raft cluster can hang without breaking any rule. This file looks only at how a traced run ends, and reports
// whether the cluster was still making progress. It asks, in this order:
// 1. Are leaders being deposed one after another?
// 2. Is a leader in contact with a majority? If not, why not?
// 3. Do its entries get committed and applied?
// 4. If all is well, are any single servers left out?
//
// Waits are measured from a transition to the end of the run, in the run's own election timeouts.

import { greatest } from 'd3-array'
import type { TraceEvent } from '../events/event.ts'
import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import { isMajorityOf } from '../history/quorum.ts'
import type { TraceTransition } from '../history/transition.ts'
import { listDepositionStreaks, MIN_DEPOSED_LEADERS } from './depositions.ts'
import { type MajorityContact, MIN_CONTACTS_TO_COMMIT, Milestones } from './milestones.ts'
import { findUnappliedEntry } from './unapplied.ts'
import { createWaitMeter, LONG_WAIT_TIMEOUTS, listTransitionsSince, type Wait } from './waiting.ts'

/** Whether a cluster was making progress when its run ended. `lastEvents` has one event for each traced server. */
export type RunProgress = { readonly lastEvents: readonly TraceEvent[] } & (
  | { readonly status: 'unknown' }
  | { readonly status: 'stalled'; readonly stall: Stall }
  | {
      readonly status: 'progressing'
      readonly leader: number
      readonly commitIndex: number
      /**
       * Whether the trace shows when the test ended, as it does if every voter's last line is a timed `crash`.
       * Without that, a deadlock that silenced all servers would look just like the end of the trace.
       */
      readonly showsEnd: boolean
      readonly stragglers: readonly Straggler[]
    }
)

/** What the end of a stalled run looks like. Each is an observation, and most can also be the network's doing. */
export type StallSymptom =
  /** No leader reaches a majority, but it is too early to say why. */
  | 'noLeader'
  /** So many voters have crashed that the others are no majority. */
  | 'majorityDown'
  /** So many voters have stopped writing lines that the others are no majority. */
  | 'majoritySilent'
  /** There is no leader, and nobody starts an election. */
  | 'noElections'
  /** Elections start, but too few servers exchange messages. */
  | 'electionsUnanswered'
  /** Elections start and messages arrive, but nobody wins. */
  | 'electionsFail'
  /** Leaders are elected, but lose office before they commit anything. */
  | 'leadersDeposed'
  /** The leader reaches a majority, but does not commit its entry. */
  | 'uncommitted'
  /** A majority keeps running without applying a committed entry. */
  | 'unapplied'
  /** The last line of each server in a majority applies an entry, and the next committed one is never applied. */
  | 'stoppedApplying'

/** A lack of progress from the transition `since` to the end of the run. */
interface Stall {
  readonly symptom: StallSymptom
  readonly since: TraceTransition
  readonly wait: Wait
  /** Whether it is more than an ordinary election or repair that the end of the trace cut short. */
  readonly isLasting: boolean
  /** Whether a test may well have caused it, by stopping servers or with a short partition. */
  readonly mayBeIntended: boolean
}

/** A server that has long taken no part in the others' progress, although it logged no crash. */
export interface Straggler {
  readonly node: number
  /**
   * - `silent`: it writes no lines.
   * - `silentOrCutOff`: it writes no lines, but would write none in a partition either.
   * - `noLeader`: it hears from no leader.
   * - `behind`: its commitIndex stays below the leader's.
   * - `unapplied`: it does not apply a committed entry.
   */
  readonly symptom: 'silent' | 'silentOrCutOff' | 'noLeader' | 'behind' | 'unapplied'
  readonly since: TraceTransition
  readonly wait: Wait
}

/** A shorter wait, in election timeouts, is just work in flight. */
const NOTICEABLE_WAIT_TIMEOUTS = 2

/** A stall that looks like a partition is excused for this many election timeouts, since many tests end with one. */
const LONG_PARTITION_TIMEOUTS = 8
/**
 * A lagging follower normally becomes a straggler after `LONG_WAIT_TIMEOUTS`. If it has received this many requests
 * from a leader meanwhile, `NOTICEABLE_WAIT_TIMEOUTS` is enough.
 */
const MIN_REQUESTS_TO_CATCH_UP = 10
/** How many elections in a row must be won to no effect, if the trace does not show who deposed the winners. */
const MIN_FRUITLESS_WINS = 2 * MIN_DEPOSED_LEADERS

/** The evidence about the end of a run. */
interface RunEnd {
  readonly history: TraceHistory
  readonly milestones: Milestones
  /** The run's first transition. */
  readonly first: TraceTransition
  readonly voters: readonly number[]
  /** The last transition of each voter that has any. */
  readonly lastTransitions: readonly TraceTransition[]
  readonly waitSince: (transition: TraceTransition) => Wait
}

/** Says whether a run's cluster was making progress at its last line, and if not, since when. */
export function assessProgress(history: TraceHistory): RunProgress {
  const lastEvents = history.lastTransitions.flatMap((transition) =>
    transition ? [findLastAction(transition).event] : [],
  )
  const end = gatherEvidence(history)
  if (end === null) return { status: 'unknown', lastEvents }
  const { lastContact, commitIndex } = end.milestones
  const hasLeader = lastContact !== null && isStillLeading(lastContact, end)
  const stall =
    findUnstableLeadership(end) ??
    findFruitlessWins(end) ??
    (hasLeader ? findStuckEntry(end) : createLeaderlessStall(end))
  if (stall !== null) return { status: 'stalled', stall, lastEvents }
  if (lastContact === null) return { status: 'unknown', lastEvents }
  const stragglers = end.lastTransitions.flatMap((last) => findStraggler(last, lastContact, end) ?? [])
  return {
    status: 'progressing',
    leader: lastContact.leader,
    commitIndex,
    showsEnd: history.hasTimestamps && end.lastTransitions.every(hasCrashed),
    stragglers,
    lastEvents,
  }
}

/** Collects the evidence about a run's end. Returns `null` if the trace records too little to show progress. */
function gatherEvidence(history: TraceHistory): RunEnd | null {
  const [first] = history.transitions
  if (first === undefined || !history.hasOrder || !wouldShowHeartbeats(history)) return null
  const milestones = new Milestones(history)
  const voters = history.votersAt(milestones.lastContact?.transition ?? first)
  if (voters === null) return null
  const lastTransitions = voters.flatMap((voter) => history.lastTransitions[voter] ?? [])
  if (!isMajorityOf(lastTransitions.length, voters)) return null
  return { history, milestones, first, voters, lastTransitions, waitSince: createWaitMeter(history) }
}

/**
 * Whether a working leader would be visible in the trace. It would if the trace shows some leader's request. If it
 * shows none, only a complete record of roles or of received messages proves that none was sent.
 */
function wouldShowHeartbeats({ transitions, recordedKinds, servers }: TraceHistory): boolean {
  if (transitions.some(({ received, peer }) => isLeaderRequest(received) && peer !== null)) return true
  const hadNoHeartbeatsToSend = ({ role }: TraceTransition) =>
    role !== null && (role !== 'leader' || servers.length === 1)
  if (transitions.every(hadNoHeartbeatsToSend)) return true
  // The record is complete if each received message has a known type and sender, and was logged after it was handled.
  const isFullyRecorded = ({ received, peer, event }: TraceTransition) =>
    received === null || (received.kind !== 'Other' && peer !== null && !event.isLoggedBeforeHandling)
  const hasRecvLines = recordedKinds.has('recv')
  return hasRecvLines && transitions.every(isFullyRecorded)
}

/** Returns the last thing that a server did itself, given its last transition. A final `crash` line is skipped. */
const findLastAction = (last: TraceTransition): TraceTransition =>
  hasCrashed(last) ? (last.previous ?? last) : last

const hasCrashed = ({ event }: TraceTransition): boolean => event.kind === 'crash'

/** Whether the run went on after a transition for longer than work in flight would explain. */
const isNoticeablyOld = (transition: TraceTransition, { waitSince }: RunEnd): boolean =>
  waitSince(transition).timeouts >= NOTICEABLE_WAIT_TIMEOUTS

/** Whether so many voters meet a condition at their last transition that the other voters are no majority. */
const blocksMajority = (
  { voters, lastTransitions }: RunEnd,
  isAffected: (last: TraceTransition) => boolean,
): boolean => !isMajorityOf(voters.length - lastTransitions.filter(isAffected).length, voters)

/**
 * Whether the leader that last reached a majority still leads at the end of the run. Its crash does not count if all
 * voters crash, because that is how a test ends.
 */
function isStillLeading({ transition, leader, term }: MajorityContact, end: RunEnd): boolean {
  if (isNoticeablyOld(transition, end)) return false
  const isInLaterTerm = (last: TraceTransition) => term !== null && last.term !== null && last.term > term
  if (blocksMajority(end, isInLaterTerm)) return false
  const last = end.history.lastTransitions[leader]
  // If only the followers' lines show this leader, there is nothing more to check.
  if (last === undefined || !end.history.inTerm(leader, term).hasLed) return true
  if (hasCrashed(last) && !end.lastTransitions.every(hasCrashed)) return false
  const { role } = findLastAction(last)
  return role === null || role === 'leader'
}

function createStall(symptom: StallSymptom, since: TraceTransition, { waitSince }: RunEnd): Stall {
  const wait = waitSince(since)
  return { symptom, since, wait, isLasting: wait.timeouts >= LONG_WAIT_TIMEOUTS, mayBeIntended: false }
}

/** Finds leaders being deposed one after another up to the end, with nothing committed meanwhile. */
function findUnstableLeadership(end: RunEnd): Stall | null {
  const lastCommitPosition = end.milestones.commits.at(-1)?.causalPosition ?? 0
  const streak = listDepositionStreaks(end.history).at(-1) ?? []
  const timeouts = streak
    .map(({ timeout }) => timeout)
    .filter(({ causalPosition }) => causalPosition > lastCommitPosition)
  const [first, last] = [timeouts[0], timeouts.at(-1)]
  if (first === undefined || last === undefined || timeouts.length < MIN_DEPOSED_LEADERS) return null
  const haveDepositionsStopped = isNoticeablyOld(last, end)
  return haveDepositionsStopped ? null : { ...createStall('leadersDeposed', first, end), isLasting: true }
}

/**
 * Finds elections being won one after another up to the end, with nothing committed meanwhile. Unlike
 * `findUnstableLeadership`, this also works if lost messages hide who deposed each leader.
 */
function findFruitlessWins(end: RunEnd): Stall | null {
  const wins = end.milestones.winsSinceProgress
  const [first, last] = [wins[0], wins.at(-1)]
  if (first === undefined || last === undefined || wins.length < MIN_FRUITLESS_WINS) return null
  const isLastWinLongAgo = end.waitSince(last).timeouts >= LONG_WAIT_TIMEOUTS
  return isLastWinLongAgo ? null : createStall('leadersDeposed', first, end)
}

function createLeaderlessStall(end: RunEnd): Stall {
  const since = end.milestones.lastContact?.transition ?? end.first
  const stall = createStall('noLeader', since, end)
  const isDown = (last: TraceTransition) => hasCrashed(last) && isNoticeablyOld(last, end)
  if (blocksMajority(end, isDown)) return { ...stall, symptom: 'majorityDown', mayBeIntended: true }

  // The stall is not lasting if a server started recently, since the others may have been waiting for that server.
  const lastStart = end.history.transitions.findLast(({ event }) => event.isStart) ?? since
  if (!stall.isLasting || end.waitSince(lastStart).timeouts < LONG_WAIT_TIMEOUTS)
    return { ...stall, isLasting: false }
  const symptom = diagnoseLackOfLeader(since, end)
  return {
    ...stall,
    symptom,
    mayBeIntended: mayBePartition(symptom, end) && stall.wait.timeouts < LONG_PARTITION_TIMEOUTS,
  }
}

/** Says why no leader has reached a majority after the transition `since`. */
function diagnoseLackOfLeader(since: TraceTransition, end: RunEnd): StallSymptom {
  const transitions = end.history.transitions.slice(since.causalPosition + 1)
  const elections = transitions.filter(startsElection)
  const middleElection = elections[Math.floor(elections.length / 2)]
  if (middleElection === undefined) return 'noElections'
  if (blocksMajority(end, (last) => isSilent(last, end))) return 'majoritySilent'
  // Judge which servers can communicate by the messages that arrive during the later half of the elections.
  const receipts = transitions.filter(
    ({ causalPosition, received }) => causalPosition >= middleElection.causalPosition && received !== null,
  )
  const connected = new Set(receipts.flatMap(({ node, peer }) => (node === peer ? [] : [node, peer])))
  return blocksMajority(end, ({ node }) => !connected.has(node)) ? 'electionsUnanswered' : 'electionsFail'
}

const isSilent = (last: TraceTransition, end: RunEnd): boolean => isNoticeablyOld(findLastAction(last), end)

/** Whether a cluster that once worked now behaves as if it was partitioned. */
function mayBePartition(symptom: StallSymptom, end: RunEnd): boolean {
  if (end.milestones.lastContact === null) return false
  if (symptom !== 'electionsUnanswered' && symptom !== 'majoritySilent') return false
  return end.lastTransitions.every(
    (last) => isSilentWhenCutOff(findLastAction(last), end.history) || !isSilent(last, end),
  )
}

/**
 * Whether a partition could explain why a server writes no lines. A leader has no timeouts to record, and neither has a
 * server whose PreVote reaches nobody (Thesis §9.6).
 */
function isSilentWhenCutOff({ role }: TraceTransition, { recordedKinds }: TraceHistory): boolean {
  const isRoleUnknown = role === null
  const mayBeLeader = role === 'leader' || isRoleUnknown
  const usesPreVote = recordedKinds.has('recv PreVote')
  return mayBeLeader || usesPreVote
}

function startsElection({ event, role, term, oldTerm }: TraceTransition): boolean {
  const asksForVotes = event.message?.kind === 'RequestVote' || event.message?.kind === 'PreVote'
  return event.kind === 'timeout' || asksForVotes || (role === 'candidate' && term !== oldTerm)
}

/** Finds an entry that the leader does not commit, or that too many servers do not apply. */
function findStuckEntry(end: RunEnd): Stall | null {
  // The stall is lasting only if the leader has reached a majority many times meanwhile.
  const { commitDueSince, contactsWhileCommitDue } = end.milestones
  if (commitDueSince !== null && isNoticeablyOld(commitDueSince, end)) {
    const stall = createStall('uncommitted', commitDueSince, end)
    return { ...stall, isLasting: stall.isLasting && contactsWhileCommitDue >= MIN_CONTACTS_TO_COMMIT }
  }
  const interruptedSince = findMajorityOnset(end, (last) => findInterruptedApply(last, end))
  if (interruptedSince !== null)
    return { ...createStall('stoppedApplying', interruptedSince, end), isLasting: true }
  const overdueSince = findMajorityOnset(end, (last) => findOverdueApply(last, end))
  return overdueSince === null ? null : { ...createStall('unapplied', overdueSince, end), isLasting: true }
}

/**
 * If a majority of the voters have some problem, returns the transition at which it began for the last of them.
 * `findOnset` is given a voter's last action, and returns where that voter's problem began, or `null` if it has none.
 */
function findMajorityOnset(
  { lastTransitions, voters }: RunEnd,
  findOnset: (last: TraceTransition) => TraceTransition | null,
): TraceTransition | null {
  const onsets = lastTransitions.flatMap((last) => findOnset(findLastAction(last)) ?? [])
  if (!isMajorityOf(onsets.length, voters)) return null
  return greatest(onsets, ({ causalPosition }) => causalPosition) ?? null
}

/** Returns a server's last action if it applies an entry there and has more to apply, and otherwise `null`. */
function findInterruptedApply(last: TraceTransition, end: RunEnd): TraceTransition | null {
  // Only a `crash` line can follow a last action. If the run ended soon afterward, the server had no time for more.
  const isStoppedByTest = last.next !== null && !isNoticeablyOld(last, end)
  if (isStoppedByTest) return null
  return last.appliedIndex > 0 && findUnappliedEntry(last, end.history) !== null ? last : null
}

/** Returns the transition since which a server has had a committed entry to apply, if that was too long ago. */
function findOverdueApply(last: TraceTransition, { history }: RunEnd): TraceTransition | null {
  const unapplied = findUnappliedEntry(last, history)
  if (!unapplied?.isOverdue) return null
  const { mayLackLines, transitionsWhileDue } = unapplied
  if (mayLackLines) return null
  return transitionsWhileDue[0] ?? null
}

/**
 * Returns the first symptom that a server has had for too long, or `null` if it has none. A server that crashed at
 * least one election timeout before the end is no straggler.
 */
function findStraggler(last: TraceTransition, { leader }: MajorityContact, end: RunEnd): Straggler | null {
  if (hasCrashed(last) && end.waitSince(last).timeouts >= 1) return null
  const { node } = last
  const action = findLastAction(last)
  const overdue = findOverdueApply(action, end)
  if (overdue !== null) return { node, symptom: 'unapplied', since: overdue, wait: end.waitSince(overdue) }
  if (node === leader) return null
  const onsets = [
    { symptom: isSilentWhenCutOff(action, end.history) ? 'silentOrCutOff' : 'silent', since: action },
    { symptom: 'noLeader', since: findLastTimeWithLeader(action) },
    { symptom: 'behind', since: findMissedCommit(action, leader, end) },
  ] as const
  for (const { symptom, since } of onsets) {
    if (since === null) continue
    const wait = end.waitSince(since)
    const requests = listTransitionsSince(since, action).filter(({ received }) => isLeaderRequest(received))
    const allowedTimeouts =
      requests.length >= MIN_REQUESTS_TO_CATCH_UP ? NOTICEABLE_WAIT_TIMEOUTS : LONG_WAIT_TIMEOUTS
    if (wait.timeouts >= allowedTimeouts) return { node, symptom, since, wait }
  }
  return null
}

/**
 * Returns the last transition at which a server started, stepped down as leader, or received a leader's request.
 * Returns its first transition if it did none of these.
 */
function findLastTimeWithLeader(last: TraceTransition): TraceTransition {
  const isInContact = ({ event, received, role, oldRole }: TraceTransition) =>
    event.isStart || isLeaderRequest(received) || (oldRole === 'leader' && role !== 'leader')
  let transition = last
  while (transition.previous !== null && !isInContact(transition)) transition = transition.previous
  return transition
}

/** Returns the transition since which a server's commitIndex has been stuck below the leader's, or `null`. */
function findMissedCommit(
  last: TraceTransition,
  leader: number,
  { history, milestones }: RunEnd,
): TraceTransition | null {
  const leaderCommit = history.lastTransitions[leader]?.commit ?? null
  if (last.commit === null || leaderCommit === null) return null
  const commit = Math.max(last.commit, last.log?.lastCompactedIndex ?? 0)
  if (commit >= leaderCommit) return null
  const firstMissedCommit = milestones.commits.find((transition) => (transition.commit ?? 0) > commit)
  if (firstMissedCommit === undefined) return null
  const lastChange = listTransitionsSince(firstMissedCommit, last).findLast(
    (transition) => transition.event.isStart || transition.commit !== transition.oldCommit,
  )
  return lastChange ?? firstMissedCommit
}
