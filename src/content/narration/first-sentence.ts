import { parseMarkup } from './markup.ts'
import { formatTextBlock, parseTextBlocks } from './text-blocks.ts'

/** The end of a sentence, with any closing quotation marks and markup. */
const SENTENCE_END = /(?<!\b(?:e\.g|i\.e|vs))[.?!][”’)*_]*(?=\s)|[。？！][”’）]*(?:\*\*(?![^*]*\*\*))?/gu
/** A sentence with fewer characters, such as "No." or "Exactly.", says nothing without the next one. */
const MIN_SENTENCE_LENGTH = { latin: 13, chinese: 6 } as const

/**
 * Splits a step's text into its first sentence and the rest, never inside markup. A very short first sentence keeps the
 * next one. The first part is empty unless the text starts with a paragraph.
 */
export function splitFirstSentence(text: string): [first: string, rest: string] {
  const [block, ...others] = parseTextBlocks(text)
  if (block?.kind !== 'paragraph') return ['', text]
  const paragraph = block.text
  const minLength = MIN_SENTENCE_LENGTH[/\p{Script=Han}/u.test(paragraph) ? 'chinese' : 'latin']
  const keepsMarkup = (end: number) =>
    stripMarkup(paragraph.slice(0, end)) + stripMarkup(paragraph.slice(end)) === stripMarkup(paragraph)
  const end =
    [...paragraph.matchAll(SENTENCE_END)]
      .map((match) => match.index + match[0].length)
      .find((end) => stripMarkup(paragraph.slice(0, end)).length >= minLength && keepsMarkup(end)) ??
    paragraph.length
  const rest = [paragraph.slice(end), ...others.map((other) => formatTextBlock(other))]
  return [paragraph.slice(0, end), rest.join('\n\n').trim()]
}

const stripMarkup = (text: string): string =>
  parseMarkup(text)
    .map((span) => span.text)
    .join('')
