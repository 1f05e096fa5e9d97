import { findHighlightTargets } from '../../content/narration/fact-highlights.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { TourStepDraft } from '../../services/tour/stops.ts'
import { getCaptionStore } from '../../ui/cluster/caption/use-caption.ts'

/** Prefills a new step's text and targets from the current caption. */
export function initialStepContent(run: Run): TourStepDraft {
  const { record, text } = getCaptionStore(run).getState()
  if (record === null || text === null) return { text: '', targets: [] }
  return { text: `${text.headline} ${text.detail}`.trim(), targets: findHighlightTargets(record.fact) }
}
