// What one browser tab remembers across Back, Forward and a reload: its scenarios
// and its playback speed. A browser history entry holds only the ID of a scenario, and sessionStorage holds
// the scenario itself under that ID.

import type { Run } from '#engine/client/run/run.ts'
import { AUTO_RATES, CONSTANT_RATES } from '#engine/client/run/state.ts'
import {
  cancelNavigation,
  currentRoute,
  currentUrlFragment,
  getHistoryEntryScenarioId,
  writeBrowserHistoryEntry,
} from '../routing/navigation.ts'
import { getScenarioLink } from '../routing/routes.ts'
import { declareStored } from '../storage/stored-value.ts'
import { isSavedScenario, type SavedScenario } from './scenario-repository.ts'

/** A scenario and its playback state, kept in sessionStorage so that Back or a reload can restore them. */
export interface SessionStorageScenario extends SavedScenario {
  readonly edited: boolean
  readonly playing: boolean
  /** The run's `replayMismatchWarning`. The field's name is part of the stored format. */
  readonly strayed: string | null
  /** Whether the repository has had all of its edits. */
  readonly isStored?: boolean
}

/** The scenarios of this tab's history, by ID. */
const tabScenarios = declareStored({
  key: 'whitewater.',
  isPerTab: true,
  parse: (json) => (isSavedScenario(json) ? (json as SessionStorageScenario) : null),
})

/** The IDs of the scenarios that have had a browser history entry since the page loaded. */
const idsInHistory = new Set<string>()

/**
 * Makes the current browser history entry refer to a scenario.
 * @param fragment The URL fragment that opens the scenario, if there is one.
 */
export function replaceScenarioHistoryEntry(id: string, fragment: string | null): void {
  idsInHistory.add(id)
  writeBrowserHistoryEntry('replace', id, fragment ?? currentNonScenarioUrlFragment())
}

/**
 * Adds a browser history entry for a scenario, so that Back returns to the previous scenario.
 * @param fragment The URL fragment that opens the scenario, if there is one.
 */
export function pushScenarioHistoryEntry(id: string, fragment: string | null): void {
  idsInHistory.add(id)
  const currentId = getHistoryEntryScenarioId()
  if (currentId === id) return
  cancelNavigation()
  // If the current entry has no scenario for Back to restore, reuse it instead of adding one.
  if (currentId === null || tabScenarios.getText(currentId) === null)
    replaceScenarioHistoryEntry(id, fragment)
  else writeBrowserHistoryEntry('push', id, fragment ?? currentNonScenarioUrlFragment())
}

/** Returns the current URL fragment, or an empty string if the fragment is a link to a scenario. */
export const currentNonScenarioUrlFragment = (): string =>
  getScenarioLink(currentRoute()) === null ? currentUrlFragment() : ''

/** Saves a scenario to sessionStorage for Back and reload, unless it has no browser history entry. */
export function saveScenarioToSessionStorage(scenario: SessionStorageScenario): void {
  if (idsInHistory.has(scenario.id)) tabScenarios.set(scenario, scenario.id)
}

/** Reads a scenario from sessionStorage. Returns `null` if it is missing or invalid. */
export const loadScenarioFromSessionStorage = (id: string): SessionStorageScenario | null =>
  tabScenarios.get(id)

/** Removes a scenario from sessionStorage, so that Back cannot restore it. */
export const removeScenarioFromSessionStorage = (id: string): void => tabScenarios.remove(id)

/** Restores the playback speed that was last chosen in this tab, and remembers later choices. */
export function keepSpeedInTab({ state }: Run): void {
  for (const [name, rates] of [
    ['autoRate', AUTO_RATES],
    ['constantRate', CONSTANT_RATES],
  ] as const) {
    const stored = declareStored({ key: `whitewater.${name}`, isPerTab: true })
    const rate = rates.find((other) => `${other}` === stored.get())
    state.setState({ [name]: rate ?? (name === 'autoRate' ? 1 : null) })
    state.subscribe((current, before) => {
      if (current[name] !== before[name]) stored.set(`${current[name]}`)
    })
  }
}
