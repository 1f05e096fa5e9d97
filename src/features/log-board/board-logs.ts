// Converts the *board* (the Raft logs that a user entered on the log board) to the rows that the grid and the exported
// image draw. The analysis of the logs decides how each entry is filled and outlined.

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
import type { StaticLog } from '#ui/cluster/logs/static-scene.ts'
import type { EntryLook } from '#ui/cluster/scene/EntryGlyph.tsx'
import type { CommitStatus } from './model/analyze.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/** Logs and what was found out about them. */
export type BoardAnswers = Pick<AnalyzedLogs, 'board' | 'result'>

/** The index with which a conflict points at a server itself, rather than at one of its entries. */
const SERVER_NAME_INDEX = 0

/** How an entry is drawn for each commit status. */
export const COMMIT_STATUS_LOOKS: Readonly<Record<CommitStatus, EntryLook>> = {
  yes: 'committed',
  maybe: 'possible',
  no: 'stored',
}

/**
 * Converts a board to the logs to draw, numbered as the user knows them.
 *
 * @param answers The analysis, from which committed entries are filled and conflicting entries are outlined. It may
 *   predate the last edit, in which case no conflicts are shown.
 */
export function listBoardLogs(
  board: LogBoardState,
  answers: BoardAnswers | null,
  selected: LogBoardCell | null = null,
): StaticLog[] {
  // If the user's logs start at a later index, `hidden` entries replace the earlier ones. They are not drawn.
  const { firstIndex, hidden } = getLogBoardNumbering(board)
  const result = answers?.board === board ? answers.result : null
  const conflicts = result?.kind === 'impossible' && !result.largerCluster ? result.why.cells : []
  // The look of an entry without a commit status. Once statuses are shown, the tinted `stored` means "not committed",
  // so such an entry is drawn hollow instead.
  const plainLook = answers === null || answers.result.kind === 'impossible' ? 'stored' : 'unknown'
  return board.map(({ log, up, isLeader, currentTerm }, row) => {
    const server = serverId(row + 1)
    const isConflicting = (index: number) => conflicts.some((cell) => isSameCell(cell, { server, index }))
    const getOutline = (cell: LogBoardCell) => {
      if (isConflicting(cell.index)) return 'violation'
      return isSameCell(cell, selected) ? 'highlighted' : null
    }
    return {
      name: getServerLabel(board, server),
      leaderTerm: isLeader ? (currentTerm ?? 0) : undefined,
      isDown: !up,
      notes: up ? [] : [t('down')],
      isInViolation: isConflicting(SERVER_NAME_INDEX),
      entries: log.slice(hidden).map((term, i) => {
        const cell = { server, index: hidden + i + 1 }
        const status = findCommitStatus(answers, cell, term)
        const command = findEntryCommand(board, cell.index, term)
        return {
          index: firstIndex + i,
          term,
          label: command && formatEntryPayload(command),
          look: status === null ? plainLook : COMMIT_STATUS_LOOKS[status],
          outline: getOutline(cell),
        }
      }),
    }
  })
}

/** Whether two cells are the same entry of the same server. */
export const isSameCell = (a: LogBoardCell, b: LogBoardCell | null): boolean =>
  a.server === b?.server && a.index === b.index

/** Returns an entry's commit status, or `null` if it is unknown or the entry has changed since the analysis. */
export function findCommitStatus(
  answers: BoardAnswers | null,
  { server, index }: LogBoardCell,
  term: number,
): CommitStatus | null {
  if (answers === null || answers.result.kind === 'impossible') return null
  if (answers.board[server - 1]?.log[index - 1] !== term) return null
  return answers.result.commitStatuses[server - 1]?.[index - 1] ?? null
}
