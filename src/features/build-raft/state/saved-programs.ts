// Programs are saved in localStorage at every change, each under an ID of its own. The user's work, the examples, each
// link and each assignment have different IDs, so that opening one never replaces another.

import { t } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { STORAGE_WARNINGS } from '#services/persistence/save-warning.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'
import { setHasVolatileWork } from '#services/ui-state/language-switch.ts'
import { showToast } from '#services/ui-state/ui-store.ts'

const keyOf = (id: string, part: string) => `whitewater.program.${part}.${id}`

/** Returns the source that is saved under an ID, or `null`. */
export const loadProgram = (id: string): string | null => safeLocalStorage.get(keyOf(id, 'source'))

const unsaved = new Set<string>()
const confirmLeaving = (event: Event) => {
  if (unsaved.size > 0) event.preventDefault()
}

/** If the browser can keep a value only in memory, warns once and offers `getSource()`. Closing then needs confirmation. */
function store(key: string, value: string, getSource: () => string): boolean {
  if (safeLocalStorage.set(key, value)) unsaved.delete(key)
  else if (!unsaved.has(key)) {
    unsaved.add(key)
    addEventListener('beforeunload', confirmLeaving)
    const run = () => downloadProgram(getSource())
    showToast(STORAGE_WARNINGS.forbidden, 'bad', { label: t('Save to file'), run })
  }
  setHasVolatileWork('program', unsaved.size > 0)
  return !unsaved.has(key)
}

/** Saves a program. Returns false, and warns the user, if the browser can keep it only in memory. */
export const saveProgram = (id: string, source: string): boolean =>
  store(keyOf(id, 'source'), source, () => loadProgram(id) ?? source)

/** Calls a listener when another tab changes a program. Returns a function that stops. */
export function onProgramSavedElsewhere(id: string, listener: (source: string) => void): () => void {
  const onStorage = ({ key, newValue }: StorageEvent) => {
    if (key === keyOf(id, 'source') && newValue !== null && !unsaved.has(key)) listener(newValue)
  }
  addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}

/** Downloads a program as `raft.js`, which `whitewater build-raft` can check. */
export const downloadProgram = (source: string): void => downloadFile('raft.js', source, 'text/javascript')

/** Returns the stage that was last open, or the last that the program has passed. 0 means none. */
export const loadProgramStage = (id: string, which: 'stage' | 'passed'): number =>
  Math.floor(Number(safeLocalStorage.get(keyOf(id, which)))) || 0

/** See `loadProgramStage`. */
export function saveProgramStage(id: string, which: 'stage' | 'passed', stage: number): void {
  safeLocalStorage.set(keyOf(id, which), `${stage}`)
}

const MAX_EARLIER_VERSIONS = 10

/** A version of a program that was replaced as a whole. */
export interface EarlierProgram {
  readonly source: string
  /** In ms since the epoch. */
  readonly savedAt: number
}

/** Lists the earlier versions of a program, newest first. */
export function listEarlierPrograms(id: string): EarlierProgram[] {
  try {
    const versions: unknown = JSON.parse(safeLocalStorage.get(keyOf(id, 'earlier')) ?? '[]')
    return Array.isArray(versions)
      ? versions.filter((each) => typeof each?.source === 'string' && each.savedAt > 0)
      : []
  } catch {
    return []
  }
}

/** Like `saveProgram`, but also stores what was saved before, as an earlier version. */
export function replaceProgram(id: string, source: string): boolean {
  const old = loadProgram(id)
  const isSaved = saveProgram(id, source)
  if (old === null || old === source) return isSaved
  const others = listEarlierPrograms(id).filter((version) => ![old, source].includes(version.source))
  const versions = [{ source: old, savedAt: Date.now() }, ...others].slice(0, MAX_EARLIER_VERSIONS)
  return store(keyOf(id, 'earlier'), JSON.stringify(versions), () => old) && isSaved
}
