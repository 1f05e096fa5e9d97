import { type Draft, produceWithPatches } from 'immer'
import type { Micros } from '../../core/base/ids.ts'
import { MAX_SCRIPT_LENGTH, type Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/stops.ts'
import type { Intervention, ScriptItem } from '../../core/simulation/script.ts'
import { type Edit, type Moment, type Step, take } from '../../engine/client/run/edits.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Position } from '../../engine/protocol/protocol.ts'
import { isPresenting, say } from '../ui-state/page.ts'

/** Whether a run accepts edits. A recorded trace does not: every action in this module ignores it. */
export const canEdit = (run: Run): boolean => !run.isRecorded

/**
 * Makes an intervention at the moment on the screen. What the script held from there on is replaced; undo brings it
 * back.
 */
export function act(run: Run, intervention: Intervention): void {
  const { frame, scenario } = run.state.getState()
  if (frame === null || !canEdit(run)) return
  if (!run.isPresent(frame)) return run.afterLastEdit(() => act(run, intervention))
  if (frame.end !== null) return
  if (frame.scriptDone >= MAX_SCRIPT_LENGTH) {
    return say(
      `A script holds at most ${MAX_SCRIPT_LENGTH} interventions: go on from an earlier moment.`,
      'bad',
    )
  }
  const at = Math.floor(run.player.now) as Micros
  const skip = frame.at === at ? frame.eventsNow : 0
  change(run, { at, skip }, { at, skip: skip + 1 }, (draft) => {
    const { script } = draft
    const later = run.keepsLater ? behind(scenario.script.slice(frame.scriptDone), at) : []
    const items = [{ at, skip, act: intervention }, ...later]
    script.splice(frame.scriptDone, script.length, ...(items as typeof script))
    draft.stops = stopsUntil(scenario.stops, { at, skip }) as typeof draft.stops
  })
  if (run.keepsLater) return
  const replaced = scenario.script.length - frame.scriptDone
  // Before an audience it is only tried, and the way back is always in view.
  if (scenario.stops.length > 0 && isPresenting()) return
  if (replaced > 0) sayReplaced(run, replaced)
  else if (run.state.getState().scenario.stops.length < scenario.stops.length)
    sayUndoable(run, 'Your change ended the story here.')
}

/** Later lines of a script, behind one more event at a time. */
const behind = (items: readonly ScriptItem[], time: Micros): readonly ScriptItem[] =>
  items.map((item) => (item.at === time ? { ...item, skip: item.skip + 1 } : item))

/** Later stops tell what would have happened without the intervention; one at this very moment still shows it before that. */
function stopsUntil(
  stops: readonly TourStep[],
  { at, skip }: { at: Micros; skip: number },
): readonly TourStep[] {
  return stops
    .filter((stop) => stop.at < at || (stop.at === at && (stop.skip ?? skip) <= skip))
    .map((stop) => (stop.at === at && stop.skip === null ? { ...stop, skip } : stop))
}

function sayReplaced(run: Run, count: number): void {
  const what = count === 1 ? 'one later intervention' : `${count} later interventions`
  sayUndoable(run, `Your change replaced ${what}.`)
}

const sayUndoable = (run: Run, text: string): void =>
  say(text, 'plain', { label: 'Undo', run: () => undo(run) })

/** Renames the scenario; part of the document, and so of undo. */
export function rename(run: Run, name: string): void {
  const { frame, scenario } = run.state.getState()
  if (frame === null || name === scenario.name) return
  if (!run.isPresent(frame)) return run.afterLastEdit(() => rename(run, name))
  const here = run.player.here(frame)
  const recipe = (draft: Draft<Scenario>) => {
    draft.name = name
  }
  // If the viewer is on the way to another moment, the page still goes there.
  change(run, here, here, recipe, run.player.goal ?? here)
}

/** Brings back a scenario from before changes were undone and others made. Undo returns to the present one. */
export function bringBack(run: Run, version: Edit): void {
  const { frame } = run.state.getState()
  if (frame === null) return
  if (!run.isPresent(frame)) return run.afterLastEdit(() => bringBack(run, version))
  const { scenario, after } = version
  const { name, script, stops } = scenario
  change(run, run.player.here(frame), after, (draft) => {
    Object.assign(draft, { name, script, stops })
  })
}

/** Changes the scenario. The screen then shows `goal`, or else the moment `after`. */
export function change(
  run: Run,
  before: Moment,
  after: Moment,
  recipe: (draft: Draft<Scenario>) => void,
  goal?: Position,
  joins = false,
): void {
  const [, patches] = produceWithPatches(run.state.getState().scenario, recipe)
  const step = { patches, before: momentOf(before), after: momentOf(after) }
  go(run, joins ? { ...step, joins } : step, goal)
}

const momentOf = ({ at, skip }: Moment): Moment => ({ at, skip })

export const undo = (run: Run): void => go(run, 'undo')
export const redo = (run: Run): void => go(run, 'redo')

/** Takes a step that was taken elsewhere, in a run of the same scenario. */
export const takeStep = (run: Run, step: Step): void => go(run, step)

function go(run: Run, step: Step, goal?: Position): void {
  if (!canEdit(run)) return
  const edits = run.state.getState()
  const next = take(edits, step)
  if (next === edits) return
  // The run goes on first. So listeners to the change know that the screen does not show it yet.
  void run.load(next.scenario, goal ?? { kind: 'time', ...next.leadsTo })
  run.state.setState({ ...next, edited: true, strayed: null })
}
