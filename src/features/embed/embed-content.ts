import { listScenes } from '#content/lessons/lesson.ts'
import { millis } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO, moveView, type Scenario } from '#core/scenario/scenario.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import type { LessonPosition } from '#services/lesson-player/lesson-state.ts'
import { getScenarioLink, parseRoute } from '#services/routing/routes.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import { describeMissingComparison } from '#services/sharing/link-notices.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'
import type { ComparisonOptions } from '#services/ui-state/ui-store.ts'
import type { EmbedOptions } from './options.ts'

/** The scenario, lesson or comparison shown in an embed iframe. */
export interface EmbedContent {
  readonly scenario: Scenario
  /** The lesson and the step at which it opens, or `null` for a plain scenario. */
  readonly lesson: LessonPosition | null
  /** A second scenario to show side by side, if any. */
  readonly comparison: ComparisonOptions | null
  /** The link's title, note, speed and opening, as the embed's options leave them. */
  readonly linkOptions: LinkOptions
  /** How the content may differ from what the link's author saw, or an empty string. */
  readonly notice: string
}

const NO_SCENARIO = t('This embed has no scenario. Copy the embed code again from the Share dialog.')

/**
 * Loads the content for a URL fragment. Resolves to a user-facing error message if the fragment is invalid. Rejects if
 * the lessons cannot be downloaded.
 */
export async function loadEmbedContent(
  fragment: string,
  { from, to, opensSummary }: EmbedOptions,
): Promise<EmbedContent | string> {
  const route = parseRoute(fragment)
  // An unknown route is let through, so that `loadRouteContent` can say what is wrong with it.
  const canEmbed = route.kind === 'lesson' || route.kind === 'unknown' || getScenarioLink(route) !== null
  if (!canEmbed) return NO_SCENARIO
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  if (content.kind !== 'scenario') {
    const { lesson, stepNumber, notice } = content
    // The run starts with the lesson's first scenario. A lesson without any still needs a run.
    const scenario = listScenes(lesson)[0] ?? DEFAULT_SCENARIO
    return { scenario, lesson: { lesson, index: stepNumber - 1 }, comparison: null, linkOptions: {}, notice }
  }
  const { scenario, link, options, notice } = content
  const compared = link.comparison && (await loadLinkedScenario(link.comparison))
  // The link's opening applies unless `from` sets the start. A comparison controls its own playback.
  const keepsOpening = from === null && !compared
  const hasSummary = !compared && (opensSummary ?? (keepsOpening && options.opensSummary === true))
  // The option `from`, in simulated milliseconds, overrides the position at which the link opens. A summary tells the
  // run up to that position, so it opens at `to`.
  const openingMs = hasSummary ? (to ?? from) : from
  const view = openingMs === null ? scenario.view : moveView(scenario.view, afterEventsAt(millis(openingMs)))
  const leadIn = keepsOpening && !hasSummary ? options.leadIn : undefined
  return {
    scenario: { ...scenario, view },
    lesson: null,
    comparison: compared?.ok === true ? { scenario: compared.scenario, isShared: true } : null,
    linkOptions: { ...options, leadIn: leadIn ?? millis(0), opensSummary: hasSummary },
    notice: joinSentences(notice, compared?.ok === false ? describeMissingComparison(compared.sentence) : ''),
  }
}
