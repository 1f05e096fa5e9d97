// Writes a lesson as Markdown. The editor does this after every change, so the author's own formatting must survive:
// each part that has not changed is copied from the original file, and only the other parts are formatted anew.
//
// A step is one page, and its scene is the scenario that it shows, written as a `scenario` block above its first step.
// Leftovers are parts of the original file that yield no step, such as an `include` of a lesson that is gone.

import { dequal } from 'dequal'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { getWrittenSection } from '../include.ts'
import {
  haveSameOrigin,
  isTextStep,
  type Lesson,
  type LessonStep,
  TITLE_SLIDE_FIELDS,
  type TitleSlideFields,
} from '../lesson.ts'
import { escapeOneLine, formatFrontMatter, formatSection } from './document.ts'
import { frontMatterSyntax, RECAP_ID, stepFieldsSyntax } from './fields.ts'
import { omitSolution } from './goal.ts'
import { formatInclude, isEdited } from './include.ts'
import { carryComments, NO_ORIGINAL, type OriginalText } from './original-text.ts'
import { writeQuestion } from './questions.ts'
import { formatScene } from './scene.ts'

/**
 * Formats a lesson as the Markdown file that `parseLesson` reads. Fields with their default values are left out.
 * @param original The file that the lesson was edited from. Whatever has not changed keeps its text, and the rest
 * keeps its comments.
 */
export function formatLesson(lesson: Lesson, original: OriginalText = NO_ORIGINAL): string {
  const pieces = [
    formatHead(lesson, original),
    ...formatBody(lesson, original),
    original.recap ?? formatRecap(lesson),
    ...listUnplacedLeftovers(lesson, original),
  ]
  return `${pieces.filter((piece) => piece !== '').join('\n\n')}\n`
}

/**
 * Returns the text of each step or `include` block, preceded by its `#` heading, its `scenario` block and any
 * leftovers. A heading or block that is not needed is an empty string.
 */
function formatBody(lesson: Lesson, original: OriginalText): string[] {
  const pieces: string[] = []
  const scenes = formatScenes(lesson.steps, original)
  let section = ''
  let previousInScene: LessonStep | undefined
  for (const steps of groupIncludedSteps(lesson.steps, original)) {
    const [step] = steps
    const written = original.steps.get(step.id)
    const heading = formatHeading(step, section, original)
    section = getWrittenSection(step)
    const scene = scenes.get(step) ?? ''
    pieces.push(...(written?.hasHeadingLast ? [scene, heading] : [heading, scene]))
    pieces.push(...original.leftovers.flatMap(({ stepId, text }) => (stepId === step.id ? text : [])))
    if (step.origin !== undefined) {
      pieces.push(formatIncludedSteps(steps, original))
      continue
    }
    if (scenes.has(step)) previousInScene = undefined
    const reusableText = findReusableText(step, previousInScene, original)
    pieces.push(reusableText ?? carryComments(written?.text, formatStep(step)))
    if (step.scene !== null) previousInScene = step
  }
  return pieces
}

/** Returns a step's text in the original file, or `null` if there is none that still means the same. */
function findReusableText(
  step: LessonStep,
  previousInScene: LessonStep | undefined,
  original: OriginalText,
): string | null {
  const written = original.steps.get(step.id)
  if (written === undefined || written.steps[0] !== step) return null
  // A step without `at` starts where the previous step of its scene ends, so that step must be unchanged too.
  const dependsOnPrevious = step.scene !== null && !written.hasTime
  return dependsOnPrevious && written.previous !== previousInScene ? null : written.text
}

/** Returns the `include` block for a group of included steps. */
function formatIncludedSteps(steps: [LessonStep, ...LessonStep[]], original: OriginalText): string {
  const written = original.steps.get(steps[0].id)
  const isUnchanged =
    written?.steps.length === steps.length && written.steps.every((other, i) => other === steps[i])
  return isUnchanged ? written.text : carryComments(written?.text, formatInclude(steps))
}

/** Returns the leftovers that go at the end of the file, because no step followed them or that step is gone. */
const listUnplacedLeftovers = ({ steps }: Lesson, { leftovers }: OriginalText): string[] =>
  leftovers.flatMap(({ stepId, text }) => (steps.some(({ id }) => id === stepId) ? [] : text))

/** Returns the front matter. Only the fields of the title slide can change; the others are kept from the original. */
function formatHead(lesson: Lesson, { head }: OriginalText): string {
  const { title, misconception, sources } = lesson
  const isUnchanged = (name: keyof TitleSlideFields) => dequal(head?.fields[name] ?? '', lesson[name] ?? '')
  if (head !== undefined && TITLE_SLIDE_FIELDS.every(isUnchanged)) return head.text
  const otherFields = head?.fields ?? {
    ...(misconception !== '' && { misconception }),
    ...(sources && { sources }),
  }
  const titleSlideFields = Object.fromEntries(
    TITLE_SLIDE_FIELDS.map((name) => [name, lesson[name] || undefined]),
  )
  return carryComments(
    head?.text,
    formatFrontMatter(frontMatterSyntax.write({ ...otherFields, ...titleSlideFields, title }), ['sources']),
  )
}

/**
 * Returns the `#` heading above a step, in its original text if possible. Returns an empty string if the step
 * continues `previousSection` and had no heading of its own.
 */
