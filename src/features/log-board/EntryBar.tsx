import { Trash2 } from 'lucide-react'
import type { CSSProperties } from 'react'
import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import { MAX_BOARD_TERM } from '../../content/log-board/board-text.ts'
import { formatNodeName } from '../../core/base/ids.ts'
import { Button } from '../../ui/components/Button.tsx'
import { termColor } from '../../ui/components/format.ts'
import { withEntryTerm, withoutLogEntry } from './change.ts'
import type { BoardChangeHandler } from './use-board.ts'

interface Props {
  readonly board: LogBoardState
  readonly cell: LogBoardCell | null
  readonly onChange: BoardChangeHandler
}

const MAX_TERM_CHOICES = 7
const MIN_TERM_CHOICES = 5

/** Buttons that change the selected entry's term or remove the entry. */
export function LogEntryToolbar({ board, cell, onChange }: Props) {
  if (cell === null) return <p className="board-bar">Select a cell to change it.</p>
  const term = board[cell.server - 1]?.log[cell.index - 1]
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms.
    <div
      className="board-bar"
      role="group"
      aria-label={`Entry ${cell.index} of ${formatNodeName(cell.server)}`}
    >
      <span>
        {formatNodeName(cell.server)}, entry {cell.index}: term
      </span>
      <span className="board-terms">
        {termChoices(board, term ?? 1).map((choice) => (
          <button
            key={choice}
            type="button"
            style={{ '--term': termColor(choice) } as CSSProperties}
            aria-label={`Term ${choice}`}
            aria-pressed={choice === term}
            onClick={() => onChange(withEntryTerm(board, cell, choice), cell)}
          >
            {choice}
          </button>
        ))}
        <Button
          variant="quiet"
          singleClick
          label="Remove this entry"
          disabled={term === undefined}
          onClick={() =>
            onChange(withoutLogEntry(board, cell), { ...cell, index: Math.max(1, cell.index - 1) })
          }
        >
          <Trash2 aria-hidden="true" />
        </Button>
      </span>
    </div>
  )
}

/**
 * Returns the terms to offer: 1 to the highest term plus one, or a window around `term` if there are too
 * many.
 */
function termChoices(board: LogBoardState, term: number): readonly number[] {
  const latest = Math.min(
    MAX_BOARD_TERM,
    Math.max(MIN_TERM_CHOICES - 1, ...board.flatMap(({ log }) => log)) + 1,
  )
  const count = Math.min(latest, MAX_TERM_CHOICES)
  const last = Math.min(latest, Math.max(count, term + Math.floor(count / 2)))
  return Array.from({ length: count }, (_, i) => last - count + 1 + i)
}
