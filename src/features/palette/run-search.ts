// Finds the runs that can answer a question from the audience: steps of lessons, the library's scenarios, and the
// demonstrations of what goes wrong without a rule. It uses the terms and the ranking of the course's search.

import { getDemonstrationId } from '#content/lessons/lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { createTextSearch } from '#content/search/course-index.ts'
import { type CourseSearchResult, readQueryTerms, searchCourse } from '#content/search/search.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { PaletteItem } from './palette-items.ts'

const SCENARIO_ITEMS = SCENARIO_LIBRARY.map(
  ({ id, title, description }): PaletteItem => ({
    category: 'Scenario',
    label: title,
    detail: description,
    opens: { kind: 'scenario', id, step: 1 },
  }),
)

const DEMONSTRATION_ITEMS = BUGS.map(
  ({ name, label, about, requirement }): PaletteItem => ({
    category: 'Broken rule',
    label,
    detail: about,
    keywords: [requirement],
    opens: { kind: 'lesson', id: getDemonstrationId(name), step: 1 },
  }),
)

/** A scenario or a demonstration must have more than this share of a question’s terms. */
const MIN_COVERAGE = 0.5

/** Returns a function that lists the best of `items` for a question's terms, or none if it fits badly. */
function createItemSearch(items: readonly PaletteItem[]): (terms: readonly string[]) => PaletteItem[] {
  let search: ReturnType<typeof createTextSearch> | undefined
  return (terms) => {
    search ??= createTextSearch(
      items.map(({ label, keywords = [], detail = '' }) => ({
        headings: [label, ...keywords],
        paragraphs: [detail],
      })),
    )
    const [best] = search(terms)
    const fits = best !== undefined && best.terms.length > MIN_COVERAGE * new Set(terms).size
    return fits ? items.slice(best.id, best.id + 1) : []
  }
}

const findScenario = createItemSearch(SCENARIO_ITEMS)
const findDemonstration = createItemSearch(DEMONSTRATION_ITEMS)

/** The scores of the three kinds cannot be compared, so the others follow this many lessons, where they are in view. */
const LEADING_LESSONS = 2

/** Lists the runs for a question, best first. They have no `run`, which `keepResultsInPresentation` gives them. */
export function findRunItems(asked: string): PaletteItem[] {
  // Which servers a question happens to name says nothing about the run that answers it.
  const question = asked.replace(/\bS[1-9]\b/gi, 'server')
  const terms = readQueryTerms(question)
  const lessons = searchCourse(question, { isAboutRaft: true }).map(toStepItem)
  return lessons.toSpliced(LEADING_LESSONS, 0, ...findDemonstration(terms), ...findScenario(terms))
}

const toStepItem = ({ lesson, step }: CourseSearchResult): PaletteItem => ({
  category: lesson.chapter === 'Outages' ? 'Outage' : 'Lesson',
  label: lesson.title,
  detail: (step !== null && lesson.steps[step - 1]?.title) || lesson.description,
  opens: { kind: 'lesson', id: lesson.id, step: step ?? 1 },
})
