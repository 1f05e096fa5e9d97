import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import { joinSentences } from '#core/i18n/join.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addTourStep, type TourStepDraft } from '#services/tour/step-editing.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { getCaptionStore } from '#ui/cluster/caption/use-caption.ts'
import { requestTourStepEditorFocus } from './pending-focus.ts'

/** Adds a tour step at the playhead and opens it in the editor. */
export function addAndEditTourStep(run: Run): void {
  addTourStep(run, initialStepContent(run))
  requestTourStepEditorFocus('text')
  openDialog('tourEditor')
}

/** Returns the default text and highlights for a new tour step, taken from the current event's caption. */
function initialStepContent(run: Run): TourStepDraft {
  const { record, text } = getCaptionStore(run).getState()
  if (record === null || text === null) return { text: '', targets: [] }
  return {
    text: joinSentences(text.headline, text.detail),
    targets: 'fact' in record ? findHighlightTargetsForFact(record.fact) : [],
  }
}
