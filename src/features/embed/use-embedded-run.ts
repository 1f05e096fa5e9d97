import { useEffect, useState } from 'react'
import { millis } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { getScenarioLink, parseRoute } from '#services/routing/routes.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'
import { startTour, type TourPartWithScenarios } from '#services/tour/tour.ts'
import type { ComparisonOptions } from '#services/ui-state/ui-store.ts'
import type { EmbedOptions } from './options.ts'

interface EmbeddedRun {
  readonly run: Run
  readonly content: EmbedContent
}

/**
 * Creates a paused run for the content at a URL fragment. Returns `null` while loading and an error message
 * on failure.
 */
export function useEmbeddedRun(fragment: string, options: EmbedOptions): EmbeddedRun | string | null {
  const [result, setResult] = useState<EmbeddedRun | string | null>(null)
  useEffect(() => {
    let run: Run | null = null
    let isCanceled = false
    void loadEmbedContent(fragment, options)
      .catch(() => t('This content could not be loaded. Check your connection, then reload the page.'))
      .then((content) => {
        if (isCanceled) return
        if (typeof content === 'string') return setResult(content)
        run = createRun(content)
        setResult({ run, content })
      })
    return () => {
      isCanceled = true
      setResult(null)
      run?.close()
    }
  }, [fragment, options])
  return result
}

function createRun({ scenario, lesson }: EmbedContent): Run {
  const run = new Run(scenario)
  pausePlayback(run)
  run.player.start()
  run.start()
  if (lesson !== null) void startTour(run, lesson.parts, lesson.stepIndex)
  return run
}

/** The scenario, lesson or comparison shown in an embed iframe. */
export interface EmbedContent {
  readonly scenario: Scenario
  /** The lesson and its 0-based initial step, or `null` for a plain scenario. */
  readonly lesson: { readonly parts: readonly TourPartWithScenarios[]; readonly stepIndex: number } | null
  /** A second scenario to show side by side, if any. */
  readonly comparison: ComparisonOptions | null
}

const NO_SCENARIO = t('This embed has no scenario. Copy the embed code again from the Share dialog.')

/** Loads the content for a URL fragment. Resolves to a user-facing error message if the fragment is invalid. */
async function loadEmbedContent(fragment: string, { from }: EmbedOptions): Promise<EmbedContent | string> {
  const route = parseRoute(fragment)
  if (route.kind !== 'lesson' && getScenarioLink(route) === null) return NO_SCENARIO
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  if (content.kind !== 'scenario') {
    const { parts, stepNumber } = content
    const scenario = parts[0]?.scenes[0]
    return scenario === undefined
      ? NO_SCENARIO
      : { scenario, lesson: { parts, stepIndex: stepNumber - 1 }, comparison: null }
  }
  const { scenario, link } = content
  const other = link.comparison && (await loadLinkedScenario(link.comparison))
  const view = from === null ? scenario.view : { ...scenario.view, at: millis(from), skip: null }
  return {
    scenario: { ...scenario, view },
    lesson: null,
    comparison: other?.ok === true ? { scenario: other.scenario } : null,
  }
}
