import { diffSettings } from '#core/scenario/settings/definition.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ExperimentDefinition } from '../model/definition.ts'

/**
 * Changes settings of the experiment's scenario, and so of every variant that does not override them. For each
 * setting that now differs from its unedited value, the result keeps that value in `originalSettings`.
 */
export function withSettings(
  definition: ExperimentDefinition,
  settings: Partial<Settings>,
): ExperimentDefinition {
  const { scenario, originalSettings: earlierOriginals, ...otherFields } = definition
  const unedited = { ...scenario.settings, ...earlierOriginals }
  const changed = { ...scenario.settings, ...settings }
  const originalSettings = diffSettings(changed, unedited)
  return {
    ...otherFields,
    scenario: { ...scenario, settings: changed },
    ...(Object.keys(originalSettings).length > 0 && { originalSettings }),
  }
}

/** Undoes every change that `withSettings` has made. */
export const withOriginalSettings = (definition: ExperimentDefinition): ExperimentDefinition =>
  withSettings(definition, definition.originalSettings ?? {})
