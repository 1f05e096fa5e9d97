import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { buildScenario, type ScenarioOptions } from '#core/scenario/script-builders.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { withBoldEnding } from '#core/scenario/stored-text.ts'
import type { HighlightTarget, TourStep } from '#core/scenario/tour-step.ts'
import { highlightServers } from '#core/scenario/tour-step.ts'
import type { Settings } from '#core/simulation/settings.ts'

/** The scenario library's chapter titles, in recommended order. Show them with `t`. */
export const SCENARIO_LIBRARY_CHAPTERS = [
  msg('Leader election'),
  msg('Log replication'),
  msg('Unreliable networks'),
  msg('Avoiding needless elections'),
  msg('Log compaction'),
  msg('Membership changes'),
  msg('Handing over leadership'),
  msg('Clients and reads'),
  msg('Performance'),
  msg('Faulty disks'),
] as const

/** The title of a chapter in the scenario library. */
export type ScenarioLibraryChapter = (typeof SCENARIO_LIBRARY_CHAPTERS)[number]

/**
 * A built-in example scenario, with the metadata that the library lists. The title and description are translated.
 * The scenario's name and tour stay in English (see stored-text.ts). Links identify it by that name, so never change it.
 */
export interface ScenarioLibraryEntry {
  /** The example scenario's unique ID. Must never change: URLs and the CLI refer to it. */
  readonly id: string
  readonly title: string
  /** Two or three sentences on what the scenario demonstrates. */
  readonly description: string
  readonly chapter: ScenarioLibraryChapter
  /** The group of related examples that this one is compared with; `null` if it stands alone. */
  readonly variantGroup: VariantGroup | null
  /** Whether the scenario deliberately violates a safety property. */
  readonly violatesSafety: boolean
  readonly scenario: Scenario
}

/** Library scenarios that are meant to be compared, such as a problem and its fix. */
interface VariantGroup {
  /** The ID of the group's first example scenario, which the others are compared with. */
  readonly baselineId: string
  /** The settings that differ between the variants. Empty if only their scripts differ. */
  readonly settings: readonly SettingKey[]
}

interface EntryInfo extends TourDefinition {
  readonly id: string
  readonly title: string
}

/**
 * One variation of an example scenario: its text, plus the settings and script that override the shared base.
 */
interface Variant extends EntryInfo {
  readonly settings?: Partial<Settings>
  readonly script?: ScenarioOptions['script']
  readonly violatesSafety?: true
}

/**
 * Creates a group of example scenarios that vary one shared setup. The others are compared with the first.
 */
export function defineExampleScenarioVariants(
  chapter: ScenarioLibraryChapter,
  base: Omit<ScenarioOptions, 'name'>,
  ...all: readonly [Variant, Variant, ...Variant[]]
): readonly ScenarioLibraryEntry[] {
  const settings = [...new Set(all.flatMap((variant) => Object.keys(variant.settings ?? {}) as SettingKey[]))]
  const variantGroup: VariantGroup = { baselineId: all[0].id, settings }
  return all.map((variant) => ({ ...defineLibraryEntry(chapter, base, variant), variantGroup }))
}

/** Creates one example for the library by adding text, settings and a script to a base setup. */
export function defineLibraryEntry(
  chapter: ScenarioLibraryChapter,
  base: Omit<ScenarioOptions, 'name'>,
  variant: Variant,
): ScenarioLibraryEntry {
  const settings = { ...base.settings, ...variant.settings }
  const script = variant.script ?? base.script ?? []
  const violatesSafety = variant.violatesSafety ?? false
  return {
    ...scenarioToLibraryEntry(
      chapter,
      buildScenario({ ...base, settings, script, name: variant.title }),
      variant,
    ),
    violatesSafety,
  }
}

/** Wraps an existing scenario as a standalone library entry and attaches its tour. */
export function scenarioToLibraryEntry(
  chapter: ScenarioLibraryChapter,
  scenario: Scenario,
  info: EntryInfo,
): ScenarioLibraryEntry {
  const { id, title, description } = info
  return {
    id,
    title: t(title),
    description: t(description),
    chapter,
    variantGroup: null,
    violatesSafety: false,
    scenario: withTour(scenario, info),
  }
}

/** The text of a library scenario's tour. To look up event times, run `npm run sim -- ID`. */
interface TourDefinition {
  /** A summary of the scenario, shown in the library list and in the tour's first step. */
  readonly description: string
  /** A sentence that tells the user where to look, shown at the end of the tour's first step. */
  readonly watchFor: string
  readonly targets?: readonly Targets[]
  /** The tour steps that follow the introduction, in time order. */
  readonly steps: readonly StepDefinition[]
}

/** A step's time, text and extra highlight targets. Servers named in the text are highlighted automatically. */
type StepDefinition = readonly [ms: number, text: string, ...targets: readonly Targets[]]
type Targets = readonly HighlightTarget[]

/** Returns the scenario with a tour: an introduction at its opening position, followed by `steps`. */
function withTour(
  scenario: Scenario,
  { description, watchFor, targets = [], steps }: TourDefinition,
): Scenario {
  const intro = stepAt(scenario.view.at / 1000, withBoldEnding(description, watchFor), [
    serversMentionedIn(watchFor),
    ...targets,
  ])
  const later = steps.map(([ms, text, ...extraTargets]) =>
    stepAt(ms, text, [serversMentionedIn(text), ...extraTargets]),
  )
  return { ...scenario, stops: [intro, ...later] }
}

const stepAt = (ms: number, text: string, extraTargets: readonly Targets[]): TourStep => ({
  at: millis(ms),
  skip: null,
  text,
  targets: extraTargets.flat(),
  shows: [],
  question: null,
  notes: '',
})

const serversMentionedIn = (text: string): Targets =>
  highlightServers(...new Set(Array.from(text.matchAll(/\bS(\d)/g), ([, id]) => Number(id))))
