import { NEVER, term } from '../base/ids.ts'
import { postponeElection, resetElectionTimer } from '../raft/election/election-timer.ts'
import { isLogUpToDate } from '../raft/election/request-vote.ts'
import { lastIndex } from '../raft/model/log.ts'
import { findPeer } from '../raft/model/server.ts'
import {
  staleReply as reportStaleReply,
  termsCompared as reportTermComparison,
  votedForChecked as reportVotedForCheck,
} from '../raft/reports/elections.ts'
import { afterBug, blameGrantOn } from './amended-facts.ts'
import { type BugPatch, clearVote, LOST_ENTRY, MIXED_LOG, SECOND_VOTE } from './patch.ts'

/** Bugs with terms, votes and election timers (§5.1, §5.2, §5.4.1). */
export const ELECTION_BUGS = {
  // A server grants its vote even if the candidate's log is less up-to-date than its own.
  voteWithoutComparing: {
    section: '§5.4.1',
    rules: ['requestVote.upToDate'],
    violates: LOST_ENTRY,
    override: (_, report) => ({
      isLogUpToDate(server, request, context) {
        if (!isLogUpToDate(server, request, context)) report.breaksLast(context)
        return true
      },
    }),
    // Name this bug in the fact about the granted vote, so that the caption does not call the log up-to-date.
    amendFact: blameGrantOn('voteWithoutComparing'),
  },

  // A server grants its vote even if it has voted for another candidate in this term.
  voteTwice: {
    section: '§5.2',
    rules: ['requestVote.votedFor'],
    violates: SECOND_VOTE,
    override: (correct, report) => ({
      hasVotedForAnother(server, request, context) {
        // A check that runs in the silent context does not show in the Algorithm panel.
        const silent = report.silence(context)
        const hasVoted = correct.hasVotedForAnother(server, request, silent)
        // A first vote is unaffected. Run the correct check again, this time for the panel to show.
        if (!hasVoted) return correct.hasVotedForAnother(server, request, context)
        // The bug matters only if the log check passes too. Use `context.procedures`, which includes any other bugs.
        const willVoteAgain = context.procedures.isLogUpToDate(server, request, silent)
        if (willVoteAgain) {
          reportVotedForCheck(server, request, hasVoted, context)
          report.breaksLast(context)
        }
        return false
      },
    }),
    amendFact: blameGrantOn('voteTwice'),
  },

  // currentTerm is not persisted, so a server restarts in term 0.
  forgetTerm: {
    section: '§5.1',
    rules: ['server.restart'],
    violates: ['TermsRise', ...SECOND_VOTE],
    override: (correct, report) => ({
      onRestart(server, context) {
        const { currentTerm, votedFor } = server
        if (currentTerm > 0) {
          report.breaksNext('server.restart', context, { stored: { currentTerm, votedFor } })
          server.currentTerm = term(0)
          server.durableTerm = term(0)
          server.votedFor = null // a vote belongs to a term
        }
        correct.onRestart(server, context)
      },
    }),
  },

  // votedFor is not persisted, so a restarted server can vote again in the same term.
  forgetVote: {
    section: 'Fig. 2',
    rules: ['server.restart'],
    violates: SECOND_VOTE,
    override: (correct, report) => ({
      onRestart(server, context) {
        const { currentTerm, votedFor } = server
        if (votedFor !== null)
          report.breaksNext('server.restart', context, { stored: { currentTerm, votedFor } })
        server.votedFor = null
        correct.onRestart(server, context)
      },
    }),
  },

  // A voter compares only the lengths of the two logs, and ignores the terms of their last entries.
  compareLengthOnly: {
    section: '§5.4.1',
    rules: ['requestVote.upToDate'],
    violates: LOST_ENTRY,
    override: (_, report) => ({
      isLogUpToDate(server, request, context) {
        const isAsLong = request.lastLogIndex >= lastIndex(server.log)
        if (isAsLong !== isLogUpToDate(server, request, context)) report.breaksLast(context)
        return isAsLong
      },
    }),
    amendFact(fact, isBugTriggered, server) {
      const isRefusal = fact.kind === 'VoteRefused' || fact.kind === 'PreVoteRefused'
      if (isBugTriggered && isRefusal && fact.why.kind === 'LogBehind')
        return { ...fact, why: { ...fact.why, kind: 'LogShorter' } }
      return blameGrantOn('compareLengthOnly')(fact, isBugTriggered, server)
    },
  },

  // A candidate counts a vote that was granted to it in an earlier term.
  countLateVotes: {
    section: '§5.2',
    rules: ['server.staleReply'],
    violates: ['ElectionSafety', ...LOST_ENTRY],
    override: (correct, report) => ({
      findReasonToIgnoreVote(server, reply, context) {
        const isLateVote = reply.voteGranted && reply.requestTerm < server.currentTerm
        const vote = findPeer(server, reply.from)?.vote
        const needsThisVote = server.role === 'candidate' && vote !== undefined && vote !== 'granted'
        if (!isLateVote || !needsThisVote) return correct.findReasonToIgnoreVote(server, reply, context)
        // Report the rule about stale replies, as the correct procedure would, and mark it as broken.
        reportStaleReply(server, reply, context)
        report.breaksLast(context)
        return null
      },
    }),
  },

  // A candidate that yields to the leader of its own term clears votedFor, although the term has not changed.
  clearVoteOnStepDown: {
    section: '§5.2',
    rules: ['candidate.yield'],
    violates: SECOND_VOTE,
    override: (correct, report) => ({
      yieldToLeader(server, request, context) {
        if (server.votedFor !== null) {
          report.breaksNext('candidate.yield', context)
          clearVote(server, context)
        }
        correct.yieldToLeader(server, request, context)
      },
    }),
  },

  // A server clears votedFor on every AppendEntries of its current term, and not only when the term rises.
  clearVoteOnAppend: {
    section: '§5.2',
    rules: ['server.higherTerm'],
    violates: SECOND_VOTE,
    override: (correct, report) => ({
      adoptHigherTerm(server, message, context) {
        const isFromLeader = message.kind === 'AppendEntries' && message.term === server.currentTerm
        correct.adoptHigherTerm(server, message, context)
        if (!isFromLeader || server.votedFor === null) return
        report.breaksLast(context)
        clearVote(server, context)
      },
    }),
  },

  // A server resets its election timer even when it refuses a vote.
  resetTimerOnRefusal: {
    section: '§5.2',
    rules: ['follower.resetTimer'],
    override: (correct, report) => ({
      refuseVote(server, request, why, context) {
        correct.refuseVote(server, request, why, context)
        if (server.electionDue === NEVER) return
        report.breaksNext('follower.resetTimer', context)
        postponeElection(server, request.candidateId, 'vote', context)
      },
    }),
  },

  // A server considers a vote request from an earlier term, instead of refusing it.
  voteInOldTerm: {
    section: '§5.1',
    rules: ['requestVote.term'],
    override: (correct, report) => ({
      isCandidateStale(server, request, context) {
        const isStale = correct.isCandidateStale(server, request, context)
        // The bug applies only to a server that still has a vote to give.
        if (!isStale || server.votedFor !== null) return isStale
        report.breaksLast(context)
        return false
      },
    }),
  },

  // A server grants a vote without setting votedFor.
  skipRecordingVote: {
    section: '§5.2',
    rules: ['requestVote.grant'],
    violates: ['ElectionSafety'],
    override: (_, report) => ({
      recordVote(_server, _candidate, context) {
        report.breaksLast(context)
      },
    }),
  },

  // A candidate does not vote for itself.
  skipOwnVote: {
    section: '§5.2',
    rules: ['candidate.start'],
    override: (_, report) => ({
      voteForSelf(server, context) {
        report.breaksNext('candidate.start', context)
        server.hasOwnVote = false
      },
    }),
  },

  // A candidate counts its own vote but leaves votedFor empty, so it can also vote for a rival.
  skipRecordingOwnVote: {
    section: '§5.2',
    rules: ['candidate.start'],
    violates: ['ElectionSafety'],
    override: (correct, report) => ({
      voteForSelf(server, context) {
        report.breaksNext('candidate.start', context)
        correct.voteForSelf(server, context)
        server.votedFor = null
      },
    }),
  },

  // A candidate whose election times out starts the next one without incrementing its term.
  retryInSameTerm: {
    section: '§5.2',
    rules: ['candidate.start', 'candidate.timeout'],
    override: (correct, report) => ({
      incrementTerm(server, context) {
        if (server.role === 'candidate') report.breaksNext('candidate.start', context)
        else correct.incrementTerm(server, context)
      },
    }),
    amendFact: afterBug('BecameCandidate', { keepsTerm: true }),
  },

  // A follower whose election timer runs out restarts the timer instead of becoming a candidate.
  ignoreElectionTimeout: {
    section: '§5.2',
    rules: ['follower.timeout'],
    override: (correct, report) => ({
      campaign(server, forced, context) {
        // A timeout that the user forces still works.
        if (forced || server.role !== 'follower') return correct.campaign(server, forced, context)
        report.breaksLast(context)
        resetElectionTimer(server, context)
      },
    }),
  },

  // A leader that sees a higher term adopts it, but does not step down.
  leadInHigherTerm: {
    section: '§5.1',
    rules: ['server.higherTerm'],
    violates: ['ElectionSafety', ...LOST_ENTRY, ...MIXED_LOG, 'Linearizability'],
    override: (correct, report) => ({
      convertToFollower(server, context) {
        if (server.role === 'leader') report.breaksLast(context)
        else correct.convertToFollower(server, context)
      },
    }),
    // `role` is the role that the server gave up. Clear it, so that the caption does not say that it stepped down.
    amendFact: afterBug('TermAdopted', { role: null }),
  },

  // A server adopts a higher term only from requests, and not from replies.
  ignoreTermsInReplies: {
    section: '§5.1',
    rules: ['server.higherTerm'],
    override: (correct, report) => ({
      adoptHigherTerm(server, message, context) {
        const isReplyWithHigherTerm = message.kind.endsWith('Reply') && message.term > server.currentTerm
        if (!isReplyWithHigherTerm) return correct.adoptHigherTerm(server, message, context)
        reportTermComparison(server, message, isReplyWithHigherTerm, context)
        report.breaksLast(context)
      },
    }),
    // Record that an ignored snapshot reply came from a later term, which cannot happen in correct Raft.
    amendFact: afterBug('SnapshotReplyIgnored', { laterTerm: true }),
  },
} satisfies Record<string, BugPatch>
