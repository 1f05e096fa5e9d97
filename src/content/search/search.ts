import MiniSearch from 'minisearch'
import { msg, t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { getSettingDefinition } from '#core/scenario/settings/all-definitions.ts'
import { RULE_TEXT } from '../algorithm/rule-text.ts'
import { COURSE_LESSONS } from '../lessons/course/course.ts'
import { RAFT_FAQ } from '../lessons/faq.ts'
import type { Lesson } from '../lessons/lesson.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '../library/library.ts'
import { GLOSSARY } from '../narration/glossary.ts'
import { FIGURE_CITATION } from '../narration/markup.ts'
import { createTermPattern, listSearchTerms, UNSPACED_CHARACTER } from '../narration/terms.ts'

/** The place in a lesson that best matches a search. */
export interface CourseSearchResult {
  readonly lesson: Lesson
  /** The 1-based step, counted across all scenes of the lesson. */
  readonly step: number
  /** The matching text, without markup: a common question, a step, or the lesson's description or recap. */
  readonly text: string
}

/** Words that people use for the same thing, beyond the spellings in the glossary. */
const SYNONYMS: readonly (readonly string[])[] = [
  msg('majority, quorum'),
  msg('two leaders, split brain, dual leaders'),
  msg('partition, netsplit, network split'),
  msg('stable storage, disk, durable, durability, persistence'),
  msg('snapshot, compaction, checkpoint'),
  msg('membership, reconfiguration'),
  msg('leader crashes, failover'),
  msg('crash, crashed, crashes, dies'),
  msg('leader, master'),
  msg('server, node, replica'),
  msg('term, epoch, ballot'),
  msg('exactly once, deduplication, idempotent'),
  msg('no-op, noop'),
  msg('PreVote, pre-vote'),
  msg('leadership transfer, handing over leadership, transfer leader, handoff'),
  msg('batching, batch, batches'),
  msg('pipelining, pipeline'),
].map(listSearchTerms)

/** Words of a typed question that say nothing about its subject. */
const STOP_WORDS = new Set(
  listSearchTerms(
    msg(
      'a, an, and, are, can, do, does, happens, how, i, if, in, is, it, of, on, section, the, to, what, when, why, between, difference, versus, vs',
    ),
  ),
)

/**
 * Searches the lessons' titles, keywords, steps, recaps and common questions for all words of `query`, or their synonyms.
 * A word may be incomplete or slightly misspelled. Returns one result per lesson, best first.
 */
export function searchCourse(query: string): CourseSearchResult[] {
  const found = findDocuments(query).filter((document) => 'lesson' in document)
  return found.filter((result, i) => found.findIndex(({ lesson }) => lesson === result.lesson) === i)
}

/**
 * Returns the library scenarios that match `query` better than any lesson does, best first. The library covers subjects
 * that have no lesson, such as leadership transfer.
 */
export function searchScenarioLibrary(query: string): LibraryEntry[] {
  const entries: LibraryEntry[] = []
  for (const document of findDocuments(query)) {
    if ('lesson' in document) break
    entries.push(document.entry)
  }
  return entries
}

type SearchDocument = { readonly heading: string; readonly text: string } & (
  | CourseSearchResult
  | { readonly entry: LibraryEntry }
)

function findDocuments(query: string): SearchDocument[] {
  index ??= buildIndex()
  const { documents, engine } = index
  const exact = engine.search(query)
  const hits =
    exact.length > 0 ? exact : engine.search(query, { fuzzy: (word) => (/\d/.test(word) ? false : 0.2) })
  return hits.map(({ id }) => documents[id] as SearchDocument)
}

let index: ReturnType<typeof buildIndex> | undefined

function buildIndex() {
  const documents = [...COURSE_LESSONS.flatMap(listDocuments), ...SCENARIO_LIBRARY.map(toLibraryDocument)]
  const groups = [...SYNONYMS, ...GLOSSARY.map(({ forms }) => forms)]
  const knownWords = createTermPattern([...groups.flat(), ...STOP_WORDS])
  const engine = new MiniSearch({
    fields: ['heading', 'text', 'synonyms'],
    tokenize: tokenizeDocument,
    processTerm: (word) => (STOP_WORDS.has(word) ? null : word),
    searchOptions: {
      tokenize: (query) => tokenizeQuery(query, knownWords),
      combineWith: 'AND',
      // "Figure 1" must not find Figure 13, but "§5.4" should find §5.4.2.
      prefix: (word) => !/^(figure|section|s)?\d+$/.test(word),
      boost: { heading: 4, synonyms: 0.4 },
      // An outage uses terms that the course explains.
      boostDocument: (id) => (isOutage(documents[id] as SearchDocument) ? 0.4 : 1),
    },
  })
  const phrases = groups.map((group) => group.map(toPhrase))
  for (const [id, { heading, text }] of documents.entries()) {
    const words = toPhrase(`${heading} ${text}`)
    const synonyms = groups.filter((_, i) => phrases[i]?.some((phrase) => words.includes(phrase)))
    engine.add({ id, heading, text, synonyms: synonyms.flat().join(' ') })
  }
  return { documents, engine }
}

const isOutage = (document: SearchDocument): boolean =>
  'lesson' in document && document.lesson.chapter === 'Outages'

const toLibraryDocument = (entry: LibraryEntry): SearchDocument => ({
  entry,
  heading: [
    entry.title,
    t(entry.chapter),
    ...(entry.variantGroup?.settings ?? []).map((key) => getSettingDefinition(key).label),
  ].join(' '),
  text: entry.description,
})

function listDocuments(lesson: Lesson): SearchDocument[] {
  const { id, title, description, chapter, keywords = [], sources = [], recap = [], steps } = lesson
  const names = [title, t(chapter ?? ''), ...keywords, ...sources.map(({ publisher }) => publisher)]
  return [
    { lesson, step: 1, text: description, heading: names.join(' ') },
    ...RAFT_FAQ.filter((entry) => entry.lesson === id).map(({ step, text }) => ({
      lesson,
      step,
      text,
      heading: text,
    })),
    ...steps.map(({ text, rules }, i) => ({
      lesson,
      step: i + 1,
      text: stripMarkup(text),
      heading: citeSections(rules),
    })),
    ...recap.map((text) => ({ lesson, step: 1, text: stripMarkup(text), heading: '' })),
  ]
}

/** Lists the sections of the paper that state the given rules. */
const citeSections = (rules: readonly RuleId[]): string =>
  rules
    .map((id) => RULE_TEXT[id].citation)
    .filter((citation) => citation.startsWith('§'))
    .join(' ')

const stripMarkup = (text: string): string => text.replace(/\*\*|\b_|_\b/g, '')

const FIGURE_PATTERN = new RegExp(`\\bfig(?:ure|\\.)?\\s*\\d+|${FIGURE_CITATION}`, 'giu')
/** A top-level section, whose bare number would also match every term and index with that value. */
const SECTION_PATTERN = /(?:§|\bsection)\s*(\d+)(?!\.?\d)|第\s*(\d+)\s*节/giu
const UNSPACED_RUN = new RegExp(`(${UNSPACED_CHARACTER}+)`, 'u')

/**
 * Splits text into lowercase words. A figure's name and a section number, such as 5.4.2, are one word each.
 * @param splitRun Splits a run of text in a script that has no spaces, such as Chinese.
 */
const tokenize = (text: string, splitRun: (run: string) => string[]): string[] =>
  text
    .normalize('NFKC')
    .replace(FIGURE_PATTERN, (figure) => ` figure${figure.replace(/\D/g, '')} `)
    .replace(SECTION_PATTERN, ' section$1$2 ')
    .toLowerCase()
    .replace(/['’]s\b/g, '')
    .split(UNSPACED_RUN)
    .flatMap((part, i) =>
      i % 2 === 1 ? splitRun(part) : (part.match(/\d+(?:\.\d+)+|[\p{L}\p{N}]+/gu) ?? []),
    )

/**
 * Tokenizes text for the index. Where words have no spaces, every character and every pair of adjacent characters
 * counts as a word. (Intl.Segmenter needs Firefox 125, and does not know Raft's terms.)
 */
const tokenizeDocument = (text: string): string[] =>
  tokenize(text, (run) =>
    [...run].flatMap((character, i, all) => (i === 0 ? character : [all[i - 1] + character, character])),
  )

/**
 * Tokenizes a query. Text without spaces is first split at known words, so that they can be found in any order,
 * and each piece is then looked up by its pairs of characters.
 */
const tokenizeQuery = (text: string, knownWords: RegExp): string[] =>
  tokenize(text, (run) =>
    run
      .split(knownWords)
      .filter((word) => !STOP_WORDS.has(word))
      .flatMap((word) => tokenizeDocument(word).filter((token) => token === word || token.length > 1)),
  )

/** Normalizes text so that `includes` matches whole words only. */
const toPhrase = (text: string): string => ` ${tokenizeDocument(text).join(' ')} `
