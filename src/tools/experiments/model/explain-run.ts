import { type Micros, micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { buildRunScenario, type Experiment, type ExperimentSeries } from './experiment.ts'
import { formatMetricValue, METRIC_TEXT } from './metric-text.ts'
import type { Measurement } from './metrics.ts'

/**
 * Returns the scenario that opens when the user picks one run (0-based) of an experiment to watch. The scenario replays
 * that run, and has two steps. The first appears where the measurement starts and defines the metric. The second
 * appears where the measurement ends and states the result.
 */
export function explainRun(
  experiment: Experiment,
  series: ExperimentSeries,
  run: number,
  { value, isFinished, from = micros(0), until = experiment.limit }: Measurement,
): Scenario {
  const { name, definition } = METRIC_TEXT[experiment.metric]
  const formattedValue = formatMetricValue(experiment.metric, value)
  const startText = joinSentences(
    t(/* id: measurementStarts */ 'The measurement starts here. **{metric}.**', { metric: name }),
    definition,
  )
  const endText = isFinished
    ? t(/* id: measurementEnds */ 'The measurement ends here. {metric}: **{value}**.', {
        metric: name,
        value: formattedValue,
      })
    : t('The run was stopped here, before it had a final result. {metric} so far: **{value}**.', {
        metric: name,
        value: formattedValue,
      })
  const createStep = (at: Micros, text: string): ScenarioStep => ({
    ...afterEventsAt(at),
    text,
    targets: [],
    shows: experiment.metric === 'repair-time' ? ['logs'] : [],
    question: null,
    notes: '',
  })
  return {
    ...buildRunScenario(experiment, series, run),
    name: t('{series}, run {number}: {value}', {
      series: series.label,
      number: run + 1,
      value: formattedValue,
    }).slice(0, MAX_SCENARIO_NAME_LENGTH),
    view: { ...afterEventsAt(from), selection: null },
    steps: [createStep(from, startText), createStep(until, endText)],
  }
}
