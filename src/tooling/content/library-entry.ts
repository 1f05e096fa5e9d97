import { BLANK_STEP, type LessonStep, listScenes } from '#content/lessons/lesson.ts'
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
import { timeSyntax } from '#content/lessons/markdown/values.ts'
import {
  SCENARIO_LIBRARY_CHAPTERS,
  type ScenarioLibraryChapter,
  type ScenarioLibraryEntry,
} from '#content/library/entry.ts'
import type { Micros } from '#core/base/ids.ts'
import { SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { pickScenarioStep } from '#core/scenario/step.ts'

/** The front matter that a library scenario has in addition to a lesson's. */
interface LibraryFields {
  readonly chapter: ScenarioLibraryChapter
  /** The URL fragment of the lesson that teaches what the scenario shows. */
  readonly lesson?: string
  /** For a scenario with only an overview, the time by which what it describes has happened. */
  readonly until?: Micros
  /** The ID of the first scenario of its group of variants. */
  readonly baseline?: string
  /** The settings that differ within that group. */
  readonly varies?: readonly SettingKey[]
  readonly violatesSafety?: boolean
}

const LIBRARY_FIELDS = {
  chapter: choiceSyntax(SCENARIO_LIBRARY_CHAPTERS),
  lesson: textSyntax,
  until: timeSyntax,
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
  const written = readLesson({ ...document, frontMatter: pickFields(false) })
  const { id, title, order } = written
  const [scene, otherScene] = listScenes(written)
  const [first] = written.steps
  if (otherScene || !scene || !first) throw new MarkdownError(1, 'A library scenario has one scene.')
  const all =
    fields.until === undefined ? written.steps : [...written.steps, createOutcomeStep(first, fields.until)]
  const scenario = { ...scene, steps: all.map(pickScenarioStep) }
  const steps = all.map(({ id, title, section, claims, rules, teaches, isPrediction }) => ({
    id,
    title,
    section,
    claims,
    rules,
    teaches,
    isPrediction,
  }))
  const { chapter, lesson = null, baseline, varies = [], violatesSafety = false } = fields
  const entry = {
    id,
    title,
    description: getLibraryDescription(first.text),
    chapter,
    lessonFragment: lesson,
    isNarrated: fields.until === undefined,
    variantGroup: baseline === undefined ? null : { baselineId: baseline, settings: varies },
    violatesSafety,
    scenario: { ...scenario, name: scenario.name || title, view: { ...scenario.view, at: first.at } },
    steps,
  }
  return { order, entry }
}

/** Returns a step that keeps the description up, so that Next plays the run wherever it is shown and pauses at `at`. */
const createOutcomeStep = (overview: LessonStep, at: Micros): LessonStep => ({
  ...BLANK_STEP,
  ...pickScenarioStep(overview),
  id: 'outcome',
  title: 'Outcome',
  at,
  text: getLibraryDescription(overview.text),
  targets: [],
})
