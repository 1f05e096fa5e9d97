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
import { carryComments, NO_ORIGINAL, type OriginalText, type WrittenScene } from './original-text.ts'
import { writeQuestion } from './questions.ts'
import { formatScene } from './scene.ts'

/**
 * Formats a lesson as the Markdown file that `parseLesson` reads. Fields with their default values are left out.
 * @param original The file that the lesson was edited from. Whatever has not changed keeps its text, and the rest
 * keeps its comments. The editor calls this after every change, so the author's own formatting must survive.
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

/** Returns the text of each step or `include` block, each preceded by the parts that go above it. */
function formatBody(lesson: Lesson, original: OriginalText): string[] {
  const sceneBlocks = formatScenes(lesson.steps, original)
  const previousInScene = mapToPreviousInScene(lesson.steps, sceneBlocks)
  const groups = groupIncludedSteps(lesson.steps, original)
  return groups.flatMap((group, i) => {
    const [step] = group
    const previousGroup = groups[i - 1]
    const previousSection = previousGroup === undefined ? '' : getWrittenSection(previousGroup[0])
    // The heading and the `scenario` block are empty strings where they are not needed.
    const heading = formatHeading(step, previousSection, original)
    const sceneBlock = sceneBlocks.get(step) ?? ''
    const isSceneFirst = original.steps.get(step.id)?.isDirectlyBelowHeading
    return [
      ...(isSceneFirst ? [sceneBlock, heading] : [heading, sceneBlock]),
      ...listLeftoversAbove(step, original),
      isIncluded(step)
        ? formatIncludedSteps(group, original)
        : formatOwnStep(step, previousInScene.get(step), original),
    ]
  })
}

const isIncluded = (step: LessonStep): boolean => step.origin !== undefined

/** Maps each of a lesson's own steps that shows a run to the previous such step below the same `scenario` block. */
function mapToPreviousInScene(
  steps: readonly LessonStep[],
  sceneBlocks: ReadonlyMap<LessonStep, string>,
): Map<LessonStep, LessonStep> {
  const previousSteps = new Map<LessonStep, LessonStep>()
  let previous: LessonStep | undefined
  for (const step of steps) {
    if (step.scene === null || isIncluded(step)) continue
    if (previous !== undefined && !sceneBlocks.has(step)) previousSteps.set(step, previous)
    previous = step
  }
  return previousSteps
}

/** Returns a step's original text if that still means the same. Otherwise, formats the step again. */
function formatOwnStep(
  step: LessonStep,
  previousInScene: LessonStep | undefined,
  original: OriginalText,
): string {
  const source = original.steps.get(step.id)
  if (source === undefined) return formatStep(step)
  // Steps are immutable, so an edited step is a different object from the one that was parsed.
  const isUnchanged = source.parsedSteps[0] === step
  // A step without `at` starts where the previous step of its scene ends, so that step must be unchanged too.
  const dependsOnPrevious = step.scene !== null && !source.hasAtField
  const mayHaveMoved = dependsOnPrevious && source.previousInScene !== previousInScene
  return isUnchanged && !mayHaveMoved ? source.text : carryComments(source.text, formatStep(step))
}

/** Returns the `include` block for a group of included steps. */
function formatIncludedSteps(steps: [LessonStep, ...LessonStep[]], original: OriginalText): string {
  const source = original.steps.get(steps[0].id)
  const isUnchanged =
    source?.parsedSteps.length === steps.length && source.parsedSteps.every((step, i) => step === steps[i])
  return isUnchanged ? source.text : carryComments(source?.text, formatInclude(steps))
}

const listLeftoversAbove = (step: LessonStep, { leftovers }: OriginalText): string[] =>
  leftovers.filter(({ stepId }) => stepId === step.id).map(({ text }) => text)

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
  isIncluded(step) &&
  haveSameOrigin(step, first) &&
  step.section === first.section &&
  !isEdited(step) &&
  !isEdited(first)

/** Returns the `scenario` blocks to write, by the step that they go before. */
function formatScenes(steps: readonly LessonStep[], original: OriginalText): Map<LessonStep, string> {
  const blocks = new Map<LessonStep, string>()
  const copiedScenes = new Set<WrittenScene>()
  for (const { first, scenario } of splitIntoScenes(steps)) {
    const source = original.steps.get(first.id)?.scene
    const isUnchanged = source !== undefined && dequal(source.withoutSolutions, scenario)
    if (isUnchanged && canCopyScene(source, copiedScenes, blocks.size)) {
      copiedScenes.add(source)
      blocks.set(first, source.text)
    } else blocks.set(first, carryComments(source?.text, formatSceneCached(scenario)))
  }
  return blocks
}

