// The files that are meant for other people. They have no speaker notes unless the user asks for them. A file that
// lacks its notes says so in its name, so that nobody keeps it as their only copy.

import { t } from '#core/i18n/translate.ts'
import { serializeScenario } from '#core/scenario/file.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { downloadFile, downloadScenario } from '../persistence/files.ts'
import { formatScenarioTitle, toScenarioFileName } from '../persistence/names.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { getIntroductionDraft } from './share.ts'
import { getSharedName } from './shared-name.ts'

/** Whether any step of a lesson or scenario has speaker notes. */
export const hasStepNotes = ({ steps }: { readonly steps: readonly { readonly notes: string }[] }): boolean =>
  steps.some(({ notes }) => notes !== '')

/** Returns the title from which a file that lacks its speaker notes is named. */
export const titleWithoutNotes = (title: string): string => t('{title} without notes', { title })

/** Says that the file `name` was saved, and that it is not a full copy. */
export const describeSavedWithoutNotes = (name: string): string =>
  t('Saved as {name}, without the speaker notes', { name })

/** Downloads the run's scenario under its shared name, set to open at the displayed position. */
export async function downloadSharedScenario(run: Run, includesNotes = false): Promise<void> {
  const scenario = { ...(await waitForScenarioToExport(run)), name: getSharedName(run) }
  const introduction = getIntroductionDraft(run)
  if (includesNotes || !hasStepNotes(scenario)) return downloadScenario(scenario, introduction)
  const name = toScenarioFileName(titleWithoutNotes(formatScenarioTitle(scenario.name)))
  const steps = scenario.steps.map((step) => ({ ...step, notes: '' }))
  downloadFile(name, serializeScenario({ ...scenario, steps }, introduction))
  showToast(describeSavedWithoutNotes(name))
}
