import { applyPatches, enablePatches, type Patch } from 'immer'
import type { Scenario, ScenarioViewState } from '../../../core/scenario/scenario.ts'

enablePatches()

/** A time, and how many of the events at exactly that time are over. */
export type Moment = Pick<ScenarioViewState, 'at' | 'skip'>

/** What the viewer did to a scenario. All steps since it was opened, one after the other, are its journal. */
export type Step = Change | 'undo' | 'redo'

export interface Change {
  readonly patches: readonly Patch[]
  /** The moments to show without and with the change. */
  readonly before: Moment
  readonly after: Moment
  /** It goes on with the change before it, as typing does: one undo takes back both. */
  readonly joins?: true
}

/** A change that can be undone or redone: the scenario on its other side, and the moments on both. */
export interface Edit extends Pick<Change, 'before' | 'after'> {
  readonly scenario: Scenario
}

/** A scenario and what was done to it since it was opened. */
export interface Edits {
  readonly scenario: Scenario
  readonly steps: readonly Step[]
  /** The moment that the last step leads to; before any, the one that the scenario opens at. */
  readonly leadsTo: Moment
  /** The latest is last. */
  readonly undoable: readonly Edit[]
  readonly redoable: readonly Edit[]
  /** The scenario from before changes were undone and another one was made: redo no longer leads there. */
  readonly undone: readonly Edit[]
}

export const noEdits = (scenario: Scenario): Edits => ({
  scenario,
  steps: [],
  leadsTo: { at: scenario.view.at, skip: scenario.view.skip },
  undoable: [],
  redoable: [],
  undone: [],
})

/** Takes a step. The same steps lead to the same place, so a journal is all that has to be kept. */
export function take(edits: Edits, step: Step): Edits {
  const { scenario, undoable, redoable, undone } = edits
  const steps = [...edits.steps, step]
  if (step === 'undo') {
    const last = undoable.at(-1)
    if (last === undefined) return edits
    const left = { ...last, scenario }
    return {
      scenario: last.scenario,
      steps,
      leadsTo: last.before,
      undoable: undoable.slice(0, -1),
      redoable: [...redoable, left],
      undone,
    }
  }
  if (step === 'redo') {
    const next = redoable.at(-1)
    if (next === undefined) return edits
    const left = { ...next, scenario }
    return {
      scenario: next.scenario,
      steps,
      leadsTo: next.after,
      undoable: [...undoable, left],
      redoable: redoable.slice(0, -1),
      undone,
    }
  }
  const { patches, before, after, joins } = step
  const joined = joins === true && redoable.length === 0 ? undoable.at(-1) : undefined
  return {
    scenario: applyPatches(scenario, patches),
    steps,
    leadsTo: after,
    undoable:
      joined === undefined
        ? [...undoable, { scenario, before, after }]
        : [...undoable.slice(0, -1), { ...joined, after }],
    redoable: [],
    undone: [...undone, ...redoable.slice(0, 1)],
  }
}

/** The latest first, without those that the present scenario holds, or another. */
export function undoneVersions({ scenario, undone }: Pick<Edits, 'scenario' | 'undone'>): readonly Edit[] {
  const open = ({ script }: Scenario) => JSON.stringify(script).slice(0, -1)
  const versions = new Map(undone.toReversed().map((edit) => [open(edit.scenario), edit]))
  return [...versions].filter(([script]) => !open(scenario).startsWith(script)).map(([, edit]) => edit)
}
