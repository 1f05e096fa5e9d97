// How one run's state differs from the other's. A change that merely happens a little later in one run counts as a
// delay, and not as a different outcome.

import type { LagBetweenRuns, RunComparisonMetric } from '#analysis/compare/run-diff.ts'
import type { ClusterStateDiff } from '#analysis/compare/state-diff.ts'
import { isRunningLeader, runningLeaders } from '#analysis/queries/cluster.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { ComparedRun } from './compared-run.ts'
import { type Aspect, type ComparisonClaim, DETAILS } from './sentences.ts'

/** Two runs at one time, from the side of `run`. */
export interface Contrast {
  readonly run: ComparedRun
  readonly other: ComparedRun
  /** The lags at that time. A delay is positive if `run` is the later one. */
  readonly lags: readonly LagBetweenRuns[]
  readonly stateDiff: ClusterStateDiff
}

/** Returns the main difference apart from who leads: in commits, old leaders, terms, status or logs. */
export const describeMainDifference = (contrast: Contrast): ComparisonClaim | null =>
  describeCommits(contrast) ??
  describeOldLeader(contrast) ??
  describeTerm(contrast) ??
  describeStatus(contrast) ??
  describeLogs(contrast)

/** A shorter delay would be printed as 0.0 ms. */
const MIN_DELAY_MICROS = 50

/** Says that one run is behind the other, if that accounts for who leads. Call it if there is no main difference. */
export function describeDelay(contrast: Contrast): ComparisonClaim | null {
  const { run, other, lags } = contrast
  const leaderLags = listLeaderLags(contrast)
  const isComparable = [run, other].every(
    ({ frame }) => frame.safety.violatedProperties.length === 0 && !frame.end,
  )
  if (lags.length === 0 || leaderLags.includes(undefined) || !isComparable) return null
  const delay = (leaderLags[0] ?? findLag(contrast, 'committed'))?.delay ?? 0
  const gap = Math.abs(delay)
  if (gap < MIN_DELAY_MICROS) return hasOtherCutsOrVotes(contrast) ? null : { id: 'onlyTimingDiffers' }
  return { id: delay > 0 ? 'comesLater' : 'comesEarlier', gap }
}

/** Whether the runs differ in a way that no delay explains: in a cut link, or in whom a server has voted for in a term. */
const hasOtherCutsOrVotes = ({ run, other, stateDiff }: Contrast): boolean =>
  stateDiff.links.length > 0 ||
  run.frame.servers.some(({ id, currentTerm, votedFor }) => {
    const twin = other.frame.servers[id - 1]
    return twin?.currentTerm === currentTerm && votedFor !== null && (twin.votedFor ?? votedFor) !== votedFor
  })

/** Names the most significant minor difference. Call it if there is no main difference, and no delay. */
export function describeDetail(contrast: Contrast): ComparisonClaim | null {
  if (contrast.lags.length > 0 || listLeaderLags(contrast).length > 0) return null
  const aspects = listAspects(contrast.stateDiff)
  const aspect = (Object.keys(DETAILS) as (keyof typeof DETAILS)[]).find((name) => aspects.includes(name))
  if (aspect !== undefined) return { id: 'onlyDetailsDiffer', aspect }
  return aspects.length === 0 ? { id: 'lookTheSame' } : null
}

/** Lists the aspects in which two states differ, apart from their logs. */
export const listAspects = ({ servers, links, network, messages }: ClusterStateDiff): readonly Aspect[] => [
  ...servers.flatMap(({ fields }) => fields),
  ...(links.length > 0 ? (['links'] as const) : []),
  ...(network ? (['network'] as const) : []),
  ...(messages.flat().length > 0 ? (['messages'] as const) : []),
]

const findLag = ({ lags }: Contrast, metric: RunComparisonMetric) =>
  lags.find(({ measure }) => measure === metric)

/** For each server that leads in only one run or in different terms, returns the lag that explains it, if any. */
const listLeaderLags = (contrast: Contrast): readonly (LagBetweenRuns | undefined)[] =>
  contrast.run.frame.servers
    .filter((server) => termLedBy(server) !== termLedBy(contrast.other.frame.servers[server.id - 1]))
    .map(({ id }) => findLag(contrast, `leads ${id}`))

