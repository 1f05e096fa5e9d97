import { useId, useState } from 'react'
import type { LogBoardState } from '../../analysis/log-board/board.ts'
import { formatBoard, parseBoard } from '../../content/log-board/parse.ts'
import type { Change } from './use-board.ts'

interface Typed {
  readonly text: string
  /** The board that it belongs to: with any other, it is out of date. */
  readonly board: LogBoardState
  readonly problem: string | null
}

/** The same logs as text, a line a server: to type, to paste, and to copy. */
export function AsText({ board, onChange }: { board: LogBoardState; onChange: Change }) {
  const id = useId()
  const [typed, setTyped] = useState<Typed | null>(null)
  const mine = typed?.board === board ? typed : null
  const type = (text: string) => {
    const parsed = parseBoard(text)
    if (!parsed.ok) return setTyped({ text, board, problem: parsed.sentence })
    setTyped({ text, board: parsed.board, problem: null })
    onChange(parsed.board, null)
  }
  return (
    <div className="board-text">
      <h2>
        <label htmlFor={id}>As text</label>
      </h2>
      <textarea
        id={id}
        className="field mono"
        rows={Math.max(5, board.length)}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        value={mine?.text ?? formatBoard(board)}
        aria-invalid={(mine?.problem ?? null) !== null}
        aria-describedby={`${id}-problem`}
        onChange={({ currentTarget }) => type(currentTarget.value)}
      />
      <p id={`${id}-problem`} className="board-problem" aria-live="polite">
        {mine?.problem}
      </p>
    </div>
  )
}
