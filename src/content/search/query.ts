// Interprets a query typed into the course's search: whether it is a question, which words are misspelled or
// unfinished, and whether it is about Raft at all. A term is known if the course or the scenario library uses it.

import { sum } from 'd3-array'
import MiniSearch from 'minisearch'
import { GLOSSARY } from '../narration/glossary.ts'
import { isCitation, listTerms, splitCamelCase, tokenize, UNSPACED } from './tokenize.ts'
import {
  HOW_TO_PHRASES,
  QUESTION_WORDS,
  SUGGESTIVE_WORDS,
  UNAMBIGUOUS_WORDS,
  WHY_PHRASES,
} from './vocabulary.ts'

const LATIN_WORD = /\p{sc=Latin}+/gu
const LAST_OF_SEVERAL_WORDS = /\S\s+([a-z]+)$/i

/** Whether a query is phrased as a question. */
export const isQuestion = (query: string): boolean =>
  /[?？]\s*$/.test(query) || hasOpeningPhrase(query, QUESTION_WORDS)

/** A query with this many words is not a name or a list of keywords. */
const MIN_SENTENCE_WORDS = 6

/** Whether a query is a question, or is as long as a spoken one, which may start with anything. */
export const isSentence = (query: string): boolean =>
  isQuestion(query) || countWords(query.match(/\p{sc=Han}|[^\s\p{sc=Han}]+/gu) ?? []) >= MIN_SENTENCE_WORDS

/** Whether a query asks how to do something. */
export const isHowToQuestion = (query: string): boolean => hasOpeningPhrase(query, HOW_TO_PHRASES)

/** Whether a query asks for a reason. */
export const isWhyQuestion = (query: string): boolean => hasOpeningPhrase(query, WHY_PHRASES)

/** Whether a query starts with one of `phrases`. A phrase in a script without spaces, like Chinese, may be anywhere. */
function hasOpeningPhrase(query: string, phrases: readonly string[]): boolean {
  // Read "what's" as "what". The added space lets a phrase match a query that has no further words.
  const text = `${query.trim().toLowerCase()} `.replace(/['’]s /, ' ')
  return phrases.some((phrase) =>
    UNSPACED.test(phrase) ? text.includes(phrase) : text.startsWith(`${phrase.toLowerCase()} `),
  )
}

/** Returns a query's terms in order. "Raft" counts only on its own, because the whole course is about it. */
export function listQueryTerms(query: string): string[] {
  const terms = tokenize(query.normalize('NFKC')).map(({ term }) => term)
  return terms.every((term) => term === 'raft') ? terms : terms.filter((term) => term !== 'raft')
}

/** A shorter word is neither completed nor corrected, because it is close to too many others. */
const MIN_WORD_LENGTH = { toComplete: 3, toCorrect: 6 } as const
/** The share of a word's letters that may be wrong. */
const MAX_TYPO_SHARE = 0.15

/** Repairs the words of a query that the search would not find. */
interface Spelling {
  /**
   * Replaces each unknown word with the closest dictionary word, by fixing a slight misspelling or completing the last
   * word. If none is close, a name in camel case is split into its words.
   */
  readonly correct: (query: string) => string
  /** Removes the last of several words if it is only the start of a dictionary word. */
  readonly dropUnfinishedWord: (query: string) => string
}

/** Creates a spelling corrector whose dictionary is the Latin-script words in `texts`. */
export function createSpelling(texts: readonly string[], isKnown: (term: string) => boolean): Spelling {
  const words = [...new Set(texts.join(' ').toLowerCase().match(LATIN_WORD))]
  // Each word is a document of its own, whose ID is the word. They are added once a query has an unknown word.
  const dictionary = new MiniSearch({ fields: ['id'] })

  const correct = (query: string): string => {
    const tokens = tokenize(query)
    return query.replace(LATIN_WORD, (word, start: number) => {
      const end = start + word.length
      const tokensOfWord = tokens.filter((token) => token.start < end && token.end > start)
      // Keep a word that the search understands. That includes a stop word, which has no tokens.
      if (tokensOfWord.every(({ term }) => isKnown(term) || isCitation(term))) return word
      if (dictionary.documentCount === 0) dictionary.addAll(words.map((id) => ({ id })))
      const isLastWord = end === query.length
      const [closest] = dictionary.search(word, {
        prefix: isLastWord && word.length >= MIN_WORD_LENGTH.toComplete,
        fuzzy: word.length >= MIN_WORD_LENGTH.toCorrect ? MAX_TYPO_SHARE : false,
      })
      return closest?.id ?? splitCamelCase(word)
    })
  }

  const dropUnfinishedWord = (query: string): string => {
    const lastWord = LAST_OF_SEVERAL_WORDS.exec(query)?.[1]?.toLowerCase()
    if (lastWord === undefined || words.includes(lastWord)) return query
    const isUnfinished = words.some((word) => word.startsWith(lastWord))
    return isUnfinished ? query.slice(0, -lastWord.length).trimEnd() : query
  }

  return { correct, dropUnfinishedWord }
}

const GLOSSARY_WORDS = GLOSSARY.map(({ englishTerm }) => englishTerm)
/**
 * Terms that suggest Raft but also have everyday meanings, such as "vote". Includes each glossary entry that reduces to
 * a single term.
 */
const SUGGESTIVE_TERMS = new Set([
  ...listTerms(SUGGESTIVE_WORDS),
  ...GLOSSARY_WORDS.map(listTerms)
    .filter((terms) => terms.length === 1)
    .flat(),
])
/** Terms that leave no doubt that a query is about Raft. Includes the glossary's names in camel case: `commitIndex`. */
const UNAMBIGUOUS_TERMS = new Set(
  [UNAMBIGUOUS_WORDS, ...GLOSSARY_WORDS.filter((word) => splitCamelCase(word) !== word)].flatMap(listTerms),
)

/** A query with a suggestive word is about Raft if less than this share of its words is unknown. */
const MAX_UNKNOWN_SHARE = 0.25
/**
 * A query without a suggestive word needs at least this many words, all of them known. A query on another topic is
 * rarely that long without a word that the course never uses.
 */
const MIN_WORDS_WITHOUT_SUGGESTION = 3

/**
 * Whether a query seems to be about Raft. It is if one of these holds:
 * - It has an unambiguous word, or cites a section or figure that the course cites.
 * - It has several words, and all of them are known.
 * - It has a suggestive word, and few unknown ones. "How do I get more followers on Instagram?" does not qualify.
 */
export function isAboutRaft(query: string, isKnown: (term: string) => boolean): boolean {
  const terms = listTerms(query.normalize('NFKC'))
  const isUnambiguous = (term: string) => UNAMBIGUOUS_TERMS.has(term) || (isCitation(term) && isKnown(term))
  if (terms.some(isUnambiguous)) return true

  const wordCount = countWords(terms)
  const unknownCount = countWords(terms.filter((term) => !isKnown(term)))
  const suggestiveCount = countWords(terms.filter((term) => SUGGESTIVE_TERMS.has(term)))
  if (suggestiveCount === 0) return unknownCount === 0 && wordCount >= MIN_WORDS_WITHOUT_SUGGESTION
  // One suggestive word may be a coincidence, but each further one outweighs two unknown words.
  const areUnknownOutweighed = unknownCount < 2 * suggestiveCount - 1
  return areUnknownOutweighed || unknownCount < MAX_UNKNOWN_SHARE * wordCount
}

/** Estimates how many words `terms` stand for. Chinese terms are overlapping character pairs, about two per word. */
const countWords = (terms: readonly string[]): number => sum(terms, (term) => (UNSPACED.test(term) ? 0.5 : 1))
