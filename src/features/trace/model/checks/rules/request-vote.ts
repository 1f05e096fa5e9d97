// Checks how the servers in a trace ask for votes and grant them (Figure 2 of the Raft paper, "RequestVote RPC").
//
// Each rule judges a transition: one line of the trace, with the server's state before and after. `node` is the server
// that wrote the line, and `peer` is the other end of its message. Some traces show votes only as messages and others
// only in votedFor, so the rules use whichever evidence there is. `isSafeVariant` makes a violation only a warning.

import { NO_VOTE } from '../../events/event.ts'
import type { RecordedEntryId } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import {
  isLessUpToDate,
  lastEntryOf,
  outcomeOf,
  termsDiffer,
  UNKNOWN_ENTRY_TERM,
} from '../../history/logs.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { comesBefore, createRunMemory, defineRule, oncePerRun, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/**
 * Arguments: lastLogIndex and lastLogTerm describe the candidate's last entry. They may describe any log that
 * the candidate had in that term. A request is checked at the first line that sends or receives it.
 */
const requestVoteMatchesLog = defineRule({
  section: '§5.4.1',
  severity: 'problem',
  when: ({ event }) => event.message?.kind === 'RequestVote',
  needs: ['messageTerm', 'entryId', 'peer'],
  check(transition, history) {
    const { messageTerm: term, entryId: claimed } = transition
    const candidate = transition.received ? transition.peer : transition.node
    const earlierSenders = recordRequest(history, `${term} ${claimed.index} ${claimed.term}`, candidate)
    if (earlierSenders.includes(candidate)) return holds()
    const candidacy = findOnlyCandidacy(candidate, term, history)
    if (candidacy === null) return holds()
    if (candidacy.log === null) return unchecked('log')
    if (!claimsTermForEmptyLog(transition) && matchesSomeLogOfCandidate(transition, history)) return holds()
    const actual = lastEntryOf(candidacy.log)
    return violates(
      { own: actual, claimed },
      {
        at: transition.received ? candidacy : transition,
        isSafeVariant: cannotWinExtraVotes(transition, actual),
      },
    )
  },
})

/** A transition that sends or receives RequestVote. Its `entryId` holds lastLogIndex and lastLogTerm. */
type VoteRequestTransition = TransitionWith<'messageTerm' | 'entryId'>

/** Records that a candidate sent a request with certain arguments, and returns the candidates that did so before. */
const recordRequest = createRunMemory()

/** Returns the transition at which a server entered a term as candidate, unless it may have done so twice. */
function findOnlyCandidacy(candidate: number, term: number, history: TraceHistory): TraceTransition | null {
  const { transitions, hasGap } = history.inTerm(candidate, term)
  const [first] = transitions
  if (first?.role !== 'candidate' || hasGap) return null
  // A server that loses the term in a crash may campaign in it again with another log.
  const followingTerm = transitions.at(-1)?.next?.term ?? term
  return followingTerm < term ? null : first
}

/** Whether the request gives currentTerm as the lastLogTerm of an empty log. */
function claimsTermForEmptyLog({ entryId: claimed, messageTerm }: VoteRequestTransition): boolean {
  return claimed.index === 0 && claimed.term === messageTerm
}

/**
 * Whether a request names the last entry of any log from which the candidate may have built it. A thread may build
 * the request late, from whichever log the server has by then.
 */
function matchesSomeLogOfCandidate(transition: VoteRequestTransition, history: TraceHistory): boolean {
  const { entryId: claimed, sender, messageTerm } = transition
  const { transitions } = history.inTerm(sender, messageTerm)
  const possibleSources = transition.received
    ? [...transitions, transitions.at(-1)?.next]
    : transitions.filter(({ causalPosition }) => causalPosition <= transition.causalPosition)
  return possibleSources.some((source) => {
    if (!source?.log) return false
    const last = lastEntryOf(source.log)
    return last.index === claimed.index && !termsDiffer(last.term, claimed.term)
  })
}

/**
 * Whether a wrong lastLogIndex or lastLogTerm is harmless. A wrong claim misleads voters only if it overstates the
 * log. In the first term, all logs are still empty.
 */
function cannotWinExtraVotes(transition: VoteRequestTransition, actual: RecordedEntryId): boolean {
  if (claimsTermForEmptyLog(transition)) return transition.messageTerm === 1
  return !isLessUpToDate(actual, transition.entryId)
}

/**
 * Grant a vote only if votedFor is null or candidateId. A candidate votes for itself. Only binding votes count: those
 * that another server may have learned of. A crash may safely undo any other vote.
 */
