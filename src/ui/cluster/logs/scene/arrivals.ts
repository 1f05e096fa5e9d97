// What a follower compared when a request of its repair arrived (§5.3).

import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Repair } from './repairs.ts'

/** The outcome of a consistency check. */
export interface Check {
  readonly server: number
  /** The request's prevLogIndex. */
  readonly index: number
  /** The term of the leader's entry there, or `null` if the frame does not include it. */
  readonly leaderTerm: number | null
  /** The term of the follower's entry there, or `null` if it has none. */
  readonly followerTerm: number | null
  readonly matches: boolean
}

const ARRIVALS: ReadonlySet<FactRecord['fact']['kind']> = new Set([
  'AppendRefused',
  'EntriesAppended',
  'ChunkReceived',
  'SnapshotInstalled',
] as const)

/** Finds the last step of a repair in which a request reached the follower. */
export const findLastArrival = ({ steps }: Repair): FactRecord | undefined =>
  steps.findLast(({ fact }) => ARRIVALS.has(fact.kind))

/** Whether an arrival made the follower erase entries. */
export const hasErased = ({ steps }: Repair, arrival: FactRecord): boolean =>
  steps.some(({ event, fact }) => event === arrival.event && fact.kind === 'EntriesErased')

/** Returns the check that an arrival led to, or `null` if it compared no entries. */
export function readCheck(frame: Frame, { fact }: FactRecord): Check | null {
  const termAt = (id: number, index: number) => {
    const server = frame.servers[id - 1]
    if (server?.snapshot?.lastIncludedIndex === index) return server.snapshot.lastIncludedTerm
    return server?.entries.find((entry) => entry.index === index)?.term || null
  }
  if (fact.kind === 'EntriesAppended') {
    const index = fact.first - 1 - (fact.known ?? 0)
    const [leaderTerm, followerTerm] = [termAt(fact.leader, index), termAt(fact.server, index)]
    // A bug can accept a request whose check fails.
    if (leaderTerm === null || leaderTerm !== followerTerm) return null
    return { server: fact.server, index, leaderTerm, followerTerm, matches: true }
  }
  if (fact.kind !== 'AppendRefused' || fact.why.kind === 'StaleTerm') return null
  const { server, why, leader } = fact
  if (why.kind === 'TermDiffers')
    return { server, index: why.index, leaderTerm: why.theirs, followerTerm: why.mine, matches: false }
  const index = why.prevLogIndex
  return { server, index, leaderTerm: termAt(leader, index), followerTerm: null, matches: false }
}
