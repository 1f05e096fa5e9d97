import { findStatusDiffIntervals, type StatusDiffInterval } from '../../../analysis/compare/lanes.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { RunComparison } from './pair.ts'

/** When each server was in different conditions on the two sides, as far as time has come. */
export const findDivergentIntervals = ({
  original,
  variant,
}: RunComparison): readonly StatusDiffInterval[] =>
  // The other run has only begun.
  variant.records.conditions.length === 0
    ? []
    : findStatusDiffIntervals(
        original.records.conditions,
        variant.records.conditions,
        Math.floor(original.player.now) as Micros,
      )
