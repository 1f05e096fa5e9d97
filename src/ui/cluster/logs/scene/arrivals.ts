// Reconstructs the consistency check (§5.3) that a follower made when a request arrived during the repair of its log,
// so that the logs picture can show the two terms that were compared.

import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { RepairLane } from './lanes.ts'

/** The outcome of a consistency check. */
export interface Check {
  readonly server: number
  readonly leader: number
  /** The request's prevLogIndex. */
  readonly index: number
  /** The term of the leader's entry at `index`, or `null` if the frame does not include that entry. */
  readonly leaderTerm: number | null
  /** The term of the follower's entry at `index`, or `null` if it has none. */
  readonly followerTerm: number | null
  readonly matches: boolean
}

const ARRIVAL_FACT_KINDS: ReadonlySet<FactRecord['fact']['kind']> = new Set([
  'AppendRefused',
  'EntriesAppended',
  'ChunkReceived',
  'SnapshotInstalled',
] as const)

/** Finds the latest fact of a repair that reports a request reaching the follower. */
export const findLastArrival = ({ facts }: RepairLane): FactRecord | undefined =>
  facts.findLast(({ fact }) => ARRIVAL_FACT_KINDS.has(fact.kind))

/** Whether an arrival made the follower erase entries. */
export const hasErased = ({ facts }: RepairLane, arrival: FactRecord): boolean =>
  facts.some(({ event, fact }) => event === arrival.event && fact.kind === 'EntriesErased')

/**
 * Returns the check that an arrival led to. Returns `null` if no entries were compared, as for a snapshot or
 * a stale term, or if the frame does not confirm that an accepted request matched.
 */
export function readCheck(frame: Frame, { fact }: FactRecord): Check | null {
  if (fact.kind === 'EntriesAppended') {
    // The request began with `known` entries that the follower already had, so prevLogIndex is before those.
    const index = fact.first - 1 - (fact.known ?? 0)
    const leaderTerm = findTerm(frame, fact.leader, index)
    const followerTerm = findTerm(frame, fact.server, index)
    // A server with a deliberate bug can accept a request whose check fails.
    if (leaderTerm === null || leaderTerm !== followerTerm) return null
    return { server: fact.server, leader: fact.leader, index, leaderTerm, followerTerm, matches: true }
  }
  if (fact.kind !== 'AppendRefused' || fact.why.kind === 'StaleTerm') return null
  const { server, why, leader } = fact
  if (why.kind === 'TermDiffers')
    return {
      server,
      leader,
      index: why.index,
      leaderTerm: why.leaderTerm,
      followerTerm: why.ownTerm,
      matches: false,
    }
  // The follower's log ends before prevLogIndex.
  const index = why.prevLogIndex
  return {
    server,
    leader,
    index,
    leaderTerm: findTerm(frame, leader, index),
    followerTerm: null,
    matches: false,
  }
}

/** Returns the term of a server's entry, or `null` if the frame lacks the entry or does not know its term. */
function findTerm({ servers }: Frame, id: number, index: number): number | null {
  const server = servers[id - 1]
  if (server?.snapshot?.lastIncludedIndex === index) return server.snapshot.lastIncludedTerm
  return server?.entries.find((entry) => entry.index === index)?.term || null
}
