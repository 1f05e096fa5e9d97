import type { LogBoardState } from '#analysis/logs/board.ts'
import type { LogBoardAnalysis } from '../model/analyze.ts'
import type { LogEntryOverwritePlan } from '../model/entry-loss.ts'

/** The worker's response to a board: its analysis, including how each entry could be lost. */
export interface LogAnalysisResponse {
  /** Whether Raft can produce the logs, who can win an election, and which entries are committed. */
  readonly result: LogBoardAnalysis
  /**
   * A way to lose each log entry, or `null` where the entry is safe. Has a row per server and a column
   * per entry, both zero-based.
   */
  readonly losses: readonly (readonly (LogEntryOverwritePlan | null)[])[]
}

/** The server logs that the user entered, together with their analysis. */
export interface AnalyzedLogs extends LogAnalysisResponse {
  readonly board: LogBoardState
}
