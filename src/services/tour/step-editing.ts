import type { Draft } from 'immer'
import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import {
  type HighlightTarget,
  MAX_HIGHLIGHT_TARGETS,
  MAX_TOUR_STEPS,
  type TourQuestion,
  type TourStep,
} from '#core/scenario/tour-step.ts'
import type { Run } from '#engine/client/run/run.ts'
import { editScenario } from '../actions/edit.ts'
import { pausePlayback } from '../actions/playback.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { getTourStore, previewTourFromStep } from './tour.ts'

/** The initial text and highlights of a new tour step. */
export type TourStepDraft = Pick<TourStep, 'text' | 'targets'>

/**
 * Adds a tour step at the displayed position, in time order, and previews it. Shows a toast instead if the
 * tour is full.
 */
export function addTourStep(run: Run, content: TourStepDraft = { text: '', targets: [] }): void {
  run.withSettledFrame(() => {
    const { scenario } = run.state.getState()
    if (scenario.stops.length >= MAX_TOUR_STEPS)
      return showToast(
        t('A tour can have at most {limit} steps. Delete one first.', { limit: MAX_TOUR_STEPS }),
        'bad',
      )
    pausePlayback(run)
    const position = currentPosition(run)
    const index = scenario.stops.findLastIndex(({ at }) => at <= position.at) + 1
    const step: TourStep = { ...position, ...content, shows: ['logs'], question: null, notes: '' }
    editScenario(run, position, position, ({ stops }) => void stops.splice(index, 0, step as Draft<TourStep>))
    previewTourFromStep(run, index)
  })
}

/**
 * Updates fields of the tour step at `index`. Pass `mergeUndo` while the user is typing, to extend the
 * previous undo entry.
 */
export function updateTourStep(run: Run, index: number, changes: Partial<TourStep>, mergeUndo = false): void {
  const step = run.state.getState().scenario.stops[index]
  if (step === undefined || JSON.stringify({ ...step, ...changes }) === JSON.stringify(step)) return
  const recipe = ({ stops }: { stops: Draft<TourStep>[] }) => void Object.assign(stops[index] ?? {}, changes)
  // Keep the current position, even if the user has left the step.
  editScenario(
    run,
    step,
    step,
    recipe,
    run.player.seekTarget ?? { kind: 'time', ...currentPosition(run) },
    mergeUndo,
  )
}

/** Moves the tour step at `index` to the displayed position. */
export function moveTourStepToPlayhead(run: Run, index: number): void {
  run.withSettledFrame(() => {
    const { scenario } = run.state.getState()
    const step = scenario.stops[index]
    if (step === undefined) return
    const position = currentPosition(run)
    const { question } = step
    // Preserve the duration of a what-if comparison.
    const moved =
      question?.kind === 'what if'
        ? { ...position, question: { ...question, until: question.until + position.at - step.at } }
        : position
    editScenario(run, step, position, ({ stops }) => void Object.assign(stops[index] ?? {}, moved))
    previewTourFromStep(run, index)
  })
}

/** Swaps the tour step at `index` with the previous (−1) or next (1) one. Both keep their simulated times. */
export function reorderTourStep(run: Run, index: number, by: 1 | -1): void {
  const { stops } = run.state.getState().scenario
  const step = stops[index]
  if (step === undefined || stops[index + by] === undefined) return
  editScenario(run, step, step, (draft) => {
    const [moved] = draft.stops.splice(index, 1)
    if (moved !== undefined) draft.stops.splice(index + by, 0, moved)
  })
  previewTourFromStep(run, index + by)
}

/** Removes the tour step at `index`, as an undoable edit. */
export function deleteTourStep(run: Run, index: number): void {
  const step = run.state.getState().scenario.stops[index]
  if (step === undefined) return
  editScenario(run, step, step, ({ stops }) => void stops.splice(index, 1))
}

/** Adds `target` to the highlights of the tour step being edited, or removes it if it is already there. */
export function toggleTourStepHighlight(run: Run, target: HighlightTarget): void {
  const index = getEditableTourStepIndex(run)
  const targets = run.state.getState().scenario.stops[index]?.targets
  if (targets === undefined) return
  const remaining = targets.filter((other) => !isSameTarget(other, target))
  if (remaining.length === MAX_HIGHLIGHT_TARGETS)
    return showToast(
      t('A step can highlight at most {limit} items.', { limit: MAX_HIGHLIGHT_TARGETS }),
      'bad',
    )
  updateTourStep(run, index, {
    targets: remaining.length < targets.length ? remaining : [...targets, target],
  })
}

/**
 * Returns the index of the current tour step among the open scenario's steps, or −1 if it is not one of them.
 */
export function getEditableTourStepIndex(run: Run): number {
  const { entries, index } = getTourStore(run).getState()
  const { stops } = run.state.getState().scenario
  return entries[index] !== undefined && entries[index].step === stops[index] ? index : -1
}

/** The placeholder content for each kind of question that an author can add to a tour step. */
export const TOUR_QUESTION_TEMPLATES: Readonly<
  Record<Exclude<TourQuestion['kind'], 'do' | 'what if' | 'goal' | 'decide' | 'majorities'>, TourQuestion>
> = {
  choice: {
    kind: 'choice',
    text: t('What do you think?'),
    options: [
      { text: t('Yes'), reply: '' },
      { text: t('No'), reply: '' },
    ],
    right: null,
  },
  servers: { kind: 'servers', text: t('Which server is it?'), right: [], reply: '' },
  winners: { kind: 'winners', text: t('Who can win an election now?'), reply: '' },
  number: { kind: 'number', text: t('How many are there?'), right: 0, reply: '' },
}

/**
 * Returns the displayed position as a time and the number of events that have run at exactly that time, which
 * is how tour steps store it.
 */
function currentPosition({ player, state }: Run): { readonly at: Micros; readonly skip: number } {
  const { frame } = state.getState()
  const at = Math.floor(player.now) as Micros
  return { at, skip: frame?.at === at ? frame.eventsNow : 0 }
}

const TARGET_FIELDS = ['kind', 'server', 'index', 'from', 'to', 'message', 'n', 'copy']
const isSameTarget = (a: HighlightTarget, b: HighlightTarget): boolean =>
  JSON.stringify(a, TARGET_FIELDS) === JSON.stringify(b, TARGET_FIELDS)
