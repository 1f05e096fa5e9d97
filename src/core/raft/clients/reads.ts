// Extension: reads that bypass the log (§8, Thesis §6.4). With the ReadIndex method, the leader:
// 1. waits until it has committed an entry in its term;
// 2. records its commitIndex as the read's readIndex;
// 3. confirms with a round of heartbeats that it is still the leader, and then answers.
// With a lease, it skips the heartbeats for as long as no other leader can have been elected (Thesis §6.4.1).

import type { Micros, ServerId } from '../../base/ids.ts'
import { sendReadIndexReply } from '../election/client-replies.ts'
import type { ReadMethod } from '../model/client-facts.ts'
import { listVoters } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import { highestOnMajority } from '../model/majority.ts'
import {
  currentConfiguration,
  findPeer,
  type PendingRead,
  queueAppendEntries,
  type Server,
} from '../model/server.ts'
import { hasCommittedInCurrentTerm } from '../replication/commit.ts'
import * as report from '../reports/commitment.ts'

/** Handles a Get on the leader. If `request` names a follower, that follower gets the readIndex instead. */
export function onReadRequest(
  server: Server,
  request: Omit<PendingRead, 'index' | 'afterRpcId'>,
  context: RaftContext,
): void {
  const { procedures, settings, out } = context
  const { id, currentTerm: term } = server
  const { client, serial, key, follower } = request
  // The readIndex stays `null` until step 2. In step 3, only replies to RPCs with IDs above `afterRpcId`
  // count.
  const read: PendingRead = { ...request, index: null, afterRpcId: server.lastRpcId }
  // A retried Get replaces the earlier attempt, because the client needs only one answer.
  server.reads = server.reads.filter(
    (other) => other.client !== client || other.serial !== serial || other.follower !== follower,
  )
  if (procedures.mustHoldRead(server, context)) {
    server.reads = [...server.reads, read]
    out.fact({ kind: 'ReadHeld', server: id, rule: 'Thesis §6.4', client, key, term })
    return
  }
  if (settings.reads === 'lease') {
    if (procedures.answerUnderLease(server, read, context)) return
    out.fact({ kind: 'LeaseOver', server: id, rule: 'Thesis §6.4.1', client, key })
  }
  procedures.confirmLeadership(server, read, context)
}

/** Whether the leader has yet to commit an entry in its term, and so may not know all that is committed (step 1). */
export function mustHoldRead(server: Server, context: RaftContext): boolean {
  const mustWait = !hasCommittedInCurrentTerm(server)
  report.ownEntryChecked(server, 'read.ownEntry', mustWait, context)
  return mustWait
}

/** Answers a read at once if the leader's lease is valid (Thesis §6.4.1). Returns whether it did. */
export function answerUnderLease(server: Server, read: PendingRead, context: RaftContext): boolean {
  const remaining = Math.max(0, leaseExpiryTime(server, context) - context.now) as Micros
  context.rules?.report('read.lease', remaining > 0, { remaining })
  if (remaining > 0) answerRead(server, read, { kind: 'lease', left: remaining }, context)
  return remaining > 0
}

/** Makes a read wait for a new round of heartbeats. */
export function confirmLeadership(server: Server, read: PendingRead, context: RaftContext): void {
  server.reads = [...server.reads, startRead(server, read, context)]
}

/**
 * Starts a read: records commitIndex as its readIndex and queues heartbeats to confirm leadership (Thesis
 * §6.4, steps 2 and 3). Returns the updated read.
 */
function startRead(server: Server, read: PendingRead, { out, rules }: RaftContext): PendingRead {
  const { commitIndex: index, lastRpcId: after } = server
  const { client, key, follower } = read
  // During joint consensus, the fact notes that a majority of both the old and the new voters must confirm (§6).
  const isJoint = currentConfiguration(server).next !== null
  const details = {
    ...(isJoint && { askedOf: 'Majorities' as const }),
    ...(follower !== undefined && { follower }),
  }
  rules?.report('read.start', true, { readIndex: index })
  out.fact({ kind: 'ReadStarted', server: server.id, rule: 'Thesis §6.4', client, key, index, ...details })
  queueAppendEntries(server.peers, 'Heartbeat')
  return { ...read, index, afterRpcId: after }
}

/**
 * Answers each waiting read once a majority has confirmed that this server is still the leader (Thesis §6.4).
 * Also starts the reads that had to wait for the leader's first commit in its term.
 */
