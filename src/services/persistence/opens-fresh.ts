import { currentRoute, currentWorkId } from '../routing/navigation.ts'

/** Says that work is in progress, and where the viewer was in it. */
export const IN_PROGRESS = 'whitewater.open'
/** Where the work in progress was kept before there were journals. */
export const OLD_CURRENT = 'whitewater.current'

/** Whether the page opens with a fresh cluster: nothing was open here, the address names nothing else, and nothing was left. */
export function opensFresh(): boolean {
  const route = currentRoute()
  if (currentWorkId() !== null || route.kind !== 'cluster' || route.link !== null) return false
  try {
    return [IN_PROGRESS, OLD_CURRENT].every((key) => localStorage.getItem(key) === null)
  } catch {
    // The browser lets nothing be kept.
    return true
  }
}
