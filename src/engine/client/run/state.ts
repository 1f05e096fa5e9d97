import type { Scenario, ScenarioSelection } from '../../../core/scenario/scenario.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { createEditHistory, type EditHistory } from './edits.ts'

/** What a run is doing about its engine. */
export type RunStatus =
  | { readonly kind: 'starting' }
  | { readonly kind: 'ready' }
  /** The simulation itself failed: nothing of the scenario is lost. */
  | { readonly kind: 'failed'; readonly message: string }

/** What a click on a server does; `command` and `members` have a box of their own open. With `point` it is for a stop. */
export type StageTool = 'select' | 'crash' | 'timeout' | 'partition' | 'command' | 'members' | 'point'

export interface RunState extends EditHistory {
  readonly status: RunStatus
  /** How often it was started again after a failure: views are made anew then. */
  readonly restarts: number
  /** The scenario was changed here since it was opened. */
  readonly edited: boolean
  /** The moment on the screen; `null` until the first answer of the worker. */
  readonly frame: Frame | null
  readonly playing: boolean
  /** Simulated time runs at 1/slowdown of real time. */
  readonly slowdown: number
  readonly selection: ScenarioSelection | null
  readonly tool: StageTool
  /** While a partition is drawn: the group of each server, by id − 1. */
  readonly groups: readonly number[]
  /** A link that was opened here gave another history than where it was made. */
  readonly strayed: string | null
  /** A curve of how likely something is stands over the timeline. */
  readonly showsProbabilityCurve: boolean
}

export const createInitialRunState = (scenario: Scenario): RunState => ({
  ...createEditHistory(scenario),
  status: { kind: 'starting' },
  restarts: 0,
  edited: false,
  frame: null,
  playing: true,
  slowdown: scenario.view.slowdown ?? 10,
  selection: null,
  tool: 'select',
  groups: [],
  strayed: null,
  showsProbabilityCurve: false,
})
