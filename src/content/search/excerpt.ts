import { greatest, sum } from 'd3-array'
import { tokenize } from './tokenize.ts'

/** The short quotation under a search result, in parts. The marked ones match the query. */
export type Excerpt = readonly { readonly text: string; readonly isMarked: boolean }[]

/** Matches between sentences: after English punctuation unless a lowercase letter follows, or after Chinese. */
const SENTENCE_END = /(?<=[.?!]\s)(?=[^a-z])|(?<=[。？！])/
/** A sentence with fewer terms than this is shown with the next one. */
const MIN_TERMS = 9

/**
 * Quotes the sentence that matches a query best, or else the first one. Sentences are never cut, because a part of
 * one can say the opposite of the whole.
 * @param weights How much each of the query's terms counts.
 */
export function buildExcerpt(paragraphs: readonly string[], weights: ReadonlyMap<string, number>): Excerpt {
  const quotations = paragraphs.flatMap(listQuotations)
  // A quotation scores the weight of each query term that it has, however often the term occurs.
  const getScore = (text: string) =>
    sum(new Set(tokenize(text).map(({ term }) => term)), (term) => weights.get(term))
  return markTerms(greatest(quotations, getScore) ?? '', weights)
}

/** Lists a possible quotation for each sentence: the sentence itself, together with the next one if it is short. */
function listQuotations(paragraph: string): string[] {
  const sentences = paragraph.split(SENTENCE_END)
  return sentences.map((sentence, i) => {
    const isShort = tokenize(sentence).length < MIN_TERMS
    const quotation = isShort ? sentence + (sentences[i + 1] ?? '') : sentence
    return quotation.trim()
  })
}

/** Splits a text into parts, and marks the words that match one of `terms`. Adjacent matches share one marked part. */
export function markTerms(text: string, terms: Pick<ReadonlySet<string>, 'has'>): Excerpt {
  const marks: { start: number; end: number }[] = []
  for (const { start, end } of tokenize(text).filter(({ term }) => terms.has(term))) {
    const previous = marks.at(-1)
    const isAdjacent = previous !== undefined && text.slice(previous.end, start).trim() === ''
    if (isAdjacent) previous.end = end
    else marks.push({ start, end })
  }
  // Cutting the text at the start and end of every mark gives parts that alternate between unmarked and marked.
  const cuts = [0, ...marks.flatMap(({ start, end }) => [start, end])]
  return cuts
    .map((cut, i) => ({ text: text.slice(cut, cuts[i + 1]), isMarked: i % 2 === 1 }))
    .filter((part) => part.text !== '')
}
