// The full-text index behind the course's search.
//
// There are three indexes, whose documents are passages, single headings and whole lessons. In each, a
// document's ID is its position in the corresponding list. Besides single terms, they hold two kinds of synthetic term,
// which reward a query for matching a phrase or an entire heading (see `addPhraseTerms`).

import { max, rollup } from 'd3-array'
import { activeCatalog, type Catalog, withCatalog } from '#core/i18n/translate.ts'
import { COURSE_LESSONS, translateCourse } from '../lessons/course/course.ts'
import type { Lesson } from '../lessons/lesson.ts'
import { translateLibrary } from '../library/library.ts'
import {
  type LessonPassage,
  type LibraryPassage,
  listCoursePassages,
  listLessonNames,
  type Passage,
  toLibraryPassage,
} from './passages.ts'
import { listQueryTerms } from './query.ts'
import { type TermDocument, TermIndex } from './term-index.ts'

/** A passage that has some of a query's terms. */
export interface PassageMatch<PassageType = LessonPassage | LibraryPassage> {
  /** In the language of the page, whichever language was searched. */
  readonly passage: PassageType
  /** From 0 to 2: up to 1 for the whole passage, and up to 1 for its best heading. */
  readonly score: number
  /** The query's terms that the passage has. */
  readonly terms: readonly string[]
}

type PassageText = Pick<Passage, 'headings' | 'paragraphs'>

/** The weight of a match in a heading, and of a matching pair of adjacent terms. A term in the text has weight 1. */
const BOOST = { heading: 2, pair: 0.25 } as const
/** The prefixes that keep the two kinds of synthetic term apart from real ones. */
const PREFIXES = { pair: '+', wholeText: '=' } as const

/** Ranks passages and whole lessons by BM25. A result needs only one of the query's terms. */
export class CourseIndex {
  /** The headings of all passages, in the language that is searched. */
  readonly headings: readonly string[]
  /** The passages to return, in the language of the page. Their order is the same in every language. */
  private readonly passages: readonly PassageMatch['passage'][]
  private readonly byPassage: TermIndex
  private readonly byHeading: TermIndex
  private readonly byLesson: TermIndex
  /** The position in `passages` of the passage that each of `headings` belongs to. */
  private readonly headingOwners: readonly number[]
  /** Caches how many passages have a term, because one query needs the rarity of a term several times. */
  private readonly passageCounts = new Map<string, number>()
  /** The names of each lesson, as whole-text terms. */
  private readonly lessonNames: readonly string[][]

  /** @param catalog The translations to search. The tokenizer must know their language (see `learnVocabulary`). */
  constructor(catalog: Catalog) {
    const isPageLanguage = catalog === activeCatalog()
    const course = isPageLanguage ? COURSE_LESSONS : withCatalog(catalog, translateCourse)
    this.lessonNames = withCatalog(catalog, () => course.map(listLessonNames)).map((names) =>
      names.map(listQueryTerms).map(toWholeTextTerm),
    )
    const { byLesson: passagesByLesson, all } = withCatalog(catalog, () => listPassages(course))
    this.passages = isPageLanguage ? all : listPassages(COURSE_LESSONS).all
    this.headings = all.flatMap(({ headings }) => headings)
    this.headingOwners = all.flatMap(({ headings }, id) => headings.map(() => id))
    // Each text is tokenized once, and its terms go into all the indexes.
    const termsByPassage = new Map(all.map((passage) => [passage, listPassageTerms(passage)]))
    const allTerms = [...termsByPassage.values()]
    this.byHeading = new TermIndex(
      allTerms.flatMap(({ headings }) => headings.map((heading) => ({ heading: [heading], text: [] }))),
    )
    this.byPassage = new TermIndex(allTerms.map((terms) => toDocument([terms])))
    this.byLesson = new TermIndex(
      passagesByLesson.map((passages) => toDocument(passages.flatMap((it) => termsByPassage.get(it) ?? []))),
    )
  }

  /** Returns how rare a term is, between 0 and 1. It is 0 if no passage has it. */
  getRarity(term: string): number {
    const count =
      this.passageCounts.get(term) ?? this.byPassage.search([term], { prefix: matchesByPrefix }).length
    this.passageCounts.set(term, count)
    return count === 0 ? 0 : 1 - count / (this.passages.length + 1)
  }

