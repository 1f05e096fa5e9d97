// The editor's changes to a lesson. Each takes the lesson with its selected step, and returns both.

import { range } from 'd3-array'
import { dequal } from 'dequal'
import { buildDecisionQuestion, moveStepToDecision } from '#content/decisions/decision-step.ts'
import { getWrittenSection, makeUniqueStepId, moveToSection } from '#content/lessons/include.ts'
import {
  BLANK_STEP,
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
  /** The step that the editor shows, or `TITLE_INDEX`. */
  readonly index: number
  /** If several steps are selected, their indexes in ascending order. `index` is one of them. */
  readonly selection?: readonly number[]
}

/** Returns the step that the editor shows. The title slide is none. */
export const getSelected = ({ lesson, index }: Draft): LessonStep | undefined => lesson.steps[index]

/** Lists the indexes of the selected steps in ascending order. */
export const listSelected = ({ index, selection }: Draft): readonly number[] =>
  selection ?? (index === TITLE_INDEX ? [] : [index])

/** Lists the selected steps in order. */
export function listSelectedSteps(draft: Draft): LessonStep[] {
  const selected = listSelected(draft)
  return draft.lesson.steps.filter((_, i) => selected.includes(i))
}

/** Whether several steps are selected, and they make up one or more whole sections. */
export function selectsWholeSections(draft: Draft): boolean {
  const chosen = listSelectedSteps(draft)
  const rest = draft.lesson.steps.filter((step) => !chosen.includes(step))
  return (
    chosen.length > 1 &&
    chosen.every(
      (step) => getWrittenSection(step) !== '' && rest.every(({ section }) => section !== step.section),
    )
  )
}

/** Selects the steps at `indexes` and shows the one at `index`, or the first of them if that is not among them. */
export function selectSteps({ lesson }: Draft, indexes: readonly number[], index = TITLE_INDEX): Draft {
  const selection = range(lesson.steps.length).filter((i) => indexes.includes(i))
  const shown = selection.includes(index) ? index : (selection[0] ?? TITLE_INDEX)
  return { lesson, index: shown, ...(selection.length > 1 && { selection }) }
}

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
  return replaceStep(draft, (step) => ({ ...step, ...change }))
}

function replaceStep(draft: Draft, change: (step: LessonStep) => LessonStep): Draft {
  const step = getSelected(draft)
  if (step === undefined) return draft
  const changed = change(step)
  const steps = draft.lesson.steps.with(draft.index, canStayIncluded(changed) ? changed : copy(changed))
  return withSteps(draft, steps, draft.index)
}

/** Changes the title slide, wherever the selection is. */
export const updateTitleSlide = (draft: Draft, change: Partial<TitleSlideFields>): Draft => ({
  ...draft,
  lesson: { ...draft.lesson, ...change },
})

/** Makes an image the picture of the selected slide, or removes it. A step keeps its words, but loses any run. */
export function setImage(draft: Draft, image: LessonImage | undefined): Draft {
  if (draft.index === TITLE_INDEX) {
    const { image: _, ...lesson } = draft.lesson
    return { ...draft, lesson: { ...lesson, ...(image && { image }) } }
  }
  return replaceStep(draft, (step) => {
    const { id, title, section, text, notes, teaches, isPrediction, question } = copy(step)
    const words = { id, title, section, text, notes, teaches, isPrediction }
    return {
      ...BLANK_STEP,
      ...words,
      question: needsRun(question) ? null : question,
      ...(image && { image }),
    }
  })
}

/** Whether a question is about a cluster, so that a step without one cannot ask it. */
export const needsRun = (question: ScenarioStep['question']): boolean =>
  question !== null && question.kind !== 'choice' && question.kind !== 'number'

/** Puts an image on the selected slide, unless that would replace a step's picture. It then gets a new step. */
export function placeImage(draft: Draft, image: LessonImage): Draft {
  const step = getSelected(draft)
  const hasRoom = step === undefined || (isTextStep(step) && step.image === undefined)
  return hasRoom ? setImage(draft, image) : insertImageStep(draft, image)
}

/** Adds a step with only an image after the selected one. */
export const insertImageStep = (draft: Draft, image: LessonImage): Draft =>
  insertSteps(draft, [{ ...BLANK_STEP, image }])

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

