// When the app emphasizes the rule of Raft that decided an event, it also highlights the state that the rule read or
// wrote. This file lists that state for each rule: log entries, and variables of Figure 2 such as commitIndex.
//
// Where a rule's `values` include `to`, it is a variable's new value, and the variable's own field has the old one.

import { isServer, type LogIndex, logIndex, type ServerId } from '#core/base/ids.ts'
import type { RuleEvaluation, RuleId } from '#core/raft/model/rules.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { LeaderVariableName, ServerVariableName } from '#core/simulation/history/variables.ts'
import { listHighlightedIndexes } from '../narration/fact-highlights.ts'
import type { DecidingRule } from './deciding-rule.ts'

/**
 * Returns the log entries that a rule compared or wrote. An entry may not exist on its server, as when a consistency
 * check fails because the follower's log is too short.
 */
export function listRuleEntries({ handled: { server, input }, evaluation }: DecidingRule): HighlightTarget[] {
  // The server that sent the input, as a list that is empty if the input came from a client or is not a message.
  const sender = input.kind === 'Message' && isServer(input.message.from) ? [input.message.from] : []
  const { rule, values, outcome } = evaluation
  switch (rule) {
    case 'appendEntries.prevLog':
      return highlightEntries([server, ...sender], values.prevLogIndex)
    case 'appendEntries.truncate':
      return values.erased === null ? [] : highlightEntries([server, ...sender], values.erased.first)
    case 'appendEntries.append':
      return values.appended === null
        ? []
        : highlightEntries([server], values.appended.first, values.appended.last)
    case 'appendEntries.commit':
      return highlightEntries([server], logIndex(values.commitIndex + 1), values.to)
    case 'requestVote.upToDate':
      return [
        ...highlightEntries([server], values.own.index),
        ...highlightEntries(sender, values.candidate.index),
      ]
    case 'server.apply':
      return highlightEntries([server], logIndex(values.lastApplied + 1), values.to)
    case 'leader.send':
      return highlightEntries([server], values.nextIndex, values.sentThrough)
    case 'leader.success':
      return outcome === 'none' ? [] : highlightEntries([server, values.peer], values.acknowledged)
    case 'leader.backUp':
      return highlightEntries([server, values.peer], values.rejectedIndex)
    case 'leader.commit':
      return values.index > values.commitIndex ? highlightEntries(values.holders, values.index) : []
    case 'batch.send':
      return highlightEntries([server], values.first, values.last)
    case 'read.ownEntry':
    case 'membership.ownEntry':
      return highlightEntries([server], values.commitIndex)
    default:
      return 'index' in values ? highlightEntries([server], values.index) : []
  }
}

/** Highlights the entries from `first` through `last` on each server. A long range is cut down to its end. */
const highlightEntries = (servers: readonly ServerId[], first: LogIndex, last = first): HighlightTarget[] =>
  servers.flatMap((server) =>
    listHighlightedIndexes(first, last).map((index): HighlightTarget => ({ kind: 'entry', server, index })),
  )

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
