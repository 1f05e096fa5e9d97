import {
  findEntryCommand,
  getLogBoardNumbering,
  getServerLabel,
  type LogBoardCell,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { EntryLook } from '#ui/pictures/common/EntryGlyph.tsx'
import type { StaticLog } from '#ui/pictures/logs/static-scene.ts'
import type { CommitStatus } from './model/analyze.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/** An analysis: the board that was analyzed, and the result. */
export type BoardAnswers = Pick<AnalyzedLogs, 'board' | 'result'>

/** The index with which a conflict points at a server itself, rather than at one of its entries. */
const SERVER_NAME_INDEX = 0

/** The `leaderTerm` of a row whose leader's term is not known. */
const UNKNOWN_TERM = 0

/** How an entry is drawn for each commit status. */
export const COMMIT_STATUS_LOOKS: Readonly<Record<CommitStatus, EntryLook>> = {
  yes: 'committed',
  maybe: 'possible',
  no: 'stored',
}

/**
 * Converts a board to the logs to draw, numbered as the user knows them.
 *
 * @param analysis The analysis, from which committed entries are filled and conflicting entries are outlined. It may
 *   predate the last edit, in which case no conflicts are shown.
 */
export function listBoardLogs(
  board: LogBoardState,
  analysis: BoardAnswers | null,
  selected: LogBoardCell | null = null,
): StaticLog[] {
  const { firstIndex, placeholderCount } = getLogBoardNumbering(board)
  const conflicts = listConflicts(board, analysis)
  // Entries are normally tinted (`stored`). Where commit statuses are shown, a tint means "not committed", so an entry
  // without a status is hollow (`unknown`) instead.
  const showsStatuses = analysis !== null && analysis.result.kind !== 'impossible'
  const lookWithoutStatus = showsStatuses ? 'unknown' : 'stored'
  return board.map(({ log, up, isLeader, currentTerm }, row) => {
    const server = serverId(row + 1)
    const isConflicting = (index: number) => conflicts.some((cell) => isSameCell(cell, { server, index }))
    const getOutline = (cell: LogBoardCell) => {
      if (isConflicting(cell.index)) return 'violation'
      return isSameCell(cell, selected) ? 'highlighted' : null
    }
    return {
      name: getServerLabel(board, server),
      leaderTerm: isLeader ? (currentTerm ?? UNKNOWN_TERM) : undefined,
      isDown: !up,
      notes: up ? [] : [t('down')],
      isInViolation: isConflicting(SERVER_NAME_INDEX),
      entries: log.slice(placeholderCount).map((term, i) => {
        const cell = { server, index: placeholderCount + i + 1 }
        const status = findCommitStatus(analysis, cell, term)
        const command = findEntryCommand(board, cell.index, term)
        return {
          index: firstIndex + i,
          term,
          label: command && formatEntryPayload(command),
          look: status === null ? lookWithoutStatus : COMMIT_STATUS_LOOKS[status],
          outline: getOutline(cell),
        }
      }),
    }
  })
}

/** Returns the cells that show why Raft cannot produce the logs, if the analysis says so. */
function listConflicts(board: LogBoardState, analysis: BoardAnswers | null): readonly LogBoardCell[] {
  // Ignore an analysis from before the last edit.
  if (analysis === null || analysis.board !== board) return []
  const { result } = analysis
  // With `largerCluster`, the logs are possible after all.
  if (result.kind !== 'impossible' || result.largerCluster) return []
  return result.why.cells
}

/** Whether two cells are the same entry of the same server. */
export const isSameCell = (a: LogBoardCell, b: LogBoardCell | null): boolean =>
  a.server === b?.server && a.index === b.index

/** Returns an entry's commit status, or `null` if it is unknown or the entry has changed since the analysis. */
export function findCommitStatus(
  analysis: BoardAnswers | null,
  { server, index }: LogBoardCell,
  term: number,
): CommitStatus | null {
  if (analysis === null || analysis.result.kind === 'impossible') return null
  if (analysis.board[server - 1]?.log[index - 1] !== term) return null
  return analysis.result.commitStatuses[server - 1]?.[index - 1] ?? null
}
