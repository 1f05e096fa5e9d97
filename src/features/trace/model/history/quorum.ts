// Finds out which servers backed an election or a commitment, from their own states and from the replies that
// arrived. The rules decide whether that was enough.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { TraceHistory } from './history.ts'
import type { TraceStep } from './step.ts'

/** The voters who backed a leader's decision, by how much the trace shows. */
export interface SupportTally {
  /** The number of voters. */
  readonly servers: number
  /** The smallest number of voters that is more than half. */
  readonly majority: number
  /** Those who backed the decision. */
  readonly proven: readonly number[]
  /** Those, and the voters about whom the trace shows too little. */
  readonly possible: readonly number[]
  /** Those who backed the decision, and whose reply had reached the leader. */
  readonly heard: readonly number[]
  /** Those, and the voters about whom the trace shows too little. */
  readonly possiblyHeard: readonly number[]
}

/** Whether a voter backed a decision: it did and the leader `heard` so, it did `unheard`, `none`, or `unknown`. */
type Support = 'heard' | 'unheard' | 'none' | 'unknown'

/** Whether a step's server gets replies in its term that name no sender, so that they cannot be counted. */
export function hasRepliesFromUnknownPeer(history: TraceHistory, { node, term }: TraceStep): boolean {
  const { grants, replies } = history.inTerm(node, term)
  return grants.has(null) || replies.has(null)
}

/** Counts the `voters` who had voted for the server that becomes leader of `term` at `step`. */
export function tallyVotes(
  history: TraceHistory,
  step: TraceStep,
  { term, voters }: { readonly term: number; readonly voters: readonly number[] },
): SupportTally {
  return tally(history, voters, (voter) => findVoteSupport({ history, step, term, voter }))
}

/** Counts the `voters` who stored entry `index` when the leader of `term` commits it at `step`. */
export function tallyCopies(
  history: TraceHistory,
  step: TraceStep,
  {
    term,
    index,
    voters,
  }: { readonly term: number; readonly index: number; readonly voters: readonly number[] },
): SupportTally {
  return tally(history, voters, (voter) => findCommitSupport({ history, step, term, voter }, index))
}

function tally(
  history: TraceHistory,
  voters: readonly number[],
  supportOf: (voter: number) => Support,
): SupportTally {
  // A late server may not be a member yet, so it counts only in the decision's favor.
  const counted = voters
    .map((voter) => ({ voter, support: supportOf(voter) }))
    .filter(({ voter, support }) => !history.lateServers.has(voter) || support !== 'none')
  const having = (...levels: Support[]) =>
    counted.filter(({ support }) => levels.includes(support)).map(({ voter }) => voter)
  return {
    servers: counted.length,
    majority: Math.floor(counted.length / 2) + 1,
    proven: having('heard', 'unheard'),
    possible: having('heard', 'unheard', 'unknown'),
    heard: having('heard'),
    possiblyHeard: having('heard', 'unknown'),
  }
}

/** Asks whether `voter` backed what the leader of `term` decides at `step`. */
interface SupportQuery {
  readonly history: TraceHistory
  readonly step: TraceStep
  readonly term: number
  readonly voter: number
}

function findVoteSupport(query: SupportQuery): Support {
  const { history, step, term, voter } = query
  const candidate = step.node
  if (voter === candidate) return 'heard'
  const arrival = history.inTerm(candidate, term).grants.get(voter)
  const hasArrived = arrival !== undefined && arrival.place <= step.place
  const vote = history.inTerm(voter, term).votes.get(candidate)
  // A reply without an exact term may be from another election, so the voter's own lines must confirm it.
  if (hasArrived && (history.habits.hasExactReplyTerms || vote !== undefined)) return 'heard'
  if (vote !== undefined && history.mayPrecede(vote, step)) return 'unheard'
  return mayHaveVotedUnseen(query) ? 'unknown' : 'none'
}

