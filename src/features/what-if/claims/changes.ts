import { findScriptItemsOnlyInFirstRun } from '#analysis/compare/script-diff.ts'
import { diffSettings } from '#core/scenario/settings/definition.ts'
import type { ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import type { ComparisonClaim } from './sentences.ts'

/** What the user has changed in the variant. */
export interface Changes {
  /** Names the changed initial settings, or else the first added intervention. */
  readonly question: ComparisonClaim | null
  /** What the header of each pane lists: the original's values of the changed settings, and the variant's changes. */
  readonly headers: readonly [original: readonly ComparisonClaim[], variant: readonly ComparisonClaim[]]
  readonly seed: ComparisonClaim | null
  /** The interventions that only the variant has, and those that only the original has. */
  readonly added: readonly ScriptItem[]
  readonly removed: readonly ScriptItem[]
}

/** A longer list of changes is replaced by their count. */
const MAX_LISTED_CHANGES = 2

/** Describes how the variant's scenario differs from the original's. */
export function describeChanges(original: SimulationConfig, variant: SimulationConfig): Changes {
  const added = findScriptItemsOnlyInFirstRun(variant, original)
  const removed = findScriptItemsOnlyInFirstRun(original, variant)
  const settings = diffSettings(original.settings, variant.settings)
  const hasOtherSettings = Object.keys(settings).length > 0
  const changes: ComparisonClaim[] = [
    ...(hasOtherSettings ? [{ id: 'startsWith', settings } as const] : []),
    ...added.map((item) => ({ id: 'adds', ...item }) as const),
    ...removed.map((item) => ({ id: 'removes', ...item }) as const),
  ]
  const [first] = added
  const firstQuestion = first === undefined ? null : ({ id: 'whatIfIntervention', ...first } as const)
  return {
    question: hasOtherSettings ? { id: 'whatIfSettings', settings } : firstQuestion,
    headers: [
      hasOtherSettings
        ? [{ id: 'keepsSettings', settings: diffSettings(variant.settings, original.settings) }]
        : [],
      changes.length > MAX_LISTED_CHANGES ? [{ id: 'changeCount', count: changes.length }] : changes,
    ],
    // A link can hold any two scenarios.
    seed: original.seed === variant.seed ? { id: 'shareSeed' } : null,
    added,
    removed,
  }
}
