import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { describeOlderEngine, ENGINE_VERSION, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { EditHistory } from '#engine/client/run/edit-history.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { isPlayingOn } from '../actions/playback.ts'
import { listRetiredScenarios } from '../compatibility/retired-storage.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'
import { setToast, showToast } from '../ui-state/ui-store.ts'
import { downloadScenario, downloadUnreadableRecords } from './files.ts'
import { parseEditJournal } from './journal.ts'
import { formatScenarioTitle } from './names.ts'
import { createRandomId } from './random.ts'
import type { DocumentSaveResult, StoredDocumentListing } from './repository.ts'
import { createSaveFailureNotifier, warnIfDeletionFails } from './save-warning.ts'
import {
  type SavedScenario,
  scenarioRepository,
  serializeEditJournal,
  serializeScenarioCompact,
} from './scenario-repository.ts'
import { LAST_SCENARIO_STORAGE_KEY } from './startup.ts'
import {
  pushScenarioHistoryEntry,
  removeScenarioFromSessionStorage,
  replaceScenarioHistoryEntry,
  type SessionStorageScenario,
  saveScenarioToSessionStorage,
} from './tab-state.ts'

/** Tracks the ID under which the open scenario is autosaved, and what was last saved. */
interface SaveState {
  id: string
  /** The id to save under if another tab has made conflicting edits. */
  conflictCopyId: string
  link: string | null
  /** The scenario as it was opened, before any edit, serialized as one line of JSON. */
  opened: string
  savedAt: number
  /** The serialized edit history at the last save, or `null` if nothing has been saved yet. */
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

/** Returns the id that identifies the run's scenario in storage and in the browser history. */
export const getOpenScenarioId = (run: Run): string => getSaveState(run).id

/** Saves the current scenario and replaces it with the default cluster. */
export const openDefaultScenario = (run: Run): Promise<void> => openScenario(run, FRESH_SCENARIO)

/**
 * Saves the current scenario, then opens `scenario` in a new browser history entry. `link` is the URL
 * fragment it came from, if any. Resolves when it is displayed.
 */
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
  identity: Pick<SaveState, 'id' | 'link' | 'opened'>,
): Promise<void> {
  setToast(null)
  saveOpenScenario(run, identity.id !== getOpenScenarioId(run))
  const saveState = Object.assign(getSaveState(run), identity)
  saveState.conflictCopyId = createRandomId()
  saveState.savedJournal = null
  pushScenarioHistoryEntry(identity.id, edits === null ? identity.link : null)
  const shown = run.open(scenario, edits)
  run.state.setState({ replayMismatchWarning: describeOlderEngine(scenario) || null })
  return shown
}

/**
 * Reopens a saved scenario with its position and undo history. Returns false and shows a toast if it cannot
 * be parsed.
 */
export function openSavedScenario(run: Run, saved: SavedScenario | SessionStorageScenario): boolean {
  const read = parseEditJournal(saved.journal, saved.view)
  if (!read.ok) {
    showToast(
      joinSentences(
        t(/* id: savedWorkUnreadable */ 'Your work was saved in this browser, but the page cannot read it.'),
        read.sentence,
      ),
      'bad',
      { label: t('Save to file'), run: () => downloadUnreadableRecords([saved]) },
    )
    return false
  }
  const { edited, playing, strayed } = { edited: true, playing: false, strayed: null, ...saved }
  const { id, link, journal } = saved
  const [opened = ''] = journal.split('\n', 1)
  void replaceScenario(run, read.edits.scenario, edited ? read.edits : null, { id, link, opened })
  const engine = saved.engine ?? read.edits.scenario.engine
  const notice = describeOlderEngine({ ...read.edits.scenario, engine })
  run.state.setState({ playing, replayMismatchWarning: strayed ?? (notice || null) })
  return true
}

/**
 * Saves the open scenario to sessionStorage and, if it was edited, to permanent storage.
 * @param left Whether the user is leaving this scenario. If so, their next visit does not reopen it.
 */
export function saveOpenScenario(run: Run, left = false): void {
  const saveState = getSaveState(run)
  const { scenario, operations, edited, replayMismatchWarning } = run.state.getState()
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
    journal: serializeEditJournal(opened, operations),
    // Until the user dismisses the notice of an older engine or makes an edit, it returns with the scenario.
    engine: replayMismatchWarning === null ? ENGINE_VERSION : scenario.engine,
  }
  saveScenarioToSessionStorage({
    ...record,
    edited,
    playing: isPlayingOn(run),
    strayed: replayMismatchWarning,
  })
  if (!edited) return
  if (left) safeLocalStorage.remove(LAST_SCENARIO_STORAGE_KEY)
  else
    safeLocalStorage.set(
      LAST_SCENARIO_STORAGE_KEY,
      JSON.stringify({ id, savedAt: record.savedAt, view: record.view }),
    )
  const hasEdits = left || record.journal !== saveState.savedJournal
  saveState.savedJournal = record.journal
  void watchSave(id, scenarioRepository.save(record, saveState.conflictCopyId, { hasEdits })).then((saved) =>
    onSaved(run, record, saved),
  )
}