function formatHeading(step: LessonStep, previousSection: string, { headings }: OriginalText): string {
  const section = getWrittenSection(step)
  const sectionHeadings = headings.filter((heading) => heading.section === section)
  const headingAboveStep = sectionHeadings.find(({ stepId }) => stepId === step.id)
  if (section === previousSection) return headingAboveStep?.text ?? ''
  return (headingAboveStep ?? sectionHeadings[0])?.text ?? `# ${escapeOneLine(section)}`.trimEnd()
}

const formatRecap = ({ recap }: Lesson): string =>
  recap.length === 0
    ? ''
    : formatSection({
        id: RECAP_ID,
        title: t('Recap'),
        paragraphs: [recap.map((item) => `- ${item}`).join('\n')],
      })

/** Groups the steps that can share an `include` block. Every other step is alone in its group. */
function groupIncludedSteps(steps: readonly LessonStep[], original: OriginalText) {
  const groups: [LessonStep, ...LessonStep[]][] = []
  for (const step of steps) {
    const group = groups.at(-1)
    const startsOriginalBlock = original.steps.has(step.id)
    if (group !== undefined && canShareInclude(group[0], step) && !startsOriginalBlock) group.push(step)
    else groups.push([step])
  }
  return groups
}

/** Whether `step` can join the `include` block that `first` starts. An edited step needs a block to itself. */
const canShareInclude = (first: LessonStep, step: LessonStep): boolean =>
  step.origin !== undefined &&
  haveSameOrigin(step, first) &&
  step.section === first.section &&
  !isEdited(step) &&
  !isEdited(first)

/** Returns the `scenario` blocks to write, by the step that they go before. */
function formatScenes(steps: readonly LessonStep[], original: OriginalText): Map<LessonStep, string> {
  const blocks = new Map<LessonStep, string>()
  const reused = new Set<unknown>()
  for (const { first, base } of splitIntoScenes(steps)) {
    const written = original.steps.get(first.id)?.scene
    const canReuse =
      written !== undefined &&
      // The original text may appear only once, and only after the scenes that its `from` fields refer to.
      !reused.has(written) &&
      written.needs.every((neededScene) => reused.has(neededScene)) &&
      // The default scene has no text, and only the lesson's first scene can do without a block.
      (written.text !== '' || blocks.size === 0) &&
      dequal(written.base, base)
    if (canReuse) reused.add(written)
    blocks.set(first, canReuse ? written.text : carryComments(written?.text, formatSceneOnce(base)))
  }
  return blocks
}

/** The steps that share one `scenario` block. */
interface SceneBlock {
  readonly first: LessonStep
  /** The scenario to write. It lacks the solutions of the steps' goals, because the parser adds those to it. */
  base: Scenario
  /** The time of the latest decision that a step asks the learner to make for a server, in µs, or 0 if none does. */
  decidedAt: number
}

/** Finds the steps that need a `scenario` block before them. Included steps bring their own scenes. */
function splitIntoScenes(steps: readonly LessonStep[]): SceneBlock[] {
  const blocks: SceneBlock[] = []
  for (const step of steps) {
    const { scene, origin, question } = step
    if (scene === null || origin !== undefined) continue
    const current = blocks.at(-1)
    const base = current && canShareBlock(current, step) ? omitSolution(current.base, step) : null
    const decidedAt = question?.kind === 'decide' ? question.until.at : 0
    if (current && base) {
      current.base = base
      current.decidedAt = Math.max(decidedAt, current.decidedAt)
    } else blocks.push({ first: step, base: omitSolution(scene, step) ?? scene, decidedAt })
  }
  return blocks
}

/**
 * Whether a step can go below an earlier `scenario` block. The parser works out a decision before it has seen the
 * solutions of later steps, so a goal whose solution could change an earlier step's decision needs a new block.
 */
const canShareBlock = ({ first, decidedAt }: SceneBlock, { scene, question, at }: LessonStep): boolean =>
  first.scene === scene && (question?.kind !== 'goal' || at >= decidedAt)

/** Caches a formatter's result for each object, because the editor formats the lesson at every key press. */
function memoize<Key extends object>(format: (key: Key) => string): (key: Key) => string {
  const texts = new WeakMap<Key, string>()
  return (key) => {
    const text = texts.get(key) ?? format(key)
    texts.set(key, text)
    return text
  }
}

const formatSceneOnce = memoize(formatScene)

/** Formats one of a lesson's own steps as a `##` section, without the fields that have their default values. */
const formatStep = memoize((step: LessonStep): string => {
  const { id, title, claims, rules, teaches, isPrediction, omits, deadEnd, experiment, needsReview } = step
  const { scene, at, skip, text, targets, shows, question, notes, image = null } = step
  const { fields: questionFields, ...questionText } = question === null ? {} : writeQuestion(question)
  const fields = stepFieldsSyntax.write({
    ...(scene !== null && { at: { at, skip } }),
    ...(shows.length > 0 && { focus: shows }),
    ...(isTextStep(step) && image === null && { focus: 'text' }),
    ...(experiment !== undefined && { experiment }),
    ...(targets.length > 0 && { highlight: targets }),
    ...(omits !== undefined && omits.length > 0 && { omit: omits }),
    ...(rules.length > 0 && { rules }),
    ...(teaches.length > 0 && { teaches }),
    ...(isPrediction && { predict: true }),
    ...questionFields,
    ...(deadEnd && { deadEnd }),
    ...(Object.keys(claims).length > 0 && { expect: claims }),
    ...(needsReview && { review: true }),
  })
  return formatSection(
    { id, title, paragraphs: [text], image, prompt: question?.text ?? null, ...questionText, notes },
    fields,
  )
})
