import { t } from '#core/i18n/translate.ts'
import { METRICS, type MetricId } from './metrics.ts'

interface MetricText {
  readonly name: string
  /** Defines the value of one run. */
  readonly definition: string
  /** Whether the worst run is the one with the lowest value. */
  readonly isHigherBetter?: true
  /** Whether the value of a run that was stopped early could only have grown with more time. */
  readonly isLowerBoundIfUnfinished?: true
}

/** How each metric is named, explained and ranked. */
export const METRIC_TEXT: Readonly<Record<MetricId, MetricText>> = {
  'time-without-leader': {
    name: t('Time without a leader'),
    definition: t('The total time during which no leader can reach a quorum.'),
    isLowerBoundIfUnfinished: true,
  },
  elections: {
    name: t('Number of elections'),
    definition: t(
      'The number of elections that start before the time limit. Competing candidacies in the same term count as one election.',
    ),
  },
  'commit-latency': {
    name: t('Commit latency'),
    definition: t('The mean time from sending a command to receiving its reply, as seen by the client.'),
  },
  'commands-answered': {
    name: t('Commands answered'),
    definition: t(
      'The share of commands that get a reply within the client timeout. A command that is due but cannot be sent counts as unanswered.',
    ),
    isHigherBetter: true,
  },
  'messages-per-command': {
    name: t('Messages per command'),
    definition: t(
      'The number of messages between servers, including heartbeats, divided by the number of commands answered.',
    ),
  },
  'repair-time': {
    name: t('Time to repair the logs'),
    definition: t(
      'The time from the last fault or repair until every follower that the leader can reach has caught up.',
    ),
    isLowerBoundIfUnfinished: true,
  },
}

const UNIT_SUFFIXES = { ms: ' ms', '%': '%', count: '' } as const
const ONE_DECIMAL = new Intl.NumberFormat('en', { maximumFractionDigits: 1 })

/** Formats a value of a metric with its unit and at most one decimal, such as "2,139.5 ms" or "97%". */
export const formatMetricValue = (metric: MetricId, value: number): string =>
  ONE_DECIMAL.format(Math.round(value * 10) / 10) + UNIT_SUFFIXES[METRICS[metric].unit]

/** Returns the quantile (0 or 1) of a metric's worst run. */
export const getWorstQuantile = (metric: MetricId): number => (METRIC_TEXT[metric].isHigherBetter ? 0 : 1)
