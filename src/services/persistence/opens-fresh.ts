import { currentRoute, getHistoryEntryScenarioId } from '../routing/navigation.ts'

/** The localStorage key for the id and view of the scenario to resume on the next visit. */
export const IN_PROGRESS_STORAGE_KEY = 'whitewater.open'
/** The localStorage key under which earlier versions saved the open scenario. */
export const LEGACY_IN_PROGRESS_STORAGE_KEY = 'whitewater.current'

/**
 * Whether the app should start with the default scenario: the URL names no other page or scenario, and there
 * is nothing to resume.
 */
export function shouldOpenDefaultScenario(): boolean {
  const route = currentRoute()
  if (getHistoryEntryScenarioId() !== null || route.kind !== 'cluster' || route.link !== null) return false
  try {
    return [IN_PROGRESS_STORAGE_KEY, LEGACY_IN_PROGRESS_STORAGE_KEY].every(
      (key) => localStorage.getItem(key) === null,
    )
  } catch {
    // Storage is blocked.
    return true
  }
}
