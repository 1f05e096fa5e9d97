// Finds the tests that quote the page's sentences. Each quotation is one more file to change when the sentence is
// reworded, and a negative assertion or a filter that quotes the old words silently stops checking anything.
//
// Texts are compared by their words, without values such as `S1`, `x←3` or `20 ms`.

import { type MessageFormatElement, parse, TYPE } from '@formatjs/icu-messageformat-parser'
import { parseSync, Visitor } from 'rolldown/utils'

/** Fewer words occur in unrelated text by chance, unless they are a whole sentence. */
const MIN_FRAGMENT_WORDS = 3
/** A text that only overlaps a sentence, as when a placeholder is filled with words, must share this many in a row. */
const MIN_OVERLAP_WORDS = 5
/** Calls whose strings describe the test instead of the page. */
const DESCRIPTION = /^((test|it|describe)\b(?!\.(each|for)$)|Error$)/
/** Calls that look for their argument in a text. */
const SEARCH =
  /\b(to(Contain|Match|Throw)\w*|(get|find|query)\w*ByText|string\w+ing|includes|(starts|ends)With)$/

/** Text in a test or a snapshot. */
interface Passage {
  readonly text: string
  /** The 1-based line on which it starts. */
  readonly line: number
  /** Whether the test looks for it inside a longer text, so that it may be just part of a sentence. */
  readonly isSearched: boolean
}

interface Sentence {
  /** The English, with `0` for each placeholder. */
  readonly text: string
  /** How many messages have these words. Each of them may have a test that quotes it. */
  sourceCount: number
}

/** A passage that quotes one sentence. A fragment may fit several, and then `sentences` lists them all. */
export interface Quote extends Passage {
  readonly file: string
  readonly sentences: readonly Sentence[]
}

/**
 * Returns a function that lists the quotations in a test or a snapshot.
 * @param messages All messages in English, once for each file that has them. Only text that ends like a sentence
 * counts; labels may be quoted.
 */
export function createQuoteFinder(messages: readonly string[]): (file: string, source: string) => Quote[] {
  const sentenceByWords = new Map<string, Sentence>()
  const labels: string[] = []
  for (const message of messages) {
    const variants = expandChoices(message).map(splitSentences)
    // The variants of a plural count as one sentence.
    const sentences: Sentence[] = []
    for (const [i, text] of variants.flatMap((variant) => [...variant.entries()])) {
      const words = toWords(text)
      if (!endsSentence(text)) labels.push(words)
      else if (countWords(words) > 1) {
        sentences[i] ??= sentenceByWords.get(words) ?? { text, sourceCount: 0 }
        if (!sentenceByWords.has(words)) sentenceByWords.set(words, sentences[i])
      }
    }
    for (const sentence of new Set(sentences.filter(Boolean))) sentence.sourceCount++
  }
  const labelText = labels.join('\n')
  const wordsByPhrase = new Map<string, string[]>()
  for (const words of sentenceByWords.keys())
    for (const phrase of listPhrases(words, MIN_FRAGMENT_WORDS))
      wordsByPhrase.set(phrase, [...(wordsByPhrase.get(phrase) ?? []), words])

  function findQuotedWords(text: string, isSearched: boolean): string[] {
    const words = toWords(text)
    if (endsSentence(text) && sentenceByWords.has(words)) return [words]
    const phrases = listPhrases(words, MIN_FRAGMENT_WORDS)
    const similar = [...new Set(phrases.flatMap((phrase) => wordsByPhrase.get(phrase) ?? []))]
    const mayBeFragment = isSearched || countWords(words) >= MIN_OVERLAP_WORDS
    const longer = mayBeFragment ? similar.filter((other) => other.includes(words)) : []
    if (longer.length > 0) return labelText.includes(words) ? [] : longer
    if (!isSearched && !endsSentence(text)) return []
    // A prefix such as `Line 4:` may precede the sentence.
    const [, rest] = text.split(/: +| {2,}(?=\p{Lu})/u, 2)
    if (rest !== undefined && endsSentence(rest) && sentenceByWords.has(toWords(rest))) return [toWords(rest)]
    // Half of the sentence must be there, or a common turn of phrase would count.
    const overlaps = similar.flatMap((other) => {
      const own = listPhrases(other, MIN_OVERLAP_WORDS)
      const shared = own.filter((phrase) => words.includes(phrase)).length
      return shared > 0 && 2 * shared >= own.length ? [{ other, score: 2 * shared - own.length }] : []
    })
    const [best] = overlaps.sort((a, b) => b.score - a.score)
    return best === undefined ? [] : [best.other]
  }

  return (file, source) =>
    listPassages(file, source).flatMap((passage) =>
      splitSentences(passage.text).flatMap((text) => {
        const quoted = findQuotedWords(text, passage.isSearched)
        const sentences = [...new Set(quoted.flatMap((words) => sentenceByWords.get(words) ?? []))]
        return sentences.length === 0 ? [] : [{ ...passage, text, file, sentences }]
      }),
    )
}