const votesOncePerTerm = defineRule({
  section: '§5.2',
  severity: 'problem',
  when: ({ event, before, after }) =>
    before !== after || event.message?.kind.startsWith('RequestVote') === true,
  needs: [],
  check(transition, history) {
    const vote = findBindingVote(transition, history)
    if (vote === null) return mayFollowUnseenCrash(transition, history) ? unchecked('previousLine') : holds()
    const { voter, candidate, term } = vote
    if (candidate === null || term === null) return holds()
    const earlierCandidates = recordVote(history, `${voter} ${term}`, candidate)
    const [first] = earlierCandidates
    if (first === undefined || earlierCandidates.includes(candidate)) return holds()
    return violates(
      { first, candidate, term },
      {
        at: (transition.requestTransition ?? transition).decidingTransition,
        server: voter,
        isSafeVariant: replacesUnusedOwnVote(transition, { voter, candidate: first, term }, history),
      },
    )
  },
})

interface Vote {
  readonly voter: number
  readonly candidate: number
  readonly term: number
}

/** A vote as far as one line shows it. */
interface ShownVote {
  readonly voter: number
  readonly candidate: number | null
  readonly term: number | null
}

/** Records a vote under its voter and term, and returns the candidates that were recorded there before. */
const recordVote = createRunMemory()

/** Returns the vote that a transition shows, or `null` if there is none or a crash could still safely undo it. */
function findBindingVote(transition: TraceTransition, history: TraceHistory): ShownVote | null {
  const { node, peer, term, role } = transition
  if (transition.sentVote !== null) return findSentVote(transition, history)
  if (role === 'leader') return { voter: node, candidate: node, term }
  if (receivesUntracedVote(transition, history))
    return peer === null ? null : { voter: peer, candidate: node, term: transition.messageTerm }
  // A vote that only the state shows counts as binding, unless the server may have crashed in that term.
  if (!showsVoteOnlyInState(transition, history) || mayHaveCrashedInTerm(transition, history)) return null
  return { voter: node, candidate: grantsVoteInOwnTerm(transition) ? peer : transition.vote, term }
}

/**
 * Returns the vote that a transition sends, or `null` if its term is uncertain. Many programs fill in a reply's term
 * before they adopt the request's, so a reply alone may not show the term of the vote.
 */
function findSentVote(transition: TraceTransition, { habits }: TraceHistory): ShownVote | null {
  const { node, sentVote, requestTransition } = transition
  const showsTerm = sentVote === node || requestTransition !== null || habits.hasExactReplyTerms
  if (!showsTerm) return null
  return {
    voter: node,
    candidate: sentVote,
    term: (requestTransition ?? transition).messageTerm ?? transition.term,
  }
}

/** Whether a transition receives a vote that the voter's own lines do not show, either as a reply or in votedFor. */
function receivesUntracedVote({ received, peer }: TraceTransition, history: TraceHistory): boolean {
  if (received?.kind !== 'RequestVoteReply' || !received.granted) return false
  const votersLastTransition = peer === null ? undefined : history.lastTransitions[peer]
  const showsVotedFor = votersLastTransition !== undefined && votersLastTransition.vote !== null
  return !showsVotedFor && !history.recordedKinds.has('send RequestVoteReply')
}

/** Whether the server votes at this transition, in a trace that may not show the message which announces the vote. */
function showsVoteOnlyInState(transition: TraceTransition, { habits, recordedKinds }: TraceHistory): boolean {
  const { node, role, vote, before, event } = transition
  // In formats that log a message before handling it, such as etcd's, any new value of votedFor counts.
  const hasNewVote = vote !== before.vote && vote !== NO_VOTE
  if (event.isLoggedBeforeHandling && hasNewVote) return true
  const startsElection = event.kind === 'timeout' && role === 'candidate' && vote === node
  if (!habits.logsReplies) return startsElection || grantsVoteInOwnTerm(transition)
  // Replies show the votes for others. Without `send` lines, only the state shows a candidate's vote for itself.
  return startsElection && !recordedKinds.has('send') && habits.repliesAtOnce
}

function grantsVoteInOwnTerm(transition: TraceTransition): boolean {
  return receives(transition, 'RequestVote') && transition.accepted === true && transition.isInOwnTerm
}

/**
 * Whether a server may have lost state during a transition's term: lines are missing, it restarts, or it enters the
 * term for a second time.
 */
