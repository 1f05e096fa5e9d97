// Counts the voters who backed a leader's decision in a traced run: those who voted for it when it took office, or
// those who stored an entry when it committed the entry. The checker's rules then decide whether that was a majority.
//
// A trace can be incomplete, so a voter's support may be unknown. The evidence is in transitions (lines of the trace,
// each with the server's state before and after): the voter's own, and those at which the leader received its replies.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { TraceHistory } from './history.ts'
import type { TraceTransition } from './transition.ts'

/** The voters who backed a leader's decision, grouped by how certain that is and by whether the leader knew. */
export interface SupportTally {
  readonly voterCount: number
  /** The smallest number of voters that is more than half. */
  readonly majority: number
  /** The voters who certainly backed the decision. */
  readonly proven: readonly number[]
  /** The `proven` voters, plus those about whom the trace shows too little. */
  readonly possible: readonly number[]
  /** The voters who backed the decision, and whose reply had reached the leader. */
  readonly heard: readonly number[]
  /** The `heard` voters, plus those about whom the trace shows too little. */
  readonly possiblyHeard: readonly number[]
}

/**
 * Whether a voter backed a decision:
 * - `heard`: it did, and its reply had reached the leader. The leader's own support counts as heard.
 * - `unheard`: it did, but its reply had not arrived.
 * - `none`: it did not.
 * - `unknown`: the trace shows too little to say.
 */
type Support = 'heard' | 'unheard' | 'none' | 'unknown'

/** Whether `count` servers are more than half of the `voters`. */
export const isMajorityOf = (count: number, voters: readonly number[]): boolean => 2 * count > voters.length

/** Whether a transition's server gets replies in its term that name no sender, so that they cannot be counted. */
export function hasRepliesFromUnknownPeer(history: TraceHistory, { node, term }: TraceTransition): boolean {
  const { grants, replies } = history.inTerm(node, term)
  return grants.has(null) || replies.has(null)
}

/** Counts the `voters` who had voted for the server that becomes leader of `term` at `transition`. */
export function tallyVotes(
  history: TraceHistory,
  transition: TraceTransition,
  { term, voters }: { readonly term: number; readonly voters: readonly number[] },
): SupportTally {
  return tally(history, voters, (voter) => findVoteSupport({ history, transition, term, voter }))
}

/** Counts the `voters` who stored entry `index` when the leader of `term` commits it at `transition`. */
export function tallyCopies(
  history: TraceHistory,
  transition: TraceTransition,
  {
    term,
    index,
    voters,
  }: { readonly term: number; readonly index: number; readonly voters: readonly number[] },
): SupportTally {
  return tally(history, voters, (voter) => findCommitSupport({ history, transition, term, voter }, index))
}

function tally(
  history: TraceHistory,
  voters: readonly number[],
  supportOf: (voter: number) => Support,
): SupportTally {
  // A server that started late may not have been a member yet. Leave it out if it did not back the decision.
  const counted = voters
    .map((voter) => ({ voter, support: supportOf(voter) }))
    .filter(({ voter, support }) => !history.lateServers.has(voter) || support !== 'none')
  const votersWith = (...levels: Support[]) =>
    counted.filter(({ support }) => levels.includes(support)).map(({ voter }) => voter)
  return {
    voterCount: counted.length,
    majority: Math.floor(counted.length / 2) + 1,
    proven: votersWith('heard', 'unheard'),
    possible: votersWith('heard', 'unheard', 'unknown'),
    heard: votersWith('heard'),
    possiblyHeard: votersWith('heard', 'unknown'),
  }
}

/** Asks whether `voter` backed what the leader of `term` decides at `transition`. */
interface SupportQuery {
  readonly history: TraceHistory
  readonly transition: TraceTransition
  readonly term: number
  readonly voter: number
}

function findVoteSupport(query: SupportQuery): Support {
  const { history, transition, term, voter } = query
  const candidate = transition.node
  if (voter === candidate) return 'heard'
  const arrival = history.inTerm(candidate, term).grants.get(voter)
  const hasArrived = arrival !== undefined && arrival.causalPosition <= transition.causalPosition
  const vote = history.inTerm(voter, term).votes.get(candidate)
  // If the program's replies can carry an outdated term, this one may be from another election. It then counts only if
  // the voter's own lines confirm the vote.
  if (hasArrived && (history.habits.hasExactReplyTerms || vote !== undefined)) return 'heard'
  if (vote !== undefined && history.mayPrecede(vote, transition)) return 'unheard'
  return mayHaveVotedUnseen(query) ? 'unknown' : 'none'
}

/**
 * Whether the voter may have cast a vote that the trace does not show. That is ruled out only if the voter's lines
 * would show the vote, or the candidate's would show the reply.
 */
function mayHaveVotedUnseen({ history, transition, term, voter }: SupportQuery): boolean {
  const { recordedKinds } = history
  if (history.inTerm(voter, term).hasGap) return true
  const lastTransition = history.lastTransitions[voter]
  const wouldShowVote =
    lastTransition !== undefined &&
    lastTransition.causalPosition > transition.causalPosition &&
    (lastTransition.vote !== null || recordedKinds.has('send RequestVoteReply'))
  const mayHaveReplied =
    history.inTerm(transition.node, term).grants.has(voter) || !recordedKinds.has('recv RequestVoteReply')
  return mayHaveReplied && !wouldShowVote
}

