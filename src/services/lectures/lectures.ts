import { findReadyLecture } from '#content/lectures/ready-lectures.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_FILE_LENGTH } from '#core/scenario/file.ts'
import {
  decodeLectureLink,
  type Lecture,
  type LecturePart,
  MAX_LECTURE_NOTES_LENGTH,
  MAX_LECTURE_PARTS,
  serializeLecture,
} from '#core/scenario/lecture.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { downloadFile } from '../persistence/files.ts'
import { toScenarioFileName } from '../persistence/names.ts'
import { createRandomId } from '../persistence/random.ts'
import type { StoredDocumentListing, UnreadableStoredRecord } from '../persistence/repository.ts'
import { createSaveFailureNotifier, warnIfDeletionFails } from '../persistence/save-warning.ts'
import { currentUrlFragment, navigate } from '../routing/navigation.ts'
import { lectureEditorUrlFragment } from '../routing/routes.ts'
import { setToast, showToast, uiStore } from '../ui-state/ui-store.ts'
import {
  applyLecturePatch,
  diffLectures,
  fromLectureRecord,
  type LectureRecord,
  lectureRepository,
  type SavedLecture,
  toLectureRecord,
  versionVectorIncludes,
} from './lecture-repository.ts'

interface LecturesState {
  /** The saved lectures; `null` until loaded. */
  readonly all: readonly SavedLecture[] | null
  /** The lectures deleted since the page was loaded, kept so that they can be restored. */
  readonly deleted: readonly SavedLecture[]
  readonly unreadable: readonly UnreadableStoredRecord[]
  /** Whether the lecture list may be incomplete because storage has not responded yet. */
  readonly isPartial: boolean
}

/** The in-memory list of the lectures saved in this browser. `loadSavedLectures` fills it. */
export const lectureStore = createErrorIsolatingStore<LecturesState>({
  all: null,
  deleted: [],
  unreadable: [],
  isPartial: false,
})

const MAX_UNDO_STEPS = 100
/** How long the user must stop typing for their next edit to start a new undo step. */
const TYPING_PAUSE_MS = 2000

/** A random ID that identifies this tab's writes in a lecture's version vector. */
const writerId = createRandomId()
/**
 * Maps the ID of each lecture that is still being saved to a spare ID. If another tab has made conflicting
 * edits, a copy is saved under the spare ID.
 */
const unconfirmed = new Map<string, string>()
let lastEdit: { readonly result: SavedLecture; readonly field: string | null } | null = null

/**
 * Refreshes `lectureStore` from storage. If storage hangs, resolves with a partial list and completes it
 * later.
 */
export async function loadSavedLectures(): Promise<void> {
  mergeStored(await lectureRepository.all(mergeStored))
}

/**
 * Loads the saved lectures now and whenever another tab may have changed them. Returns a cleanup function.
 */
export function watchLectures(): () => void {
  const listening = new AbortController()
  const { signal } = listening
  addEventListener('storage', (event) => lectureRepository.isCommitEvent(event) && loadSavedLectures(), {
    signal,
  })
  for (const type of ['focus', 'pageshow']) addEventListener(type, loadSavedLectures, { signal })
  void loadSavedLectures()
  return () => listening.abort()
}

/**
 * Merges stored lectures into `lectureStore`. Keeps unsaved edits, and keeps the lecture open in the editor
 * even if another tab has deleted it.
 */
function mergeStored({ records, unreadable, isPartial }: StoredDocumentListing<LectureRecord>): void {
  const { all, deleted } = lectureStore.getState()
  const isRetained = ({ id }: SavedLecture) =>
    isPartial || unconfirmed.has(id) || currentUrlFragment() === lectureEditorUrlFragment(id)
  const merged = new Map(all?.filter(isRetained).map((entry) => [entry.id, entry]))
  for (const stored of records.flatMap((record) => fromLectureRecord(record) ?? [])) {
    const covers = (entry: SavedLecture) =>
      entry.id === stored.id && versionVectorIncludes(entry.version, stored.version)
    if (!unconfirmed.has(stored.id) && !deleted.some(covers))
      merged.set(stored.id, all?.find(covers) ?? stored)
  }
  lectureStore.setState({
    all: [...merged.values()],
    deleted: deleted.filter(({ id }) => !merged.has(id)),
    unreadable,
    isPartial,
  })
}

