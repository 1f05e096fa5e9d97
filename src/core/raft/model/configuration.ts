// A cluster's configuration and the majority arithmetic on it (§6). During joint consensus, the cluster moves from one
// set of voters to another, and a decision needs a majority of each.

import type { LogIndex, ServerId } from '../../base/ids.ts'

/** The servers that may vote (§6). During joint consensus, it holds both the old and the new voters. */
export interface Configuration {
  /** The voting servers (C-old during joint consensus), sorted by ID. Empty if the members are not known yet. */
  readonly voters: readonly ServerId[]
  /** The new voters (C-new) during joint consensus, otherwise `null`. */
  readonly next: readonly ServerId[] | null
  /**
   * The permanent learners, sorted by ID: members that receive the log but count toward no quorum (Thesis
   * §4.2.1). Absent if there are none.
   */
  readonly learners?: readonly ServerId[]
}

/** A configuration with the index of its log entry. The index is 0 for the cluster's initial configuration. */
export interface ConfigurationWithLogIndex {
  readonly index: LogIndex
  readonly configuration: Configuration
}

/** The configuration of a new server, which does not know the members yet. */
export const NO_CONFIGURATION: Configuration = { voters: [], next: null }

/** Creates a configuration, which is joint if `next` is given. All lists must be sorted by ID. */
export const createConfiguration = (
  voters: readonly ServerId[],
  learners: readonly ServerId[] = NO_LEARNERS,
  next: readonly ServerId[] | null = null,
): Configuration => (learners.length === 0 ? { voters, next } : { voters, next, learners })

const NO_LEARNERS: readonly ServerId[] = []

/** Returns a configuration's permanent learners, sorted by ID. */
export const listLearners = ({ learners }: Configuration): readonly ServerId[] => learners ?? NO_LEARNERS

/** Whether a server is a permanent learner. A learner is never also a voter. */
export const isLearner = ({ learners }: Configuration, id: ServerId): boolean =>
  learners?.includes(id) === true

/** Returns the voters and the permanent learners, sorted by ID. */
export function listMembers(configuration: Configuration): readonly ServerId[] {
  const { learners } = configuration
  const voters = listVoters(configuration)
  return learners === undefined ? voters : [...voters, ...learners].sort((a, b) => a - b)
}

/** Compares two configurations by value, including both sets of a joint configuration. */
export const isSameConfiguration = (a: Configuration, b: Configuration): boolean =>
  isSameServerSet(a.voters, b.voters) &&
  isSameServerSet(listLearners(a), listLearners(b)) &&
  (a.next === null || b.next === null ? a.next === b.next : isSameServerSet(a.next, b.next))

/** Whether two sorted lists contain the same server IDs. */
export const isSameServerSet = (a: readonly ServerId[], b: readonly ServerId[]): boolean =>
  a.length === b.length && a.every((id, i) => id === b[i])

/** Whether a server has a vote, in either part of a joint configuration. */
export const isVoter = ({ voters, next }: Configuration, id: ServerId): boolean =>
  voters.includes(id) || next?.includes(id) === true

/** Returns all voters sorted by ID, including both sets of a joint configuration. */
export function listVoters({ voters, next }: Configuration): readonly ServerId[] {
  if (next === null) return voters
  return [...new Set([...voters, ...next])].sort((a, b) => a - b)
}

/** Returns the smallest number of servers that form a majority of `set`. */
export const majoritySize = (set: readonly ServerId[]): number => Math.floor(set.length / 2) + 1

/**
 * Whether a majority of the voters agree. Joint consensus needs a majority of both the old and the new voters (§6).
 * @param size Returns how many servers of a set must agree.
 */
export function hasQuorum(
  { voters, next }: Configuration,
  agrees: (id: ServerId) => boolean,
  size = majoritySize,
): boolean {
  const isQuorumOf = (set: readonly ServerId[]) => set.filter(agrees).length >= size(set)
  return isQuorumOf(voters) && (next === null || isQuorumOf(next))
}

/**
 * Returns the highest value that a quorum of voters has reached, or 0 if there are no voters. For example,
 * matchIndex values of 7, 5 and 2 give 5.
 * @param size Returns how many servers of a set make a quorum.
 */
export function highestValueReachedByQuorum(
  { voters, next }: Configuration,
  reached: (id: ServerId) => number,
  size = majoritySize,
): number {
  // In descending order, the nth value is the highest that n servers have reached.
  const highestIn = (set: readonly ServerId[]) => set.map(reached).sort((a, b) => b - a)[size(set) - 1] ?? 0
  return next === null ? highestIn(voters) : Math.min(highestIn(voters), highestIn(next))
}
