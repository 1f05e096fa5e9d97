// Ranks the command palette's results. It combines three sources: items that contain the typed words literally, lessons
// that the course's full-text search finds, and commands (such as actions, settings and pages) that share terms with
// the query. Terms are the normalized words that the course's search uses. This module is downloaded with the course,
// after the palette has opened. A question that starts with "why" also finds its reason.

import { sort } from 'd3-array'
import { dequal } from 'dequal'
import { isHowToQuestion, isSentence, isWhyQuestion, listQueryTerms } from '#content/search/query.ts'
import { type CourseSearchResult, dropUnfinishedWord, searchCourse } from '#content/search/search.ts'
import { isCitation } from '#content/search/tokenize.ts'
import { linkToLesson, type PaletteItem, searchPaletteItems } from './palette-items.ts'
import { findReasonItem } from './reason-search.ts'
import { findRunItems } from './run-search.ts'

/** The most commands that are offered because they share terms with the query. */
const MAX_SUGGESTED_COMMANDS = 3
/** The share of a query's terms that such a command must have: half for a "how do I…" question, and otherwise all. */
const MIN_COVERAGE = { howTo: 0.5, other: 1 } as const

/**
 * Returns the palette's results for a name, keywords or a question, best first. If nothing matches, an unfinished last
 * word is ignored.
 * @param lessons The matching lessons, from `findLessonItems`.
 */
export function searchPalette(
  items: readonly PaletteItem[],
  query: string,
  lessons: readonly PaletteItem[],
): readonly PaletteItem[] {
  const results = rankResults(items, query, lessons)
  return results.length > 0 ? results : rankResults(items, dropUnfinishedWord(query), lessons)
}

/**
 * Returns the results for a question from the audience, or `null` if the query is something else. A reason would
 * only say the answer, so the results are runs that show it.
 */
export function answerQuestion(items: readonly PaletteItem[], query: string): readonly PaletteItem[] | null {
  if (!isSentence(query)) return null
  const itemsWithoutReasons = items.filter(({ category }) => category !== 'Why?')
  return rankResults(itemsWithoutReasons, query, findRunItems(query))
}

function rankResults(
  items: readonly PaletteItem[],
  query: string,
  lessons: readonly PaletteItem[],
): readonly PaletteItem[] {
  const terms = listQueryTerms(query)
  const literal = searchPaletteItems(items, query)
  if (terms.length === 0) return literal
  const isHowTo = isHowToQuestion(query)
  const commands = suggestCommands(items, terms, MIN_COVERAGE[isHowTo ? 'howTo' : 'other'])
  // A citation names a figure or section of the Raft paper, such as "Figure 8" or "5.4.2".
  const hasCitation = terms.some(isCitation)
  if (!hasCitation && !isSentence(query)) return withoutRepeats([...literal, ...lessons, ...commands])

  // The query is a question or a citation. Its short words and numbers occur inside many other words, so most literal
  // matches are accidents. Keep only those that match by name, or that have every term.
  const phrase = query.trim().toLowerCase()
  const hasAllTermsInName = (item: PaletteItem) => measureCoverage(item, terms) === 1
  // A keyword is asked about if the query spells it out, and has no terms besides the keyword's.
  const isAskedAbout = (keyword: string) =>
    phrase.includes(keyword.toLowerCase()) && dequal(listQueryTerms(keyword), terms)
  const hasQueryInLabel = (item: PaletteItem) => item.label.toLowerCase().includes(phrase)
  const byName = literal.filter(hasCitation ? hasAllTermsInName : hasQueryInLabel)
  const definitions = items.filter(
    ({ category, keywords = [] }) => category === 'Glossary' && keywords.some(isAskedAbout),
  )
  const askedActions = commands.filter(
    (item) => isHowTo && item.category === 'Action' && hasAllTermsInName(item),
  )
  // No lesson is found for a question on another topic, or during homework, where a reason could be the answer.
  const reason = isWhyQuestion(query) && lessons[0] && findReasonItem(items, terms, lessons[0])
  const byDescription = literal.filter((item) => mentionsAll(item, terms))
  return withoutRepeats([
    ...byName,
    ...(reason ? [reason] : []),
    ...definitions,
    ...askedActions,
    ...lessons,
    ...commands,
    ...byDescription,
  ])
}

/** Whether every term occurs in an item's label, detail or description. */
function mentionsAll({ label, detail, description }: PaletteItem, terms: readonly string[]): boolean {
  const itemTerms = listQueryTerms([label, detail, description].join(' '))
  return terms.every((term) => itemTerms.includes(term))
}

/** Searches the course, and returns an item for the best step of each matching lesson. */
export const findLessonItems = (query: string): PaletteItem[] => searchCourse(query).map(toLessonItem)

const toLessonItem = ({ lesson, step, excerpt }: CourseSearchResult): PaletteItem => ({
  category: lesson.chapter === 'Outages' ? 'Outage' : 'Lesson',
  label: lesson.title,
  excerpt,
  ...linkToLesson(lesson, step),
})

/**
 * Lists the commands whose names have at least `minCoverage` of the terms, best first. Among
 * equals, actions and short labels come first.
 */
function suggestCommands(
  items: readonly PaletteItem[],
  terms: readonly string[],
  minCoverage: number,
): PaletteItem[] {
  return sort(
    items.filter((item) => isCommand(item) && measureCoverage(item, terms) >= minCoverage),
    (item) => -measureCoverage(item, terms),
    ({ category }) => (category === 'Action' ? 0 : 1),
    ({ label }) => listQueryTerms(label).length,
  ).slice(0, MAX_SUGGESTED_COMMANDS)
}

function isCommand({ opens, category }: PaletteItem): boolean {
  const opensLessonOrScenario = opens !== undefined
  return !opensLessonOrScenario && category !== 'Glossary'
}

/** Caches the terms of each item's label and keywords. */
const termsOfItems = new WeakMap<PaletteItem, ReadonlySet<string>>()

/** Returns the share of `terms` that are in an item's label or keywords, from 0 to 1. */
function measureCoverage(item: PaletteItem, terms: readonly string[]): number {
  const itemTerms =
    termsOfItems.get(item) ?? new Set([item.label, ...(item.keywords ?? [])].flatMap(listQueryTerms))
  termsOfItems.set(item, itemTerms)
  return terms.filter((term) => itemTerms.has(term)).length / terms.length
}

/** Removes duplicates. Lessons are compared by label, because one can be found both by its title and by its text. */
function withoutRepeats(items: readonly PaletteItem[]): PaletteItem[] {
  const getKey = (item: PaletteItem) =>
    item.category === 'Lesson' || item.category === 'Outage' ? item.label : item
  const keys = items.map(getKey)
  return items.filter((item, i) => keys.indexOf(getKey(item)) === i)
}
