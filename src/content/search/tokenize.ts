// Reduces text in any language to the terms by which the course is indexed and searched. For example, "the peer died"
// and "a server crashes" have the same two terms.
//
// 1. Split the text into words, and stem each one. In Chinese, which has no spaces, each character counts as a word.
// 2. Replace each known phrase (a synonym, glossary term or stop word) with its terms, preferring the longest phrase.
// 3. Join the remaining Chinese characters into overlapping pairs.

import { stemmer } from 'stemmer'
import { activeCatalog, SOURCE_CATALOG, withCatalog } from '#core/i18n/translate.ts'
import { translateGlossary } from '../narration/glossary.ts'
import { FIGURE_CITATION } from '../narration/markup.ts'
import { UNSPACED_CHARACTER } from '../narration/terms.ts'
import { listStopWords, listSynonyms } from './vocabulary.ts'

/** A term, and the part of a text that it stands for. `end` is exclusive. */
export interface Token {
  readonly term: string
  readonly start: number
  readonly end: number
}

/** A word, a citation, or one character of a script without spaces. Its `term` is its stem. */
interface Word extends Token {
  /** As written, but in lowercase. */
  readonly text: string
  readonly isUnspaced: boolean
}

/**
 * Returns the terms of a text, in order. Words are stemmed, synonyms get one English name, and stop words are left out.
 * A citation is one term, such as `figure8`, `section6` or `5.4.2`. In text without spaces, each pair of adjacent
 * characters outside the known words is a term. (Intl.Segmenter does not know Raft's terms.)
 */
export function tokenize(text: string): Token[] {
  const words = splitWords(text)
  const tokens: Token[] = []
  // The unspaced characters since the last term. They belong to no known phrase.
  const looseCharacters: Word[] = []
  for (let i = 0; i < words.length;) {
    const firstWord = words[i] as Word
    const { wordCount, terms } = readTermsAt(words, i)
    if (terms === null) looseCharacters.push(firstWord)
    else {
      const { start } = firstWord
      const { end } = words[i + wordCount - 1] as Word
      if (looseCharacters.length > 0) tokens.push(...pairCharacters(looseCharacters.splice(0)))
      for (const term of terms) tokens.push({ term, start, end })
    }
    i += wordCount
  }
  return [...tokens, ...pairCharacters(looseCharacters)]
}

/** Returns the distinct terms of a text. */
export const listTerms = (text: string): string[] => [...new Set(tokenize(text).map(({ term }) => term))]

/** Whether a term names a figure or a section of the paper. */
export const isCitation = (term: string): boolean => /^(figure|section)\d+$|^\d+(\.\d+)+$/.test(term)

/** Matches a character of a script without spaces, such as Chinese. */
export const UNSPACED = new RegExp(UNSPACED_CHARACTER, 'u')
const CITATIONS = Object.entries({
  // "Figure 8" or "fig. 8". The Chinese form is always included, because a query on an English page may use it.
  figure: `(?:\\bfig(?:ure|\\.)?|图)\\s*\\d+|${FIGURE_CITATION}`,
  // "§6" or "section 6". It keeps its prefix, because a bare 6 would also match "term 6" and "index 6".
  section: '(?:§|\\bsection)\\s*\\d+(?!\\.?\\d)|第\\s*\\d+\\s*节',
}).map(([kind, source]) => ({ kind, source, whole: new RegExp(`^(?:${source})$`, 'iu') }))
const WORD_PATTERN = new RegExp(
  [
    ...CITATIONS.map(({ source }) => source),
    // The number of a subsection, such as 5.4.2.
    '\\d+(?:\\.\\d+)+',
    UNSPACED_CHARACTER,
    // An ordinary word or number, with any ending after an apostrophe.
    `(?:(?!${UNSPACED_CHARACTER})[\\p{L}\\p{N}])+(?:['’][a-z]+)?`,
  ].join('|'),
  'giu',
)

/** Matches a final `'s`, or else the apostrophe in a contraction such as "don't". */
const APOSTROPHE = /['’]s$|['’]/

function splitWords(text: string): Word[] {
  const words: Word[] = []
  for (const { 0: written, index: start } of text.matchAll(WORD_PATTERN)) {
    const { text, term, isUnspaced } = readWord(written)
    words.push({ text, term, isUnspaced, start, end: start + written.length })
  }
  return words
}

