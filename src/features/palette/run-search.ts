// Finds the runs that can answer a question from the audience: steps of lessons, the library's scenarios, and the
// demonstrations of what goes wrong without a rule. It uses the terms and the ranking of the course's search.

import { sort } from 'd3-array'
import { getDemonstrationId } from '#content/lessons/lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { createTextSearch } from '#content/search/course-index.ts'
import { type CourseSearchResult, readQueryTerms, searchCourse } from '#content/search/search.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { parseRoute } from '#services/routing/routes.ts'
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

/** A scenario or a demonstration fits a question if it has more than this share of its terms. */
const MIN_COVERAGE = 0.5

/** Returns a function that ranks `items` for a question's terms, and gives the share of those that each has. */
function createItemSearch(items: readonly PaletteItem[]) {
  let search: ReturnType<typeof createTextSearch> | undefined
  return (terms: readonly string[]): { item: PaletteItem; coverage: number }[] => {
    search ??= createTextSearch(
      items.map(({ label, keywords = [], detail = '' }) => ({
        headings: [label, ...keywords],
        paragraphs: [detail],
      })),
    )
    return search(terms).map((hit) => ({
      item: items[hit.id] as PaletteItem,
      coverage: hit.terms.length / new Set(terms).size,
    }))
  }
}

const searchScenarios = createItemSearch(SCENARIO_ITEMS)
const searchDemonstrations = createItemSearch(DEMONSTRATION_ITEMS)

/**
 * Lists the runs for a question. The scores of the three kinds cannot be compared, so the order is fixed: the best lesson,
 * a scenario that illustrates it without setting tasks, the next lesson, and whatever else fits. The items have no `run`,
 * which `showAsDetours` gives them.
 */
export function findRunItems(asked: string): PaletteItem[] {
  // Which servers a question happens to name says nothing about the run that answers it.
  const question = asked.replace(/\bS[1-9]\b/gi, 'server')
  const terms = readQueryTerms(question)
  const lessons = searchCourse(question, { isAboutRaft: true }).map(toStepItem)
  const scenarios = searchScenarios(terms)
  // Of a scenario and its variants, the library lists basic Raft first.
  const [illustration] = sort(
    scenarios.filter(({ item }) => illustrates(item, lessons[0])),
    ({ coverage }) => -coverage,
    ({ item }) => SCENARIO_ITEMS.indexOf(item),
  )
  const others = [searchDemonstrations(terms)[0], scenarios[0]].flatMap((best) =>
    best !== undefined && best !== illustration && best.coverage > MIN_COVERAGE ? best.item : [],
  )
  const [first, second, ...rest] = lessons
  return [first, illustration?.item, second, ...others, ...rest].filter((item) => item !== undefined)
}

function illustrates(scenario: PaletteItem, lesson: PaletteItem | undefined): boolean {
  const { lessonFragment } = SCENARIO_LIBRARY.find(({ id }) => id === scenario.opens?.id) ?? {}
  const route = parseRoute(lessonFragment ?? '')
  return route.kind === 'lesson' && route.id === lesson?.opens?.id
}

const toStepItem = ({ lesson, step }: CourseSearchResult): PaletteItem => ({
  category: lesson.chapter === 'Outages' ? 'Outage' : 'Lesson',
  label: lesson.title,
  detail: (step !== null && lesson.steps[step - 1]?.title) || lesson.description,
  opens: { kind: 'lesson', id: lesson.id, step: step ?? 1 },
})
