import { findSolutionEnd } from '#analysis/goals/attempt.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt, type StoredPosition } from '#core/simulation/history/position.ts'
import { moveStepToDecision } from '../../decisions/decision-step.ts'
import { MAX_LESSON_IMAGES } from '../image-text.ts'
import { makeUniqueStepId } from '../include.ts'
import type { Lesson, LessonStep } from '../lesson.ts'
import { BLANK_LESSON, listImages } from '../lesson.ts'
import { checkStep } from './check-step.ts'
import { createSlug, type MarkdownDocument, rejectUnusedScenario } from './document.ts'
import { MarkdownError } from './error.ts'
import { frontMatterSyntax, RECAP_ID, type StepFields, stepFieldsSyntax } from './fields.ts'
import { upgradeSection } from './former-names.ts'
import { listSolutionItems } from './goal.ts'
import { type FindIncludable, readInclude } from './include.ts'
import { asksQuestion, readQuestion, splitStepText } from './questions.ts'
import { DEFAULT_SCENE, mergeScripts, readScene } from './scene.ts'
import type { Section } from './section.ts'
import { readMap } from './syntax.ts'
import type { YamlNode } from './yaml.ts'

/** The maximum number of steps in a lesson, with those that it includes. */
export const MAX_LESSON_STEPS = 500
/** Each `scenario` block is validated, with all that it inherits. */
const MAX_SCENARIO_BLOCKS = 200

/** A lesson, and how it relates to its document. */
export interface ParsedLesson {
  readonly lesson: Lesson
  readonly document: MarkdownDocument
  /** The 1-based line of each step's heading or `include` block, in the order of the steps. */
  readonly lines: readonly number[]
  /** What the lesson includes that does not exist. */
  readonly missing: readonly { readonly line: number; readonly address: string }[]
}

/** Like `parseLesson`, for a built-in lesson, which includes no other. */
export const readLesson = (document: MarkdownDocument): Lesson =>
  parseLesson(document, () => undefined).lesson

/**
 * Reads a Markdown document as a lesson whose scenarios are valid. It does not check the lesson's claims. The format
 * is described in docs/lessons.md.
 * @throws MarkdownError For the first mistake.
 */
export function parseLesson(document: MarkdownDocument, find: FindIncludable): ParsedLesson {
  const { frontMatter, sections, includes } = document
  if (frontMatter.line === 1)
    throw new MarkdownError(
      1,
      t(/* id: lessonLacksTitle */ 'A lesson starts with three lines: “---”, “title: My lesson” and “---”.'),
    )
  const fields = frontMatterSyntax.read(frontMatter)
  const written = sections.filter(({ id }) => id !== RECAP_ID)
  rejectExcessSteps(written)
  rejectUnusedScenario(sections.find(({ id }) => id === RECAP_ID)?.scenarios ?? [])
  const placed = readSteps(written)
  const missing: ParsedLesson['missing'][number][] = []
  for (const block of includes) {
    const { line } = block
    const found = readInclude(block, find)
    missing.push(...found.missing.map((address) => ({ line, address })))
    for (const step of found.steps) {
      const id = makeUniqueStepId(
        step.id,
        placed.map(({ step }) => step),
      )
      rejectExcessSteps([...placed, { line }])
      placed.push({ line, step: { ...step, id } })
    }
  }
  if (placed.length === 0)
    throw new MarkdownError(
      missing[0]?.line ?? 1,
      describeMissingIncludes(missing) || t('This lesson has no steps. Start a step with a “## Title” line.'),
    )
  placed.sort((a, b) => a.line - b.line)
  const lesson = {
    ...BLANK_LESSON,
    id: createSlug(fields.title) || 'lesson',
    ...fields,
    steps: placed.map(({ step }) => step),
    recap: listRecapItems(sections),
    ...(missing.length > 0 && { notice: describeMissingIncludes(missing) }),
  }
  rejectExcessImages(lesson)
  return { lesson, document, lines: placed.map(({ line }) => line), missing }
}

function rejectExcessSteps(steps: readonly { readonly line: number }[]): void {
  const excess = steps[MAX_LESSON_STEPS]
  if (excess !== undefined)
    throw new MarkdownError(
      excess.line,
      t('A lesson can have at most {limit} steps.', { limit: MAX_LESSON_STEPS }),
    )
}

function rejectExcessImages(lesson: Lesson): void {
  if (new Set(listImages(lesson).map(({ id }) => id)).size > MAX_LESSON_IMAGES)
    throw new MarkdownError(1, t('A lesson can have at most {limit} images.', { limit: MAX_LESSON_IMAGES }))
}

const MAX_LISTED_ADDRESSES = 5

