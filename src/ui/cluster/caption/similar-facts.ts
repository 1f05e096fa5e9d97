import { dequal } from 'dequal'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'

/** Whether two records can share a sentence, such as two votes for the same candidate. */
export function canShareSentence(a: FactRecord, b: FactRecord): boolean {
  if (a === b) return true
  const key = a.fact.kind === b.fact.kind ? getGroupingKey(a.fact) : null
  return key !== null && dequal(key, getGroupingKey(b.fact))
}

/** Returns what facts of one kind must have in common to share a sentence, or `null` if this one stands alone. */
function getGroupingKey(fact: Fact): readonly unknown[] | null {
  if ('afterDrop' in fact) return ['afterDrop', fact.kind === 'VoteGranted' ? fact.candidate : fact.server]
  switch (fact.kind) {
    case 'BecameCandidate':
    case 'PreVoteStarted':
    case 'VoteSplit':
      return [fact.term]
    case 'VoteGranted':
      return fact.broke?.length || fact.mayHaveVoted ? null : [fact.candidate, fact.term]
    case 'VoteRefused':
      return [fact.candidate, fact.term, fact.why.kind]
    case 'AppendRefused':
      return fact.why.kind === 'StaleTerm' || fact.staleMatchIndex !== undefined ? null : [fact.leader]
    case 'EntriesErased':
      return fact.theirs === null ? null : [fact.leader]
    case 'EntriesAppended':
      return isCatchUp(fact) ? [fact.leader] : null
    case 'TermAdopted':
      return fact.role === 'candidate' ? [fact.term] : null
    case 'YieldedToLeader':
      return [fact.leader, fact.term, fact.rule]
    case 'MessageLost':
      return fact.why === 'Dropped' ? [] : null
    default:
      return getCommandGroupingKey(fact)
  }
}

/** The user's commands share a sentence at each stage. Those of a steady workload would keep changing it. */
function getCommandGroupingKey(fact: Fact): readonly unknown[] | null {
  if (fact.kind === 'Committed') return fact.commands && isPlainCommit(fact) ? [fact.server] : null
  if (!('command' in fact && fact.client === MANUAL_CLIENT_ID && isKeyValueCommand(fact.command))) return null
  switch (fact.kind) {
    case 'ClientSent':
      return fact.attempt === 1 ? [fact.server] : null
    case 'CommandAppended':
      return [fact.server]
    case 'ClientAnswered':
      return fact.result.kind === 'Done' ? [] : null
    case 'ClientGaveUp':
      return []
    case 'CommandLost':
      return fact.hasOtherAttempt ? null : []
    default:
      return null
  }
}

/** Whether a leader's commit is real, as opposed to the result of a wrong count or an edit. */
export const isPlainCommit = ({ lostBy, afterEdit, logsDiffer }: FactOfKind<'Committed'>): boolean =>
  lostBy === undefined && !afterEdit && !logsDiffer

/** Whether a follower has received the last of the entries that it had missed. */
export const isCatchUp = (fact: Fact): boolean =>
  fact.kind === 'EntriesAppended' && fact.catchUp === 'complete'
