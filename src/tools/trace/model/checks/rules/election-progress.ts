import { greatest, group } from 'd3-array'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import { isLessUpToDate, lastEntryOf } from '../../history/logs.ts'
import { isMajorityOf } from '../../history/quorum.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { defineRule, oncePerRun, receives } from './rule.ts'
import { holds, violates } from './rule-result.ts'

/** How many elections of a streak must fail for the same cause before the streak is reported. */
const MIN_FAILED_ELECTIONS = 6

/**
 * Randomized timeouts resolve split votes quickly, and a candidate with a majority becomes leader.
 *
 * A streak of failed terms counts if enough of them share a cause, and is reported once. An election that reaches no
 * majority of the servers does not count, since a partition explains it.
 */
const electionsSucceed = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: (transition) => receives(transition, 'RequestVote'),
  needs: ['messageTerm', 'peer'],
  check(transition, history) {
    const { messageTerm: term, peer: candidate } = transition
    const failures = failedElections(history)
    const failure = failures.get(term)
    // Report a streak only once: at the first request of its first term.
    if (failure?.firstRequest !== transition) return holds()
    const continuesStreak = failures.has(term - 1)
    if (continuesStreak) return holds()

    const streak = listStreakFrom(term, failures)
    const byCause = group(streak, ({ cause }) => cause)
    const withCommonestCause = greatest(byCause.values(), ({ length }) => length) ?? streak
    if (withCommonestCause.length < MIN_FAILED_ELECTIONS) return holds()
    const { cause, firstRequest } = withCommonestCause[0] ?? failure
    return violates(
      { cause, term, count: streak.length, countWithCause: withCommonestCause.length },
      { at: firstRequest, server: firstRequest.peer ?? candidate },
    )
  },
})

/** Lists the failed elections of successive terms, from `firstTerm` up to the first term that has none. */
function listStreakFrom(firstTerm: number, failures: ReadonlyMap<number, FailedElection>): FailedElection[] {
  const streak: FailedElection[] = []
  for (;;) {
    const failure = failures.get(firstTerm + streak.length)
    if (failure === undefined) return streak
    streak.push(failure)
  }
}

/** The RequestVote messages of one term whose receivers had not yet moved on to a later term. */
interface Election {
  readonly term: number
  readonly firstRequest: TraceTransition
  readonly candidates: Set<number>
  readonly receivers: Set<number>
  readonly refusals: TraceTransition[]
}

type FailureCause =
  /** Several candidates divided the votes. */
  | 'splitVote'
  /** A candidate received a majority of the votes in time, but did not become leader. */
  | 'majorityIgnored'
  /** Like `majorityIgnored`, but some of the replies carried an earlier term. */
  | 'outdatedVotes'
  /** The deciding votes arrived after the candidate had moved on to a later term. */
  | 'lateVotes'
  /** A server refused its vote without adopting the candidate's term. */
  | 'termIgnored'
  /** A server refused its vote because the candidate's log was less up-to-date. */
  | 'outdatedCandidate'
  /** A server voted for nobody, although the candidate's log deserved the vote. */
  | 'refused'

interface FailedElection {
  readonly firstRequest: TraceTransition
  readonly cause: FailureCause
}

/** By term, the elections that produced no leader for a cause that the network does not explain. */
const failedElections = oncePerRun((history) => {
  const ledTerms = findLedTerms(history.transitions)
  const failures = new Map<number, FailedElection>()
  for (const election of listElections(history.transitions)) {
    if (ledTerms.has(election.term)) continue
    const cause = findFailureCause(election, history)
    if (cause !== null) failures.set(election.term, { firstRequest: election.firstRequest, cause })
  }
  return failures
})

/** Returns the terms in which some server shows itself as leader, or a leader's request appears. */
function findLedTerms(transitions: readonly TraceTransition[]): Set<number | null> {
  const terms = new Set<number | null>()
  for (const transition of transitions) {
    if (transition.role === 'leader') terms.add(transition.term)
    if (isLeaderRequest(transition.event.message)) terms.add(transition.messageTerm)
  }
  return terms
}

function listElections(transitions: readonly TraceTransition[]): Election[] {
  const elections = new Map<number, Election>()
  for (const transition of transitions.filter(receivesTimelyVoteRequest)) {
    const { messageTerm: term, peer, node } = transition
    const election = elections.get(term) ?? {
      term,
      firstRequest: transition,
      candidates: new Set(),
      receivers: new Set(),
      refusals: [],
    }
    elections.set(term, election)
    election.candidates.add(peer)
    election.receivers.add(node)
    if (transition.accepted === false) election.refusals.push(transition)
  }
  return [...elections.values()]
}

