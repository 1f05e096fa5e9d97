// Builds random clusters for practice questions. Every change made here is one that a correct cluster could
// make, so a question never shows an impossible state.

import { type ServerId, serverId, type Term, term } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { predictElectionsFromLogs } from '../logs/board.ts'
import { runRandomRaftModel } from '../logs/random-model.ts'
import { getPracticeServer, type PracticeCluster, type PracticeServer } from './cases.ts'

/** Returns the IDs of a cluster's servers, leaving out those in `except`. */
export const listServerIds = (cluster: PracticeCluster, ...except: readonly ServerId[]): ServerId[] =>
  cluster.map((_, i) => serverId(i + 1)).filter((id) => !except.includes(id))

/** Returns a cluster in which one server has the given changes. */
export const withServer = (
  cluster: PracticeCluster,
  id: ServerId,
  changes: Partial<PracticeServer>,
): PracticeCluster => cluster.with(id - 1, { ...getPracticeServer(cluster, id), ...changes })

/** A log is given as the terms of its entries. This returns `count` entries from one term. */
const createEntries = (entryTerm: Term, count: number): Term[] => new Array<Term>(count).fill(entryTerm)

const MAX_MODEL_SEED = 0x7fffffff
/** The length at which a leader of the random model stops appending. */
const MAX_MODEL_ENTRIES = 4

/**
 * Returns a cluster whose servers are all in the same term. Term 1 gives every server the same committed
 * entries, and a random run of a minimal Raft model supplies the later terms.
 */
export function generateCluster(random: RandomSequence, size: number): PracticeCluster {
  const seed = random.between(0, MAX_MODEL_SEED)
  const lastTerm = random.between(2, 5)
  const { board } = runRandomRaftModel(seed, size, MAX_MODEL_ENTRIES, lastTerm)
  const committed = createEntries(term(1), random.between(1, 2))
  const latestTerm = Math.max(1, ...board.map(({ currentTerm }) => currentTerm ?? 0))
  // The model's terms all move up by one, to make room for term 1.
  return board.map(({ log, currentTerm, votedFor }, i) => ({
    log: [...committed, ...log.map((entry) => term(entry + 1))],
    currentTerm: term(latestTerm + 1),
    // A server that was behind catches up by timing out, which makes it vote for itself.
    votedFor: currentTerm === latestTerm && votedFor !== null ? votedFor : serverId(i + 1),
    up: true,
  }))
}

/** A cluster with a new leader that has not replicated anything yet. */
export interface ElectedCluster {
  readonly start: PracticeCluster
  readonly leader: ServerId
  /** The length of the leader's log when it was elected. */
  readonly lengthAtElection: number
}

/** Elects a random eligible server in the next term, and has it append `newEntryCount` entries. */
export function electLeader(
  random: RandomSequence,
  cluster: PracticeCluster,
  newEntryCount: number,
): ElectedCluster {
  const possibleWins = predictElectionsFromLogs(cluster).filter(({ wins }) => wins)
  // The servers with newer logs than the leader's refuse their votes.
  const { server: leader, newer } = random.pick(possibleWins)
  const { log, currentTerm: previousTerm } = getPracticeServer(cluster, leader)
  const currentTerm = term(previousTerm + 1)
  const voted = cluster.map(
    (server, i): PracticeServer => ({
      ...server,
      currentTerm,
      votedFor: newer.includes(serverId(i + 1)) ? 'nobody' : leader,
    }),
  )
  const start = withServer(voted, leader, {
    isLeader: true,
    log: [...log, ...createEntries(currentTerm, newEntryCount)],
  })
  return { start, leader, lengthAtElection: log.length }
}
