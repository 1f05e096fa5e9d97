import { findHighlightTargets } from '../../content/narration/fact-highlights.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { TourStepDraft } from '../../services/tour/stops.ts'
import { getCaptionStore } from '../../ui/cluster/caption/use-caption.ts'

/** A new stop begins with the sentence that the page has in view: often little is left to write. */
export function initialStepContent(run: Run): TourStepDraft {
  const { record, text } = getCaptionStore(run).getState()
  if (record === null || text === null) return { text: '', targets: [] }
  return { text: `${text.headline} ${text.detail}`.trim(), targets: findHighlightTargets(record.fact) }
}
