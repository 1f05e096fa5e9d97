import { diffSettings } from '#core/scenario/settings/definition.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ExperimentDefinition } from '../model/definition.ts'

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

/** Undoes every change that `withSettings` has made. */
export const withOriginalSettings = (definition: ExperimentDefinition): ExperimentDefinition =>
  withSettings(definition, definition.originalSettings ?? {})
