import type { LogBoardState } from '../../analysis/log-board/board.ts'
import { type BoardParseResult, MAX_BOARD_TEXT_LENGTH, parseBoard } from './parse.ts'

/**
 * Encodes a log board compactly for a URL. `1124.112.0.113d` is four logs, with S3's empty and S4 down. A log
 * may be followed by the server's term and vote (`113t4v2`; `v0` means no vote). If any term exceeds 9, every
 * term in that log is prefixed with a dash (`-9-10-11`).
 */
export function encodeBoardForUrl(board: LogBoardState): string {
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

/** Parses the output of `encodeBoardForUrl`. Returns a user-facing error message for invalid input. */
export function decodeBoardFromUrl(encoded: string): BoardParseResult {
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
  return parseBoard(lines.join('\n'))
}