/** A vote is ruled out only if the voter's lines would show it, or the candidate's would show the reply. */
function mayHaveVotedUnseen({ history, step, term, voter }: SupportQuery): boolean {
  const { recordedKinds } = history
  if (history.inTerm(voter, term).hasGap) return true
  const lastStep = history.lastSteps[voter]
  const wouldShowVote =
    lastStep !== undefined &&
    lastStep.place > step.place &&
    (lastStep.vote !== null || recordedKinds.has('send RequestVoteReply'))
  const mayHaveReplied =
    history.inTerm(step.node, term).grants.has(voter) || !recordedKinds.has('recv RequestVoteReply')
  return mayHaveReplied && !wouldShowVote
}

function findCommitSupport(query: SupportQuery, index: number): Support {
  const { history, step, term, voter } = query
  if (voter === step.node) return mayStoreEntry(step, index) ? 'heard' : 'none'
  const replies = findArrivedReplies(query)
  if (replies.acknowledgedIndex >= index) return 'heard'
  const hasEntry = history.findMatch(voter, term, step) >= index
  const mayHaveAcknowledged = mayLackFollowerLines(query, replies) || mayPrecedeItsLine(query, replies, index)
  if (mayHaveAcknowledged) return hasEntry ? 'heard' : 'unknown'
  if (hasEntry) return 'unheard'
  return mayHaveReplicatedUnseen(query) ? 'unknown' : 'none'
}

function mayStoreEntry({ log }: TraceStep, index: number): boolean {
  return log === null || index <= log.length
}

/** The replies from one follower that its leader has received so far. */
interface ArrivedReplies {
  readonly count: number
  readonly latest: TraceStep | undefined
  /** How far they can have acknowledged the log, according to the follower's lines. */
  readonly acknowledgedIndex: number
}

function findArrivedReplies({ history, step, term, voter }: SupportQuery): ArrivedReplies {
  const { replies, heardMatches } = history.inTerm(step.node, term)
  const arrivals = replies.get(voter) ?? []
  const count = countLeadingMatches(arrivals, ({ place }) => place <= step.place)
  return { count, latest: arrivals[count - 1], acknowledgedIndex: heardMatches.get(voter)?.[count - 1] ?? 0 }
}

/** More replies than the follower has logged show that its lines are missing, or end early. */
function mayLackFollowerLines(query: SupportQuery, replies: ArrivedReplies): boolean {
  const { history, step, term, voter } = query
  const { matchAtReplies: loggedReplies, hasGap } = history.inTerm(voter, term)
  if (hasGap) return true
  const lastStep = history.lastSteps[voter]
  const endsEarly = lastStep !== undefined && lastStep.place < step.place
  return replies.count > loggedReplies.length && (isReplicationUntraced(query) || endsEarly)
}

/** Whether the follower's lines show neither its log nor the requests that it receives. */
function isReplicationUntraced({ history, voter }: SupportQuery): boolean {
  const lastStep = history.lastSteps[voter]
  return lastStep === undefined || (lastStep.log === null && !history.recordedKinds.has('recv AppendEntries'))
}

/** A line that is written after its handler's reply was sent is assumed to be at most this late. */
const MAX_LOGGING_DELAY_MICROS = 20_000

/** A handler that sends its reply before it writes its line makes the reply arrive before the entry is shown. */
function mayPrecedeItsLine(query: SupportQuery, replies: ArrivedReplies, index: number): boolean {
  const { history, term, voter } = query
  const { latest: reply, count } = replies
  const { matches, matchAtReplies } = history.inTerm(voter, term)
  const storing = matches[countLeadingMatches(matches, (match) => match.index < index)]?.step
  if (reply === undefined || storing === undefined) return false
  // Without duplicates, the nth reply to arrive can be the nth that the follower logs.
  const isAheadByCount =
    !history.hasDuplicates && storing.place > reply.place && (matchAtReplies[count - 1] ?? 0) >= index
  const isAheadByTime =
    history.hasLateLines &&
    (storing.previous?.place ?? 0) < reply.place &&
    storing.event.at - reply.event.at < MAX_LOGGING_DELAY_MICROS
  return isAheadByCount || isAheadByTime
}

/** If no replies are logged, an entry can reach an untraced follower, or travel in an unrecognized message. */
function mayHaveReplicatedUnseen(query: SupportQuery): boolean {
  const { recordedKinds } = query.history
  if (recordedKinds.has('recv AppendEntriesReply')) return false
  return isReplicationUntraced(query) || recordedKinds.has('recv Other')
}