/**
 * Returns the quotations of sentences that too many files quote, each with a quotation from another of the files.
 * A fragment that fits several sentences counts only if all of them are quoted elsewhere.
 */
export function findRepeatedQuotes(quotes: readonly Quote[]): { quote: Quote; other: Quote }[] {
  const quotesBySentence = new Map<Sentence, Quote[]>()
  for (const quote of quotes.filter(({ sentences }) => sentences.length === 1))
    for (const sentence of quote.sentences)
      quotesBySentence.set(sentence, [...(quotesBySentence.get(sentence) ?? []), quote])
  return quotes.flatMap((quote) => {
    const others = quote.sentences.map((sentence) => {
      const elsewhere = quotesBySentence.get(sentence)?.filter(({ file }) => file !== quote.file) ?? []
      return new Set(elsewhere.map(({ file }) => file)).size >= sentence.sourceCount
        ? elsewhere[0]
        : undefined
    })
    const [other] = others
    return other !== undefined && others.every(Boolean) ? [{ quote, other }] : []
  })
}

/** Returns the strings and regular expressions of a test, except for descriptions, or else the lines of a snapshot. */
function listPassages(file: string, source: string): Passage[] {
  if (!/\.tsx?$/.test(file))
    return source.split('\n').map((text, i) => ({ text, line: i + 1, isSearched: false }))
  const passages: Passage[] = []
  const descriptions = new Set<unknown>()
  const searched = new Set<unknown>()
  const add = (node: { start: number }, text: string, isSearched = searched.has(node)) => {
    if (descriptions.has(node) || !text.includes(' ')) return
    passages.push({ text, line: source.slice(0, node.start).split('\n').length, isSearched })
  }
  const classify = (call: { callee: { start: number; end: number }; arguments: readonly unknown[] }) => {
    const callee = source.slice(call.callee.start, call.callee.end)
    if (DESCRIPTION.test(callee)) descriptions.add(call.arguments[0])
    if (SEARCH.test(callee.slice(-30))) searched.add(call.arguments[0])
  }
  new Visitor({
    CallExpression: classify,
    NewExpression: classify,
    Property({ key, value }) {
      if (key.type === 'Identifier' && key.name === 'hasText') searched.add(value)
    },
    Literal(node) {
      if ('regex' in node) add(node, regExpToText(node.regex.pattern), true)
      else if (typeof node.value === 'string') add(node, node.value)
    },
    TemplateLiteral: (node) => add(node, node.quasis.map(({ value }) => value.cooked).join('0')),
  }).visit(parseSync(file, source).program)
  return passages
}

/** Keeps the literal text of a regular expression. Alternatives become separate lines. */
const regExpToText = (pattern: string): string =>
  pattern
    .replace(/\[[^\]]*\]|\\[a-z]/gi, '0')
    .replace(/\.[*+]|\|/g, '\n')
    .replace(/[\\^$]/g, '')

/** Returns the texts that a message's plurals and selects can produce, with `0` for each placeholder. */
function expandChoices(message: string): string[] {
  const expandElement = (element: MessageFormatElement): string[] => {
    if (element.type === TYPE.literal) return [element.value]
    if ('children' in element) return expand(element.children)
    return 'options' in element ? Object.values(element.options).flatMap(({ value }) => expand(value)) : ['0']
  }
  const expand = (elements: readonly MessageFormatElement[]): string[] =>
    elements
      .map(expandElement)
      .reduce((starts, ends) => starts.flatMap((start) => ends.map((end) => start + end)), [''])
  try {
    return expand(parse(message))
  } catch {
    // A message without values is plain text, and need not be valid ICU.
    return [message]
  }
}

const splitSentences = (text: string): string[] => text.split(/(?<=[.!?][”)*]*) +|\n/)

const endsSentence = (text: string): boolean => /[.!][”)*",]*$/.test(text)

/** Returns the words of a text with a space on either side of each. "And" is left out, because lists of values have it. */
function toWords(text: string): string {
  const tokens = text.match(/[\p{L}\d’←-]+/gu) ?? []
  return ` ${tokens.filter((token) => !/\d|^(and|ms)$/.test(token)).join(' ')} `
}

const countWords = (words: string): number => words.trim().split(' ').length

/** Returns every run of `length` consecutive words, in the form of `toWords`. */
function listPhrases(words: string, length: number): string[] {
  const list = words.trim().split(' ')
  return list.slice(length - 1).map((_, i) => ` ${list.slice(i, i + length).join(' ')} `)
}