/** Says that some included steps or lessons do not exist. Returns an empty string if there are none. */
export function describeMissingIncludes(missing: ParsedLesson['missing']): string {
  const addresses = missing.map(({ address }, i) => (i < MAX_LISTED_ADDRESSES ? address.slice(0, 120) : '…'))
  return missing.length === 0
    ? ''
    : t(
        /* id: includedStepMissing */ 'This lesson includes steps that this version of Whitewater does not have: {addresses}',
        {
          addresses: [...new Set(addresses)].join(', '),
        },
      )
}

/** Returns the paragraphs and list items of the recap section, if there is one. */
export const listRecapItems = (sections: readonly Section[]): string[] =>
  (sections.find(({ id }) => id === RECAP_ID)?.paragraphs ?? []).flatMap((paragraph) =>
    paragraph.split('\n').map((item) => item.replace(/^ *(?:-|\d+\.) /, '')),
  )

/** A scene while its steps are read. Each goal adds its solution to `scenario`. */
interface OpenScene {
  scenario: Scenario
  last?: ScenarioStep
}

function readSteps(sections: readonly Section[]): { line: number; step: LessonStep }[] {
  const excess = sections.flatMap(({ scenarios }) => scenarios)[MAX_SCENARIO_BLOCKS]
  if (excess !== undefined)
    throw new MarkdownError(
      excess.line - 1,
      t('A lesson can have at most {limit} scenarios.', { limit: MAX_SCENARIO_BLOCKS }),
    )
  const named = new Map<string, Scenario>()
  let open: OpenScene = { scenario: DEFAULT_SCENE }
  let unused: YamlNode[] = []
  const read = sections.map(upgradeSection).map((section) => {
    for (const node of section.scenarios) open = { scenario: readScene(node, named) }
    const fields = stepFieldsSyntax.read(section.fields)
    const hasCluster = fields.focus !== 'text' && fields.experiment === undefined && section.image === null
    unused = hasCluster ? [] : [...unused, ...section.scenarios]
    if (!hasCluster) rejectClusterFields(section, fields)
    const scene = hasCluster ? open : null
    return { section, fields, scene, step: readStep(section, fields, scene ?? { scenario: DEFAULT_SCENE }) }
  })
  rejectUnusedScenario(unused)
  return read.map(({ section: { line, id, title, group, image }, fields, scene, step }) => {
    const { expect: claims = {}, rules = [], teaches = [], predict: isPrediction = false } = fields
    const { omit: omits, deadEnd, experiment, review } = fields
    const details = { id, title, section: group, claims, rules, teaches, isPrediction }
    const optional = {
      ...(omits && { omits }),
      ...(deadEnd && { deadEnd }),
      ...(experiment && { experiment }),
      ...(image && { image }),
      ...(review && { needsReview: true }),
    }
    return { line, step: { ...step, ...details, ...optional, scene: scene?.scenario ?? null } }
  })
}

/** The fields of a step that make sense without a cluster. `answer` must be a number. */
const TEXT_STEP_FIELDS: readonly string[] = ['focus', 'experiment', 'teaches', 'predict', 'answer', 'review']

function rejectClusterFields({ fields: node, image }: Section, { answer, focus }: StepFields): void {
  const isAllowed = (name: string): boolean => {
    if (name === 'answer') return typeof answer === 'number'
    if (image !== null && (name === 'experiment' || name === 'focus'))
      return name === 'focus' && focus === 'text'
    return TEXT_STEP_FIELDS.includes(name)
  }
  for (const [name, { line }] of readMap(node))
    if (!isAllowed(name))
      throw new MarkdownError(
        line,
        t(/* id: fieldNeedsCluster */ 'This step shows no cluster, so it cannot use “{name}”.', { name }),
      )
}

/** Returns where a step leaves its scene: after its decision or its goal's solution, or else at its own position. */
function findStepEnd(scenario: Scenario, step: ScenarioStep): StoredPosition {
  const { question } = step
  if (question?.kind === 'decide') return question.until
  return question?.kind === 'goal' ? findSolutionEnd(scenario, step, question) : step
}

/** Reads the next step of a scene, and adds it to the scene. */
function readStep(section: Section, fields: StepFields, scene: OpenScene): ScenarioStep {
  const { scenario, last } = scene
  const { at, skip } = fields.at ?? (last ? findStepEnd(scenario, last) : afterEventsAt(micros(0)))
  const hasQuestion = asksQuestion(section)
  const { text, questionText } = splitStepText(section, hasQuestion)
  const step = moveStepToDecision(scenario, {
    at,
    skip,
    text,
    targets: fields.highlight ?? [],
    shows: fields.focus === 'text' ? [] : (fields.focus ?? []),
    question: hasQuestion
      ? readQuestion({ ...section, fields, text: questionText, scenario, at, skip })
      : null,
    notes: section.notes,
  })
  const solution = listSolutionItems(step)
  if (solution.length > 0) scene.scenario = { ...scenario, script: mergeScripts(scenario.script, solution) }
  scene.last = step
  checkStep(scene.scenario, step, section)
  return step
}
