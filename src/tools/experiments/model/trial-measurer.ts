import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { InvalidExperimentError } from './definition.ts'
import { buildRunScenario, type Experiment, type ExperimentSeries } from './experiment.ts'
import { EXPERIMENT_RUN_LIMITS } from './follow-leader.ts'
import { METRICS, type Measurement } from './metrics.ts'
import { createTrialWorld } from './trial-world.ts'

/** The most events that a whole experiment may need, which take a few minutes on one core. */
const MAX_TOTAL_EVENTS = 500_000_000
/** How far the trials so far may exceed their share of the total, because some runs are longer than others. */
const SPARE_EVENTS = 2_000_000

/**
 * Simulates the trials of an experiment, and gives up early if they are on course to need too many events. The settings
 * alone do not determine the cost, because a run may end long before its time limit. Instead, each trial adds an equal
 * share of the total to a budget, and then spends the events that it needs.
 */
export class TrialMeasurer {
  private readonly experiment: Experiment
  private eventsLeft = SPARE_EVENTS

  constructor(experiment: Experiment) {
    this.experiment = experiment
  }

  /**
   * Simulates one trial. Trials are numbered from 0 by run and then by series, so that the first trials cover
   * every series: with three series, trials 0 to 2 are the first run of each.
   * @throws InvalidExperimentError if this run, or the experiment at its rate so far, needs too many events.
   */
  measure(trial: number): Measurement {
    const { metric, limit, series, runs } = this.experiment
    const variant = series[trial % series.length] as ExperimentSeries
    const run = Math.floor(trial / series.length)
    const scenario = buildRunScenario(this.experiment, variant, run)
    this.eventsLeft += MAX_TOTAL_EVENTS / (runs * series.length)
    const eventLimit = Math.min(this.eventsLeft, EXPERIMENT_RUN_LIMITS.events)
    const world = createTrialWorld(scenario, { ...EXPERIMENT_RUN_LIMITS, events: eventLimit })
    const measurement = METRICS[metric].measure(world, limit)
    if (world.eventCount >= eventLimit) {
      const problem = t(
        'This experiment would take too long, because the series “{label}” has too many messages and timers to simulate.',
        { label: translateStoredName(variant.label) },
      )
      // Fewer runs would not help if a single run exceeds its own limit.
      const isSingleRunTooLong = eventLimit < this.eventsLeft
      const advice = isSingleRunTooLong
        ? t('Lower the time limit, or use longer heartbeat intervals and timeouts.')
        : t('Lower the time limit or the number of runs, or use longer heartbeat intervals and timeouts.')
      throw new InvalidExperimentError(joinSentences(problem, advice))
    }
    this.eventsLeft -= world.eventCount
    return measurement
  }
}
