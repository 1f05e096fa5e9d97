// The editor's changes to a lesson. Each takes the lesson with its selected step, and returns both.

import { dequal } from 'dequal'
import { buildDecisionQuestion, moveStepToDecision } from '#content/decisions/decision-step.ts'
import { getWrittenSection, makeUniqueStepId, moveToSection } from '#content/lessons/include.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { canStayIncluded } from '#content/lessons/overrides.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type HighlightTarget, MAX_HIGHLIGHT_TARGETS, type Step } from '#core/scenario/step.ts'

/** A lesson, which has at least one step, and the index of the selected one. */
export interface Draft {
  readonly lesson: Lesson
  readonly index: number
}

/** A moment of a run. */
export type Moment = Pick<Step, 'at' | 'skip'>

/** Returns the selected step. */
export const getSelected = ({ lesson, index }: Draft): LessonStep => lesson.steps[index] as LessonStep

const withSteps = ({ lesson }: Draft, steps: readonly LessonStep[], index: number): Draft => ({
  lesson: { ...lesson, steps },
  index,
})

/** Turns an included step into one of the lesson's own. */
function copy(step: LessonStep): LessonStep {
  const { origin, ...own } = step
  return origin === undefined ? step : { ...own, section: getWrittenSection(step) }
}

/** Changes the selected step. An included step stays a reference, unless its run, moment or answer changes. */
export function updateStep(draft: Draft, change: Partial<LessonStep>): Draft {
  const changed = { ...getSelected(draft), ...change }
  const steps = draft.lesson.steps.with(draft.index, canStayIncluded(changed) ? changed : copy(changed))
  return withSteps(draft, steps, draft.index)
}

/** Inserts steps, by default after the selected one, and selects the first. They join the section that they are in. */
export function insertSteps(draft: Draft, added: readonly LessonStep[], index = draft.index + 1): Draft {
  const steps = [...draft.lesson.steps]
  const neighbor = steps[Math.max(0, index - 1)]
  for (const [i, step] of added.entries()) {
    const id = makeUniqueStepId(step.id || 'step', steps)
    steps.splice(index + i, 0, moveToSection({ ...step, id }, neighbor ? getWrittenSection(neighbor) : ''))
  }
  return withSteps(draft, steps, index)
}

/** Inserts a step among those of its run, in the order of their moments. */
export function insertMoment(draft: Draft, step: LessonStep): Draft {
  const { steps } = draft.lesson
  const isEarlier = (other: LessonStep) => other.scene === step.scene && other.at <= step.at
  // A run can appear in several places. The step stays in the stretch that the selected one is in.
  const isOtherRun = ({ scene }: LessonStep) => scene !== null && scene !== step.scene
  const start = steps.findLastIndex((other, i) => i < draft.index && isOtherRun(other)) + 1
  const end = steps.findIndex((other, i) => i > draft.index && isOtherRun(other))
  const stretch = steps.slice(start, end === -1 ? undefined : end)
  const place =
    stretch.findLastIndex(isEarlier) + 1 ||
    Math.max(
      0,
      stretch.findIndex(({ scene }) => scene !== null),
    )
  return insertSteps(draft, [step], start + place)
}

/** Puts a copy of the selected step after it. */
export const duplicateStep = (draft: Draft): Draft => insertSteps(draft, [getSelected(draft)])

/** Deletes the selected step, unless it is the only one. The others keep their runs and moments. */
export function deleteStep(draft: Draft): Draft {
  const steps = draft.lesson.steps.toSpliced(draft.index, 1)
  return steps.length === 0 ? draft : withSteps(draft, steps, Math.min(draft.index, steps.length - 1))
}

/** Moves the selected step to the index `to`, and into the section of the step that was there. */
export function moveStep(draft: Draft, to: number): Draft {
  const { steps } = draft.lesson
  const displaced = steps[to]
  if (displaced === undefined || to === draft.index) return draft
  const moved = moveToSection(getSelected(draft), getWrittenSection(displaced))
  return withSteps(draft, steps.toSpliced(draft.index, 1).toSpliced(to, 0, moved), to)
}

/** Adds something to the selected step's subject, or removes it if it is there. */
export function toggleHighlight(draft: Draft, target: HighlightTarget): Draft {
  const { targets } = getSelected(draft)
  const others = targets.filter((other) => !covers(other, target))
  const isNew = others.length === targets.length
  return updateStep(draft, { targets: isNew ? [...targets, target].slice(-MAX_HIGHLIGHT_TARGETS) : others })
}

function covers(a: HighlightTarget, b: HighlightTarget): boolean {
  if (a.kind === 'entry' && b.kind === 'entry')
    return a.index === b.index && (a.server ?? b.server) === b.server
  return dequal(a, b) || (b.kind === 'link' && dequal(a, { ...b, from: b.to, to: b.from }))
}

/**
 * Gives the selected step, and the lesson's own steps of the same run, an edited version of that run. Marks the steps
 * that come after the edit for review. One whose decision no longer happens keeps the former run instead.
 * @param edit Where the run was changed: after `skip` events of that microsecond.
 */
export function changeRun(draft: Draft, scene: Scenario, edit: Moment): Draft {
  const former = getSelected(draft).scene
  const steps = draft.lesson.steps.map((step, i) => {
    if (!isSameRun(step.scene, former) || (step.origin !== undefined && i !== draft.index)) return step
    const changed = { ...copy(step), scene }
    const { at, skip } = step.question?.kind === 'decide' ? step.question.until : step
    const isLater = at > edit.at || (at === edit.at && (skip ?? 0) > (edit.skip ?? 0))
    if (isLater) return findDecisionAgain({ ...changed, needsReview: true }, scene) ?? step
    // Otherwise, a step that shows all the events of its microsecond would show the edit too.
    return step.at === edit.at && step.skip === null ? { ...changed, skip: edit.skip } : changed
  })
  return withSteps(draft, steps, draft.index)
}

/** A run that another one interrupts is written twice, and read back as two equal scenes. New clusters are equal too. */
const isSameRun = (a: Scenario | null, b: Scenario | null): boolean =>
  a === b || (a !== null && a.script.length > 0 && dequal(a, b))

function findDecisionAgain(step: LessonStep, scene: Scenario): LessonStep | null {
  if (step.question?.kind !== 'decide') return step
  const { until: _, ...query } = step.question
  const question = buildDecisionQuestion(scene, step, query)
  return typeof question === 'string'
    ? null
    : { ...step, ...moveStepToDecision(scene, { ...step, question }) }
}
