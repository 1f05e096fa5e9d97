// Undoable edits of the scenario that a run simulates. The most common edit adds an intervention to the scenario's
// script at the displayed position, which replaces the run's future.

import { type Draft, produceWithPatches } from 'immer'
import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { type Bookmark, pickBookmark } from '#core/scenario/bookmark.ts'
import { MAX_SCRIPT_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import {
  afterEventsAt,
  type ExactPosition,
  getWorldPosition,
  type RunPosition,
  type StoredPosition,
} from '#core/simulation/history/position.ts'
import { type Intervention, isInitialSettingsChange, type ScriptItem } from '#core/simulation/model/script.ts'
import { applyEditOperation, type EditOperation } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isPresenting, showToast } from '../ui-state/ui-store.ts'
import { findDisplacedArrival } from './arriving-message.ts'
import { isInsidePlan } from './plan-state.ts'
import { showToastUntilRunChanges } from './run-toast.ts'

/** Whether a run's scenario can be edited. False for a recorded trace, which is read-only. */
export const canEditRun = (run: Run): boolean => run.capabilities.canEdit

/**
 * Inserts an intervention at the displayed position, as an undoable edit. Discards later steps and,
 * unless `run.keepsLaterInterventions` is set, later interventions. Does nothing if the run is read-only or
 * has ended. An intervention on a message that is still drawn on its way, or on its link or receiver, goes before its arrival.
 */
export function addIntervention(run: Run, intervention: Intervention): void {
  addInterventions(run, [intervention])
}

/** Like `addIntervention`, but inserts several at the same time, which are undone together. */
export function addInterventions(run: Run, interventions: readonly Intervention[]): void {
  if (canEditRun(run)) run.withSettledFrame((frame) => insertInterventions(run, frame, interventions))
}

function insertInterventions(run: Run, frame: Frame, added: readonly Intervention[]): void {
  const { scenario } = run.state.getState()
  if (frame.end !== null) return
  const pendingItems = scenario.script.slice(frame.interventionCount)
  // The edit may discard the pending items, except for settings changes at time 0. Those are already in effect
  // although they have not run, so they are inserted again, ahead of the added interventions.
  const initialChanges = pendingItems.filter(isInitialSettingsChange).map(({ act }) => act)
  const futureItems = pendingItems.filter((item) => !isInitialSettingsChange(item))
  const interventions = [...initialChanges, ...added]
  if (isScriptFull(frame.interventionCount + interventions.length)) return
  // An edit ends a plan, wherever it is made. No other intervention comes after a plan's.
  const endsPlan = isInsidePlan(run)
  const keepsFuture = run.keepsLaterInterventions && !endsPlan
  // The simulation's clock is at the frame's last event, but the playhead may have moved on from there.
  const simulationClock = { now: frame.lastEventAt, eventCountAtTime: frame.eventCountAtTime }
  const shown = getWorldPosition(simulationClock, Math.floor(run.player.now) as Micros)
  const displaced = findDisplacedArrival(frame, run.state.getState().stage, added)
  const { at } = shown
  const skip = displaced === null ? shown.skip : shown.skip - 1
  const before = { ...run.player.getBookmark(), ...shown }
  editScenario(run, before, { at, skip: skip + interventions.length }, (draft) => {
    const { script } = draft
    const delivery = (displaced?.postponed ?? []).map((act) => ({ at, skip, act }))
    const keptItems = [...delivery, ...(keepsFuture ? futureItems : [])]
    const items = [
      ...interventions.map((act, i) => ({ at, skip: skip + i, act })),
      ...shiftByEvents(keptItems, at, interventions.length),
    ]
    const index = frame.interventionCount - (displaced?.isByHand ? 1 : 0)
    script.splice(index, script.length, ...(items as typeof script))
    draft.steps = truncateSteps(scenario.steps, shown, skip) as typeof draft.steps
  })
  if (!endsPlan) notifyDiscarded(run, scenario, futureItems.length)
}

/** Whether a script of this length would be too long. If so, a toast says that. */
export function isScriptFull(length: number): boolean {
  if (length <= MAX_SCRIPT_LENGTH) return false
  showToast(
    t(
      'A script can hold at most {limit} interventions. Go back to an earlier moment and continue from there.',
      {
        limit: MAX_SCRIPT_LENGTH,
      },
    ),
    'bad',
  )
  return true
}

/** Tells the user what an edit has discarded of a scenario, except in a presentation, where a toast would cover the slide. */
export function notifyDiscarded(run: Run, { steps }: Scenario, interventionCount: number): void {
  if (run.keepsLaterInterventions || isPresenting()) return
  if (interventionCount > 0) notifyReplaced(run, interventionCount)
  else if (run.state.getState().scenario.steps.length < steps.length)
    showUndoToast(run, t('Your change removed the later steps.'))
}