/** Saves a new lecture and returns its id. */
export function addLecture(lecture: Lecture): string {
  return saveVersion({ id: createRandomId(), savedAt: 0, lecture, version: {}, undo: [], redo: [] }).id
}

/** Edits and saves a lecture. Continuous typing in one text field forms a single undo step. */
export function updateLecture(id: string, change: Partial<Lecture>, field: string | null = null): void {
  const entry = lectureById(id)
  if (entry === undefined) return
  const lecture = { ...entry.lecture, ...change }
  const isTyping =
    field !== null &&
    lastEdit?.field === field &&
    lastEdit.result === entry &&
    Date.now() - entry.savedAt < TYPING_PAUSE_MS
  const undo = isTyping
    ? entry.undo
    : [...entry.undo, diffLectures(lecture, entry.lecture)].slice(-MAX_UNDO_STEPS)
  lastEdit = { result: saveVersion({ ...entry, lecture, undo, redo: [] }), field }
}

/** Undoes or redoes one change to a lecture, if there is one. The undo history is saved with the lecture. */
export function undoOrRedoLecture(id: string, direction: 'undo' | 'redo'): void {
  const entry = lectureById(id)
  const patch = entry?.[direction].at(-1)
  if (entry === undefined || patch === undefined) return
  const lecture = applyLecturePatch(entry.lecture, patch)
  if (lecture === null) return showToast(t('This step in the lecture’s edit history is damaged.'), 'bad')
  const opposite = direction === 'undo' ? 'redo' : 'undo'
  // Dismiss the toast about a removed part, whose action may no longer apply.
  if (uiStore.getState().toast?.tone === 'plain') setToast(null)
  saveVersion({
    ...entry,
    lecture,
    [direction]: entry[direction].slice(0, -1),
    [opposite]: [...entry[opposite], diffLectures(lecture, entry.lecture)],
  })
}

/** How many characters of a lecture's maximum file size are kept free for speaker notes. */
const RESERVED_TEXT_LENGTH = 2 * MAX_LECTURE_PARTS * MAX_LECTURE_NOTES_LENGTH

/** Replaces the lecture part at `index`, or removes it if `part` is `null`. Undoable. */
export function updateLecturePart(id: string, index: number, part: LecturePart | null): void {
  const parts = partsOf(id)
  const previous = parts[index]
  if (previous === undefined) return
  if (part !== null) return updateLecture(id, { parts: parts.with(index, part) }, `part ${index}`)
  updateLecture(id, { parts: parts.toSpliced(index, 1) })
  const putBack = () => addLecturePart(id, previous, index)
  showToast(t('Removed from the lecture.'), 'plain', { label: t('Restore'), run: putBack })
}

/**
 * Inserts a part into a lecture, by default at the end. Shows an error toast instead if the lecture would
 * exceed its size limits.
 */
export function addLecturePart(id: string, part: LecturePart, index = partsOf(id).length): void {
  const parts = partsOf(id).toSpliced(index, 0, part)
  if (parts.length > MAX_LECTURE_PARTS)
    showToast(t('A lecture can have at most {limit} parts.', { limit: MAX_LECTURE_PARTS }), 'bad')
  else if (
    serializeLecture({ name: '', about: '', parts }).length >
    MAX_SCENARIO_FILE_LENGTH - RESERVED_TEXT_LENGTH
  )
    showToast(t('This part is too large for the lecture.'), 'bad')
  else updateLecture(id, { parts })
}

/** Moves the lecture part at `index` up (−1) or down (1). Does nothing at either end. */
export function moveLecturePart(id: string, index: number, by: 1 | -1): void {
  const parts = partsOf(id)
  const [moved] = parts.slice(index, index + 1)
  if (moved === undefined || parts[index + by] === undefined) return
  updateLecture(id, { parts: parts.toSpliced(index, 1).toSpliced(index + by, 0, moved) })
}