function onSaved(run: Run, record: SavedScenario, { id, problem }: DocumentSaveResult): void {
  const saveState = getSaveState(run)
  if (id !== record.id && saveState.id === record.id) {
    saveState.id = id
    saveState.conflictCopyId = createRandomId()
    replaceScenarioHistoryEntry(id, null)
    showToast(
      t(
        /* id: scenarioForked */ 'Another tab has also changed this scenario. Both versions are saved under Scenarios.',
      ),
    )
  }
  if (problem === null && record.left) notifySaved(run, { ...record, id })
}

function notifySaved(run: Run, { id, name }: SavedScenario): void {
  const goBack = () => void openSavedScenarioById(run, id)
  showToast(
    t(/* id: workSaved */ 'Your work “{name}” is saved under Scenarios.', {
      name: formatScenarioTitle(name),
    }),
    'plain',
    {
      label: t('Reopen'),
      run: goBack,
    },
  )
}

const watchSave = createSaveFailureNotifier(scenarioRepository, downloadSavedScenario)

async function downloadSavedScenario(id: string): Promise<void> {
  const record = await scenarioRepository.find(id)
  const read = record === null ? null : parseEditJournal(record.journal, record.view)
  if (read?.ok === true) downloadScenario(read.edits.scenario)
}

/**
 * Lists the saved scenarios except the open one. If storage is slow, resolves to a partial list and later
 * passes the full one to `onLate`.
 */
export async function listSavedScenariosExceptOpen(
  run: Run,
  onLate?: (contents: StoredDocumentListing<SavedScenario>) => void,
): Promise<StoredDocumentListing<SavedScenario>> {
  const withoutOpen = (all: StoredDocumentListing<SavedScenario>) => ({
    ...all,
    records: all.records.filter(({ id }) => id !== getOpenScenarioId(run)),
    unreadable: [...all.unreadable, ...listRetiredScenarios()],
  })
  return withoutOpen(await scenarioRepository.all((all) => onLate?.(withoutOpen(all))))
}

/** Loads and opens a saved scenario. Resolves to false if it is missing or unreadable. */
export async function openSavedScenarioById(run: Run, id: string): Promise<boolean> {
  const record = await scenarioRepository.find(id)
  return record !== null && openSavedScenario(run, record)
}

/** Deletes a saved scenario. Resolves to false, after a warning, if storage rejects the deletion. */
export function deleteSavedScenario(id: string): Promise<boolean> {
  removeScenarioFromSessionStorage(id)
  return warnIfDeletionFails(scenarioRepository.remove(id))
}

/** Undoes `deleteSavedScenario`. Works until the page is closed. */
export const restoreDeletedScenario = ({ id }: SavedScenario): void =>
  void watchSave(id, scenarioRepository.restore(id))
