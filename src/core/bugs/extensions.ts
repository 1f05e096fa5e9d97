import type { Micros, ServerId } from '../base/ids.ts'
import { answerRead, sendReadResult } from '../raft/clients/reads.ts'
import { scheduleQuorumCheck } from '../raft/election/check-quorum.ts'
import { startElection } from '../raft/election/election.ts'
import { findReasonNotToStartElection } from '../raft/election/election-timer.ts'
import type { ReadMethod } from '../raft/model/client-facts.ts'
import { hasQuorum } from '../raft/model/configuration.ts'
import type { RaftContext } from '../raft/model/effects.ts'
import { currentConfiguration, findPeer, type Server } from '../raft/model/server.ts'
import { afterBug, type UnsafeReadMethod } from './amended-facts.ts'
import { type BugPatch, clearVote, SECOND_VOTE } from './patch.ts'

/** Bugs with reads (Thesis §6.4), CheckQuorum (Thesis §6.2) and leadership transfer (Thesis §3.10). */
export const EXTENSION_BUGS = {
  // A new leader serves reads before it has committed an entry of its own term, so its commitIndex may be behind.
  readBeforeOwnEntry: {
    section: 'Thesis §6.4',
    rules: ['read.ownEntry'],
    violates: ['Linearizability'],
    needs: 'reads',
    override: (correct, report) => ({
      mustHoldRead(server, context) {
        if (correct.mustHoldRead(server, context)) report.breaksLast(context)
        return false
      },
    }),
  },

  // A leader confirms a read with heartbeat replies that arrived before the read did, instead of asking again.
  reuseHeartbeatRound: {
    section: 'Thesis §6.4',
    rules: ['read.start'],
    violates: ['Linearizability'],
    needs: 'reads',
    override: (correct, report) => ({
      confirmLeadership(server, read, context) {
        const { reads, heartbeatInterval } = context.settings
        const isMajorityByItself = hasQuorum(currentConfiguration(server), (id) => id === server.id)
        const reusesReplies =
          reads !== 'lease' && !isMajorityByItself && hasMajorityReplied(server, heartbeatInterval, context)
        if (!reusesReplies) return correct.confirmLeadership(server, read, context)
        context.rules?.report('read.start', true, { readIndex: server.commitIndex })
        report.breaksLast(context)
        answerRead(server, read, asReadMethod({ kind: 'local' }), context)
      },
    }),
    amendFact: afterBug('ReadIndexGranted', { unconfirmed: true }),
  },

  // A leader counts its lease from when the replies arrived, instead of from when it sent the requests.
  startLeaseOnReply: {
    section: 'Thesis §6.4.1',
    rules: ['read.lease'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      answerUnderLease(server, read, context) {
        if (correct.answerUnderLease(server, read, context)) return true
        if (server.isLeaseDisabled) return false
        if (!hasMajorityReplied(server, context.settings.electionTimeoutMin, context)) return false
        report.breaksLast(context)
        answerRead(server, read, asReadMethod({ kind: 'local' }), context)
        return true
      },
    }),
    amendFact: afterBug('ReadIndexGranted', { unconfirmed: true }),
  },

  // A follower answers a read as soon as it learns the readIndex, without waiting until it has applied that entry.
  readBeforeApplying: {
    section: 'Thesis §6.4',
    rules: ['read.followerAnswer'],
    violates: ['Linearizability'],
    needs: 'followerReads',
    override: (correct, report) => ({
      awaitReadIndex(server, read, readIndex, context) {
        const { lastApplied } = server
        if (readIndex <= lastApplied) return correct.awaitReadIndex(server, read, readIndex, context)
        context.rules?.report('read.followerAnswer', true, { readIndex, lastApplied })
        report.breaksLast(context)
        server.followerReads = server.followerReads.filter((other) => other !== read)
        sendReadResult(server, read, asReadMethod({ kind: 'early', readIndex }), context)
      },
    }),
  },

  // A restarted server does not assume that it has just heard from a leader, so it may vote during that leader's lease.
  forgetLeaseOnRestart: {
    section: 'Thesis §6.4.1',
    rules: ['server.restart'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      onRestart(server, context) {
        const { heardAt } = server
        correct.onRestart(server, context)
        if (context.settings.reads === 'lease') report.breaksLast(context)
        // With leases, the correct restart sets `heardAt` (the last contact with a leader) to now. Undo that.
        server.heardAt = heardAt
      },
    }),
  },

  // A leader that has lost contact with a majority does not step down.
  leadWithoutQuorum: {
    section: 'Thesis §6.2',
    rules: ['checkQuorum.stepDown'],
    override: (_, report) => ({
      stepDownWithoutQuorum(server, context) {
        report.breaksLast(context)
        scheduleQuorumCheck(server, context)
      },
    }),
  },

  // A leader that steps down for lack of a quorum clears votedFor, although the term has not changed.
  clearVoteOnLostQuorum: {
    section: 'Thesis §6.2',
    rules: ['checkQuorum.stepDown'],
    violates: SECOND_VOTE,
    override: (correct, report) => ({
      stepDownWithoutQuorum(server, context) {
        if (server.votedFor !== null) {
          report.breaksLast(context)
          clearVote(server, context)
        }
        correct.stepDownWithoutQuorum(server, context)
      },
    }),
  },

  // A server considers a vote request even though it has recently heard from a leader, whose lease may be valid.
  voteDespiteLeader: {
    section: 'Thesis §4.2.3',
    rules: ['checkQuorum.disregard'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      shouldDisregardVoteRequest(server, request, context) {
        if (correct.shouldDisregardVoteRequest(server, request, context)) report.breaksLast(context)
        return false
      },
    }),
  },

  // A leader goes on serving reads under its lease after it has begun to transfer its leadership.
  keepLeaseDuringTransfer: {
    section: 'Thesis §6.4.1',
    rules: ['transfer.start'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      giveUpLease(server, context) {
        if (context.settings.reads === 'lease' && !server.isLeaseDisabled) report.breaksLast(context)
        else correct.giveUpLease(server, context)
      },
    }),
  },

  // A server starts an election on a TimeoutNow from an earlier term.
  obeyStaleTimeoutNow: {
    section: 'Thesis §3.10',
    rules: ['transfer.elect'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      onTimeoutNow(server, message, context) {
        const { role, currentTerm } = server
        const canStartElection = role !== 'leader' && findReasonNotToStartElection(server) === null
        if (message.term >= currentTerm || !canStartElection)
          return correct.onTimeoutNow(server, message, context)
        context.rules?.report('transfer.elect', true, { term: message.term, currentTerm, refusal: null })
        report.breaksLast(context)
        startElection(server, 'Transfer', context)
      },
    }),
    amendFact: afterBug('BecameCandidate', { why: 'StaleTransfer' }),
  },

  // A leader never gives up on a leadership transfer that does not complete.
  neverAbortTransfer: {
    section: 'Thesis §3.10',
    rules: ['transfer.abort'],
    override: (_, report) => ({
      abandonLeadershipTransfer(server, context) {
        const { transfer } = server
        if (transfer === null) return
        context.rules?.report('transfer.abort', true, { target: transfer.to })
        report.breaksLast(context)
        // The timer keeps firing, so that the transfer ends once the bug is turned off.
        server.transfer = { ...transfer, due: (context.now + context.settings.electionTimeoutMax) as Micros }
      },
    }),
  },
} satisfies Record<string, BugPatch>

/**
 * Casts an unsafe way of serving a read to the core's type, which lists only the safe ones. The cast is harmless,
 * because the core only copies the value into the fact that records the read.
 */
export function asReadMethod(method: UnsafeReadMethod): ReadMethod {
  return method as never
}

/** Whether replies from a majority have arrived within the last `duration`, no matter when their requests were sent. */
function hasMajorityReplied(server: Server, duration: Micros, { now }: RaftContext): boolean {
  const hasReplied = (id: ServerId): boolean => {
    const peer = findPeer(server, id)
    // `heardAt` is initialized when a peer joins, so also check that the peer has answered an RPC in this term.
    return peer !== undefined && peer.ackedRpc > 0 && now - peer.heardAt < duration
  }
  return hasQuorum(currentConfiguration(server), (id) => id === server.id || hasReplied(id))
}
