import { useEffect, useRef } from 'react'
import {
  getLogBoardNumbering,
  getServerLabel,
  type LogBoardCell,
  type LogBoardState,
  toShownIndex,
} from '#analysis/logs/board.ts'
import { serverId } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { type LogButtonProps, StaticLogs } from '#ui/pictures/logs/StaticLogs.tsx'
import type { StaticEntry, StaticLog } from '#ui/pictures/logs/static-scene.ts'
import { findCommitStatus, isSameCell, listBoardLogs } from './board-logs.ts'
import { CommitSwatch, SWATCH_PX } from './CommitSwatch.tsx'
import {
  applyLogGridKeyPress,
  defaultNewEntryTerm,
  withLogBoardEntryTerm,
  withLogBoardServerUp,
} from './edits.ts'
import type { LogBoardChangeHandler } from './hooks.ts'
import { COMMIT_STATUS_LABELS, COMMIT_STATUSES } from './model/text/answers.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'
import './log-board.css'
import '#ui/pictures/logs/logs-drawing.css'

interface Props {
  readonly board: LogBoardState
  readonly analysis: AnalyzedLogs | null
  readonly selected: LogBoardCell | null
  /** Without it, the logs are only a picture. */
  readonly onSelect?: ((cell: LogBoardCell) => void) | undefined
  /** Without it, entries can be selected but not edited. */
  readonly onChange?: LogBoardChangeHandler
  /** The height that the logs should fit, in CSS pixels. */
  readonly maxHeight?: number | undefined
}

/** The smallest sizes, in CSS pixels. A cell's button extends past the cell, to make a larger touch target. */
const SIZES = { minCellSize: 38, minFontSize: 14 } as const

/** The "+" cell after a log. The look `expected` draws an empty, dotted cell, so the term is never shown. */
const APPEND_CELL = { term: 0, look: 'expected', label: '+' } as const

/**
 * The board's logs, with a row per server and a cell per entry, and their legend. Each entry is a button, as are each
 * name and the "+" after each log.
 */
export function EditableLogGrid(props: Props) {
  const { board, analysis, selected, onChange } = props
  const grid = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // If an entry has the keyboard focus, move the focus to the newly selected entry.
    if (selected === null || !grid.current?.querySelector('td :focus')) return
    grid.current.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus()
  }, [selected])
  const logs = listBoardLogs(board, analysis, selected)
  const hasStatuses = analysis !== null && analysis.result.kind !== 'impossible'
  return (
    <div className="board-log-grid" ref={grid}>
      <StaticLogs
        {...SIZES}
        maxHeight={props.maxHeight}
        prefersWholeLogs={onChange !== undefined}
        // A selection that the user cannot change is the subject of a question, so it must be in view.
        {...(selected && !props.onSelect && { opensAt: toShownIndex(board, selected.index) })}
        logs={onChange === undefined ? logs : logs.map((log, row) => withControls(log, row, props))}
        getEntryButton={(entry, row) => getEntryButton(entry, row, props)}
        getNameButton={(row) => getNameButton(row, props)}
      />
      {/* `data-off` makes the legend invisible, but keeps its space. */}
      <p className="board-legend" data-off={!hasStatuses || undefined}>
        {COMMIT_STATUSES.map((status) => (
          <span key={status}>
            <svg className="logs-drawing" width={SWATCH_PX} height={SWATCH_PX} aria-hidden="true">
              <CommitSwatch status={status} />
            </svg>
            {COMMIT_STATUS_LABELS[status]}
          </span>
        ))}
      </p>
    </div>
  )
}

/** Adds a row's controls: the word "up" or "down", which toggles the server, and a "+" cell that appends. */
function withControls(log: StaticLog, row: number, { board, selected }: Props): StaticLog {
  const { firstIndex, shift } = getLogBoardNumbering(board)
  const index = firstIndex + log.entries.length
  const isSelected = isSameCell({ server: serverId(row + 1), index: index - shift }, selected)
  return {
    ...log,
    notes: [log.isDown ? t('down') : t('up')],
    entries: [...log.entries, { ...APPEND_CELL, index, outline: isSelected ? 'highlighted' : null }],
  }
}

function getNameButton(row: number, { board, onChange }: Props): LogButtonProps | null {
  const state = board[row]
  if (onChange === undefined || state === undefined) return null
  const { up, isLeader, currentTerm } = state
  const server = getServerLabel(board, row + 1)
  return {
    'aria-label': joinPhrases(
      up ? t('{server} is up', { server }) : t('{server} is down', { server }),
      isLeader === true && t('leader of term {term}', { term: currentTerm ?? 0 }),
    ),
    title: up ? t('Mark {server} as down', { server }) : t('Mark {server} as up', { server }),
    onClick: () => onChange(withLogBoardServerUp(board, serverId(row + 1), !up)),
  }
}

function getEntryButton(entry: StaticEntry, row: number, props: Props): LogButtonProps | null {
  const { board, selected, onSelect, onChange } = props
  if (onSelect === undefined) return null
  const { placeholderCount, shift } = getLogBoardNumbering(board)
  const cell = { server: serverId(row + 1), index: entry.index - shift }
  const exists = ({ server, index }: LogBoardCell) => board[server - 1]?.log[index - 1] !== undefined
  // The grid is one tab stop: the selected cell, or else the first cell. Arrow keys move between cells.
  const hasAppendCells = onChange !== undefined
  const firstRow = board.findIndex(({ log }) => hasAppendCells || log.length > placeholderCount)
  const firstCell = { server: serverId(firstRow + 1), index: placeholderCount + 1 }
  return {
    'aria-label': describeCell(entry, cell, props),
    'aria-pressed': isSameCell(cell, selected),
    tabIndex: isSameCell(cell, selected ?? firstCell) ? 0 : -1,
    onClick: () =>
      exists(cell)
        ? onSelect(cell)
        : onChange?.(withLogBoardEntryTerm(board, cell, defaultNewEntryTerm(board, cell.server)), cell),
    onKeyDown: (event) => {
      if (event.altKey || event.ctrlKey || event.metaKey) return
      const next = applyLogGridKeyPress(event.key, board, cell, { canAppend: hasAppendCells })
      if (next === null) return
      event.preventDefault()
      if (next.board === board) onSelect(next.cell)
      else onChange?.(next.board, next.cell)
    },
  }
}

function describeCell(
  { index, term, look, label }: StaticEntry,
  cell: LogBoardCell,
  { board, analysis }: Props,
): string {
  const server = getServerLabel(board, cell.server)
  if (look === APPEND_CELL.look) return t('Add an entry to {server}', { server })
  const status = findCommitStatus(analysis, cell, term)
  const entry = { server, index, term }
  const description =
    status === null
      ? t('{server}, entry {index}: term {term}', entry)
      : t('{server}, entry {index}: term {term}, {status}', {
          ...entry,
          status: COMMIT_STATUS_LABELS[status],
        })
  return joinPhrases(description, label ?? '')
}
