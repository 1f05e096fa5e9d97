import { dequal } from 'dequal'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'

/** A key that is the same for all the facts of a kind, so that they all share a sentence. */
const SHARED_BY_ALL: readonly unknown[] = []

/**
 * Whether two records can share a sentence, such as two votes for the same candidate. They must have the same kind and
 * equal grouping keys.
 */
export function canShareSentence(a: FactRecord, b: FactRecord): boolean {
  if (a === b) return true
  const key = a.fact.kind === b.fact.kind ? getGroupingKey(a.fact) : null
  return key !== null && dequal(key, getGroupingKey(b.fact))
}

/**
 * Returns the values that facts of one kind must have in common to share a sentence. Returns `null` if this
 * fact needs its own sentence, usually because it is a special case.
 */
function getGroupingKey(fact: Fact): readonly unknown[] | null {
  // A retry or a repeated vote can make up for a dropped message. Such votes are grouped by their candidate, and such
  // retries by the server that retries.
  if ('afterDrop' in fact) return ['afterDrop', fact.kind === 'VoteGranted' ? fact.candidate : fact.server]
  switch (fact.kind) {
    case 'BecameCandidate':
    case 'PreVoteStarted':
    case 'VoteSplit':
      return [fact.term]
    case 'VoteGranted':
      // A vote that broke a rule, or that may be the server's second in this term, stands alone.
      return fact.bugs?.length || fact.mayHaveVoted ? null : [fact.candidate, fact.term]
    case 'PreVoteGranted':
      return [fact.candidate, fact.term]
    case 'PreVoteRefused':
    case 'VoteRefused':
      return [fact.candidate, fact.term, fact.why.kind]
    case 'AppendRefused':
      return fact.why.kind === 'StaleTerm' || fact.staleMatchIndex !== undefined ? null : [fact.leader]
    case 'EntriesErased':
      return fact.leaderTerm === null ? null : [fact.leader]
    case 'EntriesAppended':
      return isCatchUp(fact) ? [fact.leader] : null
    case 'TermAdopted':
      // `role` is the server's role before it adopted the term. Only former candidates share a sentence.
      return fact.role === 'candidate' ? [fact.term] : null
    case 'YieldedToLeader':
      return [fact.leader, fact.term, fact.rule]
    case 'EditedTimerReset':
      return [fact.leader]
    case 'MessageLost':
      return fact.why === 'Dropped' ? SHARED_BY_ALL : null
    default:
      return getCommandGroupingKey(fact)
  }
}

/**
 * The grouping key for facts about commands. Commands that the user sent by hand share a sentence as they are
 * sent, appended, committed and answered. Those of the automatic workload do not, because they would keep
 * changing the sentence.
 */
function getCommandGroupingKey(fact: Fact): readonly unknown[] | null {
  if (fact.kind === 'Committed') return fact.commands && isPlainCommit(fact) ? [fact.server] : null
  const isUserCommand =
    'command' in fact && fact.client === MANUAL_CLIENT_ID && isKeyValueCommand(fact.command)
  if (!isUserCommand) return null
  switch (fact.kind) {
    case 'ClientSent':
      return fact.attempt === 1 ? [fact.server] : null
    case 'CommandAppended':
      return [fact.server]
    case 'RequestLost':
      return [fact.server, fact.why]
    case 'ClientAnswered':
      return fact.result.kind === 'Done' ? SHARED_BY_ALL : null
    case 'ClientGaveUp':
      return fact.wasRetried ? null : SHARED_BY_ALL
    case 'CommandLost':
      return fact.hasOtherAttempt ? null : SHARED_BY_ALL
    default:
      return null
  }
}

/**
 * Whether a commit is an ordinary one: no server that was counted has lost the entry, and neither an unsafe
 * edit nor differing logs put it in doubt.
 */
export const isPlainCommit = ({ lostBy, afterEdit, logsDiffer }: FactOfKind<'Committed'>): boolean =>
  lostBy === undefined && !afterEdit && !logsDiffer

/** Whether a follower has received the last of the entries that it had missed. */
export const isCatchUp = (fact: Fact): boolean =>
  fact.kind === 'EntriesAppended' && fact.catchUp === 'complete'
