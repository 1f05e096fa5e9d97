import { findStatusDiffIntervals, type StatusDiffInterval } from '../../../analysis/compare/status-diff.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { RunComparison } from './pair.ts'

/** Returns the intervals, up to the playhead, in which a server's status differs between the two runs. */
export const findDivergentIntervals = ({
  original,
  variant,
}: RunComparison): readonly StatusDiffInterval[] =>
  // The variant has no records until its worker first responds.
  variant.records.conditions.length === 0
    ? []
    : findStatusDiffIntervals(
        original.records.conditions,
        variant.records.conditions,
        Math.floor(original.player.now) as Micros,
      )
