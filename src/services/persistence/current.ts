import type { Scenario } from '../../core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'
import { getViewStateToSave } from '../../engine/client/run/current-view.ts'
import type { EditHistory } from '../../engine/client/run/edits.ts'
import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'
import { setToast, showToast } from '../ui-state/page.ts'
import { createRandomId } from './chance.ts'
import { downloadScenario } from './files.ts'
import { parseEditJournal } from './journal.ts'
import { formatScenarioTitle } from './names.ts'
import { IN_PROGRESS_STORAGE_KEY } from './opens-fresh.ts'
import type { RepositoryContents, SaveResult } from './repository.ts'
import { createSaveWatcher, warnIfDeletionFails } from './save-warning.ts'
import {
  type SavedScenario,
  scenarioRepository,
  serializeEditJournal,
  serializeScenarioCompact,
} from './shelf.ts'
import {
  pushScenarioHistoryEntry,
  removeTabScenario,
  replaceScenarioHistoryEntry,
  saveTabScenario,
  type TabScenario,
} from './tab.ts'

/** What a run's scenario is kept as. */
interface SaveState {
  id: string
  /** What it is kept as once another tab has changed it too. */
  conflictCopyId: string
  link: string | null
  /** The scenario before any edit: the first line of its journal. */
  opened: string
  savedAt: number
  /** The journal at the last save; `null` before the first. */
  savedJournal: string | null
}

const getSaveState = memoizePerRun(
  (run): SaveState => ({
    id: createRandomId(),
    conflictCopyId: createRandomId(),
    link: null,
    opened: serializeScenarioCompact(run.state.getState().scenario),
    savedAt: 0,
    savedJournal: null,
  }),
)

export const getOpenScenarioId = (run: Run): string => getSaveState(run).id

/** The scenario that the page opens with. */
export const openDefaultScenario = (run: Run): Promise<void> => openScenario(run, DEFAULT_SCENARIO)

/** Opens another scenario. What the viewer has changed in the present one stays under Scenarios. */
export function openScenario(run: Run, scenario: Scenario, link: string | null = null): Promise<void> {
  return replaceScenario(run, scenario, null, {
    id: createRandomId(),
    link,
    opened: serializeScenarioCompact(scenario),
  })
}

function replaceScenario(
  run: Run,
  scenario: Scenario,
  edits: EditHistory | null,
  as: Pick<SaveState, 'id' | 'link' | 'opened'>,
): Promise<void> {
  setToast(null)
  saveOpenScenario(run, as.id !== getOpenScenarioId(run))
  Object.assign(getSaveState(run), as, { otherId: createRandomId(), savedJournal: null })
  pushScenarioHistoryEntry(as.id, edits === null ? as.link : null)
  return run.open(scenario, edits)
}

/** Opens what was kept, as it was left. False if it cannot be read; then it stays where it is. */
export function openSavedScenario(run: Run, saved: SavedScenario | TabScenario): boolean {
  const read = parseEditJournal(saved.journal, saved.view)
  if (!read.ok) {
    showToast(`This browser kept your work, but the page cannot read it. ${read.sentence}`, 'bad')
    return false
  }
  const { edited, playing, strayed } = { edited: true, playing: false, strayed: null, ...saved }
  const { id, link, journal } = saved
  const [opened = ''] = journal.split('\n', 1)
  void replaceScenario(run, read.edits.scenario, edited ? read.edits : null, { id, link, opened })
  run.state.setState({ playing, strayed })
  return true
}

/** Keeps what is open: an unchanged scenario as long as the tab is there, the viewer's own work for good. */
export function saveOpenScenario(run: Run, left = false): void {
  const saveState = getSaveState(run)
  const { scenario, steps, edited, playing, strayed } = run.state.getState()
  const { id, link, opened } = saveState
  saveState.savedAt = Math.max(Date.now(), saveState.savedAt + 1)
  const record: SavedScenario = {
    id,
    name: scenario.name,
    servers: scenario.servers,
    acts: scenario.script.length,
    savedAt: saveState.savedAt,
    link,
    left,
    view: getViewStateToSave(run),
    journal: serializeEditJournal(opened, steps),
  }
  saveTabScenario({ ...record, edited, playing, strayed })
  if (!edited) return
  if (left) safeLocalStorage.remove(IN_PROGRESS_STORAGE_KEY)
  else
    safeLocalStorage.set(
      IN_PROGRESS_STORAGE_KEY,
      JSON.stringify({ id, savedAt: record.savedAt, view: record.view }),
    )
  const hasEdits = left || record.journal !== saveState.savedJournal
  saveState.savedJournal = record.journal
  void watchSave(id, scenarioRepository.save(record, saveState.conflictCopyId, { hasEdits })).then((saved) =>
    onSaved(run, record, saved),
  )
}

function onSaved(run: Run, record: SavedScenario, { id, problem }: SaveResult): void {
  const saveState = getSaveState(run)
  if (id !== record.id && saveState.id === record.id) {
    Object.assign(saveState, { id, otherId: createRandomId() })
    replaceScenarioHistoryEntry(id, null)
    showToast('Another tab has changed this work too. Both are kept under Scenarios.')
  }
  if (problem === null && record.left) notifySaved(run, { ...record, id })
}

function notifySaved(run: Run, { id, name }: SavedScenario): void {
  const goBack = () => void openSavedScenarioById(run, id)
  showToast(`Your work ‘${formatScenarioTitle(name)}’ is kept under Scenarios.`, 'plain', {
    label: 'Back to it',
    run: goBack,
  })
}

const watchSave = createSaveWatcher(scenarioRepository, downloadSavedScenario)

async function downloadSavedScenario(id: string): Promise<void> {
  const record = await scenarioRepository.find(id)
  const read = record === null ? null : parseEditJournal(record.journal, record.view)
  if (read?.ok === true) downloadScenario(read.edits.scenario)
}

/** All saved scenarios except the open one. If storage is slow, the list is partial and `onLate` gets the full one. */
export async function listOtherSavedScenarios(
  run: Run,
  onLate?: (contents: RepositoryContents<SavedScenario>) => void,
): Promise<RepositoryContents<SavedScenario>> {
  const withoutOpen = (all: RepositoryContents<SavedScenario>) => ({
    ...all,
    works: all.records.filter(({ id }) => id !== getOpenScenarioId(run)),
  })
  return withoutOpen(await scenarioRepository.all((all) => onLate?.(withoutOpen(all))))
}

export async function openSavedScenarioById(run: Run, id: string): Promise<boolean> {
  const record = await scenarioRepository.find(id)
  return record !== null && openSavedScenario(run, record)
}

/** Deletes saved work. Resolves to false, after a warning, if storage rejects the deletion. */
export function deleteSavedScenario(id: string): Promise<boolean> {
  removeTabScenario(id)
  return warnIfDeletionFails(scenarioRepository.remove(id))
}

/** Undoes `forgetWork`. */
export const restoreDeletedScenario = ({ id }: SavedScenario): void =>
  void watchSave(id, scenarioRepository.restore(id))
