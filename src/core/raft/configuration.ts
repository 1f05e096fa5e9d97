import type { LogIndex, ServerId } from '../base/ids.ts'

/** The servers with a vote (§6). In joint consensus, `next` must agree too, by its own majority. Never changed. */
export interface Configuration {
  /** In the order of their ids; empty if the server does not know the members yet. */
  readonly voters: readonly ServerId[]
  /** C-new during joint consensus; else `null`. */
  readonly next: readonly ServerId[] | null
}

/** A configuration, and the index of its log entry; 0 for the cluster's first one. */
export interface IndexedConfiguration {
  readonly index: LogIndex
  readonly configuration: Configuration
}

/** The configuration of a new server, which does not know the members yet. */
export const NO_CONFIGURATION: Configuration = { voters: [], next: null }

export const createConfiguration = (voters: readonly ServerId[]): Configuration => ({ voters, next: null })

export const isSameConfiguration = (a: Configuration, b: Configuration): boolean =>
  isSameServerSet(a.voters, b.voters) &&
  (a.next === null || b.next === null ? a.next === b.next : isSameServerSet(a.next, b.next))

export const isSameServerSet = (a: readonly ServerId[], b: readonly ServerId[]): boolean =>
  a.length === b.length && a.every((id, i) => id === b[i])

/** Whether a server has a vote, in either part of a joint configuration. */
export const isVoter = ({ voters, next }: Configuration, id: ServerId): boolean =>
  voters.includes(id) || next?.includes(id) === true

/** All servers with a vote, by id. */
export function listVoters({ voters, next }: Configuration): readonly ServerId[] {
  if (next === null) return voters
  return [...new Set([...voters, ...next])].sort((a, b) => a - b)
}

/** The size of a majority. */
export const majoritySize = (set: readonly ServerId[]): number => Math.floor(set.length / 2) + 1

/** How many servers of a set must agree: a majority, or `short` fewer, but at least one. */
export const quorumSize = (set: readonly ServerId[], shortfall: number): number =>
  Math.max(1, majoritySize(set) - shortfall)

/** §6: whether a majority agrees; in joint consensus, a majority of each set, not of all servers together. */
export function hasQuorum(
  { voters, next }: Configuration,
  agrees: (id: ServerId) => boolean,
  shortfall = 0,
): boolean {
  return hasMajority(voters, agrees, shortfall) && (next === null || hasMajority(next, agrees, shortfall))
}

function hasMajority(
  set: readonly ServerId[],
  agrees: (id: ServerId) => boolean,
  shortfall: number,
): boolean {
  let count = 0
  for (const id of set) if (agrees(id)) count++
  return count >= quorumSize(set, shortfall)
}

/** The highest value that a majority has reached; in joint consensus, a majority of each set. */
export function highestQuorumValue(
  { voters, next }: Configuration,
  reached: (id: ServerId) => number,
  shortfall = 0,
): number {
  const value = majorityValue(voters, reached, shortfall)
  return next === null ? value : Math.min(value, majorityValue(next, reached, shortfall))
}

function majorityValue(
  set: readonly ServerId[],
  reached: (id: ServerId) => number,
  shortfall: number,
): number {
  const descending = set.map(reached).sort((a, b) => b - a)
  return descending[quorumSize(set, shortfall) - 1] ?? 0
}
