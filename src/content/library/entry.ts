import type { Scenario } from '../../core/scenario/scenario.ts'
import { type Given, scenario } from '../../core/scenario/script-builders.ts'
import type { SettingKey } from '../../core/scenario/setting-row.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { type Story, withStory } from './story.ts'

/** What a scenario is about, in the order in which it is best learned. */
export const CHAPTERS = [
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
export type Chapter = (typeof CHAPTERS)[number]

/** A scenario that comes with the program. */
export interface LibraryEntry {
  /** It never changes, as addresses and commands use it. */
  readonly id: string
  readonly title: string
  /** What to look for. */
  readonly about: string
  readonly chapter: Chapter
  /** The scenarios to compare it with; `null` if there are none. */
  readonly pair: Pair | null
  /** Whether it is there to show how one of Raft's promises is broken. */
  readonly breaks: boolean
  readonly scenario: Scenario
}

/** Scenarios that differ in one thing, which solves the problem they show. */
export interface Pair {
  /** The id of the first of them. */
  readonly of: string
  /** The settings that differ; none if the scripts do. */
  readonly settings: readonly SettingKey[]
}

/** What a scenario is called, and what it tells. */
interface Named extends Story {
  readonly id: string
  readonly title: string
}

/** How one of several otherwise equal scenarios differs. */
interface Variant extends Named {
  readonly settings?: Partial<Settings>
  readonly script?: Given['script']
  readonly breaks?: true
}

/** Several variants of one scenario. If they differ in a rule, the first is without it. */
export function variants(
  chapter: Chapter,
  given: Omit<Given, 'name'>,
  ...all: readonly [Variant, Variant, ...Variant[]]
): readonly LibraryEntry[] {
  const settings = [...new Set(all.flatMap((one) => Object.keys(one.settings ?? {}) as SettingKey[]))]
  const pair = { of: all[0].id, settings }
  return all.map((one) => ({ ...single(chapter, given, one), pair }))
}

export function single(chapter: Chapter, given: Omit<Given, 'name'>, one: Variant): LibraryEntry {
  const settings = { ...given.settings, ...one.settings }
  const script = one.script ?? given.script ?? []
  const breaks = one.breaks ?? false
  return { ...alone(chapter, scenario({ ...given, settings, script, name: one.title }), one), breaks }
}

/** A scenario that has none to compare it with. */
export function alone(chapter: Chapter, scenario: Scenario, one: Named): LibraryEntry {
  const { id, title, about } = one
  return { id, title, about, chapter, pair: null, breaks: false, scenario: withStory(scenario, one) }
}
