import type { LagBetweenRuns, RunComparisonMetric } from '#analysis/compare/run-diff.ts'
import { findLastLeaderAgreementTime, summarizeLeadership } from '#analysis/compare/status-diff.ts'
import { isRunningLeader, runningLeaders } from '#analysis/queries/cluster.ts'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import {
  type ComparedRunOutcome,
  describeComparedRunOutcome,
  type ServerValueInComparedRuns,
} from '#content/narration/what-if.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'

/** Describes what has happened in two runs since they diverged. Each gets a headline and a line of detail. */
export function describeComparisonOutcomes(
  original: Run,
  other: Run,
  divergedAt: Micros | undefined,
  lags: readonly LagBetweenRuns[],
) {
  // Use the frames' time, which may trail the playhead, because their values are the ones described.
  const at = Math.max(...[original, other].map(({ state }) => state.getState().frame?.at ?? 0))
  const current = lags.filter(({ from, to }) => from <= at && at < to)
  const reversed = current.map((lag) => ({ ...lag, delay: -lag.delay }))
  return [
    outcomeOf(original, other, divergedAt, reversed),
    outcomeOf(other, original, divergedAt, current),
  ] as const
}

/**
 * Returns a headline and a line of detail on what has happened in a run since it diverged from the other.
 * @param lags Changes that both runs make at different times. The delay is positive if this run is later.
 */
function outcomeOf(
  run: Run,
  other: Run,
  divergedAt: Micros | undefined,
  lags: readonly LagBetweenRuns[],
): readonly [string, string] {
  const [ownFrame, otherFrame] = [run.state.getState().frame, other.state.getState().frame]
  const now = Math.floor(run.player.now) as Micros
  const hasDiverged = divergedAt !== undefined && divergedAt <= now
  // The description starts when the runs stopped having the same leader.
  const leadersDivergedAt = findLastLeaderAgreementTime(
    run.records.statusChanges,
    other.records.statusChanges,
    now,
  )
  const from = hasDiverged ? (leadersDivergedAt ?? divergedAt) : now
  const leadership = summarizeLeadership(run.records.statusChanges, from, now)
  const { first, last } = leadership
  const deposed =
    first === null || first.server === last?.server ? undefined : ownFrame?.servers[first.server - 1]
  return describeComparedRunOutcome({
    ...leadership,
    hasDiverged,
    leaderLossCause: first === null ? null : findLeadershipLoss(run, first.server, from, now),
    isOldLeaderUnaware: last !== null && deposed !== undefined && isRunningLeader(deposed),
    ...(ownFrame === null || otherFrame === null
      ? NO_DIFFERENCES
      : differencesBetween(ownFrame, otherFrame, lags)),
    violations: (ownFrame?.safety.violatedProperties ?? []).map((id) => SAFETY_PROPERTY_TEXT[id].name),
  })
}

const NO_DIFFERENCES = {
  committed: [0, 0],
  deposed: null,
  term: null,
  state: null,
  log: null,
  lag: null,
} as const

/**
 * Summarizes how two runs currently differ in commits, leaders, terms, server status and log length. A change
 * that merely happens later in one run counts as a delay, not as a different outcome.
 */
function differencesBetween(
  ownFrame: Frame,
  otherFrame: Frame,
  lags: readonly LagBetweenRuns[],
): Pick<ComparedRunOutcome, keyof typeof NO_DIFFERENCES> {
  const { servers } = ownFrame
  const missing = otherFrame.servers[servers.length]
  const other = servers.find(({ id, state }) => state !== otherFrame.servers[id - 1]?.state)
  const lagIn = (measure: RunComparisonMetric) => lags.find((lag) => lag.measure === measure)
  const followers = servers.filter(({ id, role }) => role !== 'leader' && !lagIn(`term ${id}`))
  const leaderLags = servers
    .filter((server) => termLedBy(server) !== termLedBy(otherFrame.servers[server.id - 1]))
    .map(({ id }) => lagIn(`leads ${id}`))
  const hasSameLeaders = !leaderLags.includes(undefined)
  const lag = leaderLags[0] ?? lagIn('committed')
  const isEquallySafe =
    ownFrame.safety.violatedProperties.length === otherFrame.safety.violatedProperties.length
  return {
    lag:
      lags.length > 0 && hasSameLeaders && isEquallySafe
        ? { delay: lag?.delay ?? null, affectsLeader: leaderLags.length > 0 }
        : null,
    committed: [ownFrame.committed, lagIn('committed') ? ownFrame.committed : otherFrame.committed],
    deposed: hasSameLeaders ? null : deposedLeaderDifference(ownFrame, otherFrame),
    term: largestDifference(followers, otherFrame, ({ currentTerm }) => currentTerm),
    state:
      missing !== undefined
        ? { server: missing.id, is: 'missing' }
        : other === undefined
          ? null
          : { server: other.id, is: other.state },
    log: largestDifference(
      servers.filter(({ id }) => !lagIn(`log ${id}`)),
      otherFrame,
      ({ lastIndex }) => lastIndex,
    ),
  }
}

const termLedBy = (server: ServerViewModel | undefined): number | null =>
  server !== undefined && isRunningLeader(server) ? server.currentTerm : null

/**
 * Finds an old leader that has stepped down in one run but still believes that it leads in the other. Returns
 * `null` if there is none, or if the runs have different new leaders.
 */
function deposedLeaderDifference(ownFrame: Frame, otherFrame: Frame): ComparedRunOutcome['deposed'] {
  const [[latest, stale], [other, otherStale]] = [
    runningLeaders(ownFrame.servers),
    runningLeaders(otherFrame.servers),
  ]
  if (latest?.id !== other?.id || latest?.currentTerm !== other?.currentTerm || stale?.id === otherStale?.id)
    return null
  if (stale !== undefined) return { server: stale.id, knows: false }
  const formerLeader = otherStale && ownFrame.servers[otherStale.id - 1]
  return formerLeader?.state === 'up' ? { server: formerLeader.id, knows: true } : null
}

function largestDifference(
  servers: readonly ServerViewModel[],
  { servers: others }: Frame,
  measureOf: (server: ServerViewModel) => number,
): ServerValueInComparedRuns | null {
  const all = servers.map((state) => ({
    server: state.id,
    inThisRun: measureOf(state),
    inOtherRun: measureOf(others[state.id - 1] ?? state),
  }))
  const distance = ({ inThisRun, inOtherRun }: ServerValueInComparedRuns) => Math.abs(inThisRun - inOtherRun)
  const found = all.toSorted((a, b) => distance(b) - distance(a))[0]
  return found === undefined || distance(found) === 0 ? null : found
}

/**
 * Returns the crash, pause or step-down that ended `server`'s leadership between two times (µs), or `null`.
 */
function findLeadershipLoss({ records }: Run, server: number, from: number, to: number): Fact | null {
  const found = records.facts.find(({ at, fact }) => {
    if (at < from || at > to || !('server' in fact) || fact.server !== server) return false
    if (fact.kind === 'TermAdopted') return fact.role === 'leader'
    return fact.kind === 'SteppedDown' || fact.kind === 'ServerCrashed' || fact.kind === 'ServerPaused'
  })
  return found?.fact ?? null
}
