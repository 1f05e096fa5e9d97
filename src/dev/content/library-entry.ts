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
  /** For scenarios that are meant to be compared, such as a problem and its fix, the ID of the first of the group. */
  readonly baseline?: string
  /** The settings that differ within that group. */
  readonly varies?: readonly SettingKey[]
  readonly violatesSafety?: boolean
}

/** How to parse each of those fields. */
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
 * Reads a lesson with one scene as an entry of the scenario library, which opens at its first step. Its front matter
 * has a few more fields than a lesson's. Either its steps narrate the run, or it has only an overview and an `until`
 * time, for which a final step is generated.
 * @throws MarkdownError
 */
export function readLibraryEntry(document: MarkdownDocument): { order: number; entry: ScenarioLibraryEntry } {
  const fields = objectSyntax<LibraryFields>(LIBRARY_FIELDS, ['chapter']).read(
    filterFrontMatter(document, (name) => name in LIBRARY_FIELDS),
  )
  const asLesson = readLesson({
    ...document,
    frontMatter: filterFrontMatter(document, (name) => !(name in LIBRARY_FIELDS)),
  })
  const { id, title, order } = asLesson
  const [scene, secondScene] = listScenes(asLesson)
  const [firstStep] = asLesson.steps
  if (secondScene || !scene || !firstStep) throw new MarkdownError(1, 'A library scenario has one scene.')

  const lessonSteps =
    fields.until === undefined
      ? asLesson.steps
      : [...asLesson.steps, createOutcomeStep(firstStep, fields.until)]
  // A scenario stores only part of each step. The entry keeps the details that only a lesson's steps have.
  const scenario = { ...scene, steps: lessonSteps.map(pickScenarioStep) }
  const stepDetails = lessonSteps.map(({ id, title, section, assertions, rules, teaches, isPrediction }) => ({
    id,
    title,
    section,
    assertions,
    rules,
    teaches,
    isPrediction,
  }))
  const { chapter, lesson = null, baseline, varies = [], violatesSafety = false } = fields
  const entry = {
    id,
    title,
    description: getLibraryDescription(firstStep.text),
    chapter,
    lessonFragment: lesson,
    isNarrated: fields.until === undefined,
    variantGroup: baseline === undefined ? null : { baselineId: baseline, settings: varies },
    violatesSafety,
    scenario: { ...scenario, name: scenario.name || title, view: { ...scenario.view, at: firstStep.at } },
    steps: stepDetails,
  }
  return { order, entry }
}

const filterFrontMatter = ({ frontMatter }: MarkdownDocument, isKept: (name: string) => boolean) => ({
  ...frontMatter,
  value: new Map([...readMap(frontMatter)].filter(([name]) => isKept(name))),
})

/**
 * Returns the final step of a scenario that has only an overview. It gives the Next button somewhere to go: the run
 * plays and pauses at `at`. The step repeats the description, so that the text stays on the screen.
 */
const createOutcomeStep = (overview: LessonStep, at: Micros): LessonStep => ({
  ...BLANK_STEP,
  ...pickScenarioStep(overview),
  id: 'outcome',
  title: 'Outcome',
  at,
  text: getLibraryDescription(overview.text),
  targets: [],
})
