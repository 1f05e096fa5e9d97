// Opens scenarios in the simulator, and autosaves the open one, so that switching to another never loses work. A
// scenario is saved in two places:
// - In sessionStorage, so that Back and a reload restore it in this tab.
// - Once it has been edited or given an introduction, also in `scenarioRepository`, which the Scenarios dialog lists.
// Both hold its journal (see `serializeEditJournal`).

import type { ScenarioLibraryEntry } from '#content/library/entry.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { describeOlderEngine, ENGINE_VERSION, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { EditHistory } from '#engine/client/run/edit-history.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { getViewStateToSave, withOpenAnswers } from '#engine/client/run/view-state.ts'
import { isPlayingOn, setPlaying } from '../actions/playback.ts'
import { currentRoute } from '../routing/navigation.ts'
import { getScenarioLink, parseRoute, type ScenarioLink, scenarioUrlFragment } from '../routing/routes.ts'
import { addToToast, CHUNK_LOAD_ERROR_MESSAGE, setToast, showToast } from '../ui-state/ui-store.ts'
import { downloadScenario, downloadUnreadableRecords } from './files.ts'
import type { EditJournalParseResult } from './journal.ts'
import { formatScenarioTitle } from './names.ts'
import { createRandomId } from './random.ts'
import type { DocumentSaveResult } from './repository.ts'
import { createSaveFailureNotifier } from './save-warning.ts'
import {
  decodeIntroduction,
  encodeIntroduction,
  getIntroductionVersion,
  type LinkIntroductionDraft,
  type SavedScenario,
  type StoredIntroduction,
  scenarioRepository,
  serializeEditJournal,
  serializeScenarioCompact,
} from './scenario-repository.ts'
import { lastScenario } from './startup.ts'
import {
  pushScenarioHistoryEntry,
  replaceScenarioHistoryEntry,
  type SessionStorageScenario,
  saveScenarioToSessionStorage,
} from './tab-state.ts'
import { addEdit, type VersionVector } from './version-vector.ts'

/** Tracks the ID under which the open scenario is autosaved, and what was last saved. */
interface SaveState {
  id: string
  /** The id to save under if another tab has made conflicting edits. */
  conflictCopyId: string
  /** The URL fragment that the scenario was opened from, if any. */
  link: string | null
  /** The scenario as it was opened, before any edit, serialized as one line of JSON. */
  originalJson: string
  /** When it was last saved, in ms since the Unix epoch. Every save gets a later time than the one before. */
  savedAt: number
  /** The journal that the repository has been given, or `null` if there is something else that it lacks. */
  savedJournal: string | null
  introduction: StoredIntroduction | undefined
  introductionVersion: VersionVector
  /** Called whenever a saved scenario has been reopened. */
  onReopen?: () => void
}

const NOTHING_SAVED = { savedJournal: null, introduction: undefined, introductionVersion: {} }

const getSaveState = memoizePerRun(
  (run): SaveState => ({
    id: createRandomId(),
    conflictCopyId: createRandomId(),
    link: null,
    originalJson: serializeScenarioCompact(run.state.getState().scenario),
    savedAt: 0,
    ...NOTHING_SAVED,
  }),
)

/** Returns the id that identifies the run's scenario in storage and in the browser history. */
export const getOpenScenarioId = (run: Run): string => getSaveState(run).id

/** Returns the link that the run's scenario was opened from, if any. An edit removes it only from the address bar. */
export function getOpenScenarioLink(run: Run): ScenarioLink | null {
  return getScenarioLink(parseRoute(getSaveState(run).link ?? ''))
}

/** Returns what the user has entered to introduce the run's links, if anything. */
export function getEnteredIntroduction(run: Run): LinkIntroductionDraft | undefined {
  const { introduction } = getSaveState(run)
  return introduction && decodeIntroduction(introduction)
}

/** Keeps an introduction with the run's scenario, and saves it as an edit would be. */
export function saveEnteredIntroduction(run: Run, draft: LinkIntroductionDraft): void {
  const saveState = getSaveState(run)
  const introductionVersion = addEdit(
    saveState.introductionVersion,
    Math.max(Date.now(), saveState.savedAt + 1),
  )
  Object.assign(saveState, {
    introduction: encodeIntroduction(draft),
    introductionVersion,
    savedJournal: null,
  })
  saveOpenScenario(run)
}

