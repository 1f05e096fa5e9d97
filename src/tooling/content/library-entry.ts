import type { MarkdownDocument } from '#content/lessons/markdown/document.ts'
import { MarkdownError } from '#content/lessons/markdown/error.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import {
  booleanSyntax,
  choiceSyntax,
  listSyntax,
  objectSyntax,
  readMap,
  textSyntax,
} from '#content/lessons/markdown/syntax.ts'
import {
  SCENARIO_LIBRARY_CHAPTERS,
  type ScenarioLibraryChapter,
  type ScenarioLibraryEntry,
} from '#content/library/entry.ts'
import { SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'

/** The front matter that a library scenario has in addition to a lesson's. */
interface LibraryFields {
  readonly chapter: ScenarioLibraryChapter
  /** The ID of the first scenario of its group of variants. */
  readonly baseline?: string
  /** The settings that differ within that group. */
  readonly varies?: readonly SettingKey[]
  readonly violatesSafety?: boolean
}

const LIBRARY_FIELDS = {
  chapter: choiceSyntax(SCENARIO_LIBRARY_CHAPTERS),
  baseline: textSyntax,
  varies: listSyntax(choiceSyntax(SETTING_DEFINITIONS.map(({ key }) => key))),
  violatesSafety: booleanSyntax,
}

/** Returns a library scenario's description: the text of its first step, without the bold sentence that ends it. */
export const getLibraryDescription = (introduction: string): string =>
  introduction.replace(/ ?\*\*[^*]+\*\*$/, '')

/**
 * Reads a lesson with one scene as an entry of the scenario library, which opens at its first step.
 * @throws MarkdownError
 */
export function readLibraryEntry(document: MarkdownDocument): { order: number; entry: ScenarioLibraryEntry } {
  const pickFields = (isOwn: boolean) => ({
    ...document.frontMatter,
    value: new Map([...readMap(document.frontMatter)].filter(([name]) => name in LIBRARY_FIELDS === isOwn)),
  })
  const fields = objectSyntax<LibraryFields>(LIBRARY_FIELDS, ['chapter']).read(pickFields(true))
  const { id, title, order, scenes } = readLesson({ ...document, frontMatter: pickFields(false) })
  const [scene] = scenes
  const first = scene?.scenario.stops[0]
  if (scenes.length > 1 || !scene || !first) throw new MarkdownError(1, 'A library scenario has one scene.')
  const { scenario, steps } = scene
  const { chapter, baseline, varies = [], violatesSafety = false } = fields
  const entry = {
    id,
    title,
    description: getLibraryDescription(first.text),
    chapter,
    variantGroup: baseline === undefined ? null : { baselineId: baseline, settings: varies },
    violatesSafety,
    scenario: { ...scenario, name: scenario.name || title, view: { ...scenario.view, at: first.at } },
    steps,
  }
  return { order, entry }
}
