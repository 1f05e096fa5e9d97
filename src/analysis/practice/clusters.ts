// Random clusters for practice questions. Each step is one that a correct cluster can take.

import { type ServerId, serverId, type Term, term } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { predictElectionsFromLogs } from '../logs/board.ts'
import { runRandomRaftModel } from '../logs/random-model.ts'
import { getPracticeServer, type PracticeCluster, type PracticeServer } from './cases.ts'

/** Returns the IDs of a cluster's servers, leaving out those in `except`. */
export const listServerIds = (cluster: PracticeCluster, ...except: readonly ServerId[]): ServerId[] =>
  cluster.map((_, s) => serverId(s + 1)).filter((id) => !except.includes(id))

/** Returns a cluster in which one server has the given changes. */
export const withServer = (
  cluster: PracticeCluster,
  id: ServerId,
  changes: Partial<PracticeServer>,
): PracticeCluster => cluster.with(id - 1, { ...getPracticeServer(cluster, id), ...changes })

const repeat = (entry: Term, count: number): Term[] => new Array<Term>(count).fill(entry)

/**
 * Returns a cluster whose servers are all in the same term. Term 1 gives every server the same committed
 * entries, and a run of the log board's random model supplies the later terms.
 */
export function generateCluster(random: RandomSequence, size: number): PracticeCluster {
  const { board } = runRandomRaftModel(random.between(0, 0x7fffffff), size, 4, random.between(2, 5))
  const committed = repeat(term(1), random.between(1, 2))
  const latest = Math.max(1, ...board.map(({ currentTerm }) => currentTerm ?? 0))
  return board.map(({ log, currentTerm, votedFor }, s) => ({
    log: [...committed, ...log.map((entry) => term(entry + 1))],
    currentTerm: term(latest + 1),
    // A server that was behind catches up by timing out, which makes it vote for itself.
    votedFor: currentTerm === latest && votedFor !== null ? votedFor : serverId(s + 1),
    up: true,
  }))
}

/** A cluster with a new leader that has not replicated anything yet. */
export interface ElectedCluster {
  readonly start: PracticeCluster
  readonly leader: ServerId
  /** The length of the leader's log when it was elected. */
  readonly electedLength: number
}

/** Elects a random eligible server in the next term, and has it append `newEntryCount` entries to its own log. */
export function electLeader(
  random: RandomSequence,
  cluster: PracticeCluster,
  newEntryCount: number,
): ElectedCluster {
  const { server: leader, newer } = random.pick(predictElectionsFromLogs(cluster).filter(({ wins }) => wins))
  const { log, currentTerm: previous } = getPracticeServer(cluster, leader)
  const currentTerm = term(previous + 1)
  const voted = cluster.map(
    (server, s): PracticeServer => ({
      ...server,
      currentTerm,
      votedFor: newer.includes(serverId(s + 1)) ? 'nobody' : leader,
    }),
  )
  const start = withServer(voted, leader, {
    isLeader: true,
    log: [...log, ...repeat(currentTerm, newEntryCount)],
  })
  return { start, leader, electedLength: log.length }
}
