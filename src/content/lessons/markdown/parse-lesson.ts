import { findSolutionEnd } from '#analysis/goals/attempt.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { MAX_TOUR_STEPS, type TourStep } from '#core/scenario/tour-step.ts'
import { moveStepToDecision } from '../../decisions/decision-step.ts'
import type { Lesson, LessonScene, LessonStepDetails } from '../lesson.ts'
import { checkLastStep } from './check-step.ts'
import { createSlug, type MarkdownDocument } from './document.ts'
import { MarkdownError } from './error.ts'
import { frontMatterSyntax, RECAP_ID, stepFieldsSyntax } from './fields.ts'
import { listSolutionItems } from './goal.ts'
import { asksQuestion, readQuestion, splitStepText } from './questions.ts'
import { DEFAULT_SCENE, mergeScripts, readScene } from './scene.ts'
import type { Section } from './section.ts'
import { timeSyntax } from './values.ts'

const MINUTES_PER_STEP = 0.6
const MAX_SCENARIO_BLOCKS = 2 * MAX_TOUR_STEPS

/**
 * Reads a Markdown document as a lesson whose scenarios are valid. It does not check the lesson's claims. The format
 * is described in docs/lessons.md.
 * @throws MarkdownError For the first mistake.
 */
export function readLesson({ frontMatter, sections }: MarkdownDocument): Lesson {
  if (frontMatter.line === 1)
    throw new MarkdownError(
      1,
      t(/* id: lessonLacksTitle */ 'A lesson starts with three lines: “---”, “title: My lesson” and “---”.'),
    )
  const fields = frontMatterSyntax.read(frontMatter)
  const steps = sections.filter(({ id }) => id !== RECAP_ID)
  if (steps.length === 0)
    throw new MarkdownError(1, t('This lesson has no steps. Start a step with a “## Title” line.'))
  const excess = steps[MAX_TOUR_STEPS]
  if (excess !== undefined)
    throw new MarkdownError(
      excess.line,
      t('A lesson can have at most {limit} steps.', { limit: MAX_TOUR_STEPS }),
    )
  // Each one is validated, with all that it inherits.
  const excessScenario = steps.flatMap(({ scenarios }) => scenarios)[MAX_SCENARIO_BLOCKS]
  if (excessScenario !== undefined)
    throw new MarkdownError(
      excessScenario.line - 1,
      t('A lesson can have at most {limit} scenarios.', { limit: MAX_SCENARIO_BLOCKS }),
    )
  return {
    id: createSlug(fields.title) || 'lesson',
    description: '',
    chapter: null,
    order: 0,
    minutes: Math.ceil(steps.length * MINUTES_PER_STEP),
    thumbnail: '',
    misconception: '',
    ...fields,
    scenes: readScenes(steps),
    recap: listRecapItems(sections),
  }
}

/** Returns the paragraphs and list items of the recap section, if there is one. */
export const listRecapItems = (sections: readonly Section[]): string[] =>
  (sections.find(({ id }) => id === RECAP_ID)?.paragraphs ?? []).flatMap((paragraph) =>
    paragraph.split('\n').map((item) => item.replace(/^(?:-|\d+\.) /, '')),
  )

function readScenes(sections: readonly Section[]): LessonScene[] {
  const named = new Map<string, Scenario>()
  const scenes: LessonScene[] = []
  for (const section of sections) {
    const opened = section.scenarios.map((node) => readScene(node, named)).at(-1)
    const { scenario, steps } = (opened === undefined ? scenes.pop() : undefined) ?? {
      scenario: opened ?? DEFAULT_SCENE,
      steps: [],
    }
    const { step, details } = readStep(section, scenario)
    scenes.push({ scenario: addStep(scenario, step), steps: [...steps, details] })
  }
  return scenes
}

const addStep = (scenario: Scenario, step: TourStep): Scenario => ({
  ...scenario,
  script: mergeScripts(scenario.script, listSolutionItems(step)),
  stops: [...scenario.stops, step],
})

/** Returns where a step leaves its scene: at its own position or, if it has a goal, where the solution ends. */
const findStepEnd = (scenario: Scenario, step: TourStep) =>
  step.question?.kind === 'goal' ? findSolutionEnd(scenario, step, step.question) : step

/** Reads the step that follows those in `scenario`. */
function readStep(section: Section, scenario: Scenario): { step: TourStep; details: LessonStepDetails } {
  const { id, title, group, line, notes } = section
  const fields = stepFieldsSyntax.read(section.fields)
  const last = scenario.stops.at(-1)
  const decided = last?.question?.kind === 'decide' ? last.question.until : null
  const previous = last && fields.at === undefined ? (decided ?? findStepEnd(scenario, last)) : last
  const at = fields.at ?? previous?.at ?? micros(0)
  const skip = fields.skip ?? (fields.at === undefined ? (previous?.skip ?? null) : null)
  const hasQuestion = asksQuestion(section)
  const { text, questionText } = splitStepText(section, hasQuestion)
  const step = moveStepToDecision(scenario, {
    at,
    skip,
    text,
    targets: fields.highlight ?? [],
    shows: fields.focus ?? [],
    question: hasQuestion
      ? readQuestion({ ...section, fields, text: questionText, scenario, at, skip })
      : null,
    notes,
  })
  if (decided !== null && step.at < decided.at)
    throw new MarkdownError(
      line,
      t(
        /* id: stepBeforeDecision */ 'The previous step’s decision comes at {time}, so this step cannot be earlier.',
        {
          time: `${timeSyntax.write(decided.at)}`,
        },
      ),
    )
  checkLastStep(addStep(scenario, step), step, section)
  const { expect: claims = {}, rules = [], teaches = [], predict: isPrediction = false } = fields
  const details = { id, title, section: group, claims, rules, teaches, isPrediction }
  const { omit: omits, deadEnd } = fields
  return { step, details: { ...details, ...(omits && { omits }), ...(deadEnd && { deadEnd }) } }
}
