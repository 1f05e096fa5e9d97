// Retries are not recorded, because those to a crashed server never end. This file finds the exception: the one
// that makes up for a message that an intervention dropped.

import type { ServerId } from '../../base/ids.ts'
import { PRE_VOTE_RULE } from '../../raft/model/election-facts.ts'
import type { MessageKind } from '../../raft/model/messages.ts'
import type { Fact } from '../model/facts.ts'
import type { World } from '../world.ts'
import type { MessageRecord } from './records.ts'

/** The messages that a fact reports to have been sent again. */
interface Retry {
  readonly kind: MessageKind
  readonly to: readonly ServerId[]
}

/** Adds `afterDrop` to a fact of the world's current event if it applies. Otherwise returns the same object. */
export function noteRetryAfterDrop(fact: Fact, messages: readonly MessageRecord[], world: World): Fact {
  const retry = findRetry(fact)
  if (retry === null || !('rule' in fact)) return fact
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
      return fact.behind.length > 0 ? { kind: 'AppendEntries', to: fact.behind } : null
    default:
      return null
  }
}

/** Whether the previous message of this kind on the link was dropped, or a reply since. Empty heartbeats need no retry. */
function wasLastAttemptDropped(
  { kind, from, to, event }: Pick<MessageRecord, 'kind' | 'from' | 'to' | 'event'>,
  messages: readonly MessageRecord[],
): boolean {
  let wasReplyDropped = false
  for (let i = messages.length - 1; i >= 0; i--) {
    const earlier = messages[i] as MessageRecord
    const wasDropped = earlier.lost === 'Dropped' && !earlier.routine
    if (wasDropped && earlier.from === to && earlier.to === from && earlier.kind === `${kind}Reply`)
      wasReplyDropped = true
    if (earlier.event === event || earlier.from !== from || earlier.to !== to) continue
    if (earlier.kind === kind) return wasDropped || (wasReplyDropped && !earlier.routine)
    // What the server sent before its latest election belongs to another term.
    if (earlier.kind === 'RequestVote') return false
  }
  return false
}
