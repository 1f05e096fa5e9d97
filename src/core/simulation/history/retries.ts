import type { ServerId } from '../../base/ids.ts'
import { PRE_VOTE_RULE } from '../../raft/model/election-facts.ts'
import type { MessageKind } from '../../raft/model/messages.ts'
import type { Fact, FactOfKind } from '../model/facts.ts'
import type { World } from '../world.ts'
import type { MessageRecord } from './records.ts'

/** A message that a server has sent again, to one or more recipients. */
interface Retry {
  readonly kind: MessageKind
  readonly to: readonly ServerId[]
}

/**
 * Marks a fact that reports a retry after a drop by the user or a script, so that the event log can show how Raft
 * recovers. The returned copy lists in `afterDrop` the recipients whose previous attempt was dropped. Any other fact is
 * returned unchanged. Other retries are not recorded, because a server retries to a crashed peer forever.
 * @param messages The messages recorded so far, in sending order.
 */
export function noteRetryAfterDrop(fact: Fact, messages: readonly MessageRecord[], world: World): Fact {
  const retry = findRetry(fact)
  // The test for `rule` narrows the type to the facts that servers report.
  if (retry === null || !('rule' in fact)) return fact
  // Leave out recipients that are down, and those whose message is still waiting for the sender's disk.
  const afterDrop = retry.to.filter(
    (to) =>
      world.hostOf(to)?.up &&
      !fact.heldFor?.includes(to) &&
      wasLastAttemptDropped({ kind: retry.kind, from: fact.server, to, event: world.event }, messages),
  )
  return afterDrop.length === 0 ? fact : { ...fact, afterDrop }
}

/**
 * A leader keeps sending its snapshot to a follower that is out of reach. For the viewer, the transfer begins with the
 * first attempt that can arrive, so this gives that attempt the reason of the original.
 */
export function noteStartOfTransfer(
  fact: FactOfKind<'SnapshotSent'>,
  messages: readonly MessageRecord[],
  world: World,
): Fact {
  const canArrive = world.hostOf(fact.to)?.up && !world.network.isCut(fact.server, fact.to)
  if (fact.why !== 'Unanswered' || fact.offset > 0 || !canArrive) return fact
  const loss = messages.findLast(({ kind, to }) => kind === 'InstallSnapshot' && to === fact.to)?.lossReason
  return loss === 'ServerDown' || loss === 'Cut'
    ? noteOutdatedSnapshot({ ...fact, why: 'TooFarBehind' }, world)
    : fact
}

/** Marks a snapshot that is no longer its leader's latest. A leader finishes a transfer with the one that it began with. */
export function noteOutdatedSnapshot(
  fact: FactOfKind<'SnapshotSent' | 'SnapshotInstalled'>,
  world: World,
): Fact {
  const latest = world.hostOf(fact.kind === 'SnapshotSent' ? fact.server : fact.leader)?.server.snapshot
  return latest && latest.lastIncludedIndex > fact.lastIncludedIndex ? { ...fact, isOutdated: true } : fact
}

function findRetry(fact: Fact): Retry | null {
  switch (fact.kind) {
    case 'VoteRetried':
      return { kind: fact.rule === PRE_VOTE_RULE ? 'PreVote' : 'RequestVote', to: [fact.to] }
    case 'VoteGranted':
      // The voter has been asked again by the candidate that it voted for, so it resends its reply.
      return fact.isRepeat ? { kind: 'RequestVoteReply', to: [fact.candidate] } : null
    case 'EntriesSent':
      return fact.why === 'Unanswered' ? { kind: 'AppendEntries', to: [fact.to] } : null
    case 'HeartbeatsSent':
      // A heartbeat to a follower that is behind carries the entries that the follower has not acknowledged.
      return fact.behind.length > 0 ? { kind: 'AppendEntries', to: fact.behind } : null
    default:
      return null
  }
}

/**
 * Whether the previous attempt failed because either the message or its reply was dropped. The first argument
 * describes the retry. Routine heartbeats and their replies do not count, because they need no retry.
 */
function wasLastAttemptDropped(
  { kind, from, to, event }: Pick<MessageRecord, 'kind' | 'from' | 'to' | 'event'>,
  messages: readonly MessageRecord[],
): boolean {
  // Search backward for the previous attempt. Its reply was sent later, so the search passes the reply first.
  let wasReplyDropped = false
  for (let i = messages.length - 1; i >= 0; i--) {
    const earlier = messages[i] as MessageRecord
    const wasDropped = earlier.lossReason === 'Dropped'
    const isOnReturnLink = earlier.from === to && earlier.to === from
    if (wasDropped && !earlier.routine && isOnReturnLink && earlier.kind === `${kind}Reply`)
      wasReplyDropped = true
    const isOnSameLink = earlier.from === from && earlier.to === to
    const isFromRetryEvent = earlier.event === event
    if (!isOnSameLink || isFromRetryEvent) continue
    const isPreviousAttempt = earlier.kind === kind
    if (isPreviousAttempt) return !earlier.routine && (wasDropped || wasReplyDropped)
    // Stop at the sender's latest election, because what it sent before that belongs to another term.
    if (earlier.kind === 'RequestVote') return false
  }
  return false
}