  /**
   * Lists the passages that have any of `terms`, best first. The score of a passage's best heading is added to its own,
   * scaled by the share of `terms` that the heading has. A passage with one heading that has all the terms thus beats a
   * passage with several headings that have one term each.
   */
  findPassages(terms: readonly string[]): PassageMatch[] {
    const termCount = new Set(terms).size
    // The score of each passage's best heading, by the passage's ID.
    const headingScores = rollup(
      search(this.byHeading, terms),
      (hits) => max(hits, (hit) => (hit.score * hit.terms.length) / termCount),
      ({ id }) => this.headingOwners[id],
    )
    return search(this.byPassage, terms)
      .map(({ id, score, terms: matchedTerms }) => ({
        passage: this.passages[id] as PassageMatch['passage'],
        score: score + (headingScores.get(id) ?? 0),
        terms: matchedTerms,
      }))
      .sort((a, b) => b.score - a.score)
  }

  /** Returns the first lesson whose title, chapter or topic has exactly these terms. */
  findNamedLesson(terms: readonly string[]): Lesson | undefined {
    const name = toWholeTextTerm(terms)
    return COURSE_LESSONS.find((_, i) => this.lessonNames[i]?.includes(name))
  }

  /** Scores each lesson that has any of `terms` from 0 to 1, as one text. The keys are the lessons' IDs. */
  scoreLessons(terms: readonly string[]): Map<string, number> {
    return new Map(
      search(this.byLesson, terms).map(({ id, score }) => [(COURSE_LESSONS[id] as Lesson).id, score]),
    )
  }
}

/** Indexes texts that are not part of the course. The result ranks them for some terms, each by its position in `texts`. */
export function createTextSearch(texts: readonly PassageText[]) {
  const index = new TermIndex(texts.map((text) => toDocument([listPassageTerms(text)])))
  return (terms: readonly string[]) => search(index, terms)
}

/** Lists the passages in the active language: the course's by lesson, and all of them, with the library's last. */
function listPassages(course: readonly Lesson[]) {
  const byLesson = listCoursePassages(course)
  return { byLesson, all: [...byLesson.flat(), ...translateLibrary().map(toLibraryPassage)] }
}

/** The terms of each of a passage's headings and paragraphs. */
type PassageTerms = Record<keyof PassageText, string[][]>

function listPassageTerms({ headings, paragraphs }: PassageText): PassageTerms {
  const listTerms = (text: string) => addPhraseTerms(listQueryTerms(text))
  return { headings: headings.map(listTerms), paragraphs: paragraphs.map(listTerms) }
}

const toDocument = (passages: readonly PassageTerms[]): TermDocument => ({
  heading: passages.flatMap(({ headings }) => headings),
  text: passages.flatMap(({ paragraphs }) => paragraphs),
})

/**
 * Adds synthetic terms to the terms of a heading, paragraph or query: one for each adjacent pair, and one for the whole
 * set. For example, `vote split` gains `+vote,split` and `=split,vote`. A query then scores higher on a text that has
 * its words side by side, or that has exactly its words.
 */
function addPhraseTerms(terms: readonly string[]): string[] {
  const pairTerms = terms.slice(1).map((term, i) => `${PREFIXES.pair}${terms[i]},${term}`)
  return [...terms, ...pairTerms, toWholeTextTerm(terms)]
}

const toWholeTextTerm = (terms: readonly string[]): string =>
  PREFIXES.wholeText + [...new Set(terms)].sort().join()

const getBoost = (term: string): number => (term.startsWith(PREFIXES.pair) ? BOOST.pair : 1)

/** Whether a term also matches longer ones. Only a section number does, so that "§5.4" finds §5.4.2. */
const matchesByPrefix = (term: string): boolean => /^\d+\.\d+$/.test(term)

/** Searches one index. Returns its hits best first, with their scores scaled so that the best is 1. */
function search(index: TermIndex, terms: readonly string[]) {
  const hits = index
    .search([...new Set(addPhraseTerms(terms))], {
      boost: { heading: BOOST.heading },
      boostTerm: getBoost,
      prefix: matchesByPrefix,
    })
    .map(({ id, score, queryTerms }) => {
      const realTerms = queryTerms.filter((term) => terms.includes(term))
      // MiniSearch multiplies a score by the number of matching terms. Take the synthetic terms out of that factor.
      return { id: id as number, score: (score * realTerms.length) / queryTerms.length, terms: realTerms }
    })
  const bestScore = max(hits, ({ score }) => score) ?? 1
  return hits.map((hit) => ({ ...hit, score: hit.score / bestScore })).sort((a, b) => b.score - a.score)
}