/** Whether a scene's original text is valid below `blockCount` scenes, of which `copiedScenes` kept their text. */
function canCopyScene(
  scene: WrittenScene,
  copiedScenes: ReadonlySet<WrittenScene>,
  blockCount: number,
): boolean {
  if (copiedScenes.has(scene)) return false
  // A lesson's first steps may have no `scenario` block, and show a default cluster. A later scene needs a block.
  const hadNoBlock = scene.text === ''
  if (hadNoBlock && blockCount > 0) return false
  // A block with `from: intro` extends the block with `id: intro`, which must therefore have been copied above it.
  return scene.extendedScenes.every((extended) => copiedScenes.has(extended))
}

/** A `scenario` block that consecutive steps share. */
interface SceneBlock {
  /** The step that the block goes above. */
  readonly first: LessonStep
  /**
   * The scenario to write. The parser adds the moves of a goal's solution to the scenario, so they are left out here,
   * or they would happen twice.
   */
  scenario: Scenario
  /** When the last "be the server" decision is made, in µs, or 0. */
  lastDecisionAt: number
}

/** Finds the steps that need a `scenario` block before them. Included steps bring their own scenes. */
function splitIntoScenes(steps: readonly LessonStep[]): SceneBlock[] {
  const blocks: SceneBlock[] = []
  for (const step of steps) {
    const { scene, question } = step
    if (scene === null || isIncluded(step)) continue
    const decisionAt = question?.kind === 'decide' ? question.until.at : 0
    const lastBlock = blocks.at(-1)
    const sharedScenario = lastBlock === undefined ? null : findSharedScenario(lastBlock, step)
    if (lastBlock !== undefined && sharedScenario !== null) {
      lastBlock.scenario = sharedScenario
      lastBlock.lastDecisionAt = Math.max(decisionAt, lastBlock.lastDecisionAt)
    } else
      blocks.push({ first: step, scenario: omitSolution(scene, step) ?? scene, lastDecisionAt: decisionAt })
  }
  return blocks
}

/** Returns the scenario to write in `block` if `step` joins it, or `null` if the step needs a new block. */
function findSharedScenario(block: SceneBlock, step: LessonStep): Scenario | null {
  if (step.scene !== block.first.scene) return null
  // Suppose that one step asks for a vote at 200 ms, and the next has a goal that is solved by a crash at 100 ms. In a
  // shared block, the parser would work out the vote before it has read about the crash, and could get it wrong.
  const couldChangeDecision = step.question?.kind === 'goal' && step.at < block.lastDecisionAt
  if (couldChangeDecision) return null
  // This is `null` too if the block's scenario does not contain all of the solution's actions.
  return omitSolution(block.scenario, step)
}

/** Caches a formatter's result for each object, because the editor formats the lesson at every key press. */
function memoize<Key extends object>(format: (key: Key) => string): (key: Key) => string {
  const texts = new WeakMap<Key, string>()
  return (key) => {
    const text = texts.get(key) ?? format(key)
    texts.set(key, text)
    return text
  }
}

const formatSceneCached = memoize(formatScene)

/** Formats one of a lesson's own steps, without the fields that have default values. See `StepFields` for each. */
const formatStep = memoize((step: LessonStep): string => {
  const { id, title, assertions, rules, teaches, isPrediction, omits, deadEnd, experiment, needsReview } =
    step
  const { scene, at, skip, stage, text, targets, shows, question, notes, reason, image = null } = step
  const { fields: questionFields, ...questionText } = question === null ? {} : writeQuestion(question)
  const position = { at, skip }
  const fields = stepFieldsSyntax.write({
    ...(scene !== null && { at: position }),
    ...(scene !== null && stage !== undefined && { stage }),
    ...(shows.length > 0 && { focus: shows }),
    ...(isTextStep(step) && image === null && { focus: 'text' }),
    ...(experiment !== undefined && { experiment }),
    ...(targets.length > 0 && { highlight: targets }),
    ...(omits !== undefined && omits.length > 0 && { omit: omits }),
    ...(rules.length > 0 && { rules }),
    ...(reason && { reason }),
    ...(teaches.length > 0 && { teaches }),
    ...(isPrediction && { predict: true }),
    ...questionFields,
    ...(deadEnd && { deadEnd }),
    ...(Object.keys(assertions).length > 0 && { expect: assertions }),
    ...(needsReview && { review: true }),
  })
  return formatSection(
    { id, title, paragraphs: [text], image, prompt: question?.text ?? null, ...questionText, notes },
    fields,
  )
})
