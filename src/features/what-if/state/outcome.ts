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

/**
 * Describes what has happened in two runs since they diverged. Returns a `[headline, detail]` pair for the original,
 * and then one for the variant. A difference that a lag explains is reported as a delay, not as a different outcome.
 * @param divergedAt The time of the runs' first difference, or `undefined` if none is known.
 * @param lags A lag's `delay` is positive if the variant is the later run.
 */
export function describeComparisonOutcomes(
  original: Run,
  variant: Run,
  divergedAt: Micros | undefined,
  lags: readonly LagBetweenRuns[],
) {
  // The captions describe the displayed frames, which may trail the playhead, so pick the lags by the frames' time.
  const at = Math.max(...[original, variant].map(({ state }) => state.getState().frame?.lastEventAt ?? 0))
  const variantLags = lags.filter(({ from, to }) => from <= at && at < to)
  const originalLags = variantLags.map((lag) => ({ ...lag, delay: -lag.delay }))
  return [
    describeOutcome(original, variant, divergedAt, originalLags),
    describeOutcome(variant, original, divergedAt, variantLags),
  ] as const
}

/**
 * Returns a headline and a line of detail on what has happened in a run since it diverged from the other.
 * @param lags Changes that both runs make at different times. The delay is positive if this run is later.
 */
