import { useEffect, useRef, useState } from 'react'
import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import type { EntryLossPlan } from '../../analysis/log-board/lose.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { notifyChunkLoadError } from '../../services/ui-state/page.ts'
import { BoardWorkerClient } from './desk.ts'
import type { BoardAnalysisResult } from './worker/board-messages.ts'

/** Some logs, and what is known of them. */
export interface AnalyzedBoard extends BoardAnalysisResult {
  readonly board: LogBoardState
}

/** The last answers: those about the board, or, for a moment, about the one before it. */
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