/** Caches `readWord`, because most words occur many times. */
const knownWords = new Map<string, Omit<Word, 'start' | 'end'>>()

function readWord(written: string): Omit<Word, 'start' | 'end'> {
  const known = knownWords.get(written)
  if (known !== undefined) return known
  const text = normalizeWord(written)
  const word = { text, term: stemmer(text), isUnspaced: UNSPACED.test(text) }
  knownWords.set(written, word)
  return word
}

/** Spells a citation as `figure8` or `section6`, and any other word in lowercase without its apostrophe. */
function normalizeWord(written: string): string {
  const citation = CITATIONS.find(({ whole }) => whole.test(written))
  if (citation !== undefined) return citation.kind + written.replace(/\D/g, '')
  return written.toLowerCase().replace(APOSTROPHE, '')
}

/**
 * Reads the longest known phrase that starts at `index`, or else one word. Returns how many words were read, and their
 * terms. `terms` is `null` for an unspaced character that starts no phrase, which the caller pairs with its neighbors.
 */
function readTermsAt(
  words: readonly Word[],
  index: number,
): { wordCount: number; terms: readonly string[] | null } {
  const { term, isUnspaced } = words[index] as Word
  const longest = PHRASES.get(term)?.find((phrase) => isPhraseAt(phrase, words, index))
  if (longest !== undefined) return { wordCount: longest.words.length, terms: longest.terms }
  return { wordCount: 1, terms: isUnspaced ? null : [term] }
}

/** Compares words by their stems. A stop word must also match as written: "one" has the stem of the stop word "on". */
function isPhraseAt(phrase: Phrase, words: readonly Word[], index: number): boolean {
  const isStopWord = phrase.terms.length === 0
  return phrase.words.every((expected, i) => {
    const actual = words[index + i]
    if (actual?.term !== expected.term) return false
    return !isStopWord || expected.text === actual?.text
  })
}

/** One or more words that stand for `terms`. A stop word stands for none. */
interface Phrase {
  readonly words: readonly Word[]
  readonly terms: readonly string[]
}

/** The known phrases, by the stem of their first word, longest first. If two have the same stems, the first one wins. */
const PHRASES = new Map<string, readonly Phrase[]>()

// Learn the English vocabulary first, and then that of the page's language. English is needed on any page, because a
// translated glossary leaves out most of the spellings that English queries use.
withCatalog(SOURCE_CATALOG, learnVocabulary)
if (activeCatalog() !== SOURCE_CATALOG) learnVocabulary()

/** Adds the active language's stop words, synonyms and glossary terms. A phrase that is already known is unaffected. */
export function learnVocabulary(): void {
  definePhrases(listStopWords(), [])
  for (const { name, forms } of listSynonyms()) {
    // All the synonyms stand for a single term, even if their name has several words.
    const nameStems = splitWords(name).map(({ term }) => term)
    definePhrases(forms, [nameStems.join(' ')])
  }
  for (const { englishTerm, forms } of translateGlossary()) {
    // People also write a variable such as `commitIndex` in separate words: "commit index" or "commit_index".
    const spacedForms = /(Index|Term)$/.test(englishTerm) ? [splitCamelCase(englishTerm)] : []
    definePhrases([...forms, ...spacedForms], listTerms(englishTerm))
  }
}

/** Makes each of the spellings in `forms` stand for `terms`. */
function definePhrases(forms: readonly string[], terms: readonly string[]): void {
  for (const words of forms.map(splitWords)) {
    const firstStem = words[0]?.term ?? ''
    const phrases = [...(PHRASES.get(firstStem) ?? []), { words, terms }]
    PHRASES.set(
      firstStem,
      phrases.sort((a, b) => b.words.length - a.words.length),
    )
  }
}

/** Turns `commitIndex` into "commit Index". */
export function splitCamelCase(word: string): string {
  return word.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
}

/** Makes a term of each pair of adjacent characters, so ABC gives AB and BC. An isolated character is its own term. */
function pairCharacters(characters: readonly Word[]): Token[] {
  return characters.flatMap(({ term, start, end }, i) => {
    const [previous, next] = [characters[i - 1], characters[i + 1]]
    if (next?.start === end) return { term: term + next.term, start, end: next.end }
    const isInPreviousPair = previous?.end === start
    return isInPreviousPair ? [] : { term, start, end }
  })
}