/** Adds the stage that is on screen to the displayed position, so that Undo does not show the rest of its event. */
function withShownStage(run: Run, position: StoredPosition): Bookmark {
  const { stage, telling } = getViewStateToSave(run)
  return { ...position, stage, telling }
}

/** Delays the interventions scheduled for the given time by `count` events, so that new ones fit before them. */
const shiftByEvents = (items: readonly ScriptItem[], time: Micros, count: number): readonly ScriptItem[] =>
  items.map((item) => (item.at === time ? { ...item, skip: item.skip + count } : item))

/**
 * Removes the steps that come after a newly inserted intervention. A step at the same position is kept,
 * and shows the state just before the intervention.
 * @param newSkip The intervention's `skip`. It is less than that of the displayed position if it precedes an arrival.
 */
export function truncateSteps(
  steps: readonly ScenarioStep[],
  { at, skip }: ExactPosition,
  newSkip: number,
): readonly ScenarioStep[] {
  // A step with a `null` skip comes after all events at its time. Pin it down, or it would include the new
  // events.
  return steps
    .map((step) => (step.at === at && (step.skip ?? skip) === skip ? { ...step, skip: newSkip } : step))
    .filter((step) => step.at < at || (step.at === at && step.skip !== null && step.skip <= skip))
}

function notifyReplaced(run: Run, count: number): void {
  showUndoToast(
    run,
    t(
      /* id: interventionsReplaced */ 'Your change replaced {count, plural, one {# later intervention} other {# later interventions}}.',
      {
        count,
      },
    ),
  )
}

/** Offers to undo the latest edit, for as long as it is the latest. */
export function showUndoToast(run: Run, text: string): void {
  showToastUntilRunChanges(run, text, { label: t('Undo'), run: () => undoEdit(run) })
}

/** Renames the run's scenario, as an undoable edit. */
export function renameScenario(run: Run, name: string): void {
  // Unlike other edits, renaming does not wait for a seek to finish, because a name has no position.
  run.afterQueuedActions(() => {
    const { frame, scenario } = run.state.getState()
    if (frame === null || name === scenario.name) return
    const position = withShownStage(run, getReachedPosition(run, frame))
    const setName = (draft: Draft<Scenario>) => {
      draft.name = name
    }
    // Undo and redo both return to `position`, while a seek that is under way continues to its target.
    editScenario(run, position, position, setName, run.player.seekTarget ?? undefined)
  })
}

/** Returns where playback is, even if `frame` is outdated because an edited scenario is still being simulated. */
function getReachedPosition(run: Run, frame: Frame): StoredPosition {
  if (run.isCurrentFrame(frame)) return run.player.currentPosition(frame)
  const { positionAfterEdit, seekProgress } = run.state.getState()
  // A long seek may never reach its target, so use the time that it has simulated so far.
  if (seekProgress !== null) return afterEventsAt(seekProgress.time)
  return positionAfterEdit
}

/**
 * Applies an Immer `recipe` to the run's scenario, as an undoable edit.
 * @param before The playback position that undo returns to.
 * @param after The playback position that redo returns to.
 * @param seekTarget The position to show now. Defaults to `after`.
 * @param joinsPreviousEdit Whether to merge this edit into the previous undo entry.
 */
export function editScenario(
  run: Run,
  before: Bookmark,
  after: Bookmark,
  recipe: (draft: Draft<Scenario>) => void,
  seekTarget?: RunPosition,
  joinsPreviousEdit = false,
): void {
  const [, patches] = produceWithPatches(run.state.getState().scenario, recipe)
  const change = { patches, before: pickBookmark(before), after: pickBookmark(after) }
  commitOperation(run, joinsPreviousEdit ? { ...change, joins: joinsPreviousEdit } : change, seekTarget)
}

/** Undoes the last scenario edit, if any, and seeks to where it was made. */
export const undoEdit = (run: Run): void => run.afterQueuedActions(() => commitOperation(run, 'undo'))
/** Redoes the last undone scenario edit, if any, and seeks to just after it. */
export const redoEdit = (run: Run): void => run.afterQueuedActions(() => commitOperation(run, 'redo'))

/** Repeats an edit, undo or redo from another run, to keep two copies of a scenario in sync. */
export const replayEditOperation = (run: Run, operation: EditOperation): void =>
  commitOperation(run, operation)

/** Applies an edit, undo or redo to the run's history, and simulates the resulting scenario. */
function commitOperation(run: Run, operation: EditOperation, seekTarget?: RunPosition): void {
  if (!canEditRun(run)) return
  const current = run.state.getState()
  const next = applyEditOperation(current, operation)
  if (next === current) return
  // Load first, so that subscribers can tell that the displayed frame is outdated.
  void run.load(next.scenario, seekTarget ?? next.positionAfterEdit, 'edit')
  // Also clear any warning that the run may differ from what the scenario's author saw.
  run.state.setState({ ...next, isEdited: true, replayMismatchWarning: null })
  // The edit may have removed the wall.
  if (current.selectedLink === 'wall') run.state.setState({ selectedLink: null })
}