function mayHaveCrashedInTerm({ node, term }: TraceTransition, history: TraceHistory): boolean {
  const { transitions, hasGap } = history.inTerm(node, term)
  if (hasGap) return true
  return transitions.some(({ event, previous }, i) => {
    if (i === 0) return false
    const returnsFromAnotherTerm = previous !== transitions[i - 1]
    return event.starts || returnsFromAnotherTerm
  })
}

/**
 * Whether a vote that only votedFor shows comes right after missing lines. Those may include a crash that undid an
 * earlier vote.
 */
function mayFollowUnseenCrash({ followsGap, vote }: TraceTransition, { habits }: TraceHistory): boolean {
  return followsGap && !habits.logsReplies && vote !== null && vote !== NO_VOTE
}

/**
 * Whether a server's first vote was for itself, in an election that it has given up. It no longer uses that vote,
 * so a second one is safe.
 */
function replacesUnusedOwnVote({ role }: TraceTransition, firstVote: Vote, history: TraceHistory): boolean {
  const { voter, candidate, term } = firstVote
  return candidate === voter && role === 'follower' && !history.inTerm(voter, term).hasLed
}

/**
 * Grant a vote only if the candidate's log is at least as up-to-date as the receiver's. A vote may be repeated.
 * The candidate's own lines can stand in for a missing reply or missing arguments.
 */
const votesForUpToDateLog = defineRule({
  section: '§5.4.1',
  severity: 'problem',
  when: (transition) => receives(transition, 'RequestVote') && transition.accepted !== false,
  needs: ['peer'],
  check(transition, history) {
    const isGranted = transition.accepted ?? candidateReceivesGrant(transition, history)
    if (!isGranted) return unchecked('accepted')
    const candidatesLast = findCandidatesLastEntry(transition, history)
    if (candidatesLast === null) return unchecked('entryId')
    const votersLast = findVotersLastEntry(transition)
    if (votersLast === null) return unchecked('log')
    const isLogKnown = transition.log !== null
    const isCandidateBehind = isLessUpToDate(candidatesLast, votersLast)
    if (isCandidateBehind && !mayRepeatValidVote(transition, candidatesLast, history))
      return violates(
        {
          peer: transition.peer,
          term: transition.messageTerm ?? transition.term,
          own: votersLast,
          theirs: candidatesLast,
          isLogKnown,
        },
        { at: transition.decidingTransition },
      )
    return isLogKnown ? holds() : unchecked('log')
  },
})

/** Whether the candidate's lines show that this request was granted, in a trace where voters' lines do not. */
function candidateReceivesGrant(transition: TransitionWith<'peer'>, history: TraceHistory): boolean {
  const { node: voter, peer: candidate, messageTerm, event } = transition
  if (history.recordedKinds.has('send RequestVoteReply')) return false
  // If votedFor shows that this request was not granted, a grant that arrived must answer a later copy of it.
  const votedFor = event.isLoggedBeforeHandling ? null : transition.stateAfterHandler.vote
  if (votedFor !== null && votedFor !== candidate) return false
  const arrival = history.inTerm(candidate, messageTerm).grants.get(voter)
  return arrival !== undefined && outcomeOf(arrival.received) === true
}

/**
 * Returns the request's lastLogIndex and lastLogTerm. If the trace omits them, returns the last entry that the
 * candidate had when it began the election, or `null` if that is unknown too.
 */
function findCandidatesLastEntry(transition: TraceTransition, history: TraceHistory): RecordedEntryId | null {
  if (transition.entryId !== null) return transition.entryId
  if (transition.event.isLoggedBeforeHandling) return null
  const [candidacy] = history.inTerm(transition.peer, transition.messageTerm).transitions
  if (candidacy?.role !== 'candidate' || candidacy.log === null) return null
  return lastEntryOf(candidacy.log)
}

/**
 * Returns the voter's last entry. If its log is unknown, returns the last entry that it accepted from a leader,
 * since the log is at least that up-to-date.
 */
function findVotersLastEntry({ log, acceptedEntry }: TraceTransition): RecordedEntryId | null {
  return log === null ? acceptedEntry : lastEntryOf(log)
}

/**
 * Whether the server has already voted for this candidate in this term, and may have been right to. Repeating a
 * vote is safe even if the log has grown since.
 */
