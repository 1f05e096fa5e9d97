import { currentRoute, getHistoryEntryScenarioId } from '../routing/navigation.ts'

/** Says that work is in progress, and where the viewer was in it. */
export const IN_PROGRESS_STORAGE_KEY = 'whitewater.open'
/** Where the work in progress was kept before there were journals. */
export const LEGACY_IN_PROGRESS_STORAGE_KEY = 'whitewater.current'

/** Whether the page opens with a fresh cluster: nothing was open here, the address names nothing else, and nothing was left. */
export function shouldOpenDefaultScenario(): boolean {
  const route = currentRoute()
  if (getHistoryEntryScenarioId() !== null || route.kind !== 'cluster' || route.link !== null) return false
  try {
    return [IN_PROGRESS_STORAGE_KEY, LEGACY_IN_PROGRESS_STORAGE_KEY].every(
      (key) => localStorage.getItem(key) === null,
    )
  } catch {
    // The browser lets nothing be kept.
    return true
  }
}
