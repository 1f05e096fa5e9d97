import { isServer, type LogIndex, logIndex, type ServerId } from '#core/base/ids.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { LeaderVariableName, ServerVariableName } from '#core/simulation/history/variables.ts'
import { listHighlightedIndexes } from '../narration/fact-highlights.ts'
import type { DecidingRule } from './deciding-rule.ts'

/** Returns the log entries that a rule compared or wrote. Some may be missing, which can be the point. */
export function listRuleEntries({ handled: { server, input }, evaluation }: DecidingRule): HighlightTarget[] {
  const sender = input.kind === 'Message' && isServer(input.message.from) ? [input.message.from] : []
  const on = (servers: readonly ServerId[], first: LogIndex, last = first) =>
    servers.flatMap((id) =>
      listHighlightedIndexes(first, last).map(
        (index): HighlightTarget => ({ kind: 'entry', server: id, index }),
      ),
    )
  const { rule, values, outcome } = evaluation
  switch (rule) {
    case 'appendEntries.prevLog':
      return on([server, ...sender], values.prevLogIndex)
    case 'appendEntries.truncate':
      return values.erased === null ? [] : on([server, ...sender], values.erased.first)
    case 'appendEntries.append':
      return values.appended === null ? [] : on([server], values.appended.first, values.appended.last)
    case 'appendEntries.commit':
      return on([server], logIndex(values.commitIndex + 1), values.to)
    case 'requestVote.upToDate':
      return [...on([server], values.own.index), ...on(sender, values.candidate.index)]
    case 'server.apply':
      return on([server], logIndex(values.lastApplied + 1), values.to)
    case 'leader.send':
      return on([server], values.nextIndex, values.sentThrough)
    case 'leader.success':
      return outcome === 'none' ? [] : on([server, values.peer], values.acknowledged)
    case 'leader.backUp':
      return on([server, values.peer], values.rejectedIndex)
    case 'leader.commit':
      return values.index > values.commitIndex ? on(values.holders, values.index) : []
    case 'batch.send':
      return on([server], values.first, values.last)
    case 'read.ownEntry':
    case 'membership.ownEntry':
      return on([server], values.commitIndex)
    default:
      return 'index' in values ? on([server], values.index) : []
  }
}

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
  // Every message goes through this check, so it is worth marking only if the term was higher.
  if (rule === 'server.higherTerm' && outcome === 'none') return []
  const peers =
    'holders' in values
      ? values.holders
      : 'peer' in values
        ? [values.peer]
        : 'target' in values
          ? [values.target]
          : []
  return (VARIABLES[rule] ?? []).flatMap((name): RuleVariable[] =>
    name === 'nextIndex' || name === 'matchIndex'
      ? peers.filter((peer) => peer !== server).map((peer) => ({ server, name, peer }))
      : [{ server, name, peer: null }],
  )
}

const VARIABLES: Partial<Record<RuleId, readonly RuleVariable['name'][]>> = {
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
