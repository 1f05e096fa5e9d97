// The changes that the lesson editor can make, as pure functions from one `Draft` to the next.
//
// A lesson is saved as Markdown, in which `#` headings divide the steps into sections. `getWrittenSection` returns a
// step's heading, or '' if it has none. `step.section` is the same, except that an included step without a heading has
// its origin's title there.

import { range } from 'd3-array'
import { dequal } from 'dequal'
import { buildDecisionQuestion, moveStepToDecision } from '#content/decisions/decision-step.ts'
import { getWrittenSection, makeUniqueStepId, moveToSection } from '#content/lessons/include.ts'
import { hasWrittenAnswer } from '#content/lessons/incomplete-questions.ts'
import {
  BLANK_STEP,
  canStopAtStage,
  findMomentInsertionIndex,
  isSameScene,
  isTextStep,
  type Lesson,
  type LessonImage,
  type LessonStep,
  type TitleSlideFields,
} from '#content/lessons/lesson.ts'
import { canStayIncluded } from '#content/lessons/overrides.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type HighlightTarget, MAX_HIGHLIGHT_TARGETS, type ScenarioStep } from '#core/scenario/step.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'

/** Stands for the title slide where the index of a step is expected. */
export const TITLE_INDEX = -1

/** A lesson, which has at least one step, and what is selected in it. */
export interface Draft {
  readonly lesson: Lesson
  /** The index of the step that the editor shows, or `TITLE_INDEX`. */
  readonly index: number
  /** The checked steps, if any, in ascending order. `index` is one of them. Showing a step does not check it. */
  readonly selection?: readonly number[] | undefined
}

/** Returns the step that the editor shows, or `undefined` on the title slide. */
export const getShownStep = ({ lesson, index }: Draft): LessonStep | undefined => lesson.steps[index]

/** Lists the indexes of the selected steps in ascending order. */
export const listSelectedIndexes = ({ index, selection }: Draft): readonly number[] =>
  selection ?? (index === TITLE_INDEX ? [] : [index])

/** Lists the selected steps in order. */
export function listSelectedSteps(draft: Draft): LessonStep[] {
  const selected = listSelectedIndexes(draft)
  return draft.lesson.steps.filter((_, i) => selected.includes(i))
}

/** Whether several steps are selected, and they make up one or more whole sections. */
export function selectsWholeSections(draft: Draft): boolean {
  const selectedSteps = listSelectedSteps(draft)
  const otherSteps = draft.lesson.steps.filter((step) => !selectedSteps.includes(step))
  const isSectionFullySelected = (step: LessonStep) =>
    isUnderHeading(step) && otherSteps.every(({ section }) => section !== step.section)
  return selectedSteps.length > 1 && selectedSteps.every(isSectionFullySelected)
}

const isUnderHeading = (step: LessonStep): boolean => getWrittenSection(step) !== ''

/** Selects the steps at `indexes` and shows the one at `index`, or the first of them if that is not among them. */
export function selectSteps(draft: Draft, indexes: readonly number[], index = TITLE_INDEX): Draft {
  const { lesson } = draft
  const selection = range(lesson.steps.length).filter((i) => indexes.includes(i))
  const shownIndex = selection.includes(index) ? index : (selection[0] ?? TITLE_INDEX)
  const areChecked = selection.length > 1 || (selection.length === 1 && draft.selection !== undefined)
  return { lesson, index: shownIndex, ...(areChecked && { selection }) }
}

const withSteps = ({ lesson }: Draft, steps: readonly LessonStep[], index: number): Draft => ({
  lesson: { ...lesson, steps },
  index,
})

/** Turns an included step into one of the lesson's own. */
function toOwnStep(step: LessonStep): LessonStep {
  const { origin, ...fields } = step
  return origin === undefined ? step : { ...fields, section: getWrittenSection(step) }
}

/**
 * Changes the shown step. An included step stays a reference, unless its run, moment or answer changes. A new moment
 * replaces the stage too, and marks a written answer for review, even if a decision takes that question's place.
 */