/** Sets the function that is called whenever a saved scenario has been reopened, in whichever way. */
export function setReopenListener(run: Run, onReopen: () => void): void {
  getSaveState(run).onReopen = onReopen
}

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
    originalJson: serializeScenarioCompact(scenario),
    ...NOTHING_SAVED,
  })
}

/**
 * Like `openScenario`, for a built-in scenario that the user has chosen. The address is its own until it is edited, but
 * it does not count as a run that someone has shared.
 */
export function openBuiltInScenario(run: Run, { id, scenario }: ScenarioLibraryEntry): Promise<void> {
  const displayed = openScenario(run, scenario)
  replaceScenarioHistoryEntry(getOpenScenarioId(run), scenarioUrlFragment(id))
  return displayed
}

/**
 * Saves the open scenario and opens `scenario` in its place. Resolves when it is displayed.
 * @param edits The undo history to restore, or `null` for a scenario that has not been edited.
 */
function replaceScenario(
  run: Run,
  scenario: Scenario,
  edits: EditHistory | null,
  identity: Omit<SaveState, 'conflictCopyId' | 'savedAt'>,
): Promise<void> {
  setToast(null)
  const isLeaving = identity.id !== getOpenScenarioId(run)
  saveOpenScenario(run, isLeaving)
  const saveState = Object.assign(getSaveState(run), identity)
  saveState.conflictCopyId = createRandomId()
  // An edited scenario no longer matches its link, so the link is left out of the address bar.
  pushScenarioHistoryEntry(identity.id, edits === null ? identity.link : null)
  const displayed = run.open(scenario, edits)
  // The warning says that the run may differ from the one that was saved. An older simulation engine is one
  // cause of that. `describeOlderEngine` returns an empty string if there is nothing to warn about.
  run.state.setState({ replayMismatchWarning: describeOlderEngine(scenario) || null })
  return displayed
}

/**
 * Reopens a saved scenario with its position and undo history. Returns false and shows a toast if it cannot
 * be parsed.
 * @param parsed Its parsed journal. The parser is not part of the main script.
 */
export function openSavedScenario(
  run: Run,
  saved: SavedScenario | SessionStorageScenario,
  parsed: EditJournalParseResult,
): boolean {
  if (!parsed.ok) {
    showToast(
      joinSentences(
        t(/* id: savedWorkUnreadable */ 'Your work was saved in this browser, but the page cannot read it.'),
        parsed.sentence,
      ),
      'bad',
      { label: t('Save to file'), run: () => downloadUnreadableRecords([saved]) },
    )
    return false
  }
  // Only a copy from sessionStorage has these fields. A scenario from the repository always counts as edited.
  // `strayed` is the stored name of `replayMismatchWarning`.
  const defaults = { edited: true, playing: false, strayed: null, isStored: !('edited' in saved) }
  const { edited, playing, strayed: savedWarning, isStored } = { ...defaults, ...saved }
  const { id, link, journal, introduction } = saved
  const { edits } = parsed
  const [originalJson = ''] = journal.split('\n', 1)
  void replaceScenario(run, edits.scenario, edited ? edits : null, {
    id,
    link,
    originalJson,
    savedJournal: isStored ? serializeEditJournal(originalJson, edits.operations) : null,
    introduction,
    introductionVersion: getIntroductionVersion(saved),
  })
  const engine = saved.engine ?? edits.scenario.engine
  const olderEngineNotice = describeOlderEngine({ ...edits.scenario, engine }) || null
  setPlaying(run, playing)
  run.state.setState({ replayMismatchWarning: savedWarning ?? olderEngineNotice })
  getSaveState(run).onReopen?.()
  return true
}

/**
 * Saves the open scenario to sessionStorage and, if it was edited or has an introduction, to permanent storage.
 * @param isLeaving Whether the user is leaving this scenario. If so, their next visit does not reopen it.
 */
