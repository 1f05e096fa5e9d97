import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { lexBlocks, splitFrontMatter } from './lexer.ts'

/** Matches the comment that starts a block, without the white space after it. It may lack its end. */
const LEADING_COMMENT = /^ *<!--(?:.*-->|.*)/s

/**
 * Returns a lesson's text without its speaker notes (its HTML comments), to be put into a link. The notes are found by
 * the lexer that the parser uses, so a comment in a block of code stays. A text is returned unchanged if it has no
 * notes, or is too large to be parsed.
 */
export function removeSpeakerNotes(text: string): string {
  if (!text.includes('<!--') || text.length > MAX_LESSON_FILE_LENGTH) return text
  const { head, body } = splitFrontMatter(text)
  const notes = findNotes(body)
  if (notes.length === 0) return text
  let result = head
  let offset = 0
  for (const { start, end } of notes) {
    result += body.slice(offset, start)
    offset = end
  }
  return result + body.slice(offset)
}

/** Returns the range of each note in `body`, or none if the text is too complex for the lexer. */
function findNotes(body: string): { start: number; end: number }[] {
  try {
    return lexBlocks(body).htmlBlocks.flatMap(({ start, raw }) => {
      const [comment] = LEADING_COMMENT.exec(raw) ?? []
      return comment === undefined ? [] : { start, end: start + comment.length }
    })
  } catch (error) {
    if (error instanceof RangeError) return []
    throw error
  }
}
