// Chooses the problems that deserve a rest of their own. Stepping stops wherever the cluster is stuck in a new way, so
// that a caption can explain it.

import type { ClusterDiagnosis, Problem } from './cluster-problems.ts'

/** With one of these, the cluster is about to change by itself, so it is too early to call it stuck. */
const UNDER_WAY: readonly Problem['kind'][] = ['LeaderInDoubt', 'Election', 'Copying']

/**
 * Names the ways in which the cluster is stuck, or returns `null` if it is still settling. The names are never
 * displayed. They are only compared with those of an earlier position.
 */
export function listStuckStates(diagnosis: ClusterDiagnosis): string[] | null {
  const { problems } = diagnosis
  // One caption stands for all of the elections, and for whatever they interrupt.
  if (problems.some(({ kind }) => kind === 'RepeatedElections')) return ['RepeatedElections']
  if (problems.some(({ kind }) => UNDER_WAY.includes(kind))) return null
  return problems.filter((problem) => problem.isLasting && deservesRest(problem, diagnosis)).map(nameProblem)
}

function deservesRest(problem: Problem, { leader, members }: ClusterDiagnosis): boolean {
  const hasLeader = leader !== undefined
  switch (problem.kind) {
    // The other servers work on, and no client waits.
    case 'CutOff':
    case 'Stopped':
    case 'StrayEntries':
    case 'OlderEntries':
      return false
    // Each postponement has a beat.
    case 'PostponedChange':
      return false
    // Without a leader, these two go without saying. A removed server is no loss, and giving up has a beat.
    case 'FutileElections':
      return hasLeader && problem.servers.some((server) => members.includes(server))
    case 'UnansweredCommand':
      return hasLeader && problem.operation.state !== 'given up'
    default:
      return true
  }
}

/** A write's name includes its index, so that each further write counts as a new way of being stuck. */
const nameProblem = (problem: Problem): string =>
  problem.kind === 'StuckWrite' ? `StuckWrite ${problem.servers[0]?.id}:${problem.index}` : problem.kind
