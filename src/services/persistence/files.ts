import { serializeScenario } from '../../core/scenario/file.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { presentScenario, settledScenario } from '../../engine/client/run/current-view.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { say } from '../ui-state/page.ts'
import { fileName } from './names.ts'
import type { Unreadable } from './repository.ts'
import { compactFile } from './shelf.ts'

/** Saves at once, without waiting for anything: the page may have failed. */
export function rescue(run: Run): void {
  const scenario = presentScenario(run)
  download(fileName(scenario.name), compactFile(scenario))
}

/** Saves what is on the screen as a file. */
export async function saveToFile(run: Run): Promise<void> {
  saveAsFile(await settledScenario(run))
}

export function saveAsFile(scenario: Scenario): void {
  const name = fileName(scenario.name)
  download(name, serializeScenario(scenario))
  say(`Saved as ${name}`)
}

/** Saves what the page keeps and cannot read, just as it is. */
export const saveUnreadable = (entries: readonly Unreadable[]): void =>
  download('unreadable-works.json', JSON.stringify(entries, null, 2))

export function download(name: string, content: BlobPart, type = 'application/json'): void {
  const address = URL.createObjectURL(new Blob([content], { type }))
  const anchor = document.createElement('a')
  anchor.href = address
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(address), 10_000)
}
