// The messages of the worker that runs a learner's program. Each worker gets one job, and is then terminated.

import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { ProgramView } from '../model/playback/program-playback.ts'
import type { ProgramVerdict, StageTestId } from '../model/stages/check-program.ts'
import type { ProgramFinding } from '../model/stages/findings.ts'

/** What to do with the program in `source`. */
export type ProgramJob = {
  readonly source: string
} /** Answer the requests of a simulation worker from now on. */ & (
  | { readonly kind: 'play' }
  | { readonly kind: 'check'; readonly lastStage: number; readonly shrinks: boolean }
  /** Repeat a test that hung, and report each line. */
  | { readonly kind: 'trace'; readonly test: StageTestId }
)

/** A run that shows a failure after `eventCount` events. Its finding may name other servers than the test's. */
export interface ProgramCounterexample {
  readonly setup: SimulationConfig
  readonly eventCount: number
  readonly finding: ProgramFinding
  /** The server that the finding is about, if there is one. */
  readonly server: number | undefined
  readonly hint: string | null
}

/** What the worker reports during a check or a trace. A shrunk counterexample follows the original one. */
export type ProgramJobReport =
  | { readonly kind: 'testStarted'; readonly test: StageTestId }
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'verdict'; readonly verdict: ProgramVerdict }
  | { readonly kind: 'counterexample'; readonly counterexample: ProgramCounterexample }
  | { readonly kind: 'alive' | 'done' }

/** Returns what a frame shows of the learner's program, or `undefined` if there is no frame or no program. */
export const getProgramView = (frame: Frame | null) => frame?.program as ProgramView | undefined
