import { serializeScenario } from '../../core/scenario/file.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { getCurrentScenario, getScenarioAfterSeek } from '../../engine/client/run/current-view.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { showToast } from '../ui-state/page.ts'
import { toScenarioFileName } from './names.ts'
import type { UnreadableRecord } from './repository.ts'
import { serializeScenarioCompact } from './shelf.ts'

/** Downloads the run's scenario without waiting for the worker, so that it also works after a crash. */
export function downloadRecoveryFile(run: Run): void {
  const scenario = getCurrentScenario(run)
  downloadFile(toScenarioFileName(scenario.name), serializeScenarioCompact(scenario))
}

/** Downloads the run's scenario, set to open at the displayed position, once any pending seek has finished. */
export async function downloadCurrentScenario(run: Run): Promise<void> {
  downloadScenario(await getScenarioAfterSeek(run))
}

/** Downloads a scenario as a `.whitewater.json` file and confirms with a toast. */
export function downloadScenario(scenario: Scenario): void {
  const name = toScenarioFileName(scenario.name)
  downloadFile(name, serializeScenario(scenario))
  showToast(`Saved as ${name}`)
}

/** Downloads stored records that failed validation as raw JSON, for manual recovery. */
export const downloadUnreadableRecords = (entries: readonly UnreadableRecord[]): void =>
  downloadFile('unreadable-works.json', JSON.stringify(entries, null, 2))

/** Makes the browser download `content` as a file with the given name and MIME type. */
export function downloadFile(name: string, content: BlobPart, type = 'application/json'): void {
  const url = URL.createObjectURL(new Blob([content], { type }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(url), 10_000)
}
