import { describeMinorDifference } from '../../content/narration/what-if.ts'
import { describeComparisonOutcomes } from './state/outcome.ts'
import { useBothRunsSelector, useRunComparison, useRunDifferences } from './use-pair.ts'

/** Returns `[headline, detail]` for the outcome of one run up to the playhead. */
export function useOutcomeDescription(side: 0 | 1): readonly [string, string] {
  const { original, variant } = useRunComparison()
  const lags = useRunDifferences((compared) => compared.lags)
  const divergedAt = useRunDifferences(({ times }) => times[0])
  const details = useRunDifferences(({ now }) => describeMinorDifference(now))
  const text = useBothRunsSelector(() => {
    const both = describeComparisonOutcomes(original, variant, divergedAt, lags)
    const [first, rest] = both[side]
    const isAlike =
      divergedAt !== undefined && divergedAt <= original.player.now && both[0].join() === both[1].join()
    return [first, isAlike && rest === '' ? details : rest].join('|')
  })
  const [first = '', rest = ''] = text.split('|')
  return [first, rest]
}
