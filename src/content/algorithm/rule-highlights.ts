// When the app emphasizes the rule of Raft that decided an event, it also highlights the state that the rule read or
// wrote. This file lists each rule's log entries, and `rule-variables.ts` its variables.
//
// Where a rule's `values` include `to`, it is a variable's new value, and the variable's own field has the old one.

import { isServer, type LogIndex, logIndex, type ServerId } from '#core/base/ids.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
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
