import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { LogBoardAnalysis } from '../model/analyze.ts'
import type { LogEntryOverwritePlan } from '../model/entry-loss.ts'

/** A request to the log analysis worker: analyze a set of logs, or build a scenario that loses an entry. */
export type LogAnalysisRequest =
  | { readonly kind: 'analysis'; readonly board: LogBoardState }
  /** Asks the worker for a scenario in which a new leader overwrites the given log entry. */
  | {
      readonly kind: 'lossScenario'
      readonly board: LogBoardState
      readonly start: Scenario
      readonly loss: LogEntryOverwritePlan
      readonly cell: LogBoardCell
    }

/** The log analysis worker's response: an analysis, or a scenario in which the requested entry is lost. */
export type LogAnalysisResponse =
  | ({ readonly kind: 'analysis' } & LogAnalysisResult)
  | { readonly kind: 'lossScenario'; readonly run: Scenario }

/** The analysis of a set of server logs, including how each entry could be lost. */
interface LogAnalysisResult {
  readonly result: LogBoardAnalysis
  /**
   * A way to lose each log entry, or `null` where the entry is safe. Has a row per server and a column
   * per entry, both zero-based.
   */
  readonly losses: readonly (readonly (LogEntryOverwritePlan | null)[])[]
}

/** The server logs that the user entered, together with their analysis. */
export interface AnalyzedLogs extends LogAnalysisResult {
  readonly board: LogBoardState
}