export function saveOpenScenario(run: Run, isLeaving = false): void {
  const saveState = getSaveState(run)
  const { scenario, operations, isEdited, replayMismatchWarning } = run.state.getState()
  const { id, link, originalJson, introduction, introductionVersion } = saveState
  saveState.savedAt = Math.max(Date.now(), saveState.savedAt + 1)
  const record: SavedScenario = {
    id,
    name: scenario.name,
    servers: scenario.servers,
    acts: scenario.script.length, // The number of crashes, client commands and other interventions.
    savedAt: saveState.savedAt,
    link,
    left: isLeaving, // Whether the user has switched to another scenario.
    view: encodeBookmark(withOpenAnswers(run, getViewStateToSave(run))),
    journal: serializeEditJournal(originalJson, operations),
    // Saving the current engine version means that reopening shows no warning about an older engine. So while
    // a warning is showing, save the scenario's own version instead.
    engine: replayMismatchWarning === null ? ENGINE_VERSION : scenario.engine,
    ...(introduction && { introduction, introductionVersion }),
  }
  saveScenarioToSessionStorage({
    ...record,
    edited: isEdited,
    playing: isPlayingOn(run), // Playing continuously, not just stepping.
    strayed: replayMismatchWarning,
    isStored: record.journal === saveState.savedJournal && !scenarioRepository.hasUnsaved,
  })
  if (isEdited || introduction) saveToRepository(run, record)
}

/** Saves an edited scenario permanently, and records whether the next visit should reopen it. */
function saveToRepository(run: Run, record: SavedScenario): void {
  const saveState = getSaveState(run)
  const { id, savedAt, view, journal, left: isLeaving } = record
  if (isLeaving) lastScenario.remove()
  else lastScenario.set({ id, savedAt, view })
  // With `hasEdits`, the repository makes sure that the save survives even if the page closes right now. That
  // is needed for a new edit and for leaving the scenario, but not for a new playback position.
  const isUpdate = journal === saveState.savedJournal
  saveState.savedJournal = journal
  const saving = scenarioRepository.save(record, saveState.conflictCopyId, {
    hasEdits: isLeaving || !isUpdate,
    isUpdate,
  })
  void warnIfSaveFails(id, saving).then((result) => onSaved(run, record, result))
}

/** After a conflict with another tab, continues under the copy's ID. Confirms saving a scenario that was left. */
function onSaved(run: Run, record: SavedScenario, { id, problem, isDeleted }: DocumentSaveResult): void {
  const saveState = getSaveState(run)
  const wasSavedAsCopy = id !== record.id
  const isStillOpen = saveState.id === record.id
  if (wasSavedAsCopy && isStillOpen) {
    saveState.id = id
    saveState.conflictCopyId = createRandomId()
    replaceScenarioHistoryEntry(id, null)
    showToast(
      t(
        /* id: scenarioForked */ 'Another tab has also changed this scenario. Both versions are saved under Scenarios.',
      ),
    )
  }
  if (problem === null && !isDeleted && record.left) void trackWork(notifySaved(run, { ...record, id }))
}

async function notifySaved(run: Run, saved: SavedScenario): Promise<void> {
  const name = await import('./saved-title.ts').then(
    ({ loadSavedTitle }) => loadSavedTitle(saved),
    () => formatScenarioTitle(saved.name),
  )
  const reopen = () => void openSavedScenarioById(run, saved.id)
  addToToast(
    t(/* id: workSaved */ 'Your work “{name}” is saved under Scenarios.', { name }),
    // Any other page would hide the reopened scenario.
    currentRoute().kind === 'cluster' ? { label: t('Reopen'), run: reopen } : null,
  )
}

/** Passes a save's result on, and offers the scenario as a file if it has failed. */
export const warnIfSaveFails = createSaveFailureNotifier(
  () => scenarioRepository.hasUnsaved,
  downloadSavedScenario,
)

async function downloadSavedScenario(id: string): Promise<void> {
  const record = await scenarioRepository.find(id)
  if (record === null) return
  const parsed = await parseSavedScenario(record)
  if (parsed.ok) await downloadScenario(parsed.edits.scenario)
  else downloadUnreadableRecords([record])
}

const parseSavedScenario = ({ journal, view }: SavedScenario): Promise<EditJournalParseResult> =>
  import('./journal.ts').then(
    ({ parseEditJournal }) => parseEditJournal(journal, view),
    () => ({ ok: false, sentence: CHUNK_LOAD_ERROR_MESSAGE }),
  )

/** Loads and opens a saved scenario. Resolves to false if it is missing or unreadable. */
export async function openSavedScenarioById(run: Run, id: string): Promise<boolean> {
  const record = await scenarioRepository.find(id)
  return record !== null && openSavedScenario(run, record, await parseSavedScenario(record))
}
