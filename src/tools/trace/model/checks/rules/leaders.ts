import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import {
  findTerm,
  isBeyondLog,
  isKnownTerm,
  listNamedEntries,
  termsDiffer,
  UNKNOWN_ENTRY_TERM,
} from '../../history/logs.ts'
import { hasRepliesFromUnknownPeer, tallyCopies } from '../../history/quorum.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { changes, defineRule, MAX_HANDLER_MICROS, oncePerRun, receives } from './rule.ts'
import { holds, type RuleResult, unchecked, violates } from './rule-result.ts'

/** If a command is received from a client, append an entry with the current term. */
const appendsInOwnTerm = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (transition) => changes(transition, 'log') && transition.role === 'leader',
  needs: ['log', 'oldLog', 'term', 'oldTerm', 'isAfterHandling'],
  check({ log, oldLog, term, oldTerm }, history) {
    const hasAppendedInThisTerm =
      term === oldTerm && log.length > Math.max(oldLog.length, log.lastCompactedIndex)
    if (!hasAppendedInThisTerm) return holds()
    const entryTerm = findTerm(log, log.length)
    if (entryTerm === UNKNOWN_ENTRY_TERM && !showsEntryTerms(history)) return unchecked('entries')
    if (entryTerm === term) return holds()
    return violates({ index: log.length, entryTerm, term })
  },
})

/**
 * Whether the trace shows the terms of entries, judging by each log's last entry. `UNKNOWN_ENTRY_TERM` is 0, so it
 * looks the same as a term that the program wrongly left at 0. In a trace that shows terms, the program is blamed.
 */
const showsEntryTerms = oncePerRun(({ transitions }) =>
  transitions.some(({ log }) => log !== null && isKnownTerm(findTerm(log, log.length))),
)

/**
 * Only a term's leader sends AppendEntries and InstallSnapshot in it. This catches a deposed leader that is still
 * sending and puts its new term into a request. It is reported only if the sender's own lines show that it entered that
 * term from being leader, and was a follower throughout the term.
 */
const onlyLeaderSendsRequests = defineRule({
  section: '§5.2',
  severity: 'problem',
  when: ({ event }) => isLeaderRequest(event.message),
  needs: ['messageTerm', 'peer'],
  check(transition, history) {
    const { messageTerm: term } = transition
    const sender = transition.received ? transition.peer : transition.node
    const { transitions, mayLackLines } = history.inTerm(sender, term)
    const wasDeposedByTerm = transitions[0]?.oldRole === 'leader' && !transitions[0].event.isStart
    if (!wasDeposedByTerm || !transitions.every(({ role }) => role === 'follower')) return holds()
    if (mayLackLines) return unchecked('previousLine')
    return violates({ term, kind: transition.event.message?.kind }, { server: sender })
  },
})

/**
 * Send AppendEntries with the leader's own entries and commitIndex. A request is checked on the line that sends it or,
 * if the trace has no such lines, on the one that receives it. The check allows for the leader being further along than
 * its lines have shown.
 */
const requestMatchesLeader = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: ({ event }) => isLeaderRequest(event.message),
  needs: ['messageTerm', 'peer'],
  check(transition, history) {
    const { received, messageTerm } = transition
    const leader = received ? transition.peer : transition.node
    const follower = received ? transition.node : transition.peer
    const { hasLed, hasRewrittenLog, mayLackLines } = history.inTerm(leader, messageTerm)
    const isLeadersLogKnown = hasLed && !hasRewrittenLog
    const isCheckedAtSender = received !== null && history.recordedKinds.has(`send ${received.kind}`)
    if (!isLeadersLogKnown || isCheckedAtSender) return holds()
    if (mayLackLines) return unchecked('previousLine')
    const mismatch = findForeignEntry(transition, history) ?? findExcessiveCommit(transition, history)
    if (mismatch === null) return holds()
    return violates({ ...mismatch, peer: follower }, { server: leader })
  },
})

/** A part of a request that its leader's state does not support. */
type RequestMismatch = ForeignEntry | ExcessiveCommit

/** The request gives the entry at `index` a term that the leader's log does not have there. */
interface ForeignEntry {
  readonly fault: 'entry'
  readonly index: number
  /** The entry's term in the request. */
  readonly termInRequest: number
  /** The entry's term in the leader's own log, or `BEYOND_LOG` if that log is too short. */
  readonly termInLog: number
}

/** The request's leaderCommit, `index`, is higher than the leader's commitIndex can have been. */
interface ExcessiveCommit {
  readonly fault: 'commit'
  readonly index: number
  readonly highestCommit: number
}

