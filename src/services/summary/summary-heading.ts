import { sanitizeDisplayName } from '#core/base/visible.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '../lesson-player/lesson-state.ts'
import { getIntroductionDraft } from '../sharing/share.ts'
import { isUnnamed } from '../sharing/shared-name.ts'
import { getSharedTitle } from '../sharing/shared-title.ts'
import { findSeenSummary } from './open-summary.ts'

/** Returns a summary's title and note: those of the run's links, or else the name of its lesson or its own. */
export function getSummaryHeading(run: Run): { readonly title: string; readonly note: string } {
  const { title, note } = getIntroductionDraft(run)
  const { scenario } = run.state.getState()
  const suggestedName = isUnnamed(scenario) ? findSeenSummary(run)?.suggestedName : undefined
  const name = getLessonStore(run).getState().lesson.title || suggestedName || undefined
  return { title: getSharedTitle(run, title, name), note: sanitizeDisplayName(note) }
}