/** Whether a server receives another's RequestVote at a transition, and has not yet moved on to a later term. */
function receivesTimelyVoteRequest(
  transition: TraceTransition,
): transition is TransitionWith<'messageTerm' | 'peer'> {
  const { messageTerm, peer, node, term } = transition
  if (!receives(transition, 'RequestVote') || messageTerm === null || peer === null) return false
  return peer !== node && messageTerm >= (term ?? 0)
}

/** Says why an election produced no leader, or returns `null` if lost messages can explain it. */
function findFailureCause(election: Election, history: TraceHistory): FailureCause | null {
  const { term, receivers } = election
  const candidates = [...election.candidates]
  const voters = history.votersAt(election.firstRequest) ?? history.servers
  const isMajority = (count: number) => isMajorityOf(count, voters)
  const participants = new Set([...candidates, ...receivers])
  if (!isMajority(participants.size)) return null
  const rightfulWinner = candidates.find((node) => isMajority(countVotesCast(node, term, history)))
  if (rightfulWinner !== undefined)
    return explainUnusedVotes(history.inTerm(rightfulWinner, term).grants.values(), term, isMajority)
  const abstention = election.refusals.find(
    (transition) => transition.ignoresTerm || !takesPart(transition.node, election, history),
  )
  if (abstention !== undefined) return explainAbstention(abstention, history)
  // Several candidates are not enough for a split vote. One of them must also have received a rival's request.
  const haveRivalsMet = candidates.some((node) => receivers.has(node))
  return haveRivalsMet ? 'splitVote' : null
}

/**
 * Says why a candidate did not win although a majority voted for it. `grants` are the transitions at which it received
 * votes. Returns `null` if too few of them arrived.
 */
function explainUnusedVotes(
  grants: Iterable<TraceTransition>,
  term: number,
  isMajority: (count: number) => boolean,
): FailureCause | null {
  const arrivals = [...grants].filter(({ node, peer }) => peer !== node)
  const timely = arrivals.filter((transition) => transition.role === 'candidate' && transition.term === term)
  const late = arrivals.filter((transition) => transition.term !== null && transition.term > term)
  const ownVote = 1
  const timelyCount = ownVote + timely.length
  if (!isMajority(timelyCount)) return isMajority(timelyCount + late.length) ? 'lateVotes' : null
  // Many programs leave a reply's term at 0. Such a reply does not count as being from an earlier term.
  const hasEarlierTerm = ({ messageTerm }: TraceTransition) =>
    messageTerm !== null && messageTerm > 0 && messageTerm < term
  return timely.some(hasEarlierTerm) ? 'outdatedVotes' : 'majorityIgnored'
}

/** Whether a server runs in an election, or grants its vote to a candidate. */
function takesPart(server: number, { term, candidates }: Election, history: TraceHistory): boolean {
  const { transitions, votes } = history.inTerm(server, term)
  // `candidates` omits a candidate whose requests reached nobody in time, but its own lines still show its role.
  const enteredTermAsCandidate = transitions[0]?.role === 'candidate'
  if (enteredTermAsCandidate) return true
  return [...candidates].some((candidate) => candidate === server || votes.has(candidate))
}

/**
 * Says why a server voted for nobody. Returns `null` if the trace does not show why, or if the server may have been
 * right to ignore candidates because it still had a leader (Thesis §4.2.3).
 */
function explainAbstention(refusal: TraceTransition, { habits }: TraceHistory): FailureCause | null {
  const { ignoresTerm, entryId: candidatesLastEntry, log } = refusal
  const mayProtectLeader = habits.ignoresCandidates !== 'no'
  if (ignoresTerm) return mayProtectLeader ? null : 'termIgnored'
  if (candidatesLastEntry === null || log === null) return null
  return isLessUpToDate(candidatesLastEntry, lastEntryOf(log)) ? 'outdatedCandidate' : 'refused'
}

/** Counts the servers that voted for a candidate, including itself, whether or not their replies arrived. */
function countVotesCast(candidate: number, term: number, history: TraceHistory): number {
  const votesReceived = history.inTerm(candidate, term).grants
  const votedForCandidate = (voter: number) => {
    const votesCast = history.inTerm(voter, term).votes
    return voter === candidate || votesCast.has(candidate) || votesReceived.has(voter)
  }
  return history.servers.filter(votedForCandidate).length
}

/**
 * The rule that finds out why elections produce no leader (§5.2). A single failure can be chance, so it waits for a
 * streak of failed terms.
 */
export const ELECTION_PROGRESS_RULES = {
  ElectionsSucceed: electionsSucceed,
}
