// Copies a simulated cluster to a board. A board that had other logs than the run would answer about another cluster,
// so such logs are refused. Other state that a board lacks, such as a partition, is left out with a note.

import { greatest } from 'd3-array'
import { dequal } from 'dequal'
import { findEntryCommand, type LogBoardState } from '#analysis/logs/board.ts'
import { formatNodeName, logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueCommand, type KeyValueCommand } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Frame, LogWindow, ServerViewModel } from '#engine/protocol/protocol.ts'
import { toBoardLog } from './model/notation/board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './model/notation/board-url.ts'
import { MAX_LOG_BOARD_ENTRIES, MAX_LOG_BOARD_TERM } from './model/notation/read-logs.ts'

/** The window in which a frame has the whole of every log that fits on a board. */
export const BOARD_LOG_WINDOW: LogWindow = { first: logIndex(1), columns: MAX_LOG_BOARD_ENTRIES }

/** A board in its URL form, with sentences on what it leaves out, or else the reason that there is none. */
type BoardCopy =
  | { readonly ok: true; readonly logs: string; readonly notes: readonly string[] }
  | { readonly ok: false; readonly sentence: string }

type Servers = Frame['servers']
type ServerNames = readonly (string | undefined)[]

/**
 * Copies each server's log, term, vote, name and whether it is down, with the leader and the highest commit index.
 * @param frame Must have been fetched with `BOARD_LOG_WINDOW`.
 */
export function copyFrameToBoard(frame: Pick<Frame, 'servers' | 'cuts'>, names: ServerNames): BoardCopy {
  const { servers } = frame
  const misfit = describeMisfit(servers)
  if (misfit !== null) return { ok: false, sentence: misfit }
  const logs = encodeClusterLogsForUrl(buildBoard(servers, names))
  // The page reads the board from its URL, so check what it will get.
  const decoded = decodeClusterLogsFromUrl(logs)
  if (!decoded.ok) return decoded
  const change = describeChangedEntry(servers, decoded.board)
  return change === null ? { ok: true, logs, notes: listOmissions(frame) } : { ok: false, sentence: change }
}

function describeMisfit(servers: Servers): string | null {
  const compacted = servers.find(({ snapshot }) => snapshot !== null && snapshot.lastCompactedIndex > 0)
  if (compacted !== undefined)
    return t('{server} has replaced entries with a snapshot, and the board has no snapshots.', {
      server: formatNodeName(compacted.id),
    })
  const tooLong = servers.find(({ lastIndex }) => lastIndex > MAX_LOG_BOARD_ENTRIES)
  if (tooLong !== undefined)
    return t('{server} has {count} entries, and the board holds at most {limit} per log.', {
      server: formatNodeName(tooLong.id),
      count: tooLong.lastIndex,
      limit: MAX_LOG_BOARD_ENTRIES,
    })
  if (servers.some(({ currentTerm }) => currentTerm > MAX_LOG_BOARD_TERM))
    return t('The board holds terms up to {limit, number}.', { limit: MAX_LOG_BOARD_TERM })
  // The index of a configuration is 0 unless an entry has set it.
  if (servers.some(({ members }) => members.index > 0 || members.voters.length !== servers.length))
    return t('The board has no membership changes, and all of its servers are voters.')
  return null
}

function buildBoard(servers: Servers, names: ServerNames): LogBoardState {
  const leader = findLatestLeader(servers)
  // A board has one commit index. The leader comes first, so that it wins a tie.
  const committer = greatest(leader ? [leader, ...servers] : servers, ({ commitIndex }) => commitIndex)
  return servers.map((server, s) => ({
    ...toBoardLog(server.entries.map((entry) => ({ term: entry.term, command: getCommand(entry) }))),
    currentTerm: server.currentTerm,
    votedFor: server.votedFor ?? 'nobody',
    up: server.state !== 'down',
    ...(names[s] && { label: names[s] }),
    ...(server === leader && { isLeader: true }),
    ...(server === committer && server.commitIndex > 0 && { commitIndex: server.commitIndex }),
  }))
}

/** Returns the leader, unless some server is in a later term. A board can have no other kind. */
function findLatestLeader(servers: Servers): ServerViewModel | undefined {
  const latestTerm = Math.max(...servers.map(({ currentTerm }) => currentTerm))
  return servers.find((server) => isLeading(server) && server.currentTerm === latestTerm)
}

const isLeading = ({ role, state }: ServerViewModel): boolean => role === 'leader' && state !== 'down'

const getCommand = ({ command }: LogEntry): KeyValueCommand | undefined =>
  isKeyValueCommand(command) ? command : undefined

/** A board has one command for each index and term, whereas a bug or an edit can give a run several. */
function describeChangedEntry(servers: Servers, board: LogBoardState): string | null {
  for (const { id, entries } of servers) {
    const changed = entries.find(
      (entry) => !dequal(getCommand(entry), findEntryCommand(board, entry.index, entry.term)),
    )
    if (changed !== undefined)
      return t('The board would show another command at index {index} of {server}.', {
        index: changed.index,
        server: formatNodeName(id),
      })
  }
  return null
}

function listOmissions({ servers, cuts }: Pick<Frame, 'servers' | 'cuts'>): string[] {
  const leader = findLatestLeader(servers)
  const hasInternalEntries = servers.some(({ entries }) => !entries.every(getCommand))
  const hasOtherLeader = servers.some((server) => isLeading(server) && server !== leader)
  const isObstructed = cuts.length > 0 || servers.some(({ state }) => state === 'paused')
  return [
    hasInternalEntries && t('No-op and session entries appear as entries without a command.'),
    hasOtherLeader && t('The board can mark only one leader, which must be in the latest term.'),
    isObstructed && t('Cut links and pauses are not copied.'),
  ].filter((note) => note !== false)
}
