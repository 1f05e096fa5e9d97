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

/** Returns the text of each step, preceded by its heading, its scene and its leftovers. Pieces may be empty. */
function formatBody(lesson: Lesson, original: OriginalText): string[] {
  const pieces: string[] = []
  const scenes = formatScenes(lesson.steps, original)
  let section = ''
  let previous: LessonStep | undefined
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
    if (scenes.has(step)) previous = undefined
    // A step without `at` starts where the previous one of its scene ends.
    const isUnchanged =
      written?.steps[0] === step && (step.scene === null || written.hasTime || written.previous === previous)
    pieces.push(isUnchanged ? written.text : carryComments(written?.text, formatStep(step)))
    if (step.scene !== null) previous = step
  }
  return pieces
}

function formatIncludedSteps(steps: [LessonStep, ...LessonStep[]], original: OriginalText): string {
  const written = original.steps.get(steps[0].id)
  const isUnchanged =
    written?.steps.length === steps.length && written.steps.every((other, i) => other === steps[i])
  return isUnchanged ? written.text : carryComments(written?.text, formatInclude(steps))
}

/** Returns the leftover text of the original file that has no step to go before. */
const listUnplacedLeftovers = ({ steps }: Lesson, { leftovers }: OriginalText): string[] =>
  leftovers.flatMap(({ stepId, text }) => (steps.some(({ id }) => id === stepId) ? [] : text))

function formatHead(lesson: Lesson, { head }: OriginalText): string {
  const { title, misconception, sources } = lesson
  const isUnchanged = (name: keyof TitleSlideFields) => dequal(head?.fields[name] ?? '', lesson[name] ?? '')
  if (head !== undefined && TITLE_SLIDE_FIELDS.every(isUnchanged)) return head.text
  const others = head?.fields ?? {
    ...(misconception !== '' && { misconception }),
    ...(sources && { sources }),
  }
  const shown = Object.fromEntries(TITLE_SLIDE_FIELDS.map((name) => [name, lesson[name] || undefined]))
  return carryComments(
    head?.text,
    formatFrontMatter(frontMatterSyntax.write({ ...others, ...shown, title }), ['sources']),
  )
}

/** Returns the `#` heading above a step, or an empty string if it needs none after the section `previous`. */
function formatHeading(step: LessonStep, previous: string, { headings }: OriginalText): string {
  const section = getWrittenSection(step)
  const written = headings.filter((heading) => heading.section === section)
  const own = written.find(({ stepId }) => stepId === step.id)
  if (section === previous) return own?.text ?? ''
  return (own ?? written[0])?.text ?? `# ${escapeOneLine(section)}`.trimEnd()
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
    const continues =
      step.origin !== undefined &&
      group !== undefined &&
      haveSameOrigin(step, group[0]) &&
      step.section === group[0].section &&
      !isEdited(step) &&
      !isEdited(group[0]) &&
      !original.steps.has(step.id)
    if (continues) group.push(step)
    else groups.push([step])
  }
  return groups
}

/** Returns the `scenario` blocks to write, by the step that they go before. */
function formatScenes(steps: readonly LessonStep[], original: OriginalText): Map<LessonStep, string> {
  const blocks = new Map<LessonStep, string>()
  const kept = new Set<unknown>()
  for (const { first, base } of splitIntoScenes(steps)) {
    const written = original.steps.get(first.id)?.scene
    const isUnchanged =
      written !== undefined &&
      !kept.has(written) &&
      written.needs.every((other) => kept.has(other)) &&
      (written.text !== '' || blocks.size === 0) &&
      dequal(written.base, base)
    if (isUnchanged) kept.add(written)
    blocks.set(first, isUnchanged ? written.text : carryComments(written?.text, formatSceneOnce(base)))
  }
  return blocks
}

/**
 * Finds the steps that need a `scenario` block before them. Its `base` is the scene without the solutions of the goals
 * that follow, because reading a goal adds its solution.
 */
function splitIntoScenes(steps: readonly LessonStep[]) {
  const scenes: { first: LessonStep; base: Scenario; decidedAt: number }[] = []
  for (const step of steps) {
    const { scene, origin, question, at } = step
    if (scene === null || origin !== undefined) continue
    const open = scenes.at(-1)
    // A decision is read before later goals are, so it must not depend on them.
    const continues = open?.first.scene === scene && (question?.kind !== 'goal' || at >= open.decidedAt)
    const base = continues ? omitSolution(open.base, step) : null
    const decidedAt = question?.kind === 'decide' ? question.until.at : 0
    if (open && base) Object.assign(open, { base, decidedAt: Math.max(decidedAt, open.decidedAt) })
    else scenes.push({ first: step, base: omitSolution(scene, step) ?? scene, decidedAt })
  }
  return scenes
}

/** The editor formats the lesson at every key press. */
function memoize<Key extends object>(format: (key: Key) => string): (key: Key) => string {
  const texts = new WeakMap<Key, string>()
  return (key) => texts.get(key) ?? (texts.set(key, format(key)).get(key) as string)
}

const formatSceneOnce = memoize(formatScene)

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
