import type { SampledOutcome } from '../../../analysis/search/outcome.ts'

interface OutcomeText {
  /** As something to choose. */
  readonly label: string
  /** What it takes. */
  readonly description: string
  /** "… of the futures end in a violation" */
  readonly predicate: string
}

export const SAMPLED_OUTCOME_TEXT: Readonly<Record<SampledOutcome, OutcomeText>> = {
  violation: {
    label: 'a violation',
    description:
      'A promise above is broken, with visible harm. A broken rule alone, such as a second vote, does not count.',
    predicate: 'end in a violation',
  },
  'two leaders': {
    label: 'two leaders at once',
    description:
      'Two running servers lead at the same time. Raft allows that for a while, in different terms.',
    predicate: 'have two leaders at once',
  },
  'no leader': {
    label: 'no leader for a second',
    description: 'No running server leads for a whole second of simulated time.',
    predicate: 'have no leader for a second',
  },
}

/** A share in whole percent: all and none are said of nothing less. */
export function formatProbability(share: number): string {
  if (share === 0 || share === 1) return `${100 * share}\u202f%`
  if (share < 0.005) return '<1\u202f%'
  if (share > 0.995) return '>99\u202f%'
  return `${Math.round(100 * share)}\u202f%`
}

interface Estimate {
  readonly tried: number
  readonly share: number
  /** Between these the true share is, with 95 % confidence. */
  readonly low: number
  readonly high: number
}

/** "83–90 %", or for all and none how far they can be trusted. */
export function formatConfidenceInterval({ share, low, high }: Estimate): string {
  if (share === 0) return `at most ${ceilPercent(high)}`
  if (share === 1) return `at least ${floorPercent(low)}`
  const [from, to] = [formatProbability(low), formatProbability(high)]
  return from === to ? from : `${from.replace('\u202f%', '')}–${to}`
}

const ceilPercent = (share: number): string => `${Math.ceil(100 * share)}\u202f%`
const floorPercent = (share: number): string => `${Math.floor(100 * share)}\u202f%`

/** What is known of one moment, in two parts: how many of the futures, and what becomes of them. */
export function describeOutcomeProbability(
  estimate: Estimate,
  outcome: SampledOutcome,
): readonly [string, string] {
  const { tried, share } = estimate
  const many =
    share === 0
      ? `None of ${tried} futures`
      : share === 1
        ? `All of ${tried} futures`
        : `${formatProbability(share)} of ${tried} futures`
  return [
    many,
    `${SAMPLED_OUTCOME_TEXT[outcome].predicate} (${formatConfidenceInterval(estimate)}, with 95\u202f% confidence)`,
  ]
}
