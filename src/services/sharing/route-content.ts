import type { Lesson } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import { loadLectureByIdOrLink } from '../lectures/lectures.ts'
import { getScenarioLink, type Route, type ScenarioLink } from '../routing/routes.ts'
import { countTourSteps, type TourPartWithScenarios } from '../tour/tour.ts'
import { loadLinkedScenario } from './library-links.ts'
import {
  describeScenarioLinkChanges,
  describeTourLinkChanges,
  UNKNOWN_ADDRESS_MESSAGE,
} from './link-notices.ts'

interface TourContent {
  /** The sections of the lesson or lecture, omitting those without tour steps. */
  readonly parts: readonly TourPartWithScenarios[]
  /** The step number in the URL (1-based). There may be no such step. */
  readonly stepNumber: number
  readonly stepCount: number
}

/** The lesson, lecture or scenario that a route names. */
export type RouteContent = {
  /** How the content may differ from what the link's author saw. Empty if nothing suggests that it does. */
  readonly notice: string
} & (
  | ({ readonly kind: 'lesson'; readonly lesson: Lesson } & TourContent)
  | ({ readonly kind: 'lecture'; readonly lecture: Lecture } & TourContent)
  | {
      readonly kind: 'scenario'
      readonly scenario: Scenario
      readonly link: ScenarioLink
      readonly options: LinkOptions
    }
)

/** Imports the lecture-parts module on demand, because it bundles every lesson and library scenario. */
const importLectureParts = () => import('../lectures/lecture-parts.ts')

/**
 * Loads the lesson, lecture or scenario for a route, without opening it. Resolves to an error message for the
 * user if the content is missing or damaged. Rejects if the lessons cannot be downloaded.
 */
export async function loadRouteContent(route: Route): Promise<RouteContent | string> {
  if (route.kind === 'unknown') return UNKNOWN_ADDRESS_MESSAGE
  if (route.kind === 'lesson') {
    const { loadLesson, lessonToTourPart, resolveLessonStep } = await import('../lessons/lesson-parts.ts')
    const lesson = await loadLesson(route.id)
    if (typeof lesson === 'string') return lesson
    const part = lessonToTourPart(lesson)
    const { stepNumber, notice } = resolveLessonStep(lesson, route)
    return {
      kind: 'lesson',
      lesson,
      parts: [part],
      stepNumber,
      stepCount: countTourSteps(part),
      notice: notice || describeTourLinkChanges([part], stepNumber),
    }
  }
  if (route.kind === 'talk') {
    const lecture = await loadLectureByIdOrLink(route.source)
    if (typeof lecture === 'string') return lecture
    const { resolveLectureParts, describeMissingLectureParts } = await importLectureParts()
    const parts = resolveLectureParts(lecture).filter((part) => countTourSteps(part) > 0)
    const stepCount = parts.reduce((sum, part) => sum + countTourSteps(part), 0)
    return {
      kind: 'lecture',
      lecture,
      parts,
      stepNumber: route.stepNumber,
      stepCount,
      notice: joinSentences(
        describeMissingLectureParts(lecture),
        describeTourLinkChanges(parts, route.stepNumber),
      ),
    }
  }
  const link = getScenarioLink(route)
  if (link === null) return t('This address is incomplete.')
  const decoded = await loadLinkedScenario(link.source)
  if (!decoded.ok) return decoded.sentence
  const { ok, scenario, stateHash, ...options } = decoded
  return {
    kind: 'scenario',
    scenario,
    link,
    options,
    notice: describeScenarioLinkChanges(link.source, scenario),
  }
}
