// The messages of the worker that runs a learner's program. Each worker gets one job, and is then terminated.

import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { ProgramView } from '../model/playback/program-playback.ts'
import type { ProgramVerdict, StageTestId } from '../model/stages/check-program.ts'
import type { ProgramFinding } from '../model/stages/findings.ts'

/** What to do with the program in `source`. */
export type ProgramJob = { readonly source: string } & ProgramTask

type ProgramTask =
  /** Act as the page's simulation worker from now on, for a cluster that runs the program. */
  | { readonly kind: 'play' }
  /** Run the tests of the exercise's stages, from the first through `lastStage`. */
  | {
      readonly kind: 'check'
      readonly lastStage: number
      /** Whether to search for a shorter run that also fails. */
      readonly shouldShrink: boolean
    }
  /** Repeat a test that hung, and report each line of the program as it runs, to find out where it hangs. */
  | { readonly kind: 'trace'; readonly test: StageTestId }

/** A run that shows a failure after `eventCount` events. */
export interface ProgramCounterexample {
  readonly setup: SimulationConfig
  readonly eventCount: number
  /** Describes what went wrong in this run. Shrinking can renumber the servers, so a shrunk run is described again. */
  readonly finding: ProgramFinding
  /** The server that the finding names, if there is one. */
  readonly server: number | undefined
  /** Advice that helps the learner find the cause, or `null` if there is none. */
  readonly hint: string | null
}

/** What the worker reports during a check or a trace. A shrunk counterexample follows the original one. */
export type ProgramJobReport =
  | { readonly kind: 'testStarted'; readonly test: StageTestId }
  /** During a trace, the line of the program that is about to run. */
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'verdict'; readonly verdict: ProgramVerdict }
  | { readonly kind: 'counterexample'; readonly counterexample: ProgramCounterexample }
  /** `alive` means that a check is slow but has not hung. `done` is the last report of a job. */
  | { readonly kind: 'alive' | 'done' }

/** Returns the program's part of a frame, or `undefined` if there is none. */
export const getProgramView = (frame: Frame | null) => frame?.program as ProgramView | undefined
