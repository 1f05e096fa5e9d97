import { useEffect, useRef, useState } from 'react'
import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import type { EntryLossPlan } from '../../analysis/log-board/lose.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { sayMissing } from '../../services/ui-state/page.ts'
import { Desk } from './desk.ts'
import type { Answers } from './worker/board-messages.ts'

/** Some logs, and what is known of them. */
export interface Answered extends Answers {
  readonly board: LogBoardState
}

/** The last answers: those about the board, or, for a moment, about the one before it. */
export function useAnswers(board: LogBoardState, onLost: (run: Scenario) => void) {
  const [answered, setAnswered] = useState<Answered | null>(null)
  const desk = useRef<Desk | null>(null)
  const tellLost = useRef(onLost)
  tellLost.current = onLost
  useEffect(() => {
    const opened = new Desk({
      onReport: (report, { board }) =>
        report.kind === 'lost' ? tellLost.current(report.run) : setAnswered({ ...report, board }),
      onFail: sayMissing,
    })
    desk.current = opened
    return () => opened.close()
  }, [])
  useEffect(() => desk.current?.ask({ kind: 'answer', board }), [board])
  const lose = (start: Scenario, loss: EntryLossPlan, cell: LogBoardCell) =>
    desk.current?.ask({ kind: 'lose', board, start, loss, cell })
  return { answered, lose }
}
