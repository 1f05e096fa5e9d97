import { type Draft, produceWithPatches } from 'immer'
import type { Micros } from '../../core/base/ids.ts'
import { MAX_SCRIPT_LENGTH, type Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'
import type { Intervention, ScriptItem } from '../../core/simulation/script.ts'
import {
  applyEditOperation,
  type EditOperation,
  type TimePosition,
  type UndoEntry,
} from '../../engine/client/run/edits.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Position } from '../../engine/protocol/protocol.ts'
import { isPresenting, showToast } from '../ui-state/page.ts'

/** Whether a run accepts edits. A recorded trace does not: every action in this module ignores it. */
export const canEditRun = (run: Run): boolean => !run.isRecorded

/**
 * Makes an intervention at the moment on the screen. What the script held from there on is replaced; undo brings it
 * back.
 */
export function addIntervention(run: Run, intervention: Intervention): void {
  const { frame, scenario } = run.state.getState()
  if (frame === null || !canEditRun(run)) return
  if (!run.isCurrentFrame(frame)) return run.afterLastEdit(() => addIntervention(run, intervention))
  if (frame.end !== null) return
  if (frame.scriptDone >= MAX_SCRIPT_LENGTH) {
    return showToast(
      `A script holds at most ${MAX_SCRIPT_LENGTH} interventions: go on from an earlier moment.`,
      'bad',
    )
  }
  const at = Math.floor(run.player.now) as Micros
  const skip = frame.at === at ? frame.eventsNow : 0
  editScenario(run, { at, skip }, { at, skip: skip + 1 }, (draft) => {
    const { script } = draft
    const later = run.keepsLaterInterventions
      ? shiftByOneEvent(scenario.script.slice(frame.scriptDone), at)
      : []
    const items = [{ at, skip, act: intervention }, ...later]
    script.splice(frame.scriptDone, script.length, ...(items as typeof script))
    draft.stops = truncateTourSteps(scenario.stops, { at, skip }) as typeof draft.stops
  })
  if (run.keepsLaterInterventions) return
  const replaced = scenario.script.length - frame.scriptDone
  // Before an audience it is only tried, and the way back is always in view.
  if (scenario.stops.length > 0 && isPresenting()) return
  if (replaced > 0) notifyReplaced(run, replaced)
  else if (run.state.getState().scenario.stops.length < scenario.stops.length)
    showUndoToast(run, 'Your change ended the story here.')
}

/** Later lines of a script, behind one more event at a time. */
const shiftByOneEvent = (items: readonly ScriptItem[], time: Micros): readonly ScriptItem[] =>
  items.map((item) => (item.at === time ? { ...item, skip: item.skip + 1 } : item))

/** Later stops tell what would have happened without the intervention; one at this very moment still shows it before that. */
function truncateTourSteps(
  stops: readonly TourStep[],
  { at, skip }: { at: Micros; skip: number },
): readonly TourStep[] {
  return stops
    .filter((stop) => stop.at < at || (stop.at === at && (stop.skip ?? skip) <= skip))
    .map((stop) => (stop.at === at && stop.skip === null ? { ...stop, skip } : stop))
}

function notifyReplaced(run: Run, count: number): void {
  const what = count === 1 ? 'one later intervention' : `${count} later interventions`
  showUndoToast(run, `Your change replaced ${what}.`)
}

const showUndoToast = (run: Run, text: string): void =>
  showToast(text, 'plain', { label: 'Undo', run: () => undoEdit(run) })

/** Renames the scenario; part of the document, and so of undo. */
export function renameScenario(run: Run, name: string): void {
  const { frame, scenario } = run.state.getState()
  if (frame === null || name === scenario.name) return
  if (!run.isCurrentFrame(frame)) return run.afterLastEdit(() => renameScenario(run, name))
  const here = run.player.currentPosition(frame)
  const recipe = (draft: Draft<Scenario>) => {
    draft.name = name
  }
  // If the viewer is on the way to another moment, the page still goes there.
  editScenario(run, here, here, recipe, run.player.seekTarget ?? here)
}

/** Brings back a scenario from before changes were undone and others made. Undo returns to the present one. */
export function restoreAbandonedVersion(run: Run, version: UndoEntry): void {
  const { frame } = run.state.getState()
  if (frame === null) return
  if (!run.isCurrentFrame(frame)) return run.afterLastEdit(() => restoreAbandonedVersion(run, version))
  const { scenario, after } = version
  const { name, script, stops } = scenario
  editScenario(run, run.player.currentPosition(frame), after, (draft) => {
    Object.assign(draft, { name, script, stops })
  })
}

/** Changes the scenario. The screen then shows `goal`, or else the moment `after`. */
export function editScenario(
  run: Run,
  before: TimePosition,
  after: TimePosition,
  recipe: (draft: Draft<Scenario>) => void,
  seekTarget?: Position,
  joins = false,
): void {
  const [, patches] = produceWithPatches(run.state.getState().scenario, recipe)
  const step = { patches, before: toTimePosition(before), after: toTimePosition(after) }
  commitOperation(run, joins ? { ...step, joins } : step, seekTarget)
}

const toTimePosition = ({ at, skip }: TimePosition): TimePosition => ({ at, skip })

export const undoEdit = (run: Run): void => commitOperation(run, 'undo')
export const redoEdit = (run: Run): void => commitOperation(run, 'redo')

/** Takes a step that was taken elsewhere, in a run of the same scenario. */
export const replayEditOperation = (run: Run, step: EditOperation): void => commitOperation(run, step)

function commitOperation(run: Run, step: EditOperation, seekTarget?: Position): void {
  if (!canEditRun(run)) return
  const edits = run.state.getState()
  const next = applyEditOperation(edits, step)
  if (next === edits) return
  // The run goes on first. So listeners to the change know that the screen does not show it yet.
  void run.load(next.scenario, seekTarget ?? { kind: 'time', ...next.positionAfterEdit })
  run.state.setState({ ...next, edited: true, strayed: null })
}