/** Says whether the voter stored entry `index` when the leader committed it, and whether the leader had heard so. */
function findCommitSupport(query: SupportQuery, index: number): Support {
  const { history, transition, term, voter } = query
  if (voter === transition.node) return mayStoreEntry(transition, index) ? 'heard' : 'none'
  const replies = findArrivedReplies(query)
  if (replies.acknowledgedIndex >= index) return 'heard'
  const hasEntry = history.findMatch(voter, term, transition) >= index
  const mayHaveAcknowledged =
    mayLackFollowerLines(query, replies) || mayHaveRepliedBeforeLogging(query, replies, index)
  if (mayHaveAcknowledged) return hasEntry ? 'heard' : 'unknown'
  if (hasEntry) return 'unheard'
  return mayHaveReplicatedUnseen(query) ? 'unknown' : 'none'
}

function mayStoreEntry({ log }: TraceTransition, index: number): boolean {
  return log === null || index <= log.length
}

/** The replies from one follower that its leader has received so far. */
interface ArrivedReplies {
  readonly count: number
  readonly latest: TraceTransition | undefined
  /** How far they can have acknowledged the log, according to the follower's lines. */
  readonly acknowledgedIndex: number
}

function findArrivedReplies({ history, transition, term, voter }: SupportQuery): ArrivedReplies {
  const { replies, heardMatches } = history.inTerm(transition.node, term)
  const arrivals = replies.get(voter) ?? []
  const count = countLeadingMatches(
    arrivals,
    ({ causalPosition }) => causalPosition <= transition.causalPosition,
  )
  return { count, latest: arrivals[count - 1], acknowledgedIndex: heardMatches.get(voter)?.[count - 1] ?? 0 }
}

/**
 * Whether some of the follower's lines may be missing. Either they have a known gap, or the leader has received more
 * replies than the follower has logged, and the follower's lines omit replication or end early.
 */
function mayLackFollowerLines(query: SupportQuery, replies: ArrivedReplies): boolean {
  const { history, transition, term, voter } = query
  const { matchAtReplies: loggedReplies, hasGap } = history.inTerm(voter, term)
  if (hasGap) return true
  const lastTransition = history.lastTransitions[voter]
  const endsEarly = lastTransition !== undefined && lastTransition.causalPosition < transition.causalPosition
  return replies.count > loggedReplies.length && (isReplicationUntraced(query) || endsEarly)
}

/** Whether the follower's lines show neither its log nor the requests that it receives. */
function isReplicationUntraced({ history, voter }: SupportQuery): boolean {
  const lastTransition = history.lastTransitions[voter]
  return (
    lastTransition === undefined ||
    (lastTransition.log === null && !history.recordedKinds.has('recv AppendEntries'))
  )
}

/** A handler that replies first and writes its line afterward is assumed to write it within this time. */
const MAX_LOGGING_DELAY_MICROS = 20_000

/**
 * Whether the latest reply may acknowledge entry `index`, although the follower's line that stores the entry comes
 * after it. That happens if a handler sends its reply first and writes its line afterward.
 */
function mayHaveRepliedBeforeLogging(query: SupportQuery, replies: ArrivedReplies, index: number): boolean {
  const { history, term, voter } = query
  const { latest: reply, count } = replies
  const { matches, matchAtReplies } = history.inTerm(voter, term)
  const matchesWithoutEntry = countLeadingMatches(matches, (match) => match.index < index)
  const storingLine = matches[matchesWithoutEntry]?.transition
  if (reply === undefined || storingLine === undefined) return false

  // Without duplicates, the nth reply to arrive can be the nth that the follower logs, even if that line comes later.
  const matchAtSameReply = matchAtReplies[count - 1] ?? 0
  const isLoggedLaterWithEntry =
    !history.hasDuplicates && storingLine.causalPosition > reply.causalPosition && matchAtSameReply >= index
  if (isLoggedLaterWithEntry) return true

  // In a run that is known to write lines late, it is enough that the follower's next line stores the entry soon after.
  const isFollowersNextLine = (storingLine.previous?.causalPosition ?? 0) < reply.causalPosition
  const loggingDelayMicros = storingLine.event.at - reply.event.at
  return history.hasLateLines && isFollowersNextLine && loggingDelayMicros < MAX_LOGGING_DELAY_MICROS
}

/**
 * Whether the entry may have reached the voter without the trace showing it. That takes a trace in which leaders log no
 * replies, and either a follower that does not log replication or messages that were not recognized.
 */
function mayHaveReplicatedUnseen(query: SupportQuery): boolean {
  const { recordedKinds } = query.history
  if (recordedKinds.has('recv AppendEntriesReply')) return false
  return isReplicationUntraced(query) || recordedKinds.has('recv Other')
}
