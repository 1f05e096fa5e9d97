import { BLANK_STEP, type Lesson } from '#content/lessons/lesson.ts'
import { hasLink } from '#content/lessons/lesson-address.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { SlidePosition } from '#services/lesson-player/freeze-slide.ts'
import { lessonUrlFragment, parseRoute } from '#services/routing/routes.ts'
import { findHostedPage, type HostedPage } from '#services/sharing/hosted-pages.ts'
import { getQrCodeTargetForRun } from '#services/sharing/qr-target.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'
import { getRecapText } from '#ui/lesson/slide/slide-text.ts'

/**
 * A lesson to be printed or saved as PowerPoint. Each step becomes one slide, or two if it asks a question. A scenario
 * that has steps is first converted to a lesson.
 */
export interface Deck {
  readonly lesson: Lesson
  /** The URL fragment that opens the lesson in any browser, or `null` if it has none. */
  readonly fragment: string | null
  /** The web page as which the lesson has been published, if any. The slides then link to that page. */
  readonly hostedPage?: HostedPage | null
  /** How the lesson may differ from what the link's author saw, or an empty string. */
  readonly notice: string
}

/** One slide of a deck, other than its title slide. */
export type DeckSlide = SlidePosition

/**
 * Loads the deck for the lesson or scenario that a URL fragment names. The simulator's bare address names no scenario,
 * and means the one that is open in `mainRun`. Resolves to an error message if there is nothing to make slides of, and
 * rejects if a download fails.
 */
export async function loadDeck(fragment: string, mainRun: Run): Promise<Deck | string> {
  const route = parseRoute(fragment)
  if (route.kind === 'cluster' && route.link === null) {
    // After a reload, the scenario may still be loading.
    await new Promise((resolve) => mainRun.withSettledFrame(resolve))
    const { scenario } = mainRun.state.getState()
    const { to: scenarioFragment } = await getQrCodeTargetForRun(mainRun)
    return fromScenario(scenario, scenarioFragment)
  }
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  if (content.kind === 'scenario') return fromScenario(content.scenario, fragment, content.notice)
  const { lesson, notice } = content
  const lessonFragment = hasLink(lesson) ? lessonUrlFragment(lesson.id) : null
  return { lesson, notice, fragment: lessonFragment, hostedPage: findHostedPage(lesson) }
}

function fromScenario(scenario: Scenario, fragment: string | null, notice = ''): Deck | string {
  if (scenario.steps.length === 0)
    return t('This scenario has no steps to print. Make a lesson from it first.')
  const lesson = toLesson(scenario)
  return { lesson: { ...lesson, title: lesson.title || t('Untitled lesson') }, fragment, notice }
}

/** Appends the lesson's closing recap as a text-only step, if presenting the lesson would show a recap. */
export function withRecapStep(lesson: Lesson): Lesson {
  const text = getRecapText(lesson)
  if (text === '') return lesson
  const section = lesson.steps.at(-1)?.section ?? ''
  return { ...lesson, steps: [...lesson.steps, { ...BLANK_STEP, title: t('Recap'), section, text }] }
}

/** Lists a lesson's slides in order. */
export const listDeckSlides = ({ steps }: Lesson): DeckSlide[] =>
  steps.flatMap(({ question }, index): DeckSlide[] =>
    question === null
      ? [{ index, kind: 'plain' }]
      : [
          { index, kind: 'question' },
          { index, kind: 'answer' },
        ],
  )
