import { findStatusDiffIntervals, type StatusDiffInterval } from '../../../analysis/compare/lanes.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { Pair } from './pair.ts'

/** When each server was in different conditions on the two sides, as far as time has come. */
export const lanesApart = ({ own, other }: Pair): readonly StatusDiffInterval[] =>
  // The other run has only begun.
  other.records.conditions.length === 0
    ? []
    : findStatusDiffIntervals(
        own.records.conditions,
        other.records.conditions,
        Math.floor(own.player.now) as Micros,
      )