export function updateStep(draft: Draft, change: Partial<LessonStep>): Draft {
  return replaceStep(draft, (step) => {
    const { stage, needsReview, ...fields } = { ...step, ...change }
    const leavesStage = change.at !== undefined && change.stage === undefined
    const changed = { ...fields, ...(stage && !leavesStage && canStopAtStage(fields) && { stage }) }
    const outdatesAnswer = hasWrittenAnswer(step) && !isSameMoment(step, changed)
    return needsReview || outdatesAnswer ? { ...changed, needsReview: true } : changed
  })
}

/** Whether two steps stop at the same position and stage. */
export const isSameMoment = (a: LessonStep, b: LessonStep): boolean =>
  a.at === b.at && a.skip === b.skip && a.stage === b.stage

function replaceStep(draft: Draft, change: (step: LessonStep) => LessonStep): Draft {
  const step = getShownStep(draft)
  if (step === undefined) return draft
  const changed = change(step)
  const steps = draft.lesson.steps.with(draft.index, canStayIncluded(changed) ? changed : toOwnStep(changed))
  return withSteps(draft, steps, draft.index)
}

/** Changes the title slide, wherever the selection is. */
export const updateTitleSlide = (draft: Draft, change: Partial<TitleSlideFields>): Draft => ({
  ...draft,
  lesson: { ...draft.lesson, ...change },
})

/** Sets or removes the image of the shown slide. A step keeps its text, but loses its run and any question on it. */
export function setImage(draft: Draft, image: LessonImage | undefined): Draft {
  if (draft.index === TITLE_INDEX) {
    const { image: _, ...lesson } = draft.lesson
    return { ...draft, lesson: { ...lesson, ...(image && { image }) } }
  }
  return replaceStep(draft, (step) => {
    const { id, title, section, text, notes, teaches, isPrediction, question } = toOwnStep(step)
    const keptFields = { id, title, section, text, notes, teaches, isPrediction }
    return {
      ...BLANK_STEP,
      ...keptFields,
      question: needsRun(question) ? null : question,
      ...(image && { image }),
    }
  })
}

/** Whether a step needs a run to ask a question. Only multiple-choice and numeric questions work without a run. */
export const needsRun = (question: ScenarioStep['question']): boolean =>
  question !== null && question.kind !== 'choice' && question.kind !== 'number'

/** Puts an image on the shown slide. If that is a step with more than text, adds a step for the image instead. */
export function placeImage(draft: Draft, image: LessonImage): Draft {
  const step = getShownStep(draft)
  const canTakeImage = step === undefined || (isTextStep(step) && step.image === undefined)
  return canTakeImage ? setImage(draft, image) : insertImageStep(draft, image)
}

/** Adds a step with only an image after the selected steps. */
export const insertImageStep = (draft: Draft, image: LessonImage): Draft =>
  insertSteps(draft, [{ ...BLANK_STEP, image }])

/**
 * Inserts steps at `index`, by default after the last selected step. They get unique IDs, and join the section of the
 * step before them, or of the first step if they are inserted at the start. The last of them is shown, so that whatever
 * is added next comes after them all.
 */
export function insertSteps(
  draft: Draft,
  added: readonly LessonStep[],
  index = getIndexAfterSelection(draft),
): Draft {
  const steps = [...draft.lesson.steps]
  const neighbor = steps[Math.max(0, index - 1)]
  for (const [i, step] of added.entries()) {
    const id = makeUniqueStepId(step.id || 'step', steps)
    steps.splice(index + i, 0, moveToSection({ ...step, id }, neighbor ? getWrittenSection(neighbor) : ''))
  }
  return withSteps(draft, steps, index + added.length - 1)
}

const getIndexAfterSelection = (draft: Draft): number =>
  (listSelectedIndexes(draft).at(-1) ?? TITLE_INDEX) + 1

/**
 * Inserts steps from elsewhere after the last selected one, and selects them. They keep their sections if each has one,
 * and otherwise join the section into which they are pasted.
 */
