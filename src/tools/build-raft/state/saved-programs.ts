// Saves the Raft programs that a learner writes, along with their earlier versions and the learner's progress through
// the exercise's stages.

import { t } from '#core/i18n/translate.ts'
import { markInFile } from '#services/persistence/filed-work.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { STORAGE_WARNINGS } from '#services/persistence/save-warning.ts'
import type { StoredValue } from '#services/storage/stored-value.ts'
import { setHasVolatileWork } from '#services/ui-state/language-switch.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import {
  type EarlierProgram,
  earlierPrograms,
  openStages,
  passedStages,
  programSources,
} from './stored-values.ts'

/** Everything that is stored under a program's ID. */
export const PROGRAM_VALUES = [programSources, earlierPrograms, openStages, passedStages] as const

/** Returns the source that is saved under an ID, or `null`. */
export const loadProgram = (id: string): string | null => programSources.get(id)

/** The keys whose latest values the browser refused to store, and which exist only in memory. */
const unsavedKeys = new Set<string>()
const confirmLeaving = (event: Event) => {
  if (unsavedKeys.size > 0) event.preventDefault()
}

/**
 * Writes a value to localStorage, and returns whether that worked. If it did not, the user is warned once and offered
 * a download of `getSource()`, and closing the page then needs confirmation.
 */
function store<T>(stored: StoredValue<T>, value: T, id: string, getSource: () => string): boolean {
  const key = stored.key + id
  if (stored.set(value, id)) unsavedKeys.delete(key)
  else if (!unsavedKeys.has(key)) {
    unsavedKeys.add(key)
    addEventListener('beforeunload', confirmLeaving)
    const run = () => downloadProgram(getSource())
    showToast(STORAGE_WARNINGS.forbidden, 'bad', { label: t('Save to file'), run })
  }
  // Switching the language reloads the page, which would lose what is only in memory.
  setHasVolatileWork('program', unsavedKeys.size > 0)
  return !unsavedKeys.has(key)
}

/** Saves a program. Returns false, and warns the user, if the browser can keep it only in memory. */
export const saveProgram = (id: string, source: string): boolean =>
  store(programSources, source, id, () => loadProgram(id) ?? source)

/** Calls a listener when another tab changes a program. Returns a function that stops listening. */
export function onProgramSavedElsewhere(id: string, listener: (source: string) => void): () => void {
  const onStorage = ({ key }: StorageEvent) => {
    const source = key === programSources.key + id && !unsavedKeys.has(key) ? loadProgram(id) : null
    if (source !== null) listener(source)
  }
  addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}

/** Downloads a program as `raft.js`, which `whitewater build-raft` can check. */
export function downloadProgram(source: string): void {
  downloadFile('raft.js', source, 'text/javascript')
  markInFile([source])
}

const STAGES = { stage: openStages, passed: passedStages }

/** Returns the stage that was last open, or the last that the program has passed. 0 means none. */
export const loadProgramStage = (id: string, which: 'stage' | 'passed'): number =>
  Math.floor(Number(STAGES[which].get(id))) || 0

/** Saves the number of the stage that is open (`'stage'`), or of the last that the program has passed (`'passed'`). */
export function saveProgramStage(id: string, which: 'stage' | 'passed', stage: number): void {
  STAGES[which].set(`${stage}`, id)
}

const MAX_EARLIER_VERSIONS = 10

/** Lists the earlier versions of a program, newest first. */
export const listEarlierPrograms = (id: string): EarlierProgram[] => earlierPrograms.get(id)

/** Like `saveProgram`, but also stores what was saved before, as an earlier version. */
export function replaceProgram(id: string, source: string): boolean {
  const oldSource = loadProgram(id)
  const isSaved = saveProgram(id, source)
  if (oldSource === null || oldSource === source) return isSaved
  const otherVersions = listEarlierPrograms(id).filter(
    (version) => ![oldSource, source].includes(version.source),
  )
  const newestVersion = { source: oldSource, savedAt: Date.now() }
  const versions = [newestVersion, ...otherVersions].slice(0, MAX_EARLIER_VERSIONS)
  return store(earlierPrograms, versions, id, () => oldSource) && isSaved
}
