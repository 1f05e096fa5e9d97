import { useId, useState } from 'react'
import type { LogBoardState } from '../../analysis/log-board/board.ts'
import { formatBoard, parseBoard } from '../../content/log-board/board-text.ts'
import type { BoardChangeHandler } from './use-board.ts'

interface TextDraft {
  readonly text: string
  /** The draft is stale once the current board is no longer this one. */
  readonly board: LogBoardState
  readonly problem: string | null
}

/** Edits the logs as text, one line per server, and shows parse errors. */
export function BoardTextEditor({ board, onChange }: { board: LogBoardState; onChange: BoardChangeHandler }) {
  const id = useId()
  const [draft, setDraft] = useState<TextDraft | null>(null)
  const currentDraft = draft?.board === board ? draft : null
  const type = (text: string) => {
    const parsed = parseBoard(text)
    if (!parsed.ok) return setDraft({ text, board, problem: parsed.sentence })
    setDraft({ text, board: parsed.board, problem: null })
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
        value={currentDraft?.text ?? formatBoard(board)}
        aria-invalid={(currentDraft?.problem ?? null) !== null}
        aria-describedby={`${id}-problem`}
        onChange={({ currentTarget }) => type(currentTarget.value)}
      />
      <p id={`${id}-problem`} className="board-error" aria-live="polite">
        {currentDraft?.problem}
      </p>
    </div>
  )
}
