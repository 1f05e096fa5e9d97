// Moves files between the page and the user's computer: downloading a scenario or any other content, reading a file,
// and receiving files that are dropped on the window.

import { t } from '#core/i18n/translate.ts'
import type { FileIntroduction } from '#core/scenario/file.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getScenarioForExport, waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { toScenarioFileName } from './names.ts'
import type { UnreadableStoredRecord } from './repository.ts'
import { serializeScenarioCompact } from './scenario-repository.ts'

/** How long a download's blob URL stays valid, which gives the browser time to start reading it. */
const DOWNLOAD_URL_LIFETIME_MS = 10_000

/** Downloads the run's scenario as a file. Works even if the simulation worker has crashed. */
export function downloadScenarioBackup(run: Run): void {
  const scenario = getScenarioForExport(run)
  downloadFile(toScenarioFileName(scenario.name), serializeScenarioCompact(scenario))
}

/** Downloads the run's whole scenario, set to open at the displayed position, once any pending seek has finished. */
export async function downloadCurrentScenario(run: Run, introduction: FileIntroduction): Promise<void> {
  await downloadScenario(await waitForScenarioToExport(run), introduction)
}

/** Downloads a scenario as a `.whitewater.json` file and confirms with a toast. */
export async function downloadScenario(scenario: Scenario, introduction?: FileIntroduction): Promise<void> {
  const { serializeScenario } = await import('#core/scenario/file.ts')
  const name = toScenarioFileName(scenario.name)
  downloadFile(name, serializeScenario(scenario, introduction))
  showToast(t('Saved as {name}', { name }))
}

/** Downloads stored records that failed validation as raw JSON, for manual recovery. */
export const downloadUnreadableRecords = (entries: readonly UnreadableStoredRecord[]): void =>
  downloadFile('unreadable-works.json', JSON.stringify(entries, null, 2))

/** Makes the browser download `content` as a file with the given name and MIME type. */
export function downloadFile(name: string, content: BlobPart, type = 'application/json'): void {
  const url = URL.createObjectURL(new Blob([content], { type }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(url), DOWNLOAD_URL_LIFETIME_MS)
}

/** Resolves to a file's content as a base64 data URL. Rejects if it cannot be read. */
export const readAsDataUrl = (blob: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(`${reader.result}`)
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(blob)
  })

/**
 * Calls `onDrop` with the files that are dropped on the window, and `onHover` as a dragged file enters or
 * leaves it. Returns a function that removes the listeners.
 */
export function listenForFileDrops(
  onDrop: (file: File, ...others: File[]) => void,
  onHover: (isHovering: boolean) => void,
): () => void {
  const holdsFile = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true
  const onDragOver = (event: DragEvent) => {
    if (!holdsFile(event)) return
    event.preventDefault()
    onHover(true)
  }
  const onDragLeave = (event: DragEvent) => {
    // A null `relatedTarget` means that the pointer left the window, not just an element.
    if (event.relatedTarget === null) onHover(false)
  }
  const onFileDrop = (event: DragEvent) => {
    if (!holdsFile(event)) return
    event.preventDefault()
    onHover(false)
    const [file, ...others] = event.dataTransfer?.files ?? []
    if (file !== undefined) onDrop(file, ...others)
  }
  addEventListener('dragover', onDragOver)
  addEventListener('dragleave', onDragLeave)
  addEventListener('drop', onFileDrop)
  return () => {
    removeEventListener('dragover', onDragOver)
    removeEventListener('dragleave', onDragLeave)
    removeEventListener('drop', onFileDrop)
  }
}
