import type { LogBoardServer, LogBoardState } from '../../analysis/log-board/board.ts'
import { MAX_SERVERS, type ServerId, serverId, type Term, term } from '../../core/base/ids.ts'

/** The maximum number of entries in each server's log in the log board. */
export const MAX_LOG_BOARD_ENTRIES = 30
/** The highest Raft term that the user can enter in the log board. */
export const MAX_LOG_BOARD_TERM = 99
/**
 * The maximum length of typed or URL-encoded logs, in characters. The largest valid input needs about 1,000.
 */
const MAX_BOARD_TEXT_LENGTH = 10_000

/** The server logs parsed from the user's text, or an error message to show. */
export type ClusterLogsParseResult =
  { readonly ok: true; readonly board: LogBoardState } | { readonly ok: false; readonly sentence: string }

/**
 * Parses user-typed logs, one server per line: `1 1 2`, `1,1,2`, `S3: 1 1 2`, or `-` for an empty log. The
 * entries may be followed by `term 4`, `vote S2`, `vote none` and `down`. Returns a user-facing error message
 * for invalid input.
 */
export function parseClusterLogs(text: string): ClusterLogsParseResult {
  if (text.length > MAX_BOARD_TEXT_LENGTH)
    return failure(
      `This text is too long. The board holds at most ${MAX_SERVERS} logs of ${MAX_LOG_BOARD_ENTRIES} entries each.`,
    )
  const lines = text.split(/[\r\n;]+/).filter((line) => line.trim() !== '')
  if (lines.length === 0) return failure('Type the logs, one line for each server, such as 1 1 2.')
  if (lines.length > MAX_SERVERS)
    return failure(`There are ${lines.length} logs, but a cluster has at most ${MAX_SERVERS} servers.`)
  const servers: (LogBoardServer | undefined)[] = lines.map(() => undefined)
  for (const [i, line] of lines.entries()) {
    const [, label, rest = ''] = /^\s*(?:S(\d+)\s*[:=]?)?(.*)$/is.exec(line) ?? []
    const id = label === undefined ? i + 1 : Number(label)
    if (id < 1 || id > lines.length)
      return failure(`There is a log for S${id}, but there are only ${lines.length} logs.`)
    if (servers[id - 1] !== undefined) return failure(`There are two logs for S${id}.`)
    const server = parseServer(rest, lines.length)
    if (typeof server === 'string') return failure(`S${id}: ${server}`)
    servers[id - 1] = server
  }
  return { ok: true, board: servers.filter((server) => server !== undefined) }
}

const failure = (sentence: string): ClusterLogsParseResult => ({ ok: false, sentence })

/**
 * Parses one server's log, term, vote and status, such as `1 1 2 term 4 down`. Returns an error message if
 * invalid.
 */
function parseServer(text: string, servers: number): LogBoardServer | string {
  const tokens = text
    .toLowerCase()
    .split(/[\s,()[\]|·]+/)
    .filter((token) => token !== '' && !/^[-–—]$/.test(token))
  const log: Term[] = []
  let currentTerm: Term | null = null
  let votedFor: LogBoardServer['votedFor'] = null
  let up = true
  while (tokens.length > 0) {
    const token = tokens.shift() as string
    if (token === 'down') up = false
    else if (token === 'up') up = true
    else if (token === 'term') {
      const found = parseTerm(tokens.shift() ?? '', 0)
      if (typeof found === 'string') return found
      currentTerm = found
    } else if (token === 'vote') {
      const found = parseVote(tokens.shift() ?? '', servers)
      if (found === null) return 'after “vote”, name a server, such as S2, or “none”.'
      votedFor = found
    } else {
      const found = parseTerm(token, 1)
      if (typeof found === 'string') return found
      log.push(found)
    }
  }
  if (log.length > MAX_LOG_BOARD_ENTRIES)
    return `the log has ${log.length} entries. At most ${MAX_LOG_BOARD_ENTRIES} fit.`
  if (votedFor !== null && currentTerm === null)
    return 'a vote belongs to a term. Add the term too, such as “term 4”.'
  if (currentTerm !== 0 || votedFor === null) return { log, currentTerm, votedFor, up }
  return votedFor === 'nobody' ? { log, currentTerm, votedFor: null, up } : 'there are no votes in term 0.'
}

function parseTerm(token: string, min: number): Term | string {
  if (!/^\d+$/.test(token)) return `“${token}” is not a term. Terms are numbers, such as 1 1 2.`
  if (Number(token) < min) return 'terms of entries begin at 1.'
  if (Number(token) <= MAX_LOG_BOARD_TERM) return term(Number(token))
  return `term ${token} is too high. Put spaces between the terms: ${[...token].slice(0, 6).join(' ')}.`
}

function parseVote(token: string, servers: number): ServerId | 'nobody' | null {
  if (token === 'none' || token === 'nobody') return 'nobody'
  const id = Number(/^s?(\d+)$/.exec(token)?.[1] ?? 0)
  return id >= 1 && id <= servers ? serverId(id) : null
}

/** Formats the log board's server logs as editable text, one line per server: `S1: 1 1 2 term 4`. */
export function formatClusterLogs(board: LogBoardState): string {
  return board
    .map(({ log, currentTerm, votedFor, up }, s) => {
      const vote = votedFor === 'nobody' ? 'none' : `S${votedFor}`
      return [
        `S${s + 1}:`,
        log.length === 0 ? '-' : log.join(' '),
        ...(currentTerm === null ? [] : [`term ${currentTerm}`]),
        ...(votedFor === null ? [] : [`vote ${vote}`]),
        ...(up ? [] : ['down']),
      ].join(' ')
    })
    .join('\n')
}

/**
 * Encodes a log board for a URL. Each digit is one entry's term, and dots separate the servers.
 *
 * `1124.112.0.113d` is four logs, with S3's empty and S4
 * down. A log may be followed by the server's term and vote (`113t4v2`; `v0` means no vote). If any term
 * exceeds 9, every term in that log is prefixed with a dash (`-9-10-11`).
 */
export function encodeClusterLogsForUrl(board: LogBoardState): string {
  return board
    .map(({ log, currentTerm, votedFor, up }) => {
      const terms = log.some((term) => term > 9) ? log.map((term) => `-${term}`).join('') : log.join('')
      return [
        terms || '0',
        currentTerm === null ? '' : `t${currentTerm}`,
        votedFor === null ? '' : `v${votedFor === 'nobody' ? 0 : votedFor}`,
        up ? '' : 'd',
      ].join('')
    })
    .join('.')
}

/**
 * Parses server logs from their URL form, such as `1124.112.0`. Returns a user-facing error message if
 * invalid.
 */
export function decodeClusterLogsFromUrl(encoded: string): ClusterLogsParseResult {
  if (encoded.length > MAX_BOARD_TEXT_LENGTH)
    return { ok: false, sentence: 'The address of these logs is too long.' }
  const lines = encoded.split('.').map((part) => {
    const [, terms, currentTerm, vote, down] = /^([\d-]+)(?:t(\d+))?(?:v(\d))?(d)?$/.exec(part) ?? []
    if (terms === undefined) return null
    return [
      terms === '0' ? '-' : terms.split(terms.includes('-') ? '-' : '').join(' '),
      currentTerm === undefined ? '' : `term ${currentTerm}`,
      vote === undefined ? '' : `vote ${vote === '0' ? 'none' : vote}`,
      down === undefined ? '' : 'down',
    ].join(' ')
  })
  if (lines.includes(null)) return { ok: false, sentence: 'The address of these logs is not complete.' }
  return parseClusterLogs(lines.join('\n'))
}
