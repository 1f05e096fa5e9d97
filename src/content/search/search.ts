// Searches the course and the scenario library for keywords or a question.
//
// 1. The query's spelling is corrected, and it is reduced to terms.
// 2. The index scores the passages that have those terms.
// 3. The lessons are ranked, and each result quotes one passage.

import { groups } from 'd3-array'
import { activeCatalog, type Catalog, SOURCE_CATALOG, withCatalog } from '#core/i18n/translate.ts'
import type { Lesson } from '../lessons/lesson.ts'
import type { LibraryEntry } from '../library/library.ts'
import { translateGlossary } from '../narration/glossary.ts'
import { CourseIndex, type PassageMatch } from './course-index.ts'
import { buildExcerpt, type Excerpt, markTerms } from './excerpt.ts'
import type { LessonPassage } from './passages.ts'
import { createSpelling, isAboutRaft, isQuestion, listQueryTerms } from './query.ts'
import { learnVocabulary } from './tokenize.ts'
import { getQueryLocale, limitQuery } from './typed-query.ts'
import { listSynonyms } from './vocabulary.ts'

/** The place in a lesson that best matches a search. */
export interface CourseSearchResult {
  readonly lesson: Lesson
  /** The 1-based step, or `null` if the lesson's own title, keywords or recap match best. */
  readonly step: number | null
  /** The title of that step, or of the lesson. */
  readonly title: Excerpt
  readonly excerpt: Excerpt
}

/** A library scenario that matches a search, with its title and a part of its description. */
export interface LibrarySearchResult extends Pick<CourseSearchResult, 'title' | 'excerpt'> {
  readonly entry: LibraryEntry
}

/**
 * Lowers the scores of the lessons about real outages and of the introduction. They mention many terms that other
 * lessons explain, so those other lessons should come first.
 */
const OUTAGE_OR_INTRO_WEIGHT = 0.8
const MAX_RESULTS = 8
/** If a lesson's best passage lacks some of the query's terms, the lesson needs this share of the top score. */
const MIN_SCORE_SHARE = 0.3
/** If a lesson's description matches best, a step with this share of the description's score is shown instead. */
const MIN_STEP_SHARE = 0.25

/**
 * Searches the course for keywords or a question in the user's own words. It knows synonyms, and a word may be
 * incomplete or slightly misspelled. Returns the best few lessons in order. A query that does not seem to be about Raft
 * finds only the passages that have all of its terms.
 *
 * The course is searched in the query's language if that is English, the page's language or one that was passed to
 * `addSearchLanguage`. The results are always in the page's language.
 * @param isAboutRaft Whether the subject is beyond doubt, as that of a question in a lecture is.
 */
export function searchCourse(query: string, { isAboutRaft = false } = {}): CourseSearchResult[] {
  const { terms, matches, namedLesson, scoreLessons, quote } = findMatches(query, isAboutRaft)
  const start = matches.flatMap(({ passage }) =>
    'lesson' in passage && passage.lesson === namedLesson && passage.step === null ? passage : [],
  )
  const others = rankLessons(matches, scoreLessons(), terms).filter(({ lesson }) => lesson !== namedLesson)
  return [...start, ...others]
    .slice(0, MAX_RESULTS)
    .map((passage) => ({ lesson: passage.lesson, step: passage.step, ...quote(passage) }))
}

/**
 * Returns the library scenarios that match `query` better than any lesson does, best first. The library covers subjects
 * that have no lesson, such as leadership transfer.
 */
export function searchScenarioLibrary(query: string): LibrarySearchResult[] {
  const { matches, quote } = findMatches(query)
  const results: LibrarySearchResult[] = []
  for (const { passage } of matches.slice(0, MAX_RESULTS)) {
    if ('lesson' in passage) break
    results.push({ entry: passage.entry, ...quote(passage) })
  }
  return results
}

/** Returns the terms by which a query is searched, with its spelling corrected. */
export const readQueryTerms = (query: string): string[] =>
  listQueryTerms(getSearchData(query).spelling.correct(query))

/** Removes the last of a query's several words if it is only the start of a known word, as in `split vo`. */
export const dropUnfinishedWord = (query: string): string =>
  getSearchData(query).spelling.dropUnfinishedWord(query)

/** The passages that match a query, and what is needed to turn them into results. */
interface QueryMatches {
  readonly terms: readonly string[]
  /** Best first. */
  readonly matches: readonly PassageMatch[]
  readonly namedLesson?: Lesson | undefined
  /** Scores each lesson as one text, from 0 to 1. The keys are lesson IDs. */
  readonly scoreLessons: () => ReadonlyMap<string, number>
  /** Returns a passage's title and an excerpt of its text, with the query's terms marked. */
  readonly quote: (passage: PassageMatch['passage']) => Pick<CourseSearchResult, 'title' | 'excerpt'>
}

const NO_MATCHES: QueryMatches = {
  terms: [],
  matches: [],
  scoreLessons: () => new Map(),
  quote: () => ({ title: [], excerpt: [] }),
}

