import type { LogBoardAnalysis } from '../../../analysis/log-board/analyze.ts'
import type { LogBoardCell, LogBoardState } from '../../../analysis/log-board/board.ts'
import type { EntryLossPlan } from '../../../analysis/log-board/entry-loss.ts'
import type { Scenario } from '../../../core/scenario/scenario.ts'

/** A request to the log board's worker: analyze a board, or demonstrate how an entry can be lost. */
export type BoardWorkerRequest =
  | { readonly kind: 'analysis'; readonly board: LogBoardState }
  /** Extends `start`, a scenario that begins with the board's logs, so that the entry at `cell` is lost. */
  | {
      readonly kind: 'lossScenario'
      readonly board: LogBoardState
      readonly start: Scenario
      readonly loss: EntryLossPlan
      readonly cell: LogBoardCell
    }

/** The log board worker's response: an analysis, or a scenario in which the requested entry is lost. */
export type BoardWorkerResponse =
  | ({ readonly kind: 'analysis' } & BoardAnalysisResult)
  | { readonly kind: 'lossScenario'; readonly run: Scenario }

/** Everything that the worker computes about one log board. */
interface BoardAnalysisResult {
  readonly result: LogBoardAnalysis
  /** How each entry can be lost, indexed by `[server - 1][index - 1]`, or `null` if it currently cannot be. */
  readonly losses: readonly (readonly (EntryLossPlan | null)[])[]
}

/** A log board together with the worker's analysis of it. */
export interface AnalyzedBoard extends BoardAnalysisResult {
  readonly board: LogBoardState
}
