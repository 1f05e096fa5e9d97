// The variables of Figure 2, such as commitIndex, that the debugger highlights along with the rule that decided an event.

import type { ServerId } from '#core/base/ids.ts'
import type { RuleEvaluation, RuleId } from '#core/raft/model/rules.ts'
import type { LeaderVariableName, ServerVariableName } from '#core/simulation/history/variables.ts'
import type { DecidingRule } from './deciding-rule.ts'

/** A variable of Figure 2 on `server`. For nextIndex and matchIndex, `peer` is the follower that it describes. */
export interface RuleVariable {
  readonly server: ServerId
  readonly name: ServerVariableName | LeaderVariableName
  readonly peer: ServerId | null
}

/** Returns the variables that a rule compared or wrote. */
export function listRuleVariables({
  handled: { server },
  evaluation: { rule, values, outcome },
}: DecidingRule): RuleVariable[] {
  // Nearly every message goes through this check, so it is worth highlighting only if the term was higher.
  if (rule === 'server.higherTerm' && outcome === 'none') return []
  const peers = listPeersInvolved(values)
  return (VARIABLES_BY_RULE[rule] ?? []).flatMap((name): RuleVariable[] =>
    name === 'nextIndex' || name === 'matchIndex'
      ? peers.filter((peer) => peer !== server).map((peer) => ({ server, name, peer }))
      : [{ server, name, peer: null }],
  )
}

/** Returns the servers whose nextIndex or matchIndex a rule used. `holders` are those that store an entry. */
function listPeersInvolved(values: RuleEvaluation['values']): readonly ServerId[] {
  if ('holders' in values) return values.holders
  if ('peer' in values) return [values.peer]
  if ('target' in values) return [values.target]
  return []
}

/** The variables that each rule compares or writes. A rule that is not listed highlights none. */
const VARIABLES_BY_RULE: Partial<Record<RuleId, readonly RuleVariable['name'][]>> = {
  'appendEntries.term': ['currentTerm'],
  'appendEntries.commit': ['commitIndex'],
  'requestVote.term': ['currentTerm'],
  'requestVote.votedFor': ['votedFor'],
  'requestVote.grant': ['votedFor'],
  'server.higherTerm': ['currentTerm', 'votedFor'],
  'server.apply': ['commitIndex', 'lastApplied'],
  'server.restart': ['currentTerm', 'votedFor'],
  'server.staleReply': ['currentTerm'],
  'candidate.start': ['currentTerm', 'votedFor'],
  'candidate.yield': ['currentTerm', 'votedFor'],
  'leader.append': ['currentTerm'],
  'leader.noOp': ['currentTerm'],
  'leader.send': ['nextIndex'],
  'leader.success': ['nextIndex', 'matchIndex'],
  'leader.backUp': ['nextIndex'],
  'leader.commit': ['commitIndex', 'matchIndex'],
  'leader.ownTerm': ['currentTerm', 'commitIndex'],
  'snapshot.take': ['lastApplied'],
  'snapshot.send': ['nextIndex'],
  'snapshot.resume': ['nextIndex', 'matchIndex'],
  'installSnapshot.term': ['currentTerm'],
  'installSnapshot.stale': ['commitIndex'],
  'installSnapshot.load': ['commitIndex', 'lastApplied'],
  'preVote.start': ['currentTerm'],
  'read.ownEntry': ['currentTerm', 'commitIndex'],
  'read.start': ['commitIndex'],
  'read.followerAnswer': ['lastApplied'],
  'membership.promoteLearner': ['commitIndex', 'matchIndex'],
  'membership.force': ['currentTerm'],
  'membership.oneChange': ['commitIndex'],
  'membership.ownEntry': ['currentTerm', 'commitIndex'],
  'membership.leaveJoint': ['commitIndex'],
  'membership.stepDown': ['commitIndex'],
  'transfer.timeoutNow': ['matchIndex'],
  'transfer.elect': ['currentTerm'],
}