/** Matches a query. If nothing matches, tries again without a last word that the user may still be typing. */
function findMatches(typed: string, isOnTopic = false): QueryMatches {
  const query = limitQuery(typed)
  if (query === '') return NO_MATCHES
  const data = getSearchData(query)
  const result = matchQuery(query, data, isOnTopic)
  if (result.matches.length > 0) return result
  return matchQuery(data.spelling.dropUnfinishedWord(query), data, isOnTopic)
}

function matchQuery(
  typed: string,
  { index, isKnown, spelling }: SearchData,
  isOnTopic: boolean,
): QueryMatches {
  const query = spelling.correct(typed)
  const terms = listQueryTerms(query)
  // Rare terms count for more in choosing the sentence to quote.
  const weights = new Map([...new Set(terms)].map((term) => [term, index.getRarity(term)]))
  const matches = terms.length === 0 ? [] : index.findPassages(terms)
  return {
    terms,
    // A query on another topic may share a word with the course by chance, so it must match in full.
    matches:
      isOnTopic || isAboutRaft(query, isKnown) ? matches : matches.filter((match) => hasAll(match, terms)),
    namedLesson: isQuestion(query) ? undefined : index.findNamedLesson(terms),
    scoreLessons: () => index.scoreLessons(terms),
    quote: ({ headings: [title = ''], paragraphs }) => ({
      title: markTerms(title, weights),
      excerpt: buildExcerpt(paragraphs, weights),
    }),
  }
}

const hasAll = (match: PassageMatch, terms: readonly string[]): boolean =>
  terms.every((term) => match.terms.includes(term))

type LessonMatch = PassageMatch<LessonPassage>

/**
 * Ranks the lessons that match well enough, and returns one passage for each, best first. A lesson's score is the sum
 * of its best passage's score and its entry in `lessonScores`.
 */
function rankLessons(
  matches: readonly PassageMatch[],
  lessonScores: ReadonlyMap<string, number>,
  terms: readonly string[],
): LessonPassage[] {
  const lessonMatches = matches.filter((match): match is LessonMatch => 'lesson' in match.passage)
  const ranked = groups(lessonMatches, ({ passage }) => passage.lesson)
    .map(([lesson, matchesInLesson]) => {
      const best = matchesInLesson[0] as LessonMatch
      const isOutageOrIntro = lesson.chapter === 'Outages' || lesson.chapter === null
      const weight = isOutageOrIntro ? OUTAGE_OR_INTRO_WEIGHT : 1
      return {
        hasAllTerms: hasAll(best, terms),
        passage: choosePassage(matchesInLesson, best),
        score: weight * (best.score + (lessonScores.get(lesson.id) ?? 0)),
      }
    })
    .sort((a, b) => b.score - a.score)
  const minScore = MIN_SCORE_SHARE * (ranked[0]?.score ?? 0)
  return ranked
    .filter(({ hasAllTerms, score }) => hasAllTerms || score >= minScore)
    .map(({ passage }) => passage)
}

/**
 * Chooses the passage to show for a lesson. The lesson's description links only to its start, so a step is preferred
 * if it has all the terms of the `best` match, or a large enough share of its score.
 */
function choosePassage(matchesInLesson: readonly LessonMatch[], best: LessonMatch): LessonPassage {
  const isCloseToBest = (match: LessonMatch) =>
    hasAll(match, best.terms) || match.score >= MIN_STEP_SHARE * best.score
  const bestStep = matchesInLesson.find((match) => match.passage.step !== null && isCloseToBest(match))
  return (bestStep ?? best).passage
}

/** The translation catalogs of the languages in which the course can be searched, by locale. */
const catalogs = new Map([SOURCE_CATALOG, activeCatalog()].map((catalog) => [catalog.locale, catalog]))

/** Makes the course searchable in a language other than the page's. Adding a language again does nothing. */
export function addSearchLanguage(catalog: Catalog): void {
  if (catalogs.has(catalog.locale)) return
  catalogs.set(catalog.locale, catalog)
  withCatalog(catalog, learnVocabulary)
}

type SearchData = ReturnType<typeof buildSearchData>
const searchData = new Map<Catalog, SearchData>()

/** Returns the index and spelling corrector for a query's language. Indexing is slow, so it is done on first use. */
function getSearchData(query: string): SearchData {
  const catalog = catalogs.get(getQueryLocale(query)) ?? activeCatalog()
  const data = searchData.get(catalog) ?? buildSearchData(catalog)
  searchData.set(catalog, data)
  return data
}

function buildSearchData(catalog: Catalog) {
  const index = new CourseIndex(catalog)
  const isKnown = (term: string) => index.getRarity(term) > 0
  const vocabulary = withCatalog(catalog, () => [...translateGlossary(), ...listSynonyms()])
  const dictionaryTexts = [...index.headings, ...vocabulary.flatMap(({ forms }) => forms)]
  return { index, isKnown, spelling: createSpelling(dictionaryTexts, isKnown) }
}
