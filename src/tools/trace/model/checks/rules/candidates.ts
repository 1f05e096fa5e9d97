// Checks the elections in a trace against Figure 2 of the Raft paper, "Rules for Servers: Candidates".
//
// One handler can write several lines, so its full effect may show only in `stateAfterHandler`.

import { group } from 'd3-array'
import { NO_VOTE } from '../../events/event.ts'
import type { TraceHistory } from '../../history/history.ts'
import { isLessUpToDate, lastEntryOf } from '../../history/logs.ts'
import { hasRepliesFromUnknownPeer, tallyVotes } from '../../history/quorum.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { showsVotes } from './request-vote.ts'
import { becomesLeader, changes, defineRule, oncePerRun, receives, restarts } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/**
 * On conversion to candidate, and at each election timeout, increment currentTerm. The new term may show on a
 * neighboring line, and a server may become a candidate first and start its election only later.
 */
const electionIncrementsTerm = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: (transition) =>
    transition.role === 'candidate' &&
    transition.previous !== null &&
    (transition.event.kind === 'timeout' || changes(transition, 'role')),
  needs: ['term', 'oldTerm', 'isAfterHandling'],
  check(transition, history) {
    if (handlerChangesTerm(transition) || !startsElection(transition, history)) return holds()
    return violates({ term: transition.term })
  },
})

/**
 * Whether the handler of a transition changes currentTerm. The change can show on the handler's own line, on a later
 * one, or just before on a `state` line.
 */
function handlerChangesTerm({ term, oldTerm, previous, stateAfterHandler }: TransitionWith<'term'>): boolean {
  const changesHere = term !== oldTerm
  const changesLater = stateAfterHandler.term !== term
  const changedJustBefore = previous?.event.kind === 'state' && previous.oldTerm !== term
  return changesHere || changesLater || changedJustBefore
}

/** Whether a candidate certainly begins an election at a transition, rather than just taking the role. */
function startsElection({ oldRole, next, event }: TraceTransition, history: TraceHistory): boolean {
  const hasWonPreVote = oldRole === 'pre-candidate'
  const asksForVotesNext = next?.sent?.kind === 'RequestVote'
  return hasWonPreVote || asksForVotesNext || (event.kind === 'timeout' && timeoutsShowElections(history))
}

/**
 * Whether this program's `timeout` lines show the state after an election has begun. They do not if it uses
 * PreVote, or writes the line first.
 */
const timeoutsShowElections = oncePerRun(({ recordedKinds, transitions }) => {
  if (recordedKinds.has('recv PreVote') || recordedKinds.has('send PreVote')) return false
  return transitions.some(
    ({ event, role, oldRole }) => event.kind === 'timeout' && role === 'candidate' && oldRole === 'follower',
  )
})

/**
 * On conversion to candidate, vote for self. The vote may be logged a few lines later, even after the requests.
 * Some programs instead send RequestVote to the candidate too, which then votes like any other server.
 */
const votesForItself = defineRule({
  section: '§5.2',
  severity: 'problem',
  when: (transition) => transition.role === 'candidate' && changes(transition, 'term'),
  needs: ['term', 'vote', 'isAfterHandling'],
  check({ node, term }, history) {
    const { transitions, mayLackLines } = history.inTerm(node, term)
    if (transitions.some(({ vote }) => vote === node) || candidatesAskThemselves(history)) return holds()
    const asksForVotes = voteRequests(history).get(node)?.has(term) ?? false
    // The server's lines for this term may end after the one that raises the term, before the vote is logged.
    // A `timeout` line is not excused in this way.
    const mayEndBeforeVote = transitions.length === 1 && transitions[0]?.event.kind !== 'timeout'
    if (!asksForVotes || mayEndBeforeVote) return holds()
    // The vote may be on a line that the trace has lost.
    if (mayLackLines) return unchecked('previousLine')
    if (!showsVotes(history)) return unchecked('vote')
    return violates({ term }, { isSafeVariant: roleStandsInForVote(history) })
  },
})

/** The transitions that send or receive RequestVote, by candidate and term. */
const voteRequests = oncePerRun(({ transitions }) =>
  group(
    transitions.filter(({ event }) => event.message?.kind === 'RequestVote'),
    ({ sender }) => sender,
    ({ messageTerm }) => messageTerm,
  ),
)

const candidatesAskThemselves = oncePerRun(({ transitions }) =>
  transitions.some(({ event, node, peer }) => event.message?.kind === 'RequestVote' && peer === node),
)

/**
 * Whether the program treats being a candidate as having voted for itself, which is safe. That shows when a candidate
 * with an empty votedFor refuses a rival whose log would deserve the vote.
 */
const roleStandsInForVote = oncePerRun(({ transitions }) =>
  transitions.some((transition) => {
    const { role, vote, accepted, log } = transition
    const isRequestFromSameTerm = receives(transition, 'RequestVote') && transition.isInOwnTerm
    const refusesRival = isRequestFromSameTerm && accepted === false
    if (!refusesRival || role !== 'candidate' || vote !== NO_VOTE) return false
    const rivalsLastEntry = transition.entryId
    return rivalsLastEntry !== null && log !== null && !isLessUpToDate(rivalsLastEntry, lastEntryOf(log))
  }),
)

