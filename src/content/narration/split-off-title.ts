import { parseMarkup } from './markup.ts'
import { formatTextBlock, parseTextBlocks } from './text-blocks.ts'

/** The end of a sentence, with any closing quotation marks and markup. */
const SENTENCE_END = /(?<!\b(?:e\.g|i\.e|vs))[.?!][”’)*_]*(?=\s)|[。？！][”’）]*|(?<=[。？！][”’）]*)\*\*/gu
const FINAL_PERIOD = /(?<!\.)[.。](?=(?:\*\*)?$)/
/** A sentence with fewer characters, such as "No." or "Exactly.", says nothing without the next one. */
const MIN_SENTENCE_LENGTH = { latin: 13, chinese: 6 } as const

/**
 * Splits a step's text into a title and the rest, never inside markup. The title is the first sentence without its
 * period, and a very short one keeps the next. It is empty unless the text starts with a paragraph.
 */
export function splitOffTitle(text: string): [title: string, rest: string] {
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
  return [toTitle(paragraph.slice(0, end)), rest.join('\n\n').trim()]
}

/** Returns a sentence without its final period. */
export const toTitle = (sentence: string): string => sentence.replace(FINAL_PERIOD, '')

const stripMarkup = (text: string): string =>
  parseMarkup(text)
    .map((span) => span.text)
    .join('')
