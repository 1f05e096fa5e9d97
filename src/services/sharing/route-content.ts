import type { Lesson } from '../../content/lessons/lesson.ts'
import type { Lecture } from '../../core/scenario/lecture.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { findLecture } from '../lectures/find-lecture.ts'
import {
  lessonAddress,
  type Route,
  type ScenarioLink,
  scenarioLinkOf,
  talkAddress,
} from '../routing/routes.ts'
import type { ActWithScenes } from '../tour/tour.ts'
import { loadScenario } from './library-address.ts'

interface TourContent {
  /** The parts that have at least one stop. */
  readonly acts: readonly ActWithScenes[]
  /** The stop that the route names, counted from 1. It may exceed `stopCount`. */
  readonly stop: number
  readonly stopCount: number
  /** The fragment of the first stop. */
  readonly start: string
}

/** The lesson, lecture or scenario that a route names. */
export type RouteContent =
  | ({ readonly kind: 'lesson'; readonly lesson: Lesson } & TourContent)
  | ({ readonly kind: 'lecture'; readonly lecture: Lecture } & TourContent)
  | { readonly kind: 'scenario'; readonly scenario: Scenario; readonly link: ScenarioLink }

/** Loaded on demand, because it includes every lesson and library scenario. */
const loadProgramme = () => import('../lectures/programme.ts')

/**
 * Loads what a route names without opening it. Resolves to an error message for the user if it names nothing, or
 * something unknown or damaged. Rejects if the lessons cannot be downloaded.
 */
export async function loadRouteContent(route: Route): Promise<RouteContent | string> {
  if (route.kind === 'lesson') {
    const { findLesson, lessonAct, stopsIn } = await loadProgramme()
    const lesson = findLesson(route.id)
    if (lesson === undefined) return 'There is no lesson at this address.'
    const act = lessonAct(lesson)
    const start = lessonAddress(route.id)
    return { kind: 'lesson', lesson, acts: [act], stop: route.stop, stopCount: stopsIn(act), start }
  }
  if (route.kind === 'talk') {
    const lecture = await findLecture(route.of)
    if (typeof lecture === 'string') return lecture
    const { programmeOf, stopsIn } = await loadProgramme()
    const acts = programmeOf(lecture).filter((act) => stopsIn(act) > 0)
    const stopCount = acts.reduce((sum, act) => sum + stopsIn(act), 0)
    return { kind: 'lecture', lecture, acts, stop: route.stop, stopCount, start: talkAddress(route.of) }
  }
  const link = scenarioLinkOf(route)
  if (link === null) return 'The address is not complete.'
  const decoded = await loadScenario(link.source)
  return decoded.ok ? { kind: 'scenario', scenario: decoded.scenario, link } : decoded.sentence
}
