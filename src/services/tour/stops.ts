import type { Draft } from 'immer'
import type { Micros } from '../../core/base/ids.ts'
import {
  type HighlightTarget,
  MAX_HIGHLIGHT_TARGETS,
  MAX_TOUR_STEPS,
  type TourQuestion,
  type TourStep,
} from '../../core/scenario/stops.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { change } from '../actions/edit.ts'
import { pause } from '../actions/navigate.ts'
import { say } from '../ui-state/page.ts'
import { openStory, tourOf } from './tour.ts'

/** What a new stop begins with. */
export type FirstWords = Pick<TourStep, 'text' | 'targets'>

/** Adds a stop at the moment on the screen, behind those that are told before it. */
export function addStop(run: Run, words: FirstWords = { text: '', targets: [] }): void {
  const { frame, scenario } = run.state.getState()
  if (frame === null) return
  if (!run.isPresent(frame)) return run.afterLastEdit(() => addStop(run, words))
  if (scenario.stops.length >= MAX_TOUR_STEPS)
    return say(`A story has at most ${MAX_TOUR_STEPS} stops. Delete one first.`, 'bad')
  pause(run)
  const moment = momentNow(run)
  const place = scenario.stops.findLastIndex(({ at }) => at <= moment.at) + 1
  const stop: TourStep = { ...moment, ...words, shows: ['logs'], question: null, notes: '' }
  change(run, moment, moment, ({ stops }) => void stops.splice(place, 0, stop as Draft<TourStep>))
  openStory(run, place)
}

/** Changes what a stop says or shows. `goesOn`: it is typed still, so that one undo takes back all of it. */
export function changeStop(run: Run, index: number, to: Partial<TourStep>, goesOn = false): void {
  const stop = run.state.getState().scenario.stops[index]
  if (stop === undefined || JSON.stringify({ ...stop, ...to }) === JSON.stringify(stop)) return
  const recipe = ({ stops }: { stops: Draft<TourStep>[] }) => void Object.assign(stops[index] ?? {}, to)
  // If the viewer has gone elsewhere in the meantime, the page stays there.
  change(run, stop, stop, recipe, run.player.goal ?? { kind: 'time', ...momentNow(run) }, goesOn)
}

/** Moves a stop to the moment on the screen. */
export function moveStopHere(run: Run, index: number): void {
  const { frame, scenario } = run.state.getState()
  const stop = scenario.stops[index]
  if (frame === null || stop === undefined) return
  if (!run.isPresent(frame)) return run.afterLastEdit(() => moveStopHere(run, index))
  const moment = momentNow(run)
  const { question } = stop
  // What is tried there is shown for as long as before.
  const moved =
    question?.kind === 'what if'
      ? { ...moment, question: { ...question, until: question.until + moment.at - stop.at } }
      : moment
  change(run, stop, moment, ({ stops }) => void Object.assign(stops[index] ?? {}, moved))
  openStory(run, index)
}

/** Tells a stop earlier or later than its neighbour. Both keep their moments. */
export function reorderStop(run: Run, index: number, by: 1 | -1): void {
  const { stops } = run.state.getState().scenario
  const stop = stops[index]
  if (stop === undefined || stops[index + by] === undefined) return
  change(run, stop, stop, (draft) => {
    const [moved] = draft.stops.splice(index, 1)
    if (moved !== undefined) draft.stops.splice(index + by, 0, moved)
  })
  openStory(run, index + by)
}

export function deleteStop(run: Run, index: number): void {
  const stop = run.state.getState().scenario.stops[index]
  if (stop === undefined) return
  change(run, stop, stop, ({ stops }) => void stops.splice(index, 1))
}

/** Has the open stop point at something, or lets it go if it did already. */
export function pointAt(run: Run, target: HighlightTarget): void {
  const index = openStop(run)
  const targets = run.state.getState().scenario.stops[index]?.targets
  if (targets === undefined) return
  const left = targets.filter((one) => !isSame(one, target))
  if (left.length === MAX_HIGHLIGHT_TARGETS)
    return say(`A stop points at no more than ${MAX_HIGHLIGHT_TARGETS} things.`, 'bad')
  changeStop(run, index, { targets: left.length < targets.length ? left : [...targets, target] })
}

/** The stop of the viewer's own story that was shown last; −1 if another story is told, or none. */
export function openStop(run: Run): number {
  const { legs, index } = tourOf(run).getState()
  const { stops } = run.state.getState().scenario
  return legs[index] !== undefined && legs[index].stop === stops[index] ? index : -1
}

/** How each kind of question begins; its author changes the words. */
export const FIRST_QUESTIONS: Readonly<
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
function momentNow({ player, state }: Run): { readonly at: Micros; readonly skip: number } {
  const { frame } = state.getState()
  const at = Math.floor(player.now) as Micros
  return { at, skip: frame?.at === at ? frame.eventsNow : 0 }
}

const FIELDS = ['kind', 'server', 'index', 'from', 'to', 'message', 'n', 'copy']
const isSame = (a: HighlightTarget, b: HighlightTarget): boolean =>
  JSON.stringify(a, FIELDS) === JSON.stringify(b, FIELDS)