/** Describes the first entry that the request carries or refers to but the leader's log lacks, if there is one. */
function findForeignEntry(
  transition: TransitionWith<'messageTerm'>,
  history: TraceHistory,
): RequestMismatch | null {
  const { sender: leader, messageTerm: leaderTerm, event } = transition
  for (const { index, term } of listNamedEntries(event.message)) {
    const termInLeaderLog = history.findLeaderTerm(leader, leaderTerm, index)
    // The leader may have appended entries that none of its lines show, but only with its own term.
    const expectedTerm = isBeyondLog(termInLeaderLog) ? leaderTerm : termInLeaderLog
    if (termsDiffer(term, expectedTerm))
      return { fault: 'entry', index, termInRequest: term, termInLog: termInLeaderLog }
  }
  return null
}

/** Describes the request's leaderCommit if it is higher than the leader's commitIndex can have been. */
function findExcessiveCommit(
  transition: TransitionWith<'messageTerm'>,
  history: TraceHistory,
): RequestMismatch | null {
  const leaderCommit = transition.leaderCommit ?? 0
  const highestCommit = findHighestPossibleCommit(transition, history)
  if (leaderCommit > highestCommit) return { fault: 'commit', index: leaderCommit, highestCommit }
  return null
}

/** Returns how high the leader's commitIndex can have been when it built the request, which may be `Infinity`. */
function findHighestPossibleCommit(transition: TransitionWith<'messageTerm'>, history: TraceHistory): number {
  const { sender: leader, messageTerm, received } = transition
  const { transitions, highestCommit } = history.inTerm(leader, messageTerm)

  if (isBuiltOnThisLine(transition, history)) {
    const commitAtSend = transition.commit ?? highestCommit
    return includeBackgroundCommit(commitAtSend, findNextTransitionBeforeCrash(transition), highestCommit)
  }

  // The request may date from any time in the leader's term.
  const lastAsLeader = transitions.findLast(({ role }) => role === 'leader')
  const next = findNextTransitionBeforeCrash(lastAsLeader)
  // If only the receiver has logged the request, the leader may have built it after its own last line.
  if (next === null && received !== null) return Number.POSITIVE_INFINITY
  return includeBackgroundCommit(highestCommit, next, highestCommit)
}

/**
 * Whether a line sends a request and shows the state from which it was built. A program that sends its replies without
 * delay is assumed to send its requests without delay too.
 */
function isBuiltOnThisLine({ received, term, messageTerm }: TraceTransition, history: TraceHistory): boolean {
  return received === null && term === messageTerm && history.habits.repliesAtOnce
}

/** Raises `commit` to the value on the leader's `next` line, since the leader may commit more between two lines. */
function includeBackgroundCommit(
  commit: number,
  next: TraceTransition | null,
  highestInTerm: number,
): number {
  if (next === null) return commit
  return Math.max(commit, next.commit ?? highestInTerm)
}

/** Returns the server's next transition, or `null` if there is none or it is a crash or a restart. */
function findNextTransitionBeforeCrash(transition: TraceTransition | undefined): TraceTransition | null {
  const next = transition?.next ?? null
  if (next === null || next.event.isStart || next.event.kind === 'crash') return null
  return next
}

/** Set commitIndex = N only if log[N].term == currentTerm (Figure 8). A snapshot's entries are exempt. */
const commitsOwnTerm = defineRule({
  section: '§5.4.2',
  severity: 'problem',
  when: commitsAsLeader,
  needs: ['commit', 'oldCommit', 'oldRole', 'oldTerm', 'log'],
  check(transition, history) {
    const { commit: index, log } = transition
    if (!commitsEntryOfOtherTerm(transition) || commitsOnlySnapshot(transition)) return holds()
    return violates(
      { index, entryTerm: findTerm(log, index), term: leaderTermOf(transition) },
      { isSafeVariant: knowsEveryVoterHasEntry(transition, history) },
    )
  },
})

/** Whether a leader's commitIndex rises at a transition, or may do so. */
function commitsAsLeader(transition: TraceTransition): boolean {
  const { role, commit, oldCommit } = transition
  const mayLead = role === null || role === 'leader' || handlesVoteOrReplyAsLeader(transition)
  if (!mayLead || !changes(transition, 'commit')) return false
  return commit === null || oldCommit === null || commit > oldCommit
}

/**
 * Whether a server that was leader handles a vote request or a reply, which may depose it. These messages carry no
 * leaderCommit, so any new commitIndex on the line is one that it set as leader.
 */
function handlesVoteOrReplyAsLeader({ oldRole, received, event }: TraceTransition): boolean {
  if (oldRole !== 'leader' || received === null || event.isLoggedBeforeHandling) return false
  const isVoteRequestOrAnyReply = /Vote|Reply/.test(received.kind)
  return isVoteRequestOrAnyReply
}

/** Returns the term in which the server led, even if it steps down on this line. */
function leaderTermOf({ role, term, oldTerm }: TraceTransition): number {
  return (role === 'leader' ? term : oldTerm) ?? 0
}

function commitsEntryOfOtherTerm(transition: TransitionWith<'commit'>): boolean {
  return (
    transition.log !== null &&
    termsDiffer(findTerm(transition.log, transition.commit), leaderTermOf(transition))
  )
}