export function pasteSteps(draft: Draft, pasted: readonly LessonStep[]): Draft {
  const start = getIndexAfterSelection(draft)
  const pastedIndexes = range(start, start + pasted.length)
  const inserted = insertSteps(draft, pasted, start)
  if (!pasted.every(isUnderHeading)) return selectSteps(inserted, pastedIndexes)

  // `insertSteps` has moved the pasted steps into their neighbor's section. Give them their own sections back.
  const sectionByIndex = new Map(pasted.map(({ section }, i) => [start + i, section] as const))
  const steps = inserted.lesson.steps.map((step, i) => {
    const section = sectionByIndex.get(i)
    return section === undefined ? step : moveToSection(step, section)
  })
  return selectSteps(withSteps(draft, steps, start), pastedIndexes)
}

/**
 * Gives a new ID to each step that was added since `before` and has one of `reservedIds`. Included steps keep their
 * IDs. Returns `draft` itself if no ID changes.
 * @param reservedIds The IDs of published steps. A link to a step that was deleted must not open a new one.
 */
export function avoidStepIds(draft: Draft, before: Draft, reservedIds: readonly string[]): Draft {
  const taken = [...draft.lesson.steps, ...reservedIds.map((id) => ({ id }))]
  const hasReservedId = ({ id, origin }: LessonStep) =>
    origin === undefined && reservedIds.includes(id) && !before.lesson.steps.some((step) => step.id === id)
  if (!draft.lesson.steps.some(hasReservedId)) return draft
  const steps = draft.lesson.steps.map((step) => {
    if (!hasReservedId(step)) return step
    const id = makeUniqueStepId(step.id, taken)
    taken.push({ id })
    return { ...step, id }
  })
  return { ...draft, lesson: { ...draft.lesson, steps } }
}

/**
 * Inserts a step among those of its run, in the order of their moments.
 * @param comesLater Whether another step at the same time shows a later event or stage.
 */
export function insertMoment(draft: Draft, step: LessonStep, comesLater = (_: LessonStep) => false): Draft {
  const isReached = (other: LessonStep) => (other.at === step.at ? !comesLater(other) : other.at < step.at)
  const { steps } = draft.lesson
  // A run can appear in several parts of a lesson. The new step goes into the part that has the shown step.
  const index = findMomentInsertionIndex(steps, draft.index, isReached, (scene) =>
    isSameRun(scene, step.scene),
  )
  return insertSteps(draft, [step], index)
}

/** Puts copies of the selected steps after the last of them, and selects those. */
export function duplicateSteps(draft: Draft): Draft {
  const copies = listSelectedSteps(draft)
  if (copies.length === 0) return draft
  const start = getIndexAfterSelection(draft)
  return selectSteps(insertSteps(draft, copies, start), range(start, start + copies.length))
}

/** Deletes the selected steps, unless none would be left. The others keep their runs and moments. */
export function deleteSteps(draft: Draft): Draft {
  const selected = listSelectedIndexes(draft)
  const steps = draft.lesson.steps.filter((_, i) => !selected.includes(i))
  if (selected.length === 0 || steps.length === 0) return draft
  // Show the step that has taken the place of the first deleted one, or else the last step.
  return withSteps(draft, steps, Math.min(...selected, steps.length - 1))
}

/**
 * Moves the selected steps next to the step at `targetIndex`: before it when moving up, and after it when moving down.
 * They join that step's section, unless they are whole sections themselves.
 */
export function moveSteps(draft: Draft, targetIndex: number): Draft {
  const { steps } = draft.lesson
  const selected = listSelectedIndexes(draft)
  const target = steps[targetIndex]
  if (target === undefined || selected.length === 0 || selected.includes(targetIndex)) return draft
  const otherSteps = steps.filter((_, i) => !selected.includes(i))
  const selectedSteps = listSelectedSteps(draft)
  const moved = selectsWholeSections(draft)
    ? selectedSteps
    : selectedSteps.map((step) => moveToSection(step, getWrittenSection(target)))
  const isMovingUp = targetIndex < draft.index
  const start = otherSteps.indexOf(target) + (isMovingUp ? 0 : 1)
  const reordered = withSteps(draft, otherSteps.toSpliced(start, 0, ...moved), start)
  const shownIndex = start + selected.indexOf(draft.index)
  return selectSteps({ ...draft, ...reordered }, range(start, start + moved.length), shownIndex)
}

