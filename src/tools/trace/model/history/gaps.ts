// Finds where a trace of a Raft cluster may have lost lines, so that the checker does not blame the program for what
// the trace leaves out. The evidence is a "proof of loss": a message that one server logs as received, but that its
// sender never logs as sent. A proof casts doubt on the sender's lines in the message's term. Many proofs cast doubt
// on every line of the run.

import { NO_PEER, type TraceEvent } from '../events/event.ts'
import type { TraceMessage } from '../events/parsed-line.ts'
import type { SendReceivePairing } from '../order/message-pairing.ts'

/** With this many proofs, lines are assumed to be lost throughout the run. */
const MIN_PROOFS_OF_LOSS = 3
/** A long run needs more proofs for that assumption: one for every this many distinct messages. */
const MESSAGES_PER_PROOF_OF_LOSS = 500

/** Returns a test for whether lines of an event's server may be missing directly before the event. */
export function createGapTest(
  events: readonly TraceEvent[],
  pairing: SendReceivePairing,
): (event: TraceEvent) => boolean {
  const proofs = findProofsOfLoss(events, pairing)
  const { identicalMessages } = pairing
  const distinctMessageCount = identicalMessages.length
  const isLossyThroughout =
    proofs.length >= Math.max(MIN_PROOFS_OF_LOSS, distinctMessageCount / MESSAGES_PER_PROOF_OF_LOSS)
  if (isLossyThroughout) return () => true
  if (proofs.length === 0) return ({ followsGap }) => followsGap

  const lossyTerms = new Set(proofs.map(({ peer, message }) => `${peer} ${message?.term}`))
  return ({ followsGap, node, before, after }) =>
    followsGap || lossyTerms.has(`${node} ${before.term}`) || lossyTerms.has(`${node} ${after.term}`)
}

/**
 * Returns the receipts of messages that no line sends. Each proves that the sender lost a line in the message's term,
 * provided that the sender logs such messages at all and that its lines had not ended by then.
 */
function findProofsOfLoss(
  events: readonly TraceEvent[],
  { identicalMessages }: SendReceivePairing,
): TraceEvent[] {
  const loggedSends = listLoggedSends(events)
  const lastLineTimes = new Map(events.map(({ node, at }) => [node, at]))
  const neverSent = identicalMessages.filter(({ sendEvents }) => sendEvents.length === 0)
  const firstReceipts = neverSent.map(({ receiveEvents }) => events[receiveEvents[0] as number] as TraceEvent)
  return firstReceipts.filter(({ peer, message, isLoggedBeforeHandling, at }) => {
    if (isLoggedBeforeHandling) return false
    // Only a recognized message that names a term counts as a proof.
    if (!message?.term || message.kind === 'Other') return false
    const wasSenderStillLogging = at <= (lastLineTimes.get(peer) ?? 0)
    return loggedSends.has(sendClassOf(peer, message)) && wasSenderStillLogging
  })
}

/**
 * Returns the classes of messages (see `sendClassOf`) whose sending the trace shows. The set is empty if some reply
 * names no recipient, since sends then cannot be paired with receipts.
 */
function listLoggedSends(events: readonly TraceEvent[]): Set<string> {
  const classes = new Set<string>()
  const repliesToUnknownPeer = events.some(({ peer, reply }) => reply !== null && peer === NO_PEER)
  if (repliesToUnknownPeer) return classes
  for (const { kind, node, message, reply } of events) {
    const sent = kind === 'send' ? message : reply
    if (sent !== null) classes.add(sendClassOf(node, sent))
  }
  return classes
}

/**
 * Returns a key that is the same for all of one sender's messages of one kind. Heartbeats are a class of their own,
 * since a program may log only the requests that carry entries.
 */
function sendClassOf(sender: number, message: TraceMessage): string {
  const isHeartbeat = message.kind === 'AppendEntries' && message.entries?.length === 0
  return `${sender} ${message.kind} ${isHeartbeat}`
}