/** Returns the term in which a server is a running leader, or `null` if it is not one. */
const termLedBy = (server: ServerViewModel | undefined): number | null =>
  server !== undefined && isRunningLeader(server) ? server.currentTerm : null

/** Whether a count deserves an "only": it is above zero, and at least 10% below the other run's. */
const isClearlyFewer = (count: number, otherCount: number): boolean => count > 0 && count <= 0.9 * otherCount

function describeCommits(contrast: Contrast): ComparisonClaim | null {
  const [count, otherCount] = [contrast.run.frame.highestCommitIndex, contrast.other.frame.highestCommitIndex]
  if (count === otherCount || findLag(contrast, 'committed')) return null
  return { id: isClearlyFewer(count, otherCount) ? 'onlyCommitted' : 'committed', count }
}

/** Describes an old leader that has stepped down in only one run, if the runs have the same new leader. */
function describeOldLeader(contrast: Contrast): ComparisonClaim | null {
  const { run, other } = contrast
  // Leaders are listed with the highest term first, so a second one is stale.
  const [latest, stale] = runningLeaders(run.frame.servers)
  const [otherLatest, otherStale] = runningLeaders(other.frame.servers)
  const hasSameLatest = latest?.id === otherLatest?.id && latest?.currentTerm === otherLatest?.currentTerm
  if (!hasSameLatest || stale?.id === otherStale?.id || !listLeaderLags(contrast).includes(undefined))
    return null
  if (stale !== undefined) return { id: 'stillBelieves', server: stale.id }
  const former = otherStale && run.frame.servers[otherStale.id - 1]
  const hasLed = run.periods.some(({ leader }) => leader?.server === former?.id)
  return former?.state === 'up' && hasLed ? { id: 'knowsItIsDeposed', server: former.id } : null
}

function describeTerm(contrast: Contrast): ComparisonClaim | null {
  const servers = contrast.run.frame.servers.filter(
    (server) => !isRunningLeader(server) && !findLag(contrast, `term ${server.id}`),
  )
  const largest = findLargestDifference(servers, contrast.other.frame, 'currentTerm')
  if (largest === null) return null
  const { server, value: term, otherValue } = largest
  // Omit "still" for term 0, which a server returns to when its disk is wiped.
  return { id: term > 0 && term < otherValue ? 'isStillInTerm' : 'isInTerm', server, term }
}

/** Describes a server that this run lacks, or else one whose status differs in the other run. */
function describeStatus({ run: { frame }, other }: Contrast): ComparisonClaim | null {
  const missing = other.frame.servers[frame.servers.length]
  if (missing !== undefined) return { id: 'hasState', server: missing.id, state: 'missing' }
  const differing = frame.servers.find(({ id, state }) => state !== other.frame.servers[id - 1]?.state)
  return differing === undefined ? null : { id: 'hasState', server: differing.id, state: differing.state }
}

function describeLogs(contrast: Contrast): ComparisonClaim | null {
  const { run, other, stateDiff } = contrast
  const servers = run.frame.servers.filter(({ id }) => !findLag(contrast, `log ${id}`))
  const largest = findLargestDifference(servers, other.frame, 'lastIndex')
  if (largest !== null) {
    const { server, value: count, otherValue } = largest
    return { id: isClearlyFewer(count, otherValue) ? 'hasOnlyEntries' : 'hasEntries', server, count }
  }
  const hasConflict = stateDiff.entries.some(({ server, index }) =>
    [run, other].every(({ frame }) => index <= (frame.servers[server - 1]?.lastIndex ?? 0)),
  )
  return hasConflict ? { id: 'logsDiffer' } : null
}

/** Returns the server whose variable differs most between the runs, with both values, or `null` if none differs. */
function findLargestDifference(
  servers: readonly ServerViewModel[],
  otherFrame: Frame,
  variable: 'currentTerm' | 'lastIndex',
) {
  const [largest] = servers
    .map((server) => ({
      server: server.id,
      value: server[variable],
      otherValue: (otherFrame.servers[server.id - 1] ?? server)[variable],
    }))
    .filter(({ value, otherValue }) => value !== otherValue)
    .toSorted((a, b) => Math.abs(b.value - b.otherValue) - Math.abs(a.value - a.otherValue))
  return largest ?? null
}