/**
 * Inserts steps from elsewhere after the last selected one, and selects them. They keep their sections if each has one,
 * and otherwise join the section that they are in.
 */
export function pasteSteps(draft: Draft, pasted: readonly LessonStep[]): Draft {
  const start = Math.max(TITLE_INDEX, ...listSelected(draft)) + 1
  const keepsSections = pasted.every((step) => getWrittenSection(step) !== '')
  const steps = insertSteps(draft, pasted, start).lesson.steps.map((step, i) => {
    const source = pasted[i - start]
    return source && keepsSections ? moveToSection(step, source.section) : step
  })
  return selectSteps(withSteps(draft, steps, start), range(start, start + pasted.length))
}

/** Gives another ID to each own step that was added since `before`, if it has one of `reservedIds`. */
export function avoidStepIds(draft: Draft, before: Draft, reservedIds: readonly string[]): Draft {
  const taken = [...draft.lesson.steps, ...reservedIds.map((id) => ({ id }))]
  const clashes = ({ id, origin }: LessonStep) =>
    origin === undefined && reservedIds.includes(id) && !before.lesson.steps.some((step) => step.id === id)
  if (!draft.lesson.steps.some(clashes)) return draft
  const steps = draft.lesson.steps.map((step) => {
    if (!clashes(step)) return step
    const id = makeUniqueStepId(step.id, taken)
    taken.push({ id })
    return { ...step, id }
  })
  return { ...draft, lesson: { ...draft.lesson, steps } }
}

/** Inserts a step among those of its run, in the order of their moments. */
export function insertMoment(draft: Draft, step: LessonStep): Draft {
  const { steps } = draft.lesson
  // A run can appear in several places. The step stays in the stretch that the selected one is in.
  const place = findMomentInsertionIndex(steps, draft.index, step.at, (scene) => isSameRun(scene, step.scene))
  return insertSteps(draft, [step], place)
}

/** Puts copies of the selected steps after the last of them, and selects those. */
export function duplicateSteps(draft: Draft): Draft {
  const selected = listSelected(draft)
  if (selected.length === 0) return draft
  const copies = listSelectedSteps(draft)
  const start = Math.max(...selected) + 1
  return selectSteps(insertSteps(draft, copies, start), range(start, start + copies.length))
}

/** Deletes the selected steps, unless none would be left. The others keep their runs and moments. */
export function deleteSteps(draft: Draft): Draft {
  const selected = listSelected(draft)
  const steps = draft.lesson.steps.filter((_, i) => !selected.includes(i))
  if (selected.length === 0 || steps.length === 0) return draft
  return withSteps(draft, steps, Math.min(...selected, steps.length - 1))
}

/**
 * Moves the selected steps next to the one at the index `to`: before it if that is above the shown step, and otherwise
 * after it. They join its section, unless they are whole sections themselves.
 */
export function moveSteps(draft: Draft, to: number): Draft {
  const { steps } = draft.lesson
  const selected = listSelected(draft)
  const target = steps[to]
  if (target === undefined || selected.length === 0 || selected.includes(to)) return draft
  const rest = steps.filter((_, i) => !selected.includes(i))
  const chosen = listSelectedSteps(draft)
  const moved = selectsWholeSections(draft)
    ? chosen
    : chosen.map((step) => moveToSection(step, getWrittenSection(target)))
  const start = rest.indexOf(target) + (to < draft.index ? 0 : 1)
  return selectSteps(
    withSteps(draft, rest.toSpliced(start, 0, ...moved), start),
    range(start, start + moved.length),
    start + selected.indexOf(draft.index),
  )
}

/** Adds something to the selected step's subject, or removes it if it is there. */
export function toggleHighlight(draft: Draft, target: HighlightTarget): Draft {
  const targets = getSelected(draft)?.targets ?? []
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
export function changeRun(draft: Draft, scene: Scenario, edit: StoredPosition): Draft {
  const former = getSelected(draft)?.scene ?? null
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
  a === b || (a !== null && a.script.length > 0 && isSameScene(a, b))

function findDecisionAgain(step: LessonStep, scene: Scenario): LessonStep | null {
  if (step.question?.kind !== 'decide') return step
  const { until: _, ...query } = step.question
  const question = buildDecisionQuestion(scene, step, query)
  return typeof question === 'string'
    ? null
    : { ...step, ...moveStepToDecision(scene, { ...step, question }) }
}
