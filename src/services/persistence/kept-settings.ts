import { describeSettingsChange } from '#content/narration/settings.ts'
import { t } from '#core/i18n/translate.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { addToToast } from '../ui-state/ui-store.ts'

/**
 * Lists in a toast those of a new cluster's settings that differ from the first screen's, if any do. It is loaded on
 * demand, because the names of the settings are not part of the main script.
 */
export function showKeptSettings(settings: Settings): void {
  const kept = Object.entries(settings).filter(
    ([key, value]) => value !== FRESH_SCENARIO.settings[key as keyof Settings],
  )
  if (kept.length === 0) return
  addToToast(
    t('Settings kept: {settings}.', {
      settings: describeSettingsChange(Object.fromEntries(kept)),
    }),
  )
}
