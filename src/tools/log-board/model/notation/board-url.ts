// The compact form in which links and local storage hold a board. A link is decoded by rewriting it as the text that a
// user would type, so that both get the same validation.

import {
  getLogBoardNumbering,
  getServerLabel,
  isSameLabel,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { t } from '#core/i18n/translate.ts'
import {
  type ClusterLogsParseResult,
  isValidServerLabel,
  MAX_BOARD_TEXT_LENGTH,
  parseClusterLogs,
  toBoardLog,
} from './board-text.ts'
import { listShownEntries, readEntryCommand } from './commands.ts'

/**
 * Encodes a log board for a URL. Each digit is one entry's term, and dots separate the servers.
 *
 * `1124.112.0.113d` is four logs, with S3's empty and S4 down. If any term exceeds 9, every term in that log is
 * prefixed with a dash (`-9-10-11`). If the first index is not 1, it precedes the logs (`i10.1122.112`).
 *
 * A log may be followed by these fields, in this order:
 * - `t4`: the server's current term
 * - `v2`: its vote in that term, or `v0` for no vote
 * - `d`: it is down
 * - `L`: it is the leader
 * - `c1`: its commit index
 * - `Cx_3d_1-y_3d_2`: the entries' commands, separated by dashes
 * - `~Node_20_0`: its label
 *
 * In commands and labels, anything but an ASCII letter or digit is written as its hexadecimal code between underscores.
 */
export function encodeClusterLogsForUrl(board: LogBoardState): string {
  const { firstIndex, placeholderCount, shift } = getLogBoardNumbering(board)
  const servers = board.map(
    ({ log: wholeLog, currentTerm, votedFor, up, isLeader, commitIndex, label }, s) => {
      const commands = listShownEntries(board, s).map(({ command }) => escapeText(command))
      const log = wholeLog.slice(placeholderCount)
      const terms = log.some((term) => term > 9) ? log.map((term) => `-${term}`).join('') : log.join('')
      return [
        terms || '0',
        currentTerm === null ? '' : `t${currentTerm}`,
        votedFor === null ? '' : `v${votedFor === 'nobody' ? 0 : votedFor}`,
        up ? '' : 'd',
        isLeader ? 'L' : '',
        commitIndex === undefined ? '' : `c${commitIndex + shift}`,
        commands.some(Boolean) ? `C${commands.join('-')}` : '',
        label === undefined ? '' : `~${escapeText(label)}`,
      ].join('')
    },
  )
  return [...(firstIndex === 1 ? [] : [`i${firstIndex}`]), ...servers].join('.')
}

/** The terms of a log: digits (`112`), numbers with dashes (`-9-10`), or a lone dash, which reads as an empty log. */
const TERMS_PATTERN = String.raw`(?<terms>-?\d+(?:-\d+)*|-)`
/** The fields that `encodeClusterLogsForUrl` lists. */
const FIELD_PATTERNS = [
  String.raw`t(?<currentTerm>\d+)`,
  String.raw`v(?<vote>\d)`,
  '(?<down>d)',
  '(?<leader>L)',
  String.raw`c(?<commit>\d+)`,
  String.raw`C(?<commands>[\w-]+)`,
  String.raw`~(?<escapedLabel>\w+)`,
]
const OPTIONAL_FIELDS = FIELD_PATTERNS.map((field) => `(?:${field})?`).join('')
const SERVER_PATTERN = new RegExp(`^${TERMS_PATTERN}${OPTIONAL_FIELDS}$`)

/** Parses server logs from their URL form, such as `1124.112.0`. Returns a user-facing error message if invalid. */
export function decodeClusterLogsFromUrl(encoded: string): ClusterLogsParseResult {
  if (encoded.length > MAX_BOARD_TEXT_LENGTH)
    return { ok: false, sentence: t('The link to these logs is too long.') }
  const [prefix = '', firstIndex = '1'] = /^i(\d+)\./.exec(encoded) ?? []
  // The text starts with a row of indexes, in which `…` means "and so on".
  const lines = [`index ${firstIndex} …`]
  // Labels and commands bypass the text, and are added to the parsed board afterward.
  const extras: LabelAndCommands[] = []
  for (const [s, part] of encoded.slice(prefix.length).split('.').entries()) {
    const {
      terms,
      currentTerm,
      vote,
      down,
      leader,
      commit,
      commands = '',
      escapedLabel,
    } = SERVER_PATTERN.exec(part)?.groups ?? {}
    const label = escapedLabel && unescapeText(escapedLabel)
    if (terms === undefined || (label !== undefined && !isValidServerLabel(label)))
      return {
        ok: false,
        sentence: t('The link to these logs is incomplete. Copy the whole link and try again.'),
      }
    extras.push({ label, commands: commands.split('-').map(unescapeText) })
    const parts = [
      `S${s + 1}:`,
      // `T112` cannot be mistaken for three terms.
      terms === '0' || terms === '-'
        ? '-'
        : terms.replace(terms.includes('-') ? /-?(\d+)/g : /(\d)/g, ' T$1'),
      currentTerm && `term ${currentTerm}`,
      vote && `vote ${vote === '0' ? 'none' : vote}`,
      down && 'down',
      leader && 'leader',
      commit && `commit ${commit}`,
    ]
    lines.push(parts.join(' '))
  }
  const parsed = parseClusterLogs(lines.join('\n'))
  // The user has not seen these lines, so an error does not give its line.
  if (!parsed.ok) return { ok: false, sentence: parsed.sentence }
  const board = withLabelsAndCommands(parsed.board, extras)
  const names = board.map((_, s) => getServerLabel(board, s + 1))
  const repeatedName = names.find((name, s) => names.findIndex((other) => isSameLabel(other, name)) < s)
  if (repeatedName !== undefined)
    return { ok: false, sentence: t('There are two logs for {server}.', { server: repeatedName }) }
  return { ...parsed, board }
}

interface LabelAndCommands {
  readonly label: string | undefined
  /** The command of each entry that is shown, or `''` where none was given. */
  readonly commands: readonly string[]
}

function withLabelsAndCommands(board: LogBoardState, extras: readonly LabelAndCommands[]): LogBoardState {
  const { placeholderCount } = getLogBoardNumbering(board)
  return board.map((server, s) => {
    const { label, commands = [] } = extras[s] ?? {}
    // The hidden entries at the start of the log have no commands.
    const commandByEntry = [...Array<string>(placeholderCount).fill(''), ...commands]
    const entries = server.log.map((term, i) => ({
      term,
      command: readEntryCommand(commandByEntry[i] ?? '')?.command,
    }))
    return { ...server, ...toBoardLog(entries), ...(label !== undefined && { label }) }
  })
}

const escapeText = (text: string): string =>
  text.replace(/[^a-zA-Z\d]/gu, (char) => `_${char.codePointAt(0)?.toString(16)}_`)

const unescapeText = (text: string): string =>
  text.replace(/_([\da-f]{1,5})_/g, (_, code) => String.fromCodePoint(Number.parseInt(code, 16)))
