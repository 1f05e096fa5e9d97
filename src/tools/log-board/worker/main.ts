// The log board's worker. It receives a board, and replies with its analysis and with how each entry could be lost. The
// search behind the analysis is too slow for the main thread.

import type { LogBoardState } from '#analysis/logs/board.ts'
import { analyzeLogBoard } from '../model/analyze.ts'
import { listLogEntryOverwritePlans } from '../model/entry-loss.ts'
import type { LogAnalysisResponse } from './protocol.ts'

self.onmessage = ({ data: board }: MessageEvent<LogBoardState>) => {
  const response: LogAnalysisResponse = {
    result: analyzeLogBoard(board),
    losses: listLogEntryOverwritePlans(board),
  }
  self.postMessage(response)
}
