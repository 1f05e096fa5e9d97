import { applyPatches, enablePatches, type Patch } from 'immer'
import type { Scenario, ScenarioViewState } from '../../../core/scenario/scenario.ts'

enablePatches()

/** A time, and how many of the events at exactly that time are over. */
export type TimePosition = Pick<ScenarioViewState, 'at' | 'skip'>

/** What the viewer did to a scenario. All steps since it was opened, one after the other, are its journal. */
export type EditOperation = ScenarioChange | 'undo' | 'redo'

export interface ScenarioChange {
  readonly patches: readonly Patch[]
  /** The moments to show without and with the change. */
  readonly before: TimePosition
  readonly after: TimePosition
  /** It goes on with the change before it, as typing does: one undo takes back both. */
  readonly joins?: true
}

/** A change that can be undone or redone: the scenario on its other side, and the moments on both. */
export interface UndoEntry extends Pick<ScenarioChange, 'before' | 'after'> {
  readonly scenario: Scenario
}

/** A scenario and what was done to it since it was opened. */
export interface EditHistory {
  readonly scenario: Scenario
  readonly steps: readonly EditOperation[]
  /** The moment that the last step leads to; before any, the one that the scenario opens at. */
  readonly positionAfterEdit: TimePosition
  /** The latest is last. */
  readonly undoable: readonly UndoEntry[]
  readonly redoable: readonly UndoEntry[]
  /** The scenario from before changes were undone and another one was made: redo no longer leads there. */
  readonly abandoned: readonly UndoEntry[]
}

export const createEditHistory = (scenario: Scenario): EditHistory => ({
  scenario,
  steps: [],
  positionAfterEdit: { at: scenario.view.at, skip: scenario.view.skip },
  undoable: [],
  redoable: [],
  abandoned: [],
})

/** Takes a step. The same steps lead to the same place, so a journal is all that has to be kept. */
export function applyEditOperation(edits: EditHistory, step: EditOperation): EditHistory {
  const { scenario, undoable, redoable, abandoned } = edits
  const steps = [...edits.steps, step]
  if (step === 'undo') {
    const last = undoable.at(-1)
    if (last === undefined) return edits
    const left = { ...last, scenario }
    return {
      scenario: last.scenario,
      steps,
      positionAfterEdit: last.before,
      undoable: undoable.slice(0, -1),
      redoable: [...redoable, left],
      abandoned,
    }
  }
  if (step === 'redo') {
    const next = redoable.at(-1)
    if (next === undefined) return edits
    const left = { ...next, scenario }
    return {
      scenario: next.scenario,
      steps,
      positionAfterEdit: next.after,
      undoable: [...undoable, left],
      redoable: redoable.slice(0, -1),
      abandoned,
    }
  }
  const { patches, before, after, joins } = step
  const joined = joins === true && redoable.length === 0 ? undoable.at(-1) : undefined
  return {
    scenario: applyPatches(scenario, patches),
    steps,
    positionAfterEdit: after,
    undoable:
      joined === undefined
        ? [...undoable, { scenario, before, after }]
        : [...undoable.slice(0, -1), { ...joined, after }],
    redoable: [],
    abandoned: [...abandoned, ...redoable.slice(0, 1)],
  }
}

/** The latest first, without those that the present scenario holds, or another. */
export function listAbandonedVersions({
  scenario,
  abandoned,
}: Pick<EditHistory, 'scenario' | 'undone'>): readonly UndoEntry[] {
  const scriptPrefix = ({ script }: Scenario) => JSON.stringify(script).slice(0, -1)
  const versions = new Map(abandoned.toReversed().map((edit) => [scriptPrefix(edit.scenario), edit]))
  return [...versions]
    .filter(([script]) => !scriptPrefix(scenario).startsWith(script))
    .map(([, edit]) => edit)
}
