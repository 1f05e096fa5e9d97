// Extension: reads that a follower serves (Thesis §6.4). The follower asks the leader for a readIndex, which is the
// leader's commitIndex. It waits until it has applied its log that far, and then answers from its own state machine.

import type { LogIndex } from '../../base/ids.ts'
import { rejectClientRequest, sendReadIndexReply } from '../election/client-replies.ts'
import { listMembers } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import type { ClientRequest, ReadIndex, ReadIndexReply } from '../model/messages.ts'
import { currentConfiguration, type PendingFollowerRead, type Server } from '../model/server.ts'
import { sendReadResult } from './reads.ts'

/**
 * Handles a Get on a server that is not the leader (Thesis §6.4). Returns `false` if the client has to be
 * redirected instead: follower reads are off, the server is not a member, or it knows no leader to ask.
 *
 * A lost ReadIndex request is not resent. The client's own retry covers that.
 */
export function acceptFollowerRead(
  server: Server,
  { from: client, serial, firstOpen }: ClientRequest,
  key: string,
  context: RaftContext,
): boolean {
  const { settings, rules, out } = context
  const { id, leaderId: leader, currentTerm: term } = server
  if (settings.followerReads === 'off' || !isMember(server) || leader === null) return false
  // Keep the reads of other clients, and the other reads that this client still waits for. A retry has the same
  // serial number, so it replaces the earlier attempt.
  const keptReads = server.followerReads.filter(
    (read) => read.client !== client || (read.serial !== serial && read.serial >= firstOpen),
  )
  server.followerReads = [...keptReads, { client, serial, key, leader, index: null }]
  rules?.report('read.askLeader', true, { leaderId: leader })
  out.fact({ kind: 'ReadIndexRequested', server: id, rule: 'Thesis §6.4', client, key, leader })
  out.send({ kind: 'ReadIndex', from: id, to: leader, leader, term, client, serial, key })
  return true
}

/** Whether the server is a voter or a learner in its own configuration. */
export const isMember = (server: Server): boolean =>
  listMembers(currentConfiguration(server)).includes(server.id)

/**
 * Handles a follower's request for a readIndex. The leader confirms its leadership as for one of its own
 * reads, by lease if leases are on and otherwise by a round of heartbeats (Thesis §6.4).
 */
export function onReadIndex(server: Server, request: ReadIndex, context: RaftContext): void {
  const { from: follower, client, serial, key } = request
  const refusal =
    server.role !== 'leader' ? 'NotLeader' : request.term < server.currentTerm ? 'StaleTerm' : null
  if (refusal === null)
    return context.procedures.onReadRequest(server, { client, serial, key, follower }, context)
  context.out.fact({
    kind: 'ReadIndexRefused',
    server: server.id,
    rule: 'Thesis §6.4',
    follower,
    why: refusal,
  })
  // A reply without a readIndex is a refusal.
  sendReadIndexReply(server, follower, request, /* readIndex */ null, context)
}

/**
 * Records the readIndex of a waiting read, or fails the read if the leader refused. A readIndex stays valid even if its
 * leader has since been deposed: it covers only committed entries, including all those committed before the read.
 */
export function onReadIndexReply(server: Server, reply: ReadIndexReply, context: RaftContext): void {
  const { from: leader, client, serial, readIndex } = reply
  const { id, followerReads } = server
  const read = followerReads.find(
    (other) => other.client === client && other.serial === serial && other.leader === leader,
  )
  if (read === undefined || read.index !== null) {
    context.out.fact({ kind: 'ReadIndexReplyIgnored', server: id, rule: 'Thesis §6.4', leader })
    return
  }
  if (readIndex === null) failRead(server, read, context)
  else context.procedures.awaitReadIndex(server, read, readIndex, context)
}

/** Makes a read wait until the follower has applied the entry at its readIndex, `index`. */
export function awaitReadIndex(
  server: Server,
  read: PendingFollowerRead,
  index: LogIndex,
  context: RaftContext,
): void {
  const { id, lastApplied, followerReads } = server
  server.followerReads = followerReads.map((other) => (other === read ? { ...read, index } : other))
  if (index <= lastApplied) return
  const { client, key } = read
  context.rules?.report('read.followerAnswer', false, { readIndex: index, lastApplied })
  context.out.fact({
    kind: 'FollowerReadWaiting',
    server: id,
    rule: 'Thesis §6.4',
    client,
    key,
    index,
    lastApplied,
  })
}

/**
 * Answers the follower reads whose readIndex has been applied (Thesis §6.4), and fails those that still wait
 * for a server that this one no longer follows.
 */
export function answerFollowerReads(server: Server, context: RaftContext): void {
  const { lastApplied, leaderId } = server
  for (const read of server.followerReads) {
    const { index: readIndex, leader } = read
    if (readIndex === null) {
      if (leader !== leaderId) failRead(server, read, context)
    } else if (readIndex <= lastApplied) {
      removeRead(server, read)
      context.rules?.report('read.followerAnswer', true, { readIndex, lastApplied })
      sendReadResult(server, read, { kind: 'follower', leader, readIndex }, context)
    }
  }
}

/** Drops a read and tells the client to retry. The reply names a leader only if it is not the one that was asked. */
function failRead(server: Server, read: PendingFollowerRead, context: RaftContext): void {
  const { client, key, leader } = read
  removeRead(server, read)
  context.out.fact({
    kind: 'FollowerReadFailed',
    server: server.id,
    rule: 'Thesis §6.4',
    client,
    key,
    leader,
  })
  rejectClientRequest(server, read, server.leaderId === leader ? null : server.leaderId, context)
}

function removeRead(server: Server, read: PendingFollowerRead): void {
  server.followerReads = server.followerReads.filter((other) => other !== read)
}