function mayRepeatValidVote(
  transition: TransitionWith<'peer'>,
  candidatesLast: RecordedEntryId,
  history: TraceHistory,
): boolean {
  const firstVote = history.inTerm(transition.node, transition.messageTerm).votes.get(transition.peer)
  if (firstVote === undefined || !comesBefore(firstVote, transition)) return false
  const lastAtFirstVote = findVotersLastEntry(firstVote)
  return lastAtFirstVote === null || !isLessUpToDate(candidatesLast, lastAtFirstVote)
}

/** Record a granted vote in votedFor. It may show only on a later line of the same handler. */
const recordsVote = defineRule({
  section: '§5.2',
  severity: 'problem',
  when: grantsVoteInOwnTerm,
  needs: ['vote', 'term', 'peer', 'isAfterHandling'],
  check({ vote, peer, term, stateAfterHandler }, history) {
    if (vote === peer || stateAfterHandler.vote === peer) return holds()
    if (!showsVotes(history)) return unchecked('vote')
    return violates({ peer, term })
  },
})

/** Whether any line but a `start` shows a vote. Otherwise, an empty votedFor may only be out of date. */
export const showsVotes = oncePerRun(({ transitions }) =>
  transitions.some(({ vote, event }) => !event.starts && vote !== null && vote !== NO_VOTE),
)

/**
 * If votedFor is null or candidateId, and the candidate's log is at least as up-to-date, grant the vote. A refusal is
 * excused if the server is not a follower, knows the term's leader, or may be protecting a leader.
 */
const grantsVote = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: (transition) =>
    receives(transition, 'RequestVote') && transition.accepted === false && transition.isInOwnTerm,
  needs: ['messageTerm', 'term', 'vote', 'entryId', 'log', 'peer', 'isAfterHandling'],
  check(transition, history) {
    const { term, entryId: candidatesLast, peer } = transition
    const votersLast = lastEntryOf(transition.log)
    if (!canCompareLogs(votersLast, candidatesLast)) return unchecked('entryId')
    if (isLessUpToDate(candidatesLast, votersLast)) return holds()
    if (hasNoUseForCandidate(transition) || mayProtectLeader(transition, history)) return holds()
    if (mayBeReplyToEarlierRequest(transition)) return holds()
    if (hasVotedForAnother(transition, history)) return holds()
    return violates({ peer, term })
  },
})

/**
 * Whether the trace shows enough to tell which log is more up-to-date. Unless the voter's log is empty, neither last
 * entry may have an unknown term.
 */
function canCompareLogs(votersLast: RecordedEntryId, candidatesLast: RecordedEntryId): boolean {
  const hasUnknownTerm = ({ index, term }: RecordedEntryId) => index > 0 && term === UNKNOWN_ENTRY_TERM
  return votersLast.index <= 0 || !(hasUnknownTerm(votersLast) || hasUnknownTerm(candidatesLast))
}

/** Whether a server campaigns or leads itself, or has heard from this term's leader. It then need not vote. */
function hasNoUseForCandidate({ role, term, lastLeaderContact }: TransitionWith<'term'>): boolean {
  const mayBeFollower = role === null || role === 'follower'
  return !mayBeFollower || lastLeaderContact?.messageTerm === term
}

/**
 * Whether a refusal may be meant to protect a current leader. With PreVote or Thesis §4.2.3, a server refuses
 * votes for as long as it believes that there is a leader.
 */
function mayProtectLeader(
  { term, oldTerm }: TraceTransition,
  { habits, recordedKinds }: TraceHistory,
): boolean {
  const protectsLeaders = habits.ignoresCandidates === 'yes' || recordedKinds.has('recv PreVote')
  return protectsLeaders && oldTerm === term
}

/**
 * Whether the refusal may belong to another request, because it is logged neither at the same time as this one nor
 * on the next line.
 */
function mayBeReplyToEarlierRequest({ replyTransition, event, next }: TraceTransition): boolean {
  return replyTransition?.event.at !== event.at && replyTransition !== next
}

function hasVotedForAnother(
  { node, term, peer, causalPosition }: TraceTransition,
  history: TraceHistory,
): boolean {
  return [...history.inTerm(node, term).votes].some(
    ([candidate, voteTransition]) =>
      candidate !== NO_VOTE && candidate !== peer && voteTransition.causalPosition <= causalPosition,
  )
}

/** The rules about asking for votes and granting them. */
export const REQUEST_VOTE_RULES = {
  RequestVoteMatchesLog: requestVoteMatchesLog,
  VotesOncePerTerm: votesOncePerTerm,
  VotesForUpToDateLog: votesForUpToDateLog,
  RecordsVote: recordsVote,
  GrantsVote: grantsVote,
}
