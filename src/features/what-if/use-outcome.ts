import { describeMinorDifference } from '../../content/narration/what-if.ts'
import { describeOutcomes } from './state/outcome.ts'
import { useBoth, useCompared, usePair } from './use-pair.ts'

/** What became of one side up to the moment on the screen. */
export function useOutcome(side: 0 | 1): readonly [string, string] {
  const { own, other } = usePair()
  const lags = useCompared((compared) => compared.lags)
  const parted = useCompared(({ times }) => times[0])
  const details = useCompared(({ now }) => describeMinorDifference(now))
  const text = useBoth(() => {
    const both = describeOutcomes(own, other, parted, lags)
    const [first, rest] = both[side]
    const isAlike = parted !== undefined && parted <= own.player.now && both[0].join() === both[1].join()
    return [first, isAlike && rest === '' ? details : rest].join('|')
  })
  const [first = '', rest = ''] = text.split('|')
  return [first, rest]
}
