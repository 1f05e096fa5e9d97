import type { MonteCarloOutcomeKind } from '#analysis/likelihood/outcome.ts'
import { type MessageValues, t } from '#core/i18n/translate.ts'
import { type SentencePart, tSentence } from '../sentence.ts'

interface OutcomeText {
  /** The outcome's name in the menu where the user chooses which probability to estimate. */
  readonly label: string
  /** The outcome's definition, as shown to the user. */
  readonly description: string
  /** The chart's legend. */
  readonly legend: string
  /** States how many futures have the outcome. See `describeOutcomeProbability` for the values. */
  readonly describeResult: (values: MessageValues) => SentencePart[]
}

/** Display text for each outcome whose probability is estimated from random continuations of a run. */
export const MONTE_CARLO_OUTCOME_TEXT: Readonly<Record<MonteCarloOutcomeKind, OutcomeText>> = {
  violation: {
    label: t('a violation'),
    description: t(
      'One of the properties above is violated in a way that causes harm. A broken rule alone, such as a second vote, does not count.',
    ),
    legend: t('Futures that end in a violation'),
    describeResult: (values) =>
      tSentence(
        /* id: futuresWithViolation */ '<b>{futures}</b> from {isHere, select, true {here} other {{time}}} end in a violation ({interval}, with 95% confidence).',
        values,
      ),
  },
  'two leaders': {
    label: t('two leaders at once'),
    description: t(
      'Two running servers act as leader at the same time. Raft allows this temporarily, as long as their terms differ.',
    ),
    legend: t('Futures that have two leaders at once'),
    describeResult: (values) =>
      tSentence(
        '<b>{futures}</b> from {isHere, select, true {here} other {{time}}} have two leaders at once ({interval}, with 95% confidence).',
        values,
      ),
  },
  'no leader': {
    label: t('no leader for a second'),
    description: t('For a full second of simulated time, no running server is leader.'),
    legend: t('Futures that have no leader for a second'),
    describeResult: (values) =>
      tSentence(
        '<b>{futures}</b> from {isHere, select, true {here} other {{time}}} have no leader for a second ({interval}, with 95% confidence).',
        values,
      ),
  },
}

/**
 * Formats a probability (0 to 1) as a whole percentage. Uses `<1%` and `>99%` rather than rounding to 0 or
 * 100.
 */
export function formatProbability(probability: number): string {
  if (probability === 0 || probability === 1) return `${100 * probability}%`
  if (probability < 0.005) return '<1%'
  if (probability > 0.995) return '>99%'
  return `${Math.round(100 * probability)}%`
}

interface Estimate {
  readonly trialCount: number
  readonly probability: number
  /** The lower bound of the estimated probability's 95% confidence interval, from 0 to 1. */
  readonly low: number
  readonly high: number
}

/** Formats a confidence interval as `83–90%`, or as a one-sided bound if the estimate is exactly 0 or 1. */
export function formatConfidenceInterval({ probability, low, high }: Estimate): string {
  if (probability === 0) return t('at most {percentage}', { percentage: ceilPercent(high) })
  if (probability === 1) return t('at least {percentage}', { percentage: floorPercent(low) })
  const [from, to] = [formatProbability(low), formatProbability(high)]
  return from === to ? from : `${from.replace('%', '')}–${to}`
}

const ceilPercent = (probability: number): string => `${Math.ceil(100 * probability)}%`
const floorPercent = (probability: number): string => `${Math.floor(100 * probability)}%`

/**
 * Describes how often `outcome` occurred in random continuations of a run. For example:
 * `87% of 300 futures from here end in a violation (83–90%, with 95% confidence).`
 * @param time The formatted time at which the continuations start, or `null` if that is the playhead.
 */
export function describeOutcomeProbability(
  estimate: Estimate,
  outcome: MonteCarloOutcomeKind,
  time: string | null,
): SentencePart[] {
  return MONTE_CARLO_OUTCOME_TEXT[outcome].describeResult({
    futures: formatShareOfFutures(estimate),
    isHere: time === null,
    time: time ?? '',
    interval: formatConfidenceInterval(estimate),
  })
}

function formatShareOfFutures({ trialCount: count, probability }: Estimate): string {
  if (probability === 0) return t('None of {count} futures', { count })
  if (probability === 1) return t('All {count} futures', { count })
  return t('{percentage} of {count} futures', { percentage: formatProbability(probability), count })
}
