import { dequal } from 'dequal'
import { isSameLeader } from '#analysis/compare/leader-periods.ts'
import type { RunDifferences } from '#analysis/compare/run-diff.ts'
import { findDivergenceTime } from '#analysis/compare/script-diff.ts'
import type { ClusterStateDiff } from '#analysis/compare/state-diff.ts'
import type { ComparedRun } from './compared-run.ts'
import {
  type Contrast,
  describeDelay,
  describeDetail,
  describeMainDifference,
  listAspects,
} from './differences.ts'
import { describeLeadership } from './leadership.ts'
import type { ComparisonClaim } from './sentences.ts'

/** The caption of one run. */
export interface Outcome {
  readonly headline: readonly ComparisonClaim[]
  readonly detail: readonly ComparisonClaim[]
}

/** The differences found so far between two runs. A lag's delay is positive if the variant is the later run. */
export interface RunDifferencesSoFar extends RunDifferences {
  /** How the two runs' cluster states differ at the current playback position. */
  readonly stateDiff: ClusterStateDiff
}

/** Returns the captions of the original and of the variant, at the playhead's time `now` (µs). */
export function describeOutcomes(
  original: ComparedRun,
  variant: ComparedRun,
  differences: RunDifferencesSoFar,
  now: number,
): readonly [Outcome, Outcome] {
  const changedAt = findDivergenceTime(original.scenario, variant.scenario)
  if (changedAt === Infinity)
    return [
      describeEnd(original) ?? toOutcome({ id: 'staysUnchanged' }),
      describeEnd(variant) ?? toOutcome({ id: 'hasNoChange' }),
    ]
  const { stateDiff, times } = differences
  const [firstDifference = Infinity] = times
  // Timers can differ before any event does, and the search for differences gives up in a very long run.
  const hasOtherState = stateDiff.entries.length > 0 || listAspects(stateDiff).length > 0
  if (now < changedAt || (now < firstDifference && !hasOtherState))
    return [
      describeEnd(original) ?? toOutcome({ id: 'noDifference' }),
      describeEnd(variant) ?? toOutcome({ id: 'noDifference' }),
    ]
  const divergedAt = firstDifference <= now ? firstDifference : changedAt

  // The captions describe the displayed frames, which may trail the playhead, so pick the lags by the frames' time.
  const at = Math.max(original.frame.lastEventAt, variant.frame.lastEventAt)
  const lags = differences.lags.filter(({ from, to }) => from <= at && at < to)
  const originalLags = lags.map((lag) => ({ ...lag, delay: -lag.delay }))
  const contrast = { run: variant, other: original, lags, stateDiff }
  const left = describeOutcome(
    { run: original, other: variant, lags: originalLags, stateDiff },
    divergedAt,
    now,
  )
  const right = describeOutcome(contrast, divergedAt, now)
  // If the captions would not show that the runs differ, mention a minor difference.
  const needsDetail = dequal(left, right) && !describeEnd(variant) && !describeMainDifference(contrast)
  const detail = needsDetail ? describeDetail(contrast) : null
  if (detail === null) return [left, right]
  const outcome = toOutcome(left.headline, detail)
  return [outcome, outcome]
}

type Claims = readonly ComparisonClaim[] | ComparisonClaim | null
const toOutcome = (headline: Claims, detail: Claims = null): Outcome => ({
  headline: [headline ?? []].flat(),
  detail: [detail ?? []].flat(),
})

/** The shared clock goes on after one run has ended, so that run has to say why it stands still. */
function describeEnd({ frame: { end, violation } }: ComparedRun): Outcome | null {
  if (end === null) return null
  const ended = { id: 'hasEnded', at: end.at } as const
  return violation ? toOutcome({ id: 'isViolated', property: violation.kind }, ended) : toOutcome(ended)
}

function describeOutcome(contrast: Contrast, divergedAt: number, now: number): Outcome {
  const { run, other } = contrast
  const end = describeEnd(run)
  if (end !== null) return end
  const { claims: leadership, outage } = describeLeadership(run, other, divergedAt, now)
  const [property] = run.frame.safety.violatedProperties
  if (property !== undefined) return toOutcome({ id: 'isViolated', property }, leadership)

  const leader = run.periods.at(-1)?.leader ?? null
  const isLeaderShared = leader !== null && isSameLeader(leader, other.periods.at(-1)?.leader ?? null)
  const difference = describeMainDifference(contrast)
  const delay = difference === null ? describeDelay(contrast) : null
  if (delay !== null)
    return isLeaderShared || delay.id === 'onlyTimingDiffers'
      ? toOutcome(leadership, delay)
      : toOutcome(delay, leadership)
  // If there has been no leader since before the runs diverged, any other difference makes a better headline.
  if (difference !== null && leadership[0]?.id === 'hasNoLeader')
    return toOutcome(difference, outage ?? leadership)
  return toOutcome(leadership, isLeaderShared ? (difference ?? outage) : (outage ?? difference))
}
