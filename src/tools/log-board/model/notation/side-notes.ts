// People write notes beside logs, as in `S2: 1 1  ← missed the last entry`. The parser does not drop them, because a
// note may change what its line means. It refuses the text and quotes the note.

import { t } from '#core/i18n/translate.ts'
import { splitBoardLine } from './board-line.ts'
import { anyOf } from './entry-tokens.ts'

/** A note at the end of a line, with the space before it. */
export const SIDE_NOTE = anyOf(
  [
    /\s+(?:\/[/*]|#|<[-=]+|[-=]+>|[←→⇐⇒]|-{1,2}|[–—])\s*\p{L}.*/u, // after a comment sign, an arrow or a dash
    /\s+(?:\/\/|<-+|←)\s*\d+ \p{L}{4}.*/u, // `← 2 entries behind`
    /\s+[([](?:\d+ )?\p{L}[^()[\]]*[)\]]\s*$/u, // in brackets
    /(?<=[\d)\]])(?:\s\s+|\t)\p{L}{2,},? \p{L}.*/u, // words in a column of their own
  ],
  'u',
)

const countInvalidTokens = (line: string): number =>
  splitBoardLine(line, false).entries.filter(({ kind }) => kind === 'invalid').length

/** Names the first note that cannot be read, or returns `null`. Keywords, as in `← leader`, can be read. */
export function describeSideNote(lines: readonly string[]): string | null {
  for (const line of lines) {
    const note = SIDE_NOTE.exec(line)?.[0]
    if (note !== undefined && countInvalidTokens(line.replace(note, '')) < countInvalidTokens(line))
      return t('“{note}” looks like a note. Remove the notes beside the logs.', { note: note.trim() })
  }
  return null
}
