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
 * Returns the fact with `wasOnMajority` set if the erased entry was on a majority yet never committed, as in Figure 8
 * (d), and otherwise unchanged. The follower itself cannot know this. Only the first erased entry is checked, because a
 * log that has a later one also has the first (§5.3).
 * @param fact An erasure in the world's current event.
 * @param earlierRecords The facts that were recorded before it.
 */
export function noteErasedMajority(
  fact: FactOfKind<'EntriesErased'>,
  earlierRecords: readonly FactRecord[],
  world: World,
): Fact {
  const { first: index, ownTerm } = fact
  const isCommitted =
    index <= world.highestCommitIndex &&
    world.committedTerms.findLast((entry) => entry.index <= index)?.term === ownTerm
  if (fact.leaderTerm === null || isCommitted || hasUnsafeEdit(world)) return fact
  const hadEntry = (id: ServerId) => {
    const log = world.hostOf(id)?.server.log
    return id === fact.server || (log !== undefined && findTermAt(log, index) === ownTerm)
  }
  // After one follower has erased the entry, the remaining copies may be a minority. An earlier record of the same
  // entry's erasure then shows that there was a majority.
  const leader = (world.hostOf(fact.leader) as Host).server
  const wasOnMajority =
    hasQuorum(currentConfiguration(leader), hadEntry) ||
    earlierRecords.some(
      ({ fact: earlier }) =>
        earlier.kind === 'EntriesErased' &&
        earlier.wasOnMajority &&
        earlier.first === index &&
        earlier.ownTerm === ownTerm,
    )
  return wasOnMajority ? { ...fact, wasOnMajority } : fact
}
