import type { LogBoardState } from '../../analysis/log-board/board.ts'
import { type BoardParseResult, MAX_BOARD_TEXT_LENGTH, parseBoard } from './parse.ts'

/**
 * Logs as part of an address, short enough to be read out: `1124.112.0.113d` are four logs, the third one empty and S4
 * down. After the terms there can be a server's own term and its vote, `113t4v2`, and `v0` for no vote. A log with a term
 * above 9 has a dash before each: `-9-10-11`.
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

/** The logs in an address, or a sentence about what is wrong with it. */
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
