// Recognizes a retry that makes up for a message that the user or a script has dropped, so that the event log can show
// how Raft recovers. Other retries are not recorded, because a server retries to a crashed peer forever.

import type { ServerId } from '../../base/ids.ts'
import { PRE_VOTE_RULE } from '../../raft/model/election-facts.ts'
import type { MessageKind } from '../../raft/model/messages.ts'
import type { Fact } from '../model/facts.ts'
import type { World } from '../world.ts'
import type { MessageRecord } from './records.ts'

/** A message that a server has sent again, to one or more recipients. */
interface Retry {
  readonly kind: MessageKind
  readonly to: readonly ServerId[]
}

/**
 * Takes a fact (a report of what happened) from the world's current event. If it reports a retry, returns it with
 * `afterDrop`: the recipients whose previous attempt was dropped. Returns the same object if there are none.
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

function findRetry(fact: Fact): Retry | null {
  switch (fact.kind) {
    case 'VoteRetried':
      return { kind: fact.rule === PRE_VOTE_RULE ? 'PreVote' : 'RequestVote', to: [fact.to] }
    case 'VoteGranted':
      return fact.again ? { kind: 'RequestVoteReply', to: [fact.candidate] } : null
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
 * Whether the previous message of this kind from `from` to `to` was dropped, or a reply to that kind has been dropped
 * since. `event` is the event of the retry. Routine heartbeats and their replies do not count: they need no retry.
 */
function wasLastAttemptDropped(
  { kind, from, to, event }: Pick<MessageRecord, 'kind' | 'from' | 'to' | 'event'>,
  messages: readonly MessageRecord[],
): boolean {
  let wasReplyDropped = false
  for (let i = messages.length - 1; i >= 0; i--) {
    const earlier = messages[i] as MessageRecord
    const wasDropped = earlier.lost === 'Dropped' && !earlier.routine
    const isOnReturnLink = earlier.from === to && earlier.to === from
    if (wasDropped && isOnReturnLink && earlier.kind === `${kind}Reply`) wasReplyDropped = true
    const isOnSameLink = earlier.from === from && earlier.to === to
    if (!isOnSameLink || earlier.event === event) continue
    if (earlier.kind === kind) return wasDropped || (wasReplyDropped && !earlier.routine)
    // Stop at the sender's latest election, because what it sent before that belongs to another term.
    if (earlier.kind === 'RequestVote') return false
  }
  return false
}
