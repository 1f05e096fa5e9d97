import { currentRoute, getHistoryEntryScenarioId } from '../routing/navigation.ts'
import { declareStored } from '../storage/stored-value.ts'
import type { SavedScenario } from './scenario-repository.ts'

/**
 * The scenario to resume on the next visit, and its position when the page closed. That is kept here because only
 * synchronous writes finish during unload.
 */
export const lastScenario = declareStored({
  key: 'whitewater.open',
  parse: (json) => json as Pick<SavedScenario, 'id' | 'savedAt' | 'view'> | null,
})

/**
 * Whether the app should start with the default scenario: the URL names no other page or scenario, and there
 * is nothing to resume.
 */
export function shouldOpenDefaultScenario(): boolean {
  const route = currentRoute()
  const isHomePage = route.kind === 'cluster' && route.link === null
  // After a reload or Back, the history entry names the scenario that was open in this tab.
  return getHistoryEntryScenarioId() === null && isHomePage && lastScenario.getText() === null
}
