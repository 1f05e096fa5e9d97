import { sanitizeDisplayName } from '#core/base/visible.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { formatScenarioTitle } from '../persistence/names.ts'
import { getSharedName } from './shared-name.ts'

/** Returns the title that a run's readers see: the one that was entered, or else its name. */
export const getSharedTitle = (run: Run, enteredTitle = '', name = getSharedName(run)): string =>
  sanitizeDisplayName(enteredTitle) || (name === '' ? t('A Raft cluster') : formatScenarioTitle(name))