/** Only followers and candidates time out: Figure 4 has no arrow from leader to candidate. */
const leaderStartsNoElection = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: (transition) =>
    transition.role === 'candidate' && transition.oldRole === 'leader' && !restarts(transition),
  needs: ['term', 'oldTerm', 'isAfterHandling'],
  check({ term, oldTerm, received }) {
    // A leader may step down on seeing a higher term, and then campaign. An election alone raises the term by only 1.
    const skipsTerm = term > oldTerm + 1
    const mayHaveSeenHigherTerm = skipsTerm || received !== null
    return mayHaveSeenHigherTerm ? holds() : violates({ term: oldTerm })
  },
})

/** If votes are received from a majority of servers, become leader. A vote that is still on its way does not count. */
const electedByMajority = defineRule({
  section: '§5.2',
  severity: 'problem',
  when: becomesLeader,
  needs: ['role', 'term', 'oldRole'],
  check(transition, history) {
    const { term, oldRole, messageTerm } = transition
    const voters = history.votersAt(transition)
    if (voters === null) return unchecked('members')
    if (hasRepliesFromUnknownPeer(history, transition)) return unchecked('peer')
    const votes = tallyVotes(history, transition, { term, voters })
    const { voterCount, majority } = votes
    const wasAlreadyLeader = oldRole === 'leader' && messageTerm === term
    const details = { term, servers: voterCount, keptRole: wasAlreadyLeader }

    // Did a majority vote?
    if (votes.possible.length < majority)
      return violates({ ...details, supporters: votes.proven, isAheadOfReplies: false })
    if (votes.proven.length < majority) return unchecked('otherServers')

    // Had their replies arrived?
    const winsBeforeReplies =
      votes.possiblyHeard.length < majority && areCountedVotesLogged(transition, history)
    if (winsBeforeReplies) return violates({ ...details, supporters: votes.heard, isAheadOfReplies: true })
    // That question stays open if the trace does not order the lines of different servers.
    return history.hasOrder ? holds() : unchecked('order')
  },
})

/**
 * Whether the trace has certainly logged, by this line, all the votes that a new leader counted. Some programs log a
 * win before the replies that led to it. So this is certain only if the line itself has just handled a reply.
 */
function areCountedVotesLogged(transition: TraceTransition, history: TraceHistory): boolean {
  const mayLackLines = history.inTerm(transition.node, transition.term).mayLackLines
  return receives(transition, 'RequestVoteReply') && !transition.event.isLoggedBeforeHandling && !mayLackLines
}

/**
 * Only a candidate becomes leader. A follower that leads a new term is excused, since one line may cover a whole
 * election. So is a cluster's only voter, which needs no election.
 */
const electedAsCandidate = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: becomesLeader,
  needs: ['role', 'oldRole', 'term', 'oldTerm'],
  check(transition, history) {
    const { oldRole, term, oldTerm } = transition
    const wasFollowerInThisTerm = oldRole === 'follower' && term === oldTerm
    if (!wasFollowerInThisTerm) return holds()
    const voters = history.votersAt(transition)
    if (voters === null) return unchecked('members')
    if (voters.length <= 1) return holds()
    return violates({ term })
  },
})

/**
 * If AppendEntries is received from the new leader, or any message with a higher term, become a follower. The
 * new role may show only on a later line of the same handler.
 */
const candidateStepsDown = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: ({ received, role, isInOwnTerm }) =>
    role === 'candidate' && isInOwnTerm && received !== null && !received.kind.startsWith('PreVote'),
  needs: ['term', 'messageTerm', 'peer', 'isAfterHandling'],
  check(transition) {
    const { term, peer, received, stateAfterHandler } = transition
    const remainsCandidate = stateAfterHandler.role === 'candidate' && stateAfterHandler.term === term
    const mustStepDown = receives(transition, 'AppendEntries') || adoptsSendersTerm(transition)
    if (!remainsCandidate || !mustStepDown) return holds()
    return violates({ peer, term, kind: received?.kind })
  },
})

/**
 * Whether the server certainly took its new term from the message. If it may have voted for itself, the term can
 * also come from an election of its own.
 */
function adoptsSendersTerm({ node, term, oldTerm, vote }: TransitionWith<'term'>): boolean {
  const entersTerm = oldTerm !== null && term > oldTerm
  const mayHaveVotedForItself = vote === null || vote === node
  return entersTerm && !mayHaveVotedForItself
}

/** The rules about starting, winning and losing an election. */
export const CANDIDATE_RULES = {
  ElectionIncrementsTerm: electionIncrementsTerm,
  VotesForItself: votesForItself,
  LeaderStartsNoElection: leaderStartsNoElection,
  ElectedByMajority: electedByMajority,
  ElectedAsCandidate: electedAsCandidate,
  CandidateStepsDown: candidateStepsDown,
}
