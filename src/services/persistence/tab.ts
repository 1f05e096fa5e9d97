import {
  cancelNavigation,
  currentFragment,
  currentRoute,
  currentWorkId,
  writeHistoryEntry,
} from '../routing/navigation.ts'
import { scenarioLinkOf } from '../routing/routes.ts'
import { lastingStore } from '../storage/safe-storage.ts'
import { isWork, type Work } from './shelf.ts'

/** What was open at a place in this tab's history: its own work, or a scenario nobody has changed. */
export interface Visited extends Work {
  readonly edited: boolean
  readonly playing: boolean
  readonly strayed: string | null
}

/** Outlives a reload of the page, but not the tab. */
export const tab = lastingStore(() => sessionStorage)
const PREFIX = 'whitewater.'
const PRESENTING = `${PREFIX}presenting`
/** What is tried beside the scenario that is open. */
export const BESIDE = `${PREFIX}beside`

/** What was open at a place since the page was loaded. */
const placed = new Set<string>()

/** Makes the present place that of a scenario. `fragment` is its link, if that still tells what is shown. */
export function takePlace(id: string, fragment: string | null): void {
  placed.add(id)
  writeHistoryEntry('replace', id, fragment ?? pageFragment())
}

/** Goes on to a new place, for another scenario: Back leads to the present one. */
export function newPlace(id: string, fragment: string | null): void {
  placed.add(id)
  const here = currentWorkId()
  if (here === id) return
  cancelNavigation()
  // Nothing is known of the present place: Back would lead nowhere.
  if (here === null || tab.get(PREFIX + here) === null) takePlace(id, fragment)
  else writeHistoryEntry('push', id, fragment ?? pageFragment())
}

/** Returns the current fragment if it names a page, or an empty string if it is a scenario link. */
export const pageFragment = (): string => (scenarioLinkOf(currentRoute()) === null ? currentFragment() : '')

/** Remembers what was open, if Back or a reload may lead there. */
export function remember(visited: Visited): void {
  if (placed.has(visited.id)) tab.set(PREFIX + visited.id, JSON.stringify(visited))
}

export function recall(id: string): Visited | null {
  try {
    const found: unknown = JSON.parse(tab.get(PREFIX + id) ?? 'null')
    return isWork(found) ? (found as Visited) : null
  } catch {
    return null
  }
}

export const forget = (id: string): void => tab.remove(PREFIX + id)

/** Present mode outlives a reload: many clickers have a key for one. */
export function rememberPresenting(presenting: boolean): void {
  if (presenting) tab.set(PRESENTING, 'yes')
  else tab.remove(PRESENTING)
}

export const wasPresenting = (): boolean => currentWorkId() !== null && tab.get(PRESENTING) !== null
