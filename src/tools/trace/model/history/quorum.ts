// Counts the voters who backed a leader's decision in a traced run: those who voted for it when it took office, or
// those who stored an entry when it committed the entry. The checker's rules then decide whether that was a majority.
//
// A trace can be incomplete, so a voter's support may be unknown. The evidence is the voter's own lines of the trace,
// and the lines at which the leader received its replies. "Log" always means the Raft log here.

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
  // A server that first started after the run's first commit may not have been a member yet. Leave it out if it did
  // not back the decision.
  const { lateServers } = history
  const counted = voters
    .map((voter) => ({ voter, support: supportOf(voter) }))
    .filter(({ voter, support }) => !lateServers.has(voter) || support !== 'none')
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
  const replyArrival = history.inTerm(candidate, term).grants.get(voter)
  const hasReplyArrived =
    replyArrival !== undefined && replyArrival.causalPosition <= transition.causalPosition
  const votingLine = history.inTerm(voter, term).votes.get(candidate)
  // Some programs put an outdated term in their replies, so the reply may be from another election. In such a program,
  // it counts only if the voter's own lines confirm the vote.
  const isReplyForThisTerm = history.habits.hasExactReplyTerms || votingLine !== undefined
  if (hasReplyArrived && isReplyForThisTerm) return 'heard'
  if (votingLine !== undefined && history.mayPrecede(votingLine, transition)) return 'unheard'
  return mayHaveVotedUnseen(query) ? 'unknown' : 'none'
}

/**
 * Whether the voter may have cast a vote that the trace does not show. That is ruled out only if the voter's lines
 * would show the vote, or the candidate's would show the reply.
 */
function mayHaveVotedUnseen({ history, transition, term, voter }: SupportQuery): boolean {
  const { recordedKinds } = history
  if (history.inTerm(voter, term).mayLackLines) return true

  // The voter's lines would show a vote if they go on past the election, and include votedFor or the replies it sends.
  const votersLastLine = history.lastTransitions[voter]
  const continuesPastElection =
    votersLastLine !== undefined && votersLastLine.causalPosition > transition.causalPosition
  if (continuesPastElection) {
    const showsVotedFor = votersLastLine.vote !== null
    if (showsVotedFor || recordedKinds.has('send RequestVoteReply')) return false
  }

  // If the trace shows the replies that candidates receive, this candidate must have received the vote at some point.
  const showsReceivedVotes = recordedKinds.has('recv RequestVoteReply')
  if (showsReceivedVotes) return history.inTerm(transition.node, term).grants.has(voter)
  return true
}

/** Says whether the voter stored entry `index` when the leader committed it, and whether the leader had heard so. */
function findCommitSupport(query: SupportQuery, index: number): Support {
  const { history, transition, term, voter } = query
  if (voter === transition.node) return mayStoreEntry(transition, index) ? 'heard' : 'none'
  const replies = findArrivedReplies(query)
  if (replies.acknowledgedIndex >= index) return 'heard'
  const followerMatchIndex = history.findMatch(voter, term, transition)
  const hasEntry = followerMatchIndex >= index
  // The leader gets the benefit of the doubt: if the follower had the entry and may have said so, that counts as heard.
  const mayHaveAcknowledged =
    mayLackFollowerLines(query, replies) || mayHaveRepliedBeforeWritingLine(query, replies, index)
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
  const leaderRecord = history.inTerm(transition.node, term)
  const arrivals = leaderRecord.replies.get(voter) ?? []
  const count = countLeadingMatches(
    arrivals,
    ({ causalPosition }) => causalPosition <= transition.causalPosition,
  )
  const acknowledgedIndex = leaderRecord.acknowledgedIndexes.get(voter)?.[count - 1] ?? 0
  return { count, latest: arrivals[count - 1], acknowledgedIndex }
}

/**
 * Whether some of the follower's lines may be missing. Either they have a known gap, or the leader has received more
 * replies than the follower's lines show, and those lines omit replication or end early.
 */
function mayLackFollowerLines(query: SupportQuery, replies: ArrivedReplies): boolean {
  const { history, transition, term, voter } = query
  const followerRecord = history.inTerm(voter, term)
  if (followerRecord.mayLackLines) return true
  const sentReplyCount = followerRecord.matchAtReplies.length
  const lastTransition = history.lastTransitions[voter]
  const endsEarly = lastTransition !== undefined && lastTransition.causalPosition < transition.causalPosition
  return replies.count > sentReplyCount && (isReplicationUntraced(query) || endsEarly)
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
const MAX_LINE_DELAY_MICROS = 20_000

/**
 * Whether the latest reply may acknowledge entry `index`, although the follower's line that stores the entry comes
 * after it. That happens if a handler sends its reply first and writes its line afterward.
 */
function mayHaveRepliedBeforeWritingLine(
  query: SupportQuery,
  replies: ArrivedReplies,
  index: number,
): boolean {
  const { history, term, voter } = query
  const { latest: replyArrival, count: arrivalCount } = replies
  // How far the follower's log matched the leader's: each time that this index rose, and at each reply that it sent.
  const { matchIncreases, matchAtReplies } = history.inTerm(voter, term)
  const increasesBelowEntry = countLeadingMatches(matchIncreases, (match) => match.index < index)
  const storingLine = matchIncreases[increasesBelowEntry]?.transition
  if (replyArrival === undefined || storingLine === undefined) return false

  // Unless the network duplicates messages, replies can be paired by counting. If the leader has received three, and
  // the follower's third reply covers the entry, that may be the one that arrived, even though its line comes later.
  const matchAtSameReply = matchAtReplies[arrivalCount - 1] ?? 0
  const isStoredAfterArrival = storingLine.causalPosition > replyArrival.causalPosition
  if (!history.hasDuplicates && isStoredAfterArrival && matchAtSameReply >= index) return true

  // If the program is known to write some lines after their message has arrived, less is enough: the follower stores
  // the entry soon after the arrival, and writes no other line in between.
  if (!history.hasDelayedSendLines) return false
  const positionOfPreviousLine = storingLine.previous?.causalPosition ?? 0
  const hasNoLineInBetween = positionOfPreviousLine < replyArrival.causalPosition
  const delayMicros = storingLine.event.at - replyArrival.event.at
  return hasNoLineInBetween && delayMicros < MAX_LINE_DELAY_MICROS
}

/**
 * Whether the entry may have reached the voter without the trace showing it. That takes a trace that omits the replies
 * to leaders, and that either omits the follower's replication too or has messages of unrecognized kinds.
 */
function mayHaveReplicatedUnseen(query: SupportQuery): boolean {
  const { recordedKinds } = query.history
  if (recordedKinds.has('recv AppendEntriesReply')) return false
  const hasUnrecognizedMessages = recordedKinds.has('recv Other')
  return isReplicationUntraced(query) || hasUnrecognizedMessages
}
