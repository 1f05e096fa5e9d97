import { parseMarkup } from './markup.ts'
import { formatTextBlock, parseTextBlocks } from './text-blocks.ts'

/**
 * What a period follows in an abbreviation: dotted letters, as in "e.g." and "Ph.D.", or a word that scholars shorten.
 * Where one does end a sentence, the title merely takes the next sentence too.
 */
const ABBREVIATION =
  /\b(?:\p{L}{1,2}\.\p{L}|al|[Aa]pprox|ca|[Cc]f|[Cc]h|Def|Dr|[Ee]qs?|esp|etc|[Ff]igs?|incl|pp?|Prof|[Rr]efs?|resp|[Ss]ect?|Tab|Thm|viz|[Vv]ol|vs)/u
/** English punctuation that ends a sentence, with any closing quotes and markup. A bare number does not start one. */
const ENGLISH_SENTENCE_END = new RegExp(
  String.raw`(?:(?<!${ABBREVIATION.source})\.|[?!])[”’)*_]*(?=\s)(?!\s+\d+[.),;])`,
  'u',
)
/** Chinese punctuation that ends a sentence, with any closing quotes. No space follows it. */
const CHINESE_SENTENCE_END = /[。？！][”’）]*/u
/** A `**` right after a Chinese sentence. It may close that sentence's bold or open the next's, so both are tried. */
const BOLD_AFTER_CHINESE_SENTENCE = /(?<=[。？！][”’）]*)\*\*/u
const SENTENCE_END = new RegExp(
  [ENGLISH_SENTENCE_END, CHINESE_SENTENCE_END, BOLD_AFTER_CHINESE_SENTENCE]
    .map(({ source }) => source)
    .join('|'),
  'gu',
)
/** A period at the end of a text or before its closing `**`, unless it is part of an ellipsis. */
const FINAL_PERIOD = /(?<!\.)[.。](?=(?:\*\*)?$)/
/** A sentence with fewer characters, such as "No." or "Exactly.", says nothing without the next one. */
const MIN_SENTENCE_LENGTH = { latin: 13, chinese: 6 } as const

/**
 * Splits an English or Chinese text into a title and the rest, for a slide that has no title. The title is the first
 * sentence without its period. If that sentence is very short or ends inside markup, the title extends to a later
 * sentence's end. The title is empty unless the text starts with a paragraph.
 */
export function splitOffTitle(text: string): [title: string, rest: string] {
  const [firstBlock, ...laterBlocks] = parseTextBlocks(text)
  if (firstBlock?.kind !== 'paragraph') return ['', text]
  const paragraph = firstBlock.text
  const titleEnd = findTitleEnd(paragraph)
  const rest = [paragraph.slice(titleEnd), ...laterBlocks.map((block) => formatTextBlock(block))]
  return [toTitle(paragraph.slice(0, titleEnd)), rest.join('\n\n').trim()]
}

/** Returns the offset of the first sentence end that makes a good title, or else the paragraph's length. */
function findTitleEnd(paragraph: string): number {
  const isChinese = /\p{Script=Han}/u.test(paragraph)
  const minLength = isChinese ? MIN_SENTENCE_LENGTH.chinese : MIN_SENTENCE_LENGTH.latin
  for (const match of paragraph.matchAll(SENTENCE_END)) {
    const end = match.index + match[0].length
    const plainTitle = stripMarkup(paragraph.slice(0, end))
    if (plainTitle.length < minLength) continue
    // A split inside markup leaves unpaired markers, such as `**`, which would show up in the plain text.
    const isMarkupIntact = plainTitle + stripMarkup(paragraph.slice(end)) === stripMarkup(paragraph)
    if (isMarkupIntact) return end
  }
  return paragraph.length
}

/** Returns a sentence without its final period. */
export const toTitle = (sentence: string): string => sentence.replace(FINAL_PERIOD, '')

const stripMarkup = (text: string): string =>
  parseMarkup(text)
    .map((span) => span.text)
    .join('')
