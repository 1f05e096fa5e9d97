import type { Draft } from 'immer'
import type { Micros } from '../../core/base/ids.ts'
import {
  type HighlightTarget,
  MAX_HIGHLIGHT_TARGETS,
  MAX_TOUR_STEPS,
  type TourQuestion,
  type TourStep,
} from '../../core/scenario/tour-step.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { editScenario } from '../actions/edit.ts'
import { pausePlayback } from '../actions/navigate.ts'
import { showToast } from '../ui-state/page.ts'
import { getTourStore, previewTourStep } from './tour.ts'

/** What a new stop begins with. */
export type TourStepDraft = Pick<TourStep, 'text' | 'targets'>

/** Adds a stop at the moment on the screen, behind those that are told before it. */
export function addTourStep(run: Run, content: TourStepDraft = { text: '', targets: [] }): void {
  const { frame, scenario } = run.state.getState()
  if (frame === null) return
  if (!run.isCurrentFrame(frame)) return run.afterLastEdit(() => addTourStep(run, content))
  if (scenario.stops.length >= MAX_TOUR_STEPS)
    return showToast(`A story has at most ${MAX_TOUR_STEPS} stops. Delete one first.`, 'bad')
  pausePlayback(run)
  const position = currentPosition(run)
  const index = scenario.stops.findLastIndex(({ at }) => at <= position.at) + 1
  const step: TourStep = { ...position, ...content, shows: ['logs'], question: null, notes: '' }
  editScenario(run, position, position, ({ stops }) => void stops.splice(index, 0, step as Draft<TourStep>))
  previewTourStep(run, index)
}

/** Changes what a stop says or shows. `goesOn`: it is typed still, so that one undo takes back all of it. */
export function updateTourStep(run: Run, index: number, to: Partial<TourStep>, mergeUndo = false): void {
  const step = run.state.getState().scenario.stops[index]
  if (step === undefined || JSON.stringify({ ...step, ...to }) === JSON.stringify(step)) return
  const recipe = ({ stops }: { stops: Draft<TourStep>[] }) => void Object.assign(stops[index] ?? {}, to)
  // If the viewer has gone elsewhere in the meantime, the page stays there.
  editScenario(
    run,
    step,
    step,
    recipe,
    run.player.seekTarget ?? { kind: 'time', ...currentPosition(run) },
    mergeUndo,
  )
}

/** Moves a stop to the moment on the screen. */
export function moveTourStepToPlayhead(run: Run, index: number): void {
  const { frame, scenario } = run.state.getState()
  const step = scenario.stops[index]
  if (frame === null || step === undefined) return
  if (!run.isCurrentFrame(frame)) return run.afterLastEdit(() => moveTourStepToPlayhead(run, index))
  const position = currentPosition(run)
  const { question } = step
  // What is tried there is shown for as long as before.
  const moved =
    question?.kind === 'what if'
      ? { ...position, question: { ...question, until: question.until + position.at - step.at } }
      : position
  editScenario(run, step, position, ({ stops }) => void Object.assign(stops[index] ?? {}, moved))
  previewTourStep(run, index)
}

/** Tells a stop earlier or later than its neighbour. Both keep their moments. */
export function reorderTourStep(run: Run, index: number, by: 1 | -1): void {
  const { stops } = run.state.getState().scenario
  const step = stops[index]
  if (step === undefined || stops[index + by] === undefined) return
  editScenario(run, step, step, (draft) => {
    const [moved] = draft.stops.splice(index, 1)
    if (moved !== undefined) draft.stops.splice(index + by, 0, moved)
  })
  previewTourStep(run, index + by)
}

export function deleteTourStep(run: Run, index: number): void {
  const step = run.state.getState().scenario.stops[index]
  if (step === undefined) return
  editScenario(run, step, step, ({ stops }) => void stops.splice(index, 1))
}

/** Has the open stop point at something, or lets it go if it did already. */
export function toggleStepHighlight(run: Run, target: HighlightTarget): void {
  const index = getEditableStepIndex(run)
  const targets = run.state.getState().scenario.stops[index]?.targets
  if (targets === undefined) return
  const left = targets.filter((one) => !isSameTarget(one, target))
  if (left.length === MAX_HIGHLIGHT_TARGETS)
    return showToast(`A stop points at no more than ${MAX_HIGHLIGHT_TARGETS} things.`, 'bad')
  updateTourStep(run, index, { targets: left.length < targets.length ? left : [...targets, target] })
}

/** The stop of the viewer's own story that was shown last; −1 if another story is told, or none. */
export function getEditableStepIndex(run: Run): number {
  const { entries, index } = getTourStore(run).getState()
  const { stops } = run.state.getState().scenario
  return entries[index] !== undefined && entries[index].step === stops[index] ? index : -1
}

/** How each kind of question begins; its author changes the words. */
export const TOUR_QUESTION_TEMPLATES: Readonly<
  Record<Exclude<TourQuestion['kind'], 'do' | 'what if'>, TourQuestion>
> = {
  choice: {
    kind: 'choice',
    text: 'What do you think?',
    options: [
      { text: 'Yes', reply: '' },
      { text: 'No', reply: '' },
    ],
    right: null,
  },
  servers: { kind: 'servers', text: 'Which server is it?', right: [], reply: '' },
  winners: { kind: 'winners', text: 'Who can win an election now?', reply: '' },
  number: { kind: 'number', text: 'How many are there?', right: 0, reply: '' },
}

/** It stays the same moment when something else is done there later. */
function currentPosition({ player, state }: Run): { readonly at: Micros; readonly skip: number } {
  const { frame } = state.getState()
  const at = Math.floor(player.now) as Micros
  return { at, skip: frame?.at === at ? frame.eventsNow : 0 }
}

const TARGET_FIELDS = ['kind', 'server', 'index', 'from', 'to', 'message', 'n', 'copy']
const isSameTarget = (a: HighlightTarget, b: HighlightTarget): boolean =>
  JSON.stringify(a, TARGET_FIELDS) === JSON.stringify(b, TARGET_FIELDS)