/**
 * Highlights a server, entry, link or message in the shown step, or removes the highlight if it is there. At the limit,
 * a new highlight replaces the oldest.
 */
export function toggleHighlight(draft: Draft, target: HighlightTarget): Draft {
  const targets = getShownStep(draft)?.targets ?? []
  const others = targets.filter((other) => !covers(other, target))
  const isNew = others.length === targets.length
  return updateStep(draft, { targets: isNew ? [...targets, target].slice(-MAX_HIGHLIGHT_TARGETS) : others })
}

/**
 * Whether an existing highlight already includes `target`. An entry without a server is highlighted in every log, and a
 * link is the same in both directions.
 */
function covers(existing: HighlightTarget, target: HighlightTarget): boolean {
  if (existing.kind === 'entry' && target.kind === 'entry')
    return existing.index === target.index && (existing.server === null || existing.server === target.server)
  if (dequal(existing, target)) return true
  return target.kind === 'link' && dequal(existing, { ...target, from: target.to, to: target.from })
}

/**
 * Applies an edit of the shown step's run, such as a crash that the author has added, to that step and to the lesson's
 * own steps of the same run. Steps after the edit are marked for review. If such a step asks about a server's decision
 * that no longer happens, it keeps the former run instead.
 * @param scene The edited scenario.
 * @param edit The position in the run at which it was changed.
 */
export function changeRun(draft: Draft, scene: Scenario, edit: StoredPosition): Draft {
  const formerScene = getShownStep(draft)?.scene ?? null
  const steps = draft.lesson.steps.map((step, i) => {
    const isOtherIncludedStep = step.origin !== undefined && i !== draft.index
    if (!isSameRun(step.scene, formerScene) || isOtherIncludedStep) return step
    const changed = { ...toOwnStep(step), scene }
    if (isAfterEdit(getLastNeededPosition(step), edit)) {
      const updated = updateDecisionQuestion({ ...changed, needsReview: true }, scene)
      const isDecisionGone = updated === null
      return isDecisionGone ? step : updated
    }
    // A step that shows all the events at the edit's time would now show the edit too. Stop it just before the edit.
    const wouldShowEdit = step.at === edit.at && step.skip === null
    return wouldShowEdit ? { ...changed, skip: edit.skip } : changed
  })
  return withSteps(draft, steps, draft.index)
}

/** Returns how far a step depends on its run: up to the decision that it asks about, or else up to its own moment. */
const getLastNeededPosition = (step: LessonStep): StoredPosition =>
  step.question?.kind === 'decide' ? step.question.until : step

/** Whether a position comes after an edit. */
function isAfterEdit({ at, skip }: StoredPosition, edit: StoredPosition): boolean {
  if (at !== edit.at) return at > edit.at
  // `null` means all the events at that time. `changeRun` moves such a step to just before the edit.
  if (skip === null) return false
  return skip > (edit.skip ?? 0)
}

/**
 * Whether two steps' scenes are one run. Such steps usually share one object. But if a lesson shows run A, then B, then
 * A again, the Markdown states A twice, and parsing gives two equal objects.
 *
 * Equal scenes without any scripted action do not count, because any two new clusters of one size are equal.
 */
const isSameRun = (a: Scenario | null, b: Scenario | null): boolean =>
  a === b || (a !== null && a.script.length > 0 && isSameScene(a, b))

/**
 * If a step asks about a decision, finds that decision in the edited run, and updates the step's question and moment.
 * Returns `null` if the question can no longer be asked.
 */
function updateDecisionQuestion(step: LessonStep, scene: Scenario): LessonStep | null {
  if (step.question?.kind !== 'decide') return step
  const { until: _formerDecisionPosition, ...query } = step.question
  const questionOrError = buildDecisionQuestion(scene, step, query)
  if (typeof questionOrError === 'string') return null
  return { ...step, ...moveStepToDecision(scene, { ...step, question: questionOrError }) }
}
