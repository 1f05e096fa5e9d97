import { Crown } from 'lucide-react'
import { type CSSProperties, type KeyboardEvent, useEffect, useRef } from 'react'
import type { LogBoardCell, LogBoardServer, LogBoardState } from '#analysis/logs/board.ts'
import { getLogBoardNumbering, getServerLabel } from '#analysis/logs/board.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { termColor } from '#ui/components/format.ts'
import { countTextColumns } from '#ui/components/text-width.ts'
import {
  applyLogGridKeyPress,
  defaultNewEntryTerm,
  withLogBoardEntryTerm,
  withLogBoardServerUp,
} from './edits.ts'
import type { LogBoardChangeHandler } from './hooks.ts'
import type { CommitStatus } from './model/analyze.ts'
import { COMMIT_STATUS_LABELS } from './model/text/answers.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

interface Props {
  readonly board: LogBoardState
  readonly analysis: AnalyzedLogs | null
  readonly selected: LogBoardCell | null
  readonly onSelect: (cell: LogBoardCell) => void
  readonly onChange: LogBoardChangeHandler
}

/** An editable table with a row per server and a cell per log entry, plus a button to append an entry. */
export function EditableLogGrid({ board, analysis, selected, onSelect, onChange }: Props) {
  const grid = useRef<HTMLTableElement>(null)
  const { firstIndex, hidden } = getLogBoardNumbering(board)
  const columns = Math.max(0, ...board.map(({ log }) => log.length - hidden)) + 1
  const impossible = analysis?.board === board && analysis.result.kind === 'impossible'
  useEffect(() => {
    // If the focus is in the grid, it follows the selection.
    if (selected === null || !document.activeElement?.matches('[data-server][data-index]')) return
    grid.current
      ?.querySelector<HTMLElement>(`[data-server="${selected.server}"][data-index="${selected.index}"]`)
      ?.focus()
  }, [selected])
  const onKeyDown = (event: KeyboardEvent) => {
    const cell = cellAt(event.target)
    if (cell === null || event.altKey || event.ctrlKey || event.metaKey) return
    const next = applyLogGridKeyPress(event.key, board, cell)
    if (next === null) return
    event.preventDefault()
    if (next.board === board) onSelect(next.cell)
    else onChange(next.board, next.cell)
  }
  // The crown is about as wide as two letters.
  const nameLength = Math.max(
    ...board.map(({ label = 'S1', isLeader }) => countTextColumns(label) + (isLeader ? 2 : 0)),
  )
  return (
    <div
      className="board-scroll"
      style={
        {
          '--columns': Math.max(columns, 5),
          '--name-length': nameLength,
          '--index-length': `${firstIndex + columns}`.length,
        } as CSSProperties
      }
    >
      <table className="board-grid" aria-label={t('Logs')} ref={grid}>
        <thead>
          <tr>
            <th scope="col" className="board-name">
              <span className="visually-hidden">{t('Server')}</span>
            </th>
            <th scope="col">
              <span className="visually-hidden">{t('Up or down')}</span>
            </th>
            {Array.from({ length: columns }, (_, i) => (
              <th scope="col" key={i}>
                {firstIndex + i}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {board.map((serverState, s) => (
            <Row
              key={s}
              {...{ board, analysis, selected, onSelect, onChange, onKeyDown }}
              server={serverId(s + 1)}
              state={serverState}
            />
          ))}
        </tbody>
      </table>
      <p className="board-legend" data-off={impossible || undefined}>
        {Object.entries(COMMIT_STATUS_LABELS).map(([status, name]) => (
          <span key={status}>
            <i data-commit-status={status} /> {name}
          </span>
        ))}
      </p>
    </div>
  )
}

interface RowProps extends Props {
  readonly server: ServerId
  readonly state: LogBoardServer
  readonly onKeyDown: (event: KeyboardEvent) => void
}

function Row({ board, analysis, selected, onSelect, onChange, onKeyDown, server, state }: RowProps) {
  const { log, up, isLeader, currentTerm } = state
  const name = getServerLabel(board, server)
  const conflicts = conflictingCells(board, analysis)
  const isConflicting = (index: number) =>
    conflicts.some((cell) => cell.server === server && cell.index === index)
  const isSelected = (index: number) => selected?.server === server && selected.index === index
  const { firstIndex, hidden } = getLogBoardNumbering(board)
  const tabStop = selected ?? { server: 1, index: hidden + 1 }
  return (
    <tr data-down={up ? undefined : ''}>
      <th scope="row" className="board-name" data-invalid={isConflicting(0) || undefined}>
        {name}
        {isLeader && (
          <Crown
            role="img"
            aria-label={t('leader of term {term}', { term: currentTerm ?? 0 })}
            color={termColor(currentTerm ?? 0)}
          />
        )}
      </th>
      <td>
        <button
          type="button"
          className="board-up"
          aria-label={up ? t('{server} is up', { server: name }) : t('{server} is down', { server: name })}
          title={
            up ? t('Mark {server} as down', { server: name }) : t('Mark {server} as up', { server: name })
          }
          onClick={() => onChange(withLogBoardServerUp(board, server, !up))}
        >
          {up ? t('up') : t('down')}
        </button>
      </td>
      {[...log.slice(hidden), null].map((term, i) => {
        const cell = { server, index: hidden + i + 1 }
        const status = commitStatusOf(analysis, cell, term)
        return (
          <td key={i}>
            <button
              type="button"
              className="board-cell"
              aria-pressed={isSelected(cell.index)}
              onKeyDown={onKeyDown}
              data-server={cell.server}
              data-index={cell.index}
              data-commit-status={term === null ? 'new' : (status ?? undefined)}
              data-invalid={isConflicting(cell.index) || undefined}
              style={term === null ? undefined : ({ '--term': termColor(term) } as CSSProperties)}
              tabIndex={tabStop.server === server && tabStop.index === cell.index ? 0 : -1}
              aria-label={describeCell(name, firstIndex + i, term, status)}
              onClick={() =>
                term === null
                  ? onChange(withLogBoardEntryTerm(board, cell, defaultNewEntryTerm(board, server)), cell)
                  : onSelect(cell)
              }
            >
              {term ?? '+'}
            </button>
          </td>
        )
      })}
    </tr>
  )
}

/** Returns a cell's accessible name. `term` is `null` for the cell that appends an entry. */
function describeCell(
  server: string,
  index: number,
  term: number | null,
  status: CommitStatus | null,
): string {
  if (term === null) return t('Add an entry to {server}', { server })
  const entry = { server, index, term }
  return status === null
    ? t('{server}, entry {index}: term {term}', entry)
    : t('{server}, entry {index}: term {term}, {status}', { ...entry, status: COMMIT_STATUS_LABELS[status] })
}

function cellAt(target: EventTarget): LogBoardCell | null {
  if (!(target instanceof HTMLElement)) return null
  const { server, index } = target.dataset
  return server === undefined || index === undefined
    ? null
    : { server: serverId(Number(server)), index: Number(index) }
}

/**
 * Returns the cells that show why Raft cannot produce these logs. A cell with index 0 means the server
 * itself.
 */
function conflictingCells(board: LogBoardState, analysis: AnalyzedLogs | null): readonly LogBoardCell[] {
  if (analysis?.board !== board || analysis.result.kind !== 'impossible') return []
  return analysis.result.why.cells
}

/**
 * Returns an entry's commit status from the last analysis, or `null` if unknown or the entry has since
 * changed.
 */
function commitStatusOf(analysis: AnalyzedLogs | null, { server, index }: LogBoardCell, term: number | null) {
  if (analysis === null || analysis.result.kind === 'impossible') return null
  if (analysis.board[server - 1]?.log[index - 1] !== term) return null
  return analysis.result.commitStatuses[server - 1]?.[index - 1] ?? null
}
