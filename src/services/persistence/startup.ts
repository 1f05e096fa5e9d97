import { t } from '#core/i18n/translate.ts'
import { currentRoute, getHistoryEntryScenarioId } from '../routing/navigation.ts'
import type { SafeStorage } from '../storage/safe-storage.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { createRandomId } from './random.ts'
import { isSavedScenario, type ScenarioRepository } from './scenario-repository.ts'

/** The localStorage key for the id and view of the scenario to resume on the next visit. */
export const LAST_SCENARIO_STORAGE_KEY = 'whitewater.open'
/** The localStorage key under which earlier versions saved the open scenario. */
export const LEGACY_LAST_SCENARIO_STORAGE_KEY = 'whitewater.current'

/**
 * Whether the app should start with the default scenario: the URL names no other page or scenario, and there
 * is nothing to resume.
 */
export function shouldOpenDefaultScenario(): boolean {
  const route = currentRoute()
  if (getHistoryEntryScenarioId() !== null || route.kind !== 'cluster' || route.link !== null) return false
  try {
    return [LAST_SCENARIO_STORAGE_KEY, LEGACY_LAST_SCENARIO_STORAGE_KEY].every(
      (key) => localStorage.getItem(key) === null,
    )
  } catch {
    // Storage is blocked.
    return true
  }
}

const LEGACY_LIST_KEY = 'whitewater.shelf'

/**
 * Moves scenarios that earlier versions saved in localStorage into the repository. An old key is removed only
 * after all its entries are stored.
 */
export async function migrateLegacyScenarios(
  store: SafeStorage,
  repository: ScenarioRepository,
): Promise<void> {
  for (const key of [LEGACY_LIST_KEY, LEGACY_LAST_SCENARIO_STORAGE_KEY]) {
    const text = store.get(key)
    if (text === null) continue
    const entries = parseEntries(text).map((entry) => ({
      entry,
      record: convertLegacyEntry(entry, key === LEGACY_LIST_KEY),
    }))
    const results = await Promise.all(
      entries.map(async ({ entry, record }) =>
        isSavedScenario(record)
          ? (await repository.save(record, createRandomId())).problem === null
          : repository.storeUnreadable({ id: createRandomId(), entry }),
      ),
    )
    if (results.every(Boolean)) store.remove(key)
    if (!entries.every(({ record }) => isSavedScenario(record)))
      showToast(
        t(
          /* id: earlierWorkUnreadable */ 'The page cannot read some of your earlier work. You can still download it under Scenarios.',
        ),
        'bad',
      )
  }
}

function parseEntries(text: string): readonly unknown[] {
  try {
    const found: unknown = JSON.parse(text)
    return Array.isArray(found) ? found : [found]
  } catch {
    return [text]
  }
}

/** Converts an old localStorage entry to an unvalidated `SavedScenario`, or `null` if parsing fails. */
function convertLegacyEntry(entry: unknown, left: boolean): unknown {
  const { file, ...rest } = (entry ?? {}) as Record<string, unknown>
  try {
    const { script, view } = JSON.parse(String(file))
    return { ...rest, left, acts: script.length, view, journal: file }
  } catch {
    return null
  }
}
