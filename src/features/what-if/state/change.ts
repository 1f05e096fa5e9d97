import { subtractScript } from '../../../analysis/compare/change.ts'
import { diffSettings } from '../../../core/scenario/differences.ts'
import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { ScriptItem } from '../../../core/simulation/script.ts'
import type { Settings } from '../../../core/simulation/settings.ts'

/** In what another scenario differs from the viewer's. */
export interface ScenarioDiff {
  readonly added: readonly ScriptItem[]
  readonly left: readonly ScriptItem[]
  /** Settings that are others from the start. */
  readonly settings: Partial<Settings>
  /** What they are in the viewer's. */
  readonly were: Partial<Settings>
}

export const diffScenarios = (own: Scenario, other: Scenario): ScenarioDiff => ({
  added: subtractScript(other, own),
  left: subtractScript(own, other),
  settings: diffSettings(own.settings, other.settings),
  were: diffSettings(other.settings, own.settings),
})