export function answerPendingReads(server: Server, context: RaftContext): void {
  if (server.reads.length === 0) return
  if (server.reads.some(({ index }) => index === null) && hasCommittedInCurrentTerm(server))
    server.reads = server.reads.map((read) => (read.index === null ? startRead(server, read, context) : read))
  for (const read of server.reads) {
    if (read.index === null) continue
    // A voter confirms the leadership by answering an RPC that was sent after the read started.
    const agrees = (_: Server, id: ServerId) =>
      id === server.id || (findPeer(server, id)?.ackedRpc ?? 0) > read.afterRpcId
    if (!context.procedures.hasMajority(server, agrees, 'read.confirm', context)) continue
    server.reads = server.reads.filter((other) => other !== read)
    const confirmingVoters = listVoters(currentConfiguration(server)).filter(
      (id) => id !== server.id && agrees(server, id),
    )
    answerRead(server, read, { kind: 'readIndex', heard: confirmingVoters }, context)
  }
}

/**
 * Completes a read on the leader, by answering the client or by sending the readIndex to the follower that
 * asked for it. Under a lease, the readIndex is the current commitIndex.
 */
export function answerRead(
  server: Server,
  read: PendingRead,
  method: ReadMethod,
  context: RaftContext,
): void {
  const { follower } = read
  if (follower === undefined) return sendReadResult(server, read, method, context)
  const index = read.index ?? server.commitIndex
  const byLease = method.kind === 'lease'
  const rule = byLease ? 'Thesis §6.4.1' : 'Thesis §6.4'
  const confirmed = method.kind === 'readIndex' ? { heard: method.heard } : {}
  context.out.fact({
    kind: 'ReadIndexGranted',
    server: server.id,
    rule,
    follower,
    index,
    byLease,
    ...confirmed,
  })
  sendReadIndexReply(server, follower, read, index, context)
}

/** Sends the client the key's current value in this server's state machine. */
export function sendReadResult(
  server: Server,
  { client, serial, key }: Pick<PendingRead, 'client' | 'serial' | 'key'>,
  method: ReadMethod,
  { out }: RaftContext,
): void {
  const { id, leaderId: leader, lastApplied: index } = server
  const value = server.store.get(key) ?? null
  const rule = method.kind === 'lease' ? 'Thesis §6.4.1' : 'Thesis §6.4'
  out.fact({ kind: 'ReadAnswered', server: id, rule, client, key, value, index, method })
  const result = { kind: 'Found', value } as const
  out.send({ kind: 'ClientReply', from: id, to: client, leader, serial, result, upTo: index })
}

/**
 * Returns when the leader's read lease expires, on its local clock (Thesis §6.4.1). A lease starts when the leader
 * sends heartbeats that a majority acknowledges, and lasts for the minimum election timeout. Unlike in the thesis, it
 * is not shortened to allow for clock drift.
 */
export function leaseExpiryTime(
  server: Server,
  context: Pick<RaftContext, 'now' | 'settings' | 'procedures'>,
): Micros {
  const { now, settings } = context
  if (server.isLeaseDisabled) return now
  const sentAt = (_: Server, id: ServerId) =>
    id === server.id ? now : (findPeer(server, id)?.ackedSentAt ?? 0)
  const leaseStart = highestOnMajority(server, sentAt, context)
  // A start of 0 or `NOT_SENT` means that no majority has acknowledged a heartbeat, so there is no lease.
  return leaseStart > 0 ? ((leaseStart + settings.electionTimeoutMin) as Micros) : now
}

/** Discards the read lease after a settings change. Only replies to new RPCs can establish another (Thesis §6.4.1). */
export function invalidateLease(server: Server, { now }: RaftContext): void {
  // A lease is safe only while the other servers refuse to vote. To be on the safe side after the change, a
  // non-leader acts as if it had just heard from a leader, which makes it refuse for the length of a lease.
  if (server.role !== 'leader') server.heardAt = now
  for (const peer of server.peers) {
    peer.ackedSentAt = NOT_SENT
    peer.inFlight = peer.inFlight.map((sent) => ({ ...sent, sentAt: NOT_SENT }))
  }
}
/** Replaces the send time of an RPC whose reply must not establish a lease. */
const NOT_SENT = -1 as Micros
