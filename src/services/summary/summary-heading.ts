import { sanitizeDisplayName } from '#core/base/visible.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '../lesson-player/lesson-state.ts'
import { formatScenarioTitle } from '../persistence/names.ts'
import { getIntroductionDraft } from '../sharing/share.ts'
import { getSharedName, isUnnamed } from '../sharing/shared-name.ts'
import { findSeenSummary } from './open-summary.ts'

/** Returns a summary's title and note: those of the run's links, or else the name of its lesson or its own. */
export function getSummaryHeading(run: Run): { readonly title: string; readonly note: string } {
  const { title, note } = getIntroductionDraft(run)
  const { scenario } = run.state.getState()
  const name = (isUnnamed(scenario) && findSeenSummary(run)?.suggestedName) || getSharedName(run)
  const defaultTitle = getLessonStore(run).getState().lesson.title || (name && formatScenarioTitle(name))
  return {
    title: sanitizeDisplayName(title) || defaultTitle || t('A Raft cluster'),
    note: sanitizeDisplayName(note),
  }
}
