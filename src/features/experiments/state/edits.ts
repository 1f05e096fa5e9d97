// The changes that the form makes to an experiment. Each keeps the experiment runnable where it can.

import { millis } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { diffSettings } from '#core/scenario/settings/definition.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { type ExperimentDefinition, MAX_LIMIT_MS, sendsCommands } from '../model/definition.ts'
import { METRICS, type MetricId } from '../model/metrics.ts'
import { listVariedKeys, type Parameter, suggestElectionTimeouts } from './parameters.ts'

/** How long runs continue after the last intervention, unless the user sets a time limit. */
const DEFAULT_OBSERVATION_MS = 5000
/** The commands per second that a scenario without any gets, if the metric needs them. */
const DEFAULT_CLIENT_RATE = 20

/** Creates an experiment that compares election timeouts in the given scenario. */
export const createExperiment = (scenario: Scenario): ExperimentDefinition => ({
  title: '',
  scenario,
  vary: suggestElectionTimeouts(scenario),
  metric: 'time-without-leader',
  plot: 'distribution',
  runs: 200,
  limit: suggestLimit(scenario),
  randomizeLastIntervention: false,
})

const suggestLimit = ({ script }: Scenario) =>
  millis(
    Math.min(MAX_LIMIT_MS, Math.ceil((script.at(-1)?.at ?? 0) / 1_000_000) * 1000 + DEFAULT_OBSERVATION_MS),
  )

/** Changes settings of the scenario, and so of every series that does not vary them. */
export function withSettings(
  definition: ExperimentDefinition,
  settings: Partial<Settings>,
): ExperimentDefinition {
  const { scenario, originalSettings: earlier, ...rest } = definition
  const changed = { ...scenario.settings, ...settings }
  const originalSettings = diffSettings(changed, { ...scenario.settings, ...earlier })
  return {
    ...rest,
    scenario: { ...scenario, settings: changed },
    ...(Object.keys(originalSettings).length > 0 && { originalSettings }),
  }
}

// The functions below drop the title, which may no longer describe the experiment.

/** Replaces the scenario, and sets a time limit that suits it. */
export const withScenario = (
  { originalSettings: _, ...definition }: ExperimentDefinition,
  scenario: Scenario,
): ExperimentDefinition =>
  withCommandsIfNeeded({
    ...definition,
    title: '',
    scenario,
    limit: suggestLimit(scenario),
    randomizeLastIntervention: false,
  })

/** Replaces the series with typical values of a parameter. */
export const withParameter = (
  definition: ExperimentDefinition,
  parameter: Parameter,
): ExperimentDefinition => ({
  ...definition,
  title: '',
  vary: parameter.suggest(definition.scenario),
})

/** Replaces the metric. One that uses the whole time limit gets a short limit, so that results come quickly. */
export function withMetric(definition: ExperimentDefinition, metric: MetricId): ExperimentDefinition {
  const suggested = suggestLimit(definition.scenario)
  const limit =
    definition.limit > suggested && metric !== 'time-without-leader' ? suggested : definition.limit
  return withCommandsIfNeeded({ ...definition, title: '', metric, limit })
}

function withCommandsIfNeeded(definition: ExperimentDefinition): ExperimentDefinition {
  const { metric, scenario, vary } = definition
  const lacksCommands = !sendsCommands(scenario) && !listVariedKeys(vary).has('clientRate')
  return METRICS[metric].needsCommands && lacksCommands
    ? withSettings(definition, { clientRate: DEFAULT_CLIENT_RATE })
    : definition
}
