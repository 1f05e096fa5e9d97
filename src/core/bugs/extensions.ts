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

  reuseHeartbeatRound: {
    section: 'Thesis §6.4',
    rules: ['read.start'],
    violates: ['Linearizability'],
    needs: 'reads',
    override: (correct, report) => ({
      confirmLeadership(server, read, context) {
        const { reads, heartbeatInterval } = context.settings
        const isAlone = hasQuorum(currentConfiguration(server), (id) => id === server.id)
        if (reads === 'lease' || isAlone || !hasMajorityReplied(server, heartbeatInterval, context))
          return correct.confirmLeadership(server, read, context)
        context.rules?.report('read.start', true, { readIndex: server.commitIndex })
        report.breaksLast(context)
        answerRead(server, read, unsafely({ kind: 'local' }), context)
      },
    }),
    amendFact: afterBug('ReadIndexGranted', { unconfirmed: true }),
  },

  startLeaseOnReply: {
    section: 'Thesis §6.4.1',
    rules: ['read.lease'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      answerUnderLease(server, read, context) {
        if (correct.answerUnderLease(server, read, context)) return true
        if (
          server.isLeaseDisabled ||
          !hasMajorityReplied(server, context.settings.electionTimeoutMin, context)
        )
          return false
        report.breaksLast(context)
        answerRead(server, read, unsafely({ kind: 'local' }), context)
        return true
      },
    }),
    amendFact: afterBug('ReadIndexGranted', { unconfirmed: true }),
  },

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
        sendReadResult(server, read, unsafely({ kind: 'early', readIndex }), context)
      },
    }),
  },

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
        server.heardAt = heardAt
      },
    }),
  },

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

  obeyStaleTimeoutNow: {
    section: 'Thesis §3.10',
    rules: ['transfer.elect'],
    violates: ['Linearizability'],
    needs: 'lease',
    override: (correct, report) => ({
      onTimeoutNow(server, message, context) {
        const { role, currentTerm } = server
        const canStand = role !== 'leader' && findReasonNotToStartElection(server) === null
        if (message.term >= currentTerm || !canStand) return correct.onTimeoutNow(server, message, context)
        context.rules?.report('transfer.elect', true, { term: message.term, currentTerm, refusal: null })
        report.breaksLast(context)
        startElection(server, 'Transfer', context)
      },
    }),
    amendFact: afterBug('BecameCandidate', { why: 'StaleTransfer' }),
  },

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

/** Passes a method that correct Raft lacks to the core, which only copies it into the read's fact. */
export function unsafely(method: UnsafeReadMethod): ReadMethod {
  return method as never
}

/** Whether the replies of a majority have arrived within the last `duration`, whenever they were sent. */
function hasMajorityReplied(server: Server, duration: Micros, { now }: RaftContext): boolean {
  const hasReplied = (id: ServerId): boolean => {
    const peer = findPeer(server, id)
    // `heardAt` is initialized when a peer joins, so it alone does not show a reply.
    return peer !== undefined && peer.ackedRpc > 0 && now - peer.heardAt < duration
  }
  return hasQuorum(currentConfiguration(server), (id) => id === server.id || hasReplied(id))
}
