import { currentRoute, getHistoryEntryScenarioId } from '../routing/navigation.ts'

/** The localStorage key for the id and view of the scenario to resume on the next visit. */
export const LAST_SCENARIO_STORAGE_KEY = 'whitewater.open'

/**
 * Whether the app should start with the default scenario: the URL names no other page or scenario, and there
 * is nothing to resume.
 */
export function shouldOpenDefaultScenario(): boolean {
  const route = currentRoute()
  const isHomePage = route.kind === 'cluster' && route.link === null
  // After a reload or Back, the history entry names the scenario that was open in this tab.
  if (getHistoryEntryScenarioId() !== null || !isHomePage) return false
  try {
    return localStorage.getItem(LAST_SCENARIO_STORAGE_KEY) === null
  } catch {
    // Storage is blocked, so there is nothing to resume.
    return true
  }
}
