import type { Scenario } from '../../core/scenario/scenario.ts'
import { buildScenario, type ScenarioOptions } from '../../core/scenario/script-builders.ts'
import type { SettingKey } from '../../core/scenario/setting-row.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { type TourDefinition, withTour } from './story.ts'

/** What a scenario is about, in the order in which it is best learned. */
export const LIBRARY_CHAPTERS = [
  'Leader election',
  'Log replication',
  'Unreliable networks',
  'Avoiding needless elections',
  'Log compaction',
  'Membership changes',
  'Handing over leadership',
  'Clients and reads',
  'Performance',
  'Faulty disks',
] as const
export type LibraryChapter = (typeof LIBRARY_CHAPTERS)[number]

/** A scenario that comes with the program. */
export interface LibraryEntry {
  /** It never changes, as addresses and commands use it. */
  readonly id: string
  readonly title: string
  /** What to look for. */
  readonly description: string
  readonly chapter: LibraryChapter
  /** The scenarios to compare it with; `null` if there are none. */
  readonly variantGroup: VariantGroup | null
  /** Whether it is there to show how one of Raft's promises is broken. */
  readonly violatesSafety: boolean
  readonly scenario: Scenario
}

/** Scenarios that differ in one thing, which solves the problem they show. */
export interface VariantGroup {
  /** The id of the first of them. */
  readonly baselineId: string
  /** The settings that differ; none if the scripts do. */
  readonly settings: readonly SettingKey[]
}

/** What a scenario is called, and what it tells. */
interface EntryInfo extends TourDefinition {
  readonly id: string
  readonly title: string
}

/** How one of several otherwise equal scenarios differs. */
interface Variant extends EntryInfo {
  readonly settings?: Partial<Settings>
  readonly script?: ScenarioOptions['script']
  readonly violatesSafety?: true
}

/** Several variants of one scenario. If they differ in a rule, the first is without it. */
export function defineLibraryVariants(
  chapter: LibraryChapter,
  base: Omit<ScenarioOptions, 'name'>,
  ...all: readonly [Variant, Variant, ...Variant[]]
): readonly LibraryEntry[] {
  const settings = [...new Set(all.flatMap((variant) => Object.keys(variant.settings ?? {}) as SettingKey[]))]
  const pair = { of: all[0].id, settings }
  return all.map((variant) => ({ ...defineLibraryEntry(chapter, base, variant), pair }))
}

export function defineLibraryEntry(
  chapter: LibraryChapter,
  base: Omit<ScenarioOptions, 'name'>,
  variant: Variant,
): LibraryEntry {
  const settings = { ...base.settings, ...variant.settings }
  const script = variant.script ?? base.script ?? []
  const violatesSafety = variant.violatesSafety ?? false
  return {
    ...toLibraryEntry(chapter, buildScenario({ ...base, settings, script, name: variant.title }), variant),
    violatesSafety,
  }
}

/** A scenario that has none to compare it with. */
export function toLibraryEntry(chapter: LibraryChapter, scenario: Scenario, info: EntryInfo): LibraryEntry {
  const { id, title, description } = info
  return {
    id,
    title,
    description,
    chapter,
    variantGroup: null,
    violatesSafety: false,
    scenario: withTour(scenario, info),
  }
}
