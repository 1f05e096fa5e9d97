import type { LogBoardAnalysis } from '../../../analysis/log-board/answer.ts'
import type { LogBoardCell, LogBoardState } from '../../../analysis/log-board/board.ts'
import type { EntryLossPlan } from '../../../analysis/log-board/lose.ts'
import type { Scenario } from '../../../core/scenario/scenario.ts'

/** What the log board asks its worker. */
export type BoardWorkerRequest =
  | { readonly kind: 'answer'; readonly board: LogBoardState }
  /** A run in which an entry is lost, from a cluster that begins with the logs. */
  | {
      readonly kind: 'lose'
      readonly board: LogBoardState
      readonly start: Scenario
      readonly loss: EntryLossPlan
      readonly cell: LogBoardCell
    }

/** What the worker says to each of these. */
export type BoardWorkerResponse =
  ({ readonly kind: 'answer' } & BoardAnalysisResult) | { readonly kind: 'lost'; readonly run: Scenario }

export interface BoardAnalysisResult {
  readonly answer: LogBoardAnalysis
  /** For each entry of each log the nearest way to lose it; `null` if there is none now. */
  readonly losses: readonly (readonly (EntryLossPlan | null)[])[]
}
