import { terms } from '#compiled/glossary'
import { t, tInContext } from '#core/i18n/translate.ts'
import { createTermPattern, splitTermList } from './terms.ts'

/** A word from Raft's vocabulary and its definition. */
export interface GlossaryEntry {
  /** The headword. A translated one is followed by the English term, which the reader will meet in the paper. */
  readonly word: string
  readonly englishTerm: string
  /**
   * The spellings to match in text, including the English term. Matching ignores case. Every form becomes a
   * link wherever it occurs, so everyday words such as "index" are left out.
   */
  readonly forms: readonly string[]
  /** A one-sentence definition for a reader who has never heard of Raft. */
  readonly definition: string
}

/** Lists the entries of `GLOSSARY` in the language that is active during the call. */
export const translateGlossary = (): GlossaryEntry[] =>
  terms.map(({ word: englishTerm, forms, definition }) => {
    // A term's spellings are translated as one message, because languages differ in how many forms a word has.
    const translatedForms = splitTermList(tInContext('glossary', forms.join(', ')))
    // The first spelling is the headword.
    const term = translatedForms[0] ?? englishTerm
    return {
      word: term === englishTerm ? term : t('{term} ({englishTerm})', { term, englishTerm }),
      englishTerm,
      forms: [...new Set([...translatedForms, englishTerm])],
      definition: tInContext('glossary', definition),
    }
  })

/** Definitions of Raft's vocabulary from glossary.md, in the order a beginner encounters the words. */
export const GLOSSARY: readonly GlossaryEntry[] = translateGlossary()

const ENTRY_BY_FORM = new Map(
  GLOSSARY.flatMap((entry) => entry.forms.map((form) => [form.toLowerCase(), entry] as const)),
)
const TERM_PATTERN = createTermPattern([...ENTRY_BY_FORM.keys()])

/**
 * Splits text into glossary terms, which have an `entry`, and the possibly empty text around them. The page links the
 * terms to their definitions.
 */
export const splitAtGlossaryTerms = (text: string): { text: string; entry: GlossaryEntry | undefined }[] =>
  text.split(TERM_PATTERN).map((part, i) => ({
    text: part,
    // The pattern has one capture group, so `split` puts the matched terms at the odd indexes.
    entry: i % 2 === 1 ? ENTRY_BY_FORM.get(part.toLowerCase()) : undefined,
  }))
