// A follower cannot know that the entry it erases was on a majority, as in Figure 8 (d). The recorder can.

import type { ServerId } from '../../base/ids.ts'
import { hasQuorum } from '../../raft/model/configuration.ts'
import { findTermAt } from '../../raft/model/log.ts'
import { currentConfiguration } from '../../raft/model/server.ts'
import type { Host } from '../cluster/host.ts'
import { hasUnsafeEdit } from '../interventions/intervention-traits.ts'
import type { Fact, FactOfKind } from '../model/facts.ts'
import type { World } from '../world.ts'
import type { FactRecord } from './records.ts'

/**
 * Adds `wasOnMajority` to an erasure in the world's current event if it applies. Only the first erased entry is
 * checked, because a log that has a later one also has the first (§5.3).
 */
export function noteErasedMajority(
  fact: FactOfKind<'EntriesErased'>,
  earlier: readonly FactRecord[],
  world: World,
): Fact {
  const { first: index, mine: term } = fact
  const isCommitted =
    index <= world.committed && world.committedTerms.findLast((first) => first.index <= index)?.term === term
  if (fact.theirs === null || isCommitted || hasUnsafeEdit(world)) return fact
  const hasEntry = (id: ServerId) => {
    const log = world.hostOf(id)?.server.log
    return id === fact.server || (log !== undefined && findTermAt(log, index) === term)
  }
  // Once the first follower has erased the entry, only its record may be left to show the majority.
  const wasOnMajority =
    hasQuorum(currentConfiguration((world.hostOf(fact.leader) as Host).server), hasEntry) ||
    earlier.some(
      ({ fact: other }) =>
        other.kind === 'EntriesErased' && other.wasOnMajority && other.first === index && other.mine === term,
    )
  return wasOnMajority ? { ...fact, wasOnMajority } : fact
}
