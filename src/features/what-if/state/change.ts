import { subtractScript } from '../../../analysis/compare/script-diff.ts'
import type { Scenario } from '../../../core/scenario/scenario.ts'
import { diffSettings } from '../../../core/scenario/settings/definition.ts'
import type { ScriptItem } from '../../../core/simulation/script.ts'
import type { Settings } from '../../../core/simulation/settings.ts'

/**
 * How a variant scenario differs from the original. `added` and `left` are the added and removed script
 * items.
 */
export interface ScenarioDiff {
  readonly added: readonly ScriptItem[]
  readonly left: readonly ScriptItem[]
  /** The variant's values for the initial settings that differ. */
  readonly settings: Partial<Settings>
  /** The original's values for the same settings. */
  readonly were: Partial<Settings>
}

/** Returns the script items and initial settings in which two scenarios differ. */
export const diffScenarios = (own: Scenario, other: Scenario): ScenarioDiff => ({
  added: subtractScript(other, own),
  left: subtractScript(own, other),
  settings: diffSettings(own.settings, other.settings),
  were: diffSettings(other.settings, own.settings),
})
