import { useEffect, useRef, useState } from 'react'
import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import type { EntryLossPlan } from '../../analysis/log-board/entry-loss.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { notifyChunkLoadError } from '../../services/ui-state/page.ts'
import { BoardWorkerClient } from './desk.ts'
import type { BoardAnalysisResult } from './worker/board-messages.ts'

/** A log board together with the worker's analysis of it. */
export interface AnalyzedBoard extends BoardAnalysisResult {
  readonly board: LogBoardState
}

/**
 * Analyzes `board` in a worker. Returns the latest `analysis`, which is `null` at first and lags briefly
 * behind edits, and `requestLoss`, which builds a scenario in which an entry is lost and passes it to
 * `onLost`.
 */
export function useBoardAnalysis(board: LogBoardState, onLost: (run: Scenario) => void) {
  const [answered, setAnalysis] = useState<AnalyzedBoard | null>(null)
  const client = useRef<BoardWorkerClient | null>(null)
  const onLostRef = useRef(onLost)
  onLostRef.current = onLost
  useEffect(() => {
    const opened = new BoardWorkerClient({
      onReport: (report, { board }) =>
        report.kind === 'lost' ? onLostRef.current(report.run) : setAnalysis({ ...report, board }),
      onFail: notifyChunkLoadError,
    })
    client.current = opened
    return () => opened.close()
  }, [])
  useEffect(() => client.current?.request({ kind: 'answer', board }), [board])
  const lose = (start: Scenario, loss: EntryLossPlan, cell: LogBoardCell) =>
    client.current?.request({ kind: 'lose', board, start, loss, cell })
  return { answered, lose }
}