/** Deletes a lecture. `restoreLecture` undoes this for as long as the page is open. */
export function removeLecture({ id }: SavedLecture): void {
  const entry = lectureById(id)
  if (entry === undefined) return
  lectureStore.setState(({ all, deleted }) => ({ all: without(all, id), deleted: [...deleted, entry] }))
  unconfirmed.delete(id)
  void warnIfDeletionFails(lectureRepository.remove(id)).then((isDeleted) => {
    if (!isDeleted) void restoreLecture(entry)
  })
}

/** Restores a deleted lecture, including any edits that other tabs made before the deletion. */
export async function restoreLecture(entry: SavedLecture): Promise<void> {
  const { id } = entry
  lectureStore.setState(({ all, deleted }) => ({
    all: [entry, ...without(all, id)],
    deleted: without(deleted, id),
  }))
  await watchSave(id, lectureRepository.restore(id))
  await loadSavedLectures()
}

/** Returns a lecture's name, or a placeholder if it is empty. */
export const formatLectureTitle = ({ name }: Lecture): string => (name === '' ? t('Untitled lecture') : name)

const lectureById = (id: string) => lectureStore.getState().all?.find((entry) => entry.id === id)

const partsOf = (id: string): readonly LecturePart[] => lectureById(id)?.lecture.parts ?? []

const without = (list: readonly SavedLecture[] | null, id: string) =>
  (list ?? []).filter((entry) => entry.id !== id)

const watchSave = createSaveFailureNotifier(lectureRepository, (id) => {
  const entry = lectureById(id)
  if (entry !== undefined) downloadLecture(entry.lecture)
})

/** Gives an edited lecture a new version, updates the store and starts saving. Returns the new entry. */
function saveVersion(edited: SavedLecture): SavedLecture {
  const { id, version } = edited
  const savedAt = Math.max(Date.now(), edited.savedAt + 1)
  const entry = { ...edited, savedAt, version: { ...version, [writerId]: savedAt } }
  lectureStore.setState(({ all }) => ({ all: [entry, ...without(all, id)] }))
  const copyId = unconfirmed.get(id) ?? createRandomId()
  unconfirmed.set(id, copyId)
  void watchSave(id, lectureRepository.save(toLectureRecord(entry), copyId)).then((saved) => {
    // Only the latest of several overlapping saves settles the outcome.
    if (saved.problem !== null || lectureById(id) !== entry) return
    unconfirmed.delete(id)
    if (saved.id !== id) switchToCopy(entry, saved.id)
  })
  return entry
}

function switchToCopy(entry: SavedLecture, copyId: string): void {
  lectureStore.setState(({ all }) => ({ all: [{ ...entry, id: copyId }, ...without(all, copyId)] }))
  if (currentUrlFragment() === lectureEditorUrlFragment(entry.id))
    navigate(lectureEditorUrlFragment(copyId), { replace: true })
  showToast(
    t(
      /* id: lectureForked */ 'Another tab has changed this lecture too. Both versions are saved under Your lectures.',
    ),
  )
  void loadSavedLectures()
}

/**
 * Loads a built-in or saved lecture by its ID, or a lecture from its link encoding. Resolves to an error message
 * for the user if that fails.
 */
export async function loadLectureByIdOrLink(idOrEncoded: string): Promise<Lecture | string> {
  const ready = findReadyLecture(idOrEncoded)
  if (ready !== undefined) return ready.lecture
  if (/^l\d/.test(idOrEncoded) && idOrEncoded.includes('.')) {
    const read = await decodeLectureLink(idOrEncoded)
    return read.ok ? read.lecture : read.sentence
  }
  await loadSavedLectures()
  const { all, unreadable, isPartial } = lectureStore.getState()
  const saved = all?.find(({ id }) => id === idOrEncoded)
  if (saved !== undefined) return saved.lecture
  if (isPartial) return t('This browser’s storage is not responding. Reload the page to try again.')
  if (unreadable.some(({ id }) => id === idOrEncoded))
    return t('The lecture is damaged or was saved by a newer version of Whitewater.')
  return t('The lecture was created in another browser. Ask its author for a link or a file.')
}

/** Downloads a lecture as a file, including the speaker's notes. */
export function downloadLecture(lecture: Lecture): void {
  const name = toScenarioFileName(lecture.name === '' ? 'lecture' : lecture.name)
  downloadFile(name, serializeLecture(lecture))
  showToast(t('Saved as {name}', { name }))
}
