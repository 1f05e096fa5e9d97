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

/** How an entry is drawn for each commit status. */
export const COMMIT_STATUS_LOOKS: Readonly<Record<CommitStatus, EntryLook>> = {
  yes: 'committed',
  maybe: 'possible',
  no: 'stored',
}

/**
 * Converts a board to the logs to draw, numbered as the user knows them.
 *
 * @param answers Fills the committed entries, or outlines those that Raft cannot produce. It may be about an
 *   earlier state of the board.
 */
export function listBoardLogs(
  board: LogBoardState,
  answers: BoardAnswers | null,
  selected: LogBoardCell | null = null,
): StaticLog[] {
  const { firstIndex, hidden } = getLogBoardNumbering(board)
  const result = answers?.board === board ? answers.result : null
  const conflicts = result?.kind === 'impossible' && !result.largerCluster ? result.why.cells : []
  // Where the fills tell what is committed, a tint would claim that an entry is not.
  const plainLook = answers === null || answers.result.kind === 'impossible' ? 'stored' : 'unknown'
  return board.map(({ log, up, isLeader, currentTerm }, row) => {
    const server = serverId(row + 1)
    const isConflicting = (index: number) => conflicts.some((cell) => isSameCell(cell, { server, index }))
    return {
      name: getServerLabel(board, server),
      leaderTerm: isLeader ? (currentTerm ?? 0) : undefined,
      isDown: !up,
      notes: up ? [] : [t('down')],
      // A conflict at index 0 is about the server itself.
      isInViolation: isConflicting(0),
      entries: log.slice(hidden).map((term, i) => {
        const cell = { server, index: hidden + i + 1 }
        const status = findCommitStatus(answers, cell, term)
        const command = findEntryCommand(board, cell.index, term)
        return {
          index: firstIndex + i,
          term,
          label: command && formatEntryPayload(command),
          look: status === null ? plainLook : COMMIT_STATUS_LOOKS[status],
          outline: isConflicting(cell.index)
            ? 'violation'
            : isSameCell(cell, selected)
              ? 'highlighted'
              : null,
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
