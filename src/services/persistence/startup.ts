import { currentRoute, getHistoryEntryScenarioId } from '../routing/navigation.ts'

/** The localStorage key for the id and view of the scenario to resume on the next visit. */
export const LAST_SCENARIO_STORAGE_KEY = 'whitewater.open'

/**
 * Whether the app should start with the default scenario: the URL names no other page or scenario, and there
 * is nothing to resume.
 */
export function shouldOpenDefaultScenario(): boolean {
  const route = currentRoute()
  if (getHistoryEntryScenarioId() !== null || route.kind !== 'cluster' || route.link !== null) return false
  try {
    return localStorage.getItem(LAST_SCENARIO_STORAGE_KEY) === null
  } catch {
    // Storage is blocked.
    return true
  }
}
