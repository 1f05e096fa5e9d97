// Undo and redo for a scenario. Each change also remembers playback positions, so that undoing or redoing it shows the
// place in the run where it was made.

import { dequal } from 'dequal'
import { applyPatches, enablePatches, type Patch } from 'immer'
import { type Bookmark, pickBookmark } from '#core/scenario/bookmark.ts'
import type { Scenario } from '#core/scenario/scenario.ts'

enablePatches()

/** One operation in a scenario's edit history: a change, an undo or a redo. */
export type EditOperation = ScenarioChange | 'undo' | 'redo'

/** One undoable change to a scenario, as Immer patches. */
export interface ScenarioChange {
  readonly patches: readonly Patch[]
  /** The playback position to show when this change is undone. */
  readonly before: Bookmark
  /** The playback position to show when this change is applied or redone. */
  readonly after: Bookmark
  /** Merges this change with the previous one into a single undo entry, as while dragging. */
  readonly joins?: true
}

/**
 * An entry of the undo or redo stack: the scenario to restore, and the playback positions before and after
 * the change.
 */
export interface UndoEntry extends Pick<ScenarioChange, 'before' | 'after'> {
  readonly scenario: Scenario
}

/** A scenario with its undo and redo stacks and every edit operation since it was opened. */
export interface EditHistory {
  readonly scenario: Scenario
  readonly operations: readonly EditOperation[]
  /** The position to show after the latest operation; initially the scenario's opening position. */
  readonly positionAfterEdit: Bookmark
  /** The undo stack, most recent last. */
  readonly undoable: readonly UndoEntry[]
  readonly redoable: readonly UndoEntry[]
  /** The scenario versions that redo can no longer reach, because the user made a new edit after undoing. */
  readonly abandoned: readonly UndoEntry[]
}

/** Returns an empty edit history for a newly opened scenario. */
export const createEditHistory = (scenario: Scenario): EditHistory => ({
  scenario,
  operations: [],
  positionAfterEdit: pickBookmark(scenario.view),
  undoable: [],
  redoable: [],
  abandoned: [],
})

/** Returns the scenario as it was opened, but with the current `view`, which edits do not change. */
export const getOriginalScenario = ({ scenario, undoable }: EditHistory): Scenario => ({
  ...(undoable[0]?.scenario ?? scenario),
  view: scenario.view,
})

/** Whether the scenario differs from the one that was opened. A later edit can take back the earlier ones. */
export const differsFromOriginal = (edits: EditHistory): boolean =>
  !dequal(edits.scenario, getOriginalScenario(edits))

/**
 * Returns the edit history after a change, undo or redo, or `edits` itself if there is nothing to undo or
 * redo. Deterministic, so replaying the saved operations rebuilds the whole history.
 */
export function applyEditOperation(edits: EditHistory, operation: EditOperation): EditHistory {
  if (operation === 'undo') return undo(edits)
  if (operation === 'redo') return redo(edits)
  return applyChange(edits, operation)
}

function undo(edits: EditHistory): EditHistory {
  const { scenario, operations, undoable, redoable, abandoned } = edits
  const entry = undoable.at(-1)
  if (entry === undefined) return edits
  return {
    scenario: entry.scenario,
    operations: [...operations, 'undo'],
    positionAfterEdit: entry.before,
    undoable: undoable.slice(0, -1),
    redoable: [...redoable, { ...entry, scenario }],
    abandoned,
  }
}

function redo(edits: EditHistory): EditHistory {
  const { scenario, operations, undoable, redoable, abandoned } = edits
  const entry = redoable.at(-1)
  if (entry === undefined) return edits
  return {
    scenario: entry.scenario,
    operations: [...operations, 'redo'],
    positionAfterEdit: entry.after,
    undoable: [...undoable, { ...entry, scenario }],
    redoable: redoable.slice(0, -1),
    abandoned,
  }
}

function applyChange(edits: EditHistory, change: ScenarioChange): EditHistory {
  const { scenario, operations, undoable, redoable, abandoned } = edits
  const { patches, before, after, joins } = change
  // A change that follows an undo always gets an entry of its own.
  const joinedEntry = joins === true && redoable.length === 0 ? undoable.at(-1) : undefined
  return {
    scenario: applyPatches(scenario, patches),
    operations: [...operations, change],
    positionAfterEdit: after,
    undoable:
      joinedEntry === undefined
        ? [...undoable, { scenario, before, after }]
        : [...undoable.slice(0, -1), { ...joinedEntry, after }],
    redoable: [],
    // Of the versions that can no longer be redone, keep the newest, which is at the bottom of the redo stack.
    abandoned: [...abandoned, ...redoable.slice(0, 1)],
  }
}
