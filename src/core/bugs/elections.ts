import { NEVER, term } from '../base/ids.ts'
import { postponeElection, resetElectionTimer } from '../raft/election/election-timer.ts'
import { isLogUpToDate } from '../raft/election/request-vote.ts'
import { lastIndex } from '../raft/model/log.ts'
import { findPeer } from '../raft/model/server.ts'
import { staleReply, termsCompared, votedForChecked } from '../raft/reports/elections.ts'
import { afterBug, blameGrantOn } from './amended-facts.ts'
import { type BugPatch, clearVote, LOST_ENTRY, MIXED_LOG, SECOND_VOTE } from './patch.ts'

/** Bugs with terms, votes and election timers (§5.1, §5.2, §5.4.1). */
export const ELECTION_BUGS = {
  voteWithoutComparing: {
    section: '§5.4.1',
    rules: ['requestVote.upToDate'],
    violates: LOST_ENTRY,
    override: (_, report) => ({
      isLogUpToDate: (server, request, context) =>
        isLogUpToDate(server, request, context) || report.breaksLast(context),
    }),
    amendFact: blameGrantOn('voteWithoutComparing'),
  },

  voteTwice: {
    section: '§5.2',
    rules: ['requestVote.votedFor'],
    violates: SECOND_VOTE,
    override: (correct, report) => ({
      hasVotedForAnother(server, request, context) {
        const silent = report.silence(context)
        if (!correct.hasVotedForAnother(server, request, silent))
          return correct.hasVotedForAnother(server, request, context)
        // Skipping the check is a bug only if the candidate then passes the next one.
        if (context.procedures.isLogUpToDate(server, request, silent)) {
          votedForChecked(server, request, true, context)
          report.breaksLast(context)
        }
        return false
      },
    }),
    amendFact: blameGrantOn('voteTwice'),
  },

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
    amendFact: (fact, isReported, server) =>
      isReported &&
      (fact.kind === 'VoteRefused' || fact.kind === 'PreVoteRefused') &&
      fact.why.kind === 'LogBehind'
        ? { ...fact, why: { ...fact.why, kind: 'LogShorter' } }
        : blameGrantOn('compareLengthOnly')(fact, isReported, server),
  },

  countLateVotes: {
    section: '§5.2',
    rules: ['server.staleReply'],
    violates: ['ElectionSafety', ...LOST_ENTRY],
    override: (correct, report) => ({
      findReasonToIgnoreVote(server, reply, context) {
        const isLate = reply.voteGranted && reply.requestTerm < server.currentTerm
        const vote = findPeer(server, reply.from)?.vote
        const isWelcome = server.role === 'candidate' && vote !== undefined && vote !== 'granted'
        if (!isLate || !isWelcome) return correct.findReasonToIgnoreVote(server, reply, context)
        staleReply(server, reply, context)
        report.breaksLast(context)
        return null
      },
    }),
  },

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

  voteInOldTerm: {
    section: '§5.1',
    rules: ['requestVote.term'],
    override: (correct, report) => ({
      isCandidateStale(server, request, context) {
        const isStale = correct.isCandidateStale(server, request, context)
        // A server that has voted would refuse anyway.
        if (!isStale || server.votedFor !== null) return isStale
        report.breaksLast(context)
        return false
      },
    }),
  },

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
    amendFact: afterBug('TermAdopted', { role: null }),
  },

  ignoreTermsInReplies: {
    section: '§5.1',
    rules: ['server.higherTerm'],
    override: (correct, report) => ({
      adoptHigherTerm(server, message, context) {
        const isOverlooked = message.kind.endsWith('Reply') && message.term > server.currentTerm
        if (!isOverlooked) return correct.adoptHigherTerm(server, message, context)
        termsCompared(server, message, true, context)
        report.breaksLast(context)
      },
    }),
    amendFact: afterBug('SnapshotReplyIgnored', { laterTerm: true }),
  },
} satisfies Record<string, BugPatch>
