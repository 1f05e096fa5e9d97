// The parser never guesses silently. When it refuses a text, these guesses look for a reading that the user can accept.

import type { LogBoardState } from '#analysis/logs/board.ts'
import { MAX_BOARD_TEXT_LENGTH, parseClusterLogs } from './board-text.ts'

/** A remark at the end of a line, after a comment sign, an arrow or a dash, or in brackets. */
const TRAILING_REMARK =
  /\s+(?:(?:\/\/|#|<-+|←|-{1,2}|[–—])\s*\p{L}.*|[([（]\p{L}[\p{L}\s,.'’!?-]*[)\]）]\s*)$/u

/** Each guess is applied on top of those before it, so the mildest come first. */
const GUESSES: readonly ((line: string) => string)[] = [
  // A table's borders
  (line) => (/[\p{L}\d]|^\s*-\s*$/u.test(line) ? line.replace(/[\u2500-\u257f|]/g, ' ') : ''),
  // A remark, of which the board understands two words
  (line) => line.replace(TRAILING_REMARK, (remark) => ` ${/^\W*(leader|down)\b/i.exec(remark)?.[1] ?? ''}`),
  // A comment, or a heading in prose
  (line) => (/^\s*(?:\/\/|#)|^[^\d]*\p{L} \p{L}+ \p{L}[^\d]*$/u.test(line) ? '' : line),
  // Terms without spaces, as in `S1: 144`
  (line) =>
    line.replace(/(?<=^|[\s:=[])(?<!(?:term|commit|index|node|server)\W*)\d{2,}(?=$|[\s\]])/gi, spaceOut),
]

/** Returns the logs that a refused text probably means, or `null` if no guess makes it readable. */
export function findLikelyReading(text: string): LogBoardState | null {
  if (text.length > MAX_BOARD_TEXT_LENGTH) return null
  let lines = text.split(/[\r\n]+/)
  for (const guess of GUESSES) {
    lines = lines.map(guess)
    const result = parseClusterLogs(lines.join('\n'))
    if (result.ok) return result.board
  }
  return null
}

function spaceOut(digits: string): string {
  return [...digits].join(' ')
}