/**
 * Whether the new commitIndex lies within the server's snapshot. A snapshot holds only committed entries, so
 * commitIndex may catch up with it at any time.
 */
function commitsOnlySnapshot({ commit, before }: TransitionWith<'commit'>): boolean {
  return commit <= (before.snapshot ?? 0)
}

/**
 * Whether the leader can know that every voter stores the entry at its commitIndex. In that case, §5.4.2 allows
 * committing an entry from an earlier term.
 */
function knowsEveryVoterHasEntry(transition: TransitionWith<'commit'>, history: TraceHistory): boolean {
  const voters = history.votersAt(transition) ?? history.servers
  const copies = tallyCopies(history, transition, {
    term: leaderTermOf(transition),
    index: transition.commit,
    voters,
  })
  // Give the leader the benefit of the doubt: count each voter whose acknowledgment it may have received. If the trace
  // may log those later, count each voter that may have the entry.
  const creditedVoters = areCountedRepliesLogged(transition, history) ? copies.possiblyHeard : copies.possible
  return creditedVoters.length === copies.voterCount
}

/**
 * Set commitIndex = N only if a majority of matchIndex[i] ≥ N. A copy whose acknowledgment is still on its way does
 * not count. An entry of another term is left to `CommitsOwnTerm`.
 */
const commitsOnMajority = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: commitsAsLeader,
  needs: ['commit', 'oldCommit', 'oldRole', 'oldTerm'],
  check(transition, history) {
    const changesConfiguration = transition.before.members !== transition.after.members
    if (changesConfiguration) return unchecked('members')
    if (commitsOnlySnapshot(transition) || commitsEntryOfOtherTerm(transition)) return holds()
    const voters = history.votersAt(transition)
    if (voters === null) return unchecked('members')
    if (hasRepliesFromUnknownPeer(history, transition)) return unchecked('peer')
    return checkCopies(transition, voters, history)
  },
})

/** An entry that was committed with too few `supporters` among the `servers`. */
type CommitShortfall = {
  readonly index: number
  readonly servers: number
  readonly supporters: readonly number[]
  /** A majority had the entry, but the leader had heard only from the `supporters`. */
  readonly isAheadOfReplies: boolean
}

/** Checks that a majority of the `voters` stored the entry that a leader commits, and had acknowledged it. */
function checkCopies(
  transition: TransitionWith<'commit'>,
  voters: readonly number[],
  history: TraceHistory,
): RuleResult<CommitShortfall> {
  const index = transition.commit
  const copies = tallyCopies(history, transition, { term: leaderTermOf(transition), index, voters })
  const { voterCount: servers, majority } = copies

  // Did a majority store the entry?
  if (copies.possible.length < majority)
    return violates({ index, servers, supporters: copies.proven, isAheadOfReplies: false })
  if (copies.proven.length < majority) return unchecked('otherServers')

  // Had their replies arrived?
  const isAheadOfReplies =
    copies.possiblyHeard.length < majority && areCountedRepliesLogged(transition, history)
  if (isAheadOfReplies) return violates({ index, servers, supporters: copies.heard, isAheadOfReplies })
  // That question stays open if the trace does not order the lines of different servers.
  return history.hasOrder ? holds() : unchecked('order')
}

/**
 * Whether the trace has certainly logged, by this line, all the replies that the leader counted. That cannot be taken
 * for granted, because some programs log a new commitIndex before the replies that led to it.
 */
function areCountedRepliesLogged(transition: TraceTransition, history: TraceHistory): boolean {
  const mayLackLines = history.inTerm(transition.node, transition.term).mayLackLines
  if (transition.event.isLoggedBeforeHandling || mayLackLines) return false
  return (
    receives(transition, 'AppendEntriesReply', 'InstallSnapshotReply') ||
    isOutsideReplyHandler(transition, history)
  )
}

/**
 * Whether a leader's `state` line was written outside any reply's handler. If it had been inside one, the line
 * that receives the reply would follow closely.
 */
function isOutsideReplyHandler(transition: TraceTransition, { recordedKinds }: TraceHistory): boolean {
  const { event, oldRole } = transition
  if (event.kind !== 'state' || oldRole !== 'leader' || !recordedKinds.has('recv AppendEntriesReply'))
    return false
  const [nextReceipt] = transition.findReceipts('next', 1)
  return nextReceipt === undefined || nextReceipt.event.at - event.at > MAX_HANDLER_MICROS
}

/** The rules about what a leader appends, sends and commits (Figure 2, "Rules for Servers: Leaders"). */
export const LEADER_RULES = {
  AppendsInOwnTerm: appendsInOwnTerm,
  OnlyLeaderSendsRequests: onlyLeaderSendsRequests,
  RequestMatchesLeader: requestMatchesLeader,
  CommitsOwnTerm: commitsOwnTerm,
  CommitsOnMajority: commitsOnMajority,
}