function describeOutcome(
  run: Run,
  otherRun: Run,
  divergedAt: Micros | undefined,
  lags: readonly LagBetweenRuns[],
): readonly [string, string] {
  const [frame, otherFrame] = [run.state.getState().frame, otherRun.state.getState().frame]
  const now = Math.floor(run.player.now) as Micros
  const hasDiverged = divergedAt !== undefined && divergedAt <= now
  const lastSameLeaderAt = findLastLeaderAgreementTime(
    run.records.statusChanges,
    otherRun.records.statusChanges,
    now,
  )
  // Describe the time since the runs last had the same leader, or else since their first difference. Until they
  // diverge, that interval is empty.
  const from = hasDiverged ? (lastSameLeaderAt ?? divergedAt) : now
  const leadership = summarizeLeadership(run.records.statusChanges, from, now)
  const { firstLeader, lastLeader } = leadership
  const isReplaced = firstLeader !== null && lastLeader !== null && firstLeader.server !== lastLeader.server
  const replacedLeader = isReplaced ? frame?.servers[firstLeader.server - 1] : undefined
  return describeComparedRunOutcome({
    ...leadership,
    hasDiverged,
    leaderLossCause: firstLeader === null ? null : findLeadershipLoss(run, firstLeader.server, from, now),
    isOldLeaderUnaware: replacedLeader !== undefined && isRunningLeader(replacedLeader),
    ...(frame === null || otherFrame === null ? NO_DIFFERENCES : differencesBetween(frame, otherFrame, lags)),
    violations: (frame?.safety.violatedProperties ?? []).map((id) => SAFETY_PROPERTY_TEXT[id].name),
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
  frame: Frame,
  otherFrame: Frame,
  lags: readonly LagBetweenRuns[],
): Pick<ComparedRunOutcome, keyof typeof NO_DIFFERENCES> {
  const { servers } = frame
  const lagIn = (metric: RunComparisonMetric) => lags.find((lag) => lag.measure === metric)
  // The servers that lead in only one run, or in different terms.
  const differingLeaders = servers.filter(
    (server) => termLedBy(server) !== termLedBy(otherFrame.servers[server.id - 1]),
  )
  const doLagsExplainLeaders = differingLeaders.every(({ id }) => lagIn(`leads ${id}`) !== undefined)
  const isEquallySafe = frame.safety.violatedProperties.length === otherFrame.safety.violatedProperties.length
  const isOnlyDelayed = lags.length > 0 && doLagsExplainLeaders && isEquallySafe
  const commitLag = lagIn('committed')
  const [firstDifferingLeader] = differingLeaders
  const leaderLag = firstDifferingLeader && lagIn(`leads ${firstDifferingLeader.id}`)
  const delay = (leaderLag ?? commitLag)?.delay ?? null
  // A commit that is merely late is not a difference, so the other run's count is then reported as equal.
  const committedInOtherRun = commitLag ? frame.highestCommitIndex : otherFrame.highestCommitIndex
  const nonLeadersWithoutTermLag = servers.filter(({ id, role }) => role !== 'leader' && !lagIn(`term ${id}`))
  const serversWithoutLogLag = servers.filter(({ id }) => !lagIn(`log ${id}`))
  return {
    lag: isOnlyDelayed ? { delay, affectsLeader: differingLeaders.length > 0 } : null,
    committed: [frame.highestCommitIndex, committedInOtherRun],
    deposed: doLagsExplainLeaders ? null : deposedLeaderDifference(frame, otherFrame),
    term: largestDifference(nonLeadersWithoutTermLag, otherFrame, ({ currentTerm }) => currentTerm),
    state: serverStatusDifference(frame, otherFrame),
    log: largestDifference(serversWithoutLogLag, otherFrame, ({ lastIndex }) => lastIndex),
  }
}

/** Returns the term in which a server is a running leader, or `null` if it is not one. */
const termLedBy = (server: ServerViewModel | undefined): number | null =>
  server !== undefined && isRunningLeader(server) ? server.currentTerm : null

/**
 * Finds a server that this run lacks, or else one whose status differs in the other run. The result says what the
 * server `is` in this run: missing, up, down or paused.
 */
function serverStatusDifference({ servers }: Frame, otherFrame: Frame): ComparedRunOutcome['state'] {
  const firstMissing = otherFrame.servers[servers.length]
  if (firstMissing !== undefined) return { server: firstMissing.id, is: 'missing' }
  const differing = servers.find(({ id, state }) => state !== otherFrame.servers[id - 1]?.state)
  return differing === undefined ? null : { server: differing.id, is: differing.state }
}

/**
 * Finds an old leader that has stepped down in one run but still believes that it leads in the other. Returns
 * `null` if there is none, or if the runs have different new leaders.
 * The result says whether, in this run, the old leader has stepped down.
 */
function deposedLeaderDifference(frame: Frame, otherFrame: Frame): ComparedRunOutcome['deposed'] {
  // Leaders are listed with the highest term first, so a second one is stale.
  const [latest, stale] = runningLeaders(frame.servers)
  const [otherLatest, otherStale] = runningLeaders(otherFrame.servers)
  const hasSameLatestLeader =
    latest?.id === otherLatest?.id && latest?.currentTerm === otherLatest?.currentTerm
  if (!hasSameLatestLeader || stale?.id === otherStale?.id) return null
  if (stale !== undefined) return { server: stale.id, hasSteppedDown: false }
  const formerLeader = otherStale && frame.servers[otherStale.id - 1]
  return formerLeader?.state === 'up' ? { server: formerLeader.id, hasSteppedDown: true } : null
}

/** Returns the server whose measure differs most between the runs, with both values, or `null` if none differs. */
function largestDifference(
  servers: readonly ServerViewModel[],
  otherFrame: Frame,
  measureOf: (server: ServerViewModel) => number,
): ServerValueInComparedRuns | null {
  const values = servers.map((server) => ({
    server: server.id,
    inThisRun: measureOf(server),
    inOtherRun: measureOf(otherFrame.servers[server.id - 1] ?? server),
  }))
  const distance = ({ inThisRun, inOtherRun }: ServerValueInComparedRuns) => Math.abs(inThisRun - inOtherRun)
  const [largest] = values.toSorted((a, b) => distance(b) - distance(a))
  return largest === undefined || distance(largest) === 0 ? null : largest
}

/** Returns the crash, pause or step-down that ended `server`'s leadership between two times (µs), or `null`. */
function findLeadershipLoss({ records }: Run, server: number, from: number, to: number): Fact | null {
  const record = records.facts.find(({ at, fact }) => {
    if (at < from || at > to || !('server' in fact) || fact.server !== server) return false
    // A leader that adopts a higher term steps down (§5.1).
    if (fact.kind === 'TermAdopted') return fact.role === 'leader'
    return fact.kind === 'SteppedDown' || fact.kind === 'ServerCrashed' || fact.kind === 'ServerPaused'
  })
  return record?.fact ?? null
}
