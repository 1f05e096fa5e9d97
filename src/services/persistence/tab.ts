import {
  cancelNavigation,
  currentFragment,
  currentRoute,
  getHistoryEntryScenarioId,
  writeHistoryEntry,
} from '../routing/navigation.ts'
import { getScenarioLink } from '../routing/routes.ts'
import { createSafeStorage } from '../storage/safe-storage.ts'
import { isSavedScenario, type SavedScenario } from './shelf.ts'

/** What was open at a place in this tab's history: its own work, or a scenario nobody has changed. */
export interface TabScenario extends SavedScenario {
  readonly edited: boolean
  readonly playing: boolean
  readonly strayed: string | null
}

/** Outlives a reload of the page, but not the tab. */
export const safeSessionStorage = createSafeStorage(() => sessionStorage)
const PREFIX = 'whitewater.'
const PRESENTING_KEY = `${PREFIX}presenting`
/** What is tried beside the scenario that is open. */
export const COMPARISON_STORAGE_KEY = `${PREFIX}beside`

/** What was open at a place since the page was loaded. */
const idsInHistory = new Set<string>()

/** Makes the present place that of a scenario. `fragment` is its link, if that still tells what is shown. */
export function replaceScenarioHistoryEntry(id: string, fragment: string | null): void {
  idsInHistory.add(id)
  writeHistoryEntry('replace', id, fragment ?? currentPageFragment())
}

/** Goes on to a new place, for another scenario: Back leads to the present one. */
export function pushScenarioHistoryEntry(id: string, fragment: string | null): void {
  idsInHistory.add(id)
  const currentId = getHistoryEntryScenarioId()
  if (currentId === id) return
  cancelNavigation()
  // Nothing is known of the present place: Back would lead nowhere.
  if (currentId === null || safeSessionStorage.get(PREFIX + currentId) === null)
    replaceScenarioHistoryEntry(id, fragment)
  else writeHistoryEntry('push', id, fragment ?? currentPageFragment())
}

/** Returns the current fragment if it names a page, or an empty string if it is a scenario link. */
export const currentPageFragment = (): string =>
  getScenarioLink(currentRoute()) === null ? currentFragment() : ''

/** Remembers what was open, if Back or a reload may lead there. */
export function saveTabScenario(scenario: TabScenario): void {
  if (idsInHistory.has(scenario.id)) safeSessionStorage.set(PREFIX + scenario.id, JSON.stringify(scenario))
}

export function loadTabScenario(id: string): TabScenario | null {
  try {
    const found: unknown = JSON.parse(safeSessionStorage.get(PREFIX + id) ?? 'null')
    return isSavedScenario(found) ? (found as TabScenario) : null
  } catch {
    return null
  }
}

export const removeTabScenario = (id: string): void => safeSessionStorage.remove(PREFIX + id)

/** Present mode outlives a reload: many clickers have a key for one. */
export function savePresentingFlag(presenting: boolean): void {
  if (presenting) safeSessionStorage.set(PRESENTING_KEY, 'yes')
  else safeSessionStorage.remove(PRESENTING_KEY)
}

export const wasPresenting = (): boolean =>
  getHistoryEntryScenarioId() !== null && safeSessionStorage.get(PRESENTING_KEY) !== null
