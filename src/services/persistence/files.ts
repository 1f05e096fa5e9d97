import { serializeScenario } from '../../core/scenario/file.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { getCurrentScenario, getScenarioAfterSeek } from '../../engine/client/run/current-view.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { showToast } from '../ui-state/page.ts'
import { toScenarioFileName } from './names.ts'
import type { UnreadableRecord } from './repository.ts'
import { serializeScenarioCompact } from './shelf.ts'

/** Saves at once, without waiting for anything: the page may have failed. */
export function downloadRecoveryFile(run: Run): void {
  const scenario = getCurrentScenario(run)
  downloadFile(toScenarioFileName(scenario.name), serializeScenarioCompact(scenario))
}

/** Saves what is on the screen as a file. */
export async function downloadCurrentScenario(run: Run): Promise<void> {
  downloadScenario(await getScenarioAfterSeek(run))
}

export function downloadScenario(scenario: Scenario): void {
  const name = toScenarioFileName(scenario.name)
  downloadFile(name, serializeScenario(scenario))
  showToast(`Saved as ${name}`)
}

/** Saves what the page keeps and cannot read, just as it is. */
export const downloadUnreadableRecords = (entries: readonly UnreadableRecord[]): void =>
  downloadFile('unreadable-works.json', JSON.stringify(entries, null, 2))

export function downloadFile(name: string, content: BlobPart, type = 'application/json'): void {
  const url = URL.createObjectURL(new Blob([content], { type }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(url), 10_000)
}
