import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import { getScenarioLink, type Route, type ScenarioLink } from '../routing/routes.ts'
import { loadLinkedScenario } from './library-links.ts'
import { describeLessonLinkChanges, describeScenarioLinkChanges } from './link-notices.ts'
import { UNKNOWN_ADDRESS_MESSAGE } from './unknown-address.ts'

/** The lesson or scenario that a route names. */
export type RouteContent = (LinkedLesson | LinkedScenario) & {
  /** How the content may differ from what the link's author saw. Empty if nothing suggests that it does. */
  readonly notice: string
}

interface LinkedLesson {
  readonly kind: 'lesson'
  readonly lesson: Lesson
  /** The 1-based step that the URL names. The lesson may have no such step. */
  readonly stepNumber: number
}

interface LinkedScenario {
  readonly kind: 'scenario'
  readonly scenario: Scenario
  readonly link: ScenarioLink
  /** What the sender added to the link, such as a title, a note and a playback speed. */
  readonly options: LinkOptions
}

/**
 * Loads the lesson or scenario for a route, without opening it. Resolves to an error message for the
 * user if the content is missing or damaged. Rejects if the lessons cannot be downloaded.
 */
export async function loadRouteContent(route: Route): Promise<RouteContent | string> {
  if (route.kind === 'unknown') return UNKNOWN_ADDRESS_MESSAGE
  if (route.kind === 'lesson') {
    const { loadLinkedLesson, resolveLessonStep } = await import('../lessons/load-lesson.ts')
    const lesson = await loadLinkedLesson(route)
    if (typeof lesson === 'string') return lesson
    const { stepNumber, notice } = resolveLessonStep(lesson, route)
    return {
      kind: 'lesson',
      lesson,
      stepNumber,
      notice: notice || describeLessonLinkChanges(lesson, stepNumber),
    }
  }
  const link = getScenarioLink(route)
  if (link === null) return t('This address is incomplete.')
  const decoded = await loadLinkedScenario(link.source)
  if (!decoded.ok) return decoded.sentence
  // `ok` and `stateHash` are named only to keep them out of `options`.
  const { ok, scenario, stateHash, ...options } = decoded
  return {
    kind: 'scenario',
    scenario,
    link,
    options,
    notice: describeScenarioLinkChanges(link.source, scenario),
  }
}
