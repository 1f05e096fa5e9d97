import type { Run } from '#engine/client/run/run.ts'
import { getOpenScenarioId } from '../persistence/open-scenario.ts'
import { getHistoryEntryScenarioId, updateEntry } from '../routing/navigation.ts'
import { readEntry } from '../storage/history-entry.ts'
import { findSeenSummary, getSeenSummaryStore, type SeenSummary } from './open-summary.ts'
import { rememberSummary } from './summary-end.ts'

/** What a history entry holds while the user is away from the summary of the scenario `id`. */
type WayBack = Omit<SeenSummary, 'scenario'> & { readonly id: string }

/** Keeps the way back to the summary in the browser's history entry, and takes up the one from before a reload. */
export function keepWayBackToSummary(run: Run): void {
  const store = getSeenSummaryStore(run)
  const saved: WayBack | null | undefined = readEntry().state?.summary
  if (saved?.id === getOpenScenarioId(run)) {
    rememberSummary(run, saved.end)
    store.setState({ origin: saved.origin, suggestedName: saved.suggestedName })
  }
  let written = findSeenSummary(run)?.origin ?? null
  const write = () => {
    const { end, suggestedName, origin = null } = findSeenSummary(run) ?? {}
    const id = getOpenScenarioId(run)
    if (origin === written || id !== getHistoryEntryScenarioId()) return
    written = origin
    updateEntry({ summary: origin && { id, end, suggestedName, origin } })
  }
  store.subscribe(write)
  run.state.subscribe(write)
}
