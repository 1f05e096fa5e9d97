import type { MonteCarloOutcomeKind } from '../../../analysis/likelihood/outcome.ts'

interface OutcomeText {
  /** The outcome's name in the menu where the user chooses which probability to estimate. */
  readonly label: string
  /** The outcome's definition, as shown to the user. */
  readonly description: string
  /** The verb phrase that follows the percentage in the result, such as `end in a violation`. */
  readonly predicate: string
}

/** Display text for each outcome whose probability is estimated from random continuations of a run. */
export const MONTE_CARLO_OUTCOME_TEXT: Readonly<Record<MonteCarloOutcomeKind, OutcomeText>> = {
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

/**
 * Formats a probability (0 to 1) as a whole percentage. Uses `<1 %` and `>99 %` rather than rounding to 0 or
 * 100.
 */
export function formatProbability(probability: number): string {
  if (probability === 0 || probability === 1) return `${100 * probability}\u202f%`
  if (probability < 0.005) return '<1\u202f%'
  if (probability > 0.995) return '>99\u202f%'
  return `${Math.round(100 * probability)}\u202f%`
}

interface Estimate {
  readonly trialCount: number
  readonly probability: number
  /** The lower bound of the estimated probability's 95% confidence interval, from 0 to 1. */
  readonly low: number
  readonly high: number
}

/** Formats a confidence interval as `83–90 %`, or as a one-sided bound if the estimate is exactly 0 or 1. */
export function formatConfidenceInterval({ probability, low, high }: Estimate): string {
  if (probability === 0) return `at most ${ceilPercent(high)}`
  if (probability === 1) return `at least ${floorPercent(low)}`
  const [from, to] = [formatProbability(low), formatProbability(high)]
  return from === to ? from : `${from.replace('\u202f%', '')}–${to}`
}

const ceilPercent = (probability: number): string => `${Math.ceil(100 * probability)}\u202f%`
const floorPercent = (probability: number): string => `${Math.floor(100 * probability)}\u202f%`

/**
 * Describes how often `outcome` occurred in random continuations of a run. Returns two halves of a sentence,
 * such as `87 % of 300 futures` and `end in a violation (83–90 %, with 95 % confidence)`.
 */
export function describeOutcomeProbability(
  estimate: Estimate,
  outcome: MonteCarloOutcomeKind,
): readonly [string, string] {
  const { trialCount, probability } = estimate
  const subject =
    probability === 0
      ? `None of ${trialCount} futures`
      : probability === 1
        ? `All of ${trialCount} futures`
        : `${formatProbability(probability)} of ${trialCount} futures`
  return [
    subject,
    `${MONTE_CARLO_OUTCOME_TEXT[outcome].predicate} (${formatConfidenceInterval(estimate)}, with 95\u202f% confidence)`,
  ]
}
