// The lessons that the user has written, which are saved in this browser. An edit updates an in-memory store
// at once, and is written to storage in the background, together with the lesson's undo history.
//
// Several tabs can edit one lesson. A version vector detects conflicting edits, and the tab that saves second
// then continues in a copy of the lesson, so that neither tab's edits are lost.

import { dequal } from 'dequal'
import { t } from '#core/i18n/translate.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { isInFile, markInFile } from '../persistence/filed-work.ts'
import { downloadFile } from '../persistence/files.ts'
import { toFileNameStem } from '../persistence/names.ts'
import { createRandomId } from '../persistence/random.ts'
import type { StoredDocumentListing, UnreadableStoredRecord } from '../persistence/repository.ts'
import { createSaveFailureNotifier, warnIfDeletionFails } from '../persistence/save-warning.ts'
import { addEdit, versionVectorIncludes } from '../persistence/version-vector.ts'
import { currentUrlFragment } from '../routing/navigation.ts'
import { lessonEditorUrlFragment } from '../routing/routes.ts'
import { askToKeepStorage, changedWork } from '../storage/eviction.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { hasMissingImage, hasUnsavedImage, saveImages, takeImages, toLessonFile } from './images.ts'
import type { IncludedSteps } from './included-changes.ts'
import {
  applyTextPatch,
  diffText,
  lessonRepository,
  type SavedLesson,
  type TextPatch,
} from './lesson-repository.ts'

/** What this page knows of the saved lessons. */
export interface SavedLessonsState {
  /** The saved lessons; `null` until loaded. */
  readonly all: readonly SavedLesson[] | null
  /** The lessons deleted since the page was loaded, kept so that they can be restored. */
  readonly deleted: readonly SavedLesson[]
  readonly unreadable: readonly UnreadableStoredRecord[]
  /** Whether the list may be incomplete because storage has not responded yet. */
  readonly isPartial: boolean
  /** The IDs of the lessons that have edits which storage has not confirmed. */
  readonly unsaved: readonly string[]
  /** The last conflict with another tab: the lesson's ID, and that of the copy to which this tab's edits went. */
  readonly fork: { readonly from: string; readonly to: string } | null
}

/** The in-memory list of the lessons saved in this browser. `loadSavedLessons` fills it. */
export const savedLessonStore = createErrorIsolatingStore<SavedLessonsState>({
  all: null,
  deleted: [],
  unreadable: [],
  isPartial: false,
  unsaved: [],
  fork: null,
})

const MAX_UNDO_PATCHES = 100
/** The most characters in a lesson's undo stack. The stack is saved at every key press, so it must stay small. */
const MAX_UNDO_LENGTH = 300_000

/**
 * Has an entry for each lesson whose edits storage has not confirmed, by the lesson's ID. The value is the ID
 * under which a copy is saved if another tab has made conflicting edits.
 */
const copyIdsOfUnsaved = new Map<string, string>()
/** The result of the latest edit, with which `updateLesson` recognizes continued typing in one field. */
let lastEdit: { readonly id: string; readonly text: string; readonly field: string | undefined } | null = null

/** Refreshes `savedLessonStore` from storage. If storage hangs, resolves with a partial list and completes it later. */
export async function loadSavedLessons(): Promise<void> {
  mergeStored(await lessonRepository.all(mergeStored))
}

/** Loads the saved lessons now and whenever another tab may have changed them. Returns a cleanup function. */
export function watchSavedLessons(): () => void {
  const listening = new AbortController()
  const { signal } = listening
  addEventListener('storage', (event) => lessonRepository.isCommitEvent(event) && loadSavedLessons(), {
    signal,
  })
  for (const type of ['focus', 'pageshow']) addEventListener(type, loadSavedLessons, { signal })
  void loadSavedLessons()
  return () => listening.abort()
}

/**
 * Merges stored lessons into `savedLessonStore`. Keeps unsaved edits, and keeps the lesson that is open in
 * the editor even if another tab has deleted it.
 */
function mergeStored({ records, unreadable, isPartial }: StoredDocumentListing<SavedLesson>): void {
  const { all, deleted, unsaved } = savedLessonStore.getState()
  const isRetained = ({ id }: SavedLesson) =>
    isPartial || unsaved.includes(id) || currentUrlFragment() === lessonEditorUrlFragment(id)
  const merged = new Map(all?.filter(isRetained).map((entry) => [entry.id, entry]))
  for (const stored of records) {
    const includesStored = (entry: SavedLesson) =>
      entry.id === stored.id && versionVectorIncludes(entry.version, stored.version)
    // A lesson that was deleted here comes back only if another tab has edited it since.
    if (unsaved.includes(stored.id) || deleted.some(includesStored)) continue
    // Prefer the copy in memory if it is at least as new.
    merged.set(stored.id, all?.find(includesStored) ?? stored)
  }
  savedLessonStore.setState({
    all: [...merged.values()],
    deleted: deleted.filter(({ id }) => !merged.has(id)),
    unreadable,
    isPartial,
  })
}

/** Returns a lesson from `savedLessonStore`, if it is there. */
export const findSavedLesson = (id: string | null): SavedLesson | undefined =>
  savedLessonStore.getState().all?.find((entry) => entry.id === id)

/** Saves a new lesson, with any images in its file, and returns its ID. */
export const addLesson = (file: string): string =>
  saveVersion({
    id: `my-${createRandomId()}`,
    savedAt: 0,
    createdAt: Date.now(),
    text: takeImages(file),
    version: {},
    undo: [],
    redo: [],
  }).id

/**
 * Changes and saves a lesson's text, as an undoable edit.
 * @param options.field Names what is being typed in. Successive edits of one field are undone together,
 * however long the pauses between them are.
 * @param options.included Checksums of the built-in steps that `text` includes, if the caller has parsed it.
 * They reveal later whether an update of the app has changed those steps.
 */
export function updateLesson(
  id: string,
  text: string,
  { field, included }: { readonly field?: string | undefined; readonly included?: IncludedSteps } = {},
): void {
  const entry = findSavedLesson(id)
  if (entry === undefined) return
  // With the same text, there is nothing to undo, but the checksums may be new.
  if (text === entry.text) return void saveVersion({ ...entry, included })
  const isTyping = field !== undefined && dequal(lastEdit, { id, text: entry.text, field })
  const patchToExtend = isTyping ? entry.undo.at(-1) : undefined
  // While typing continues, replace the last patch with one that leads back to the text before the typing began.
  const textAfterUndo = patchToExtend ? applyTextPatch(entry.text, patchToExtend) : entry.text
  const undoPatch = diffText(text, textAfterUndo)
  const undo = patchToExtend ? entry.undo.with(-1, undoPatch) : limitUndoStack([...entry.undo, undoPatch])
  lastEdit = { id, text, field }
  saveVersion({ ...entry, text, included, undo, redo: [] })
}

/** Drops the oldest patches until the stack is within both limits. The newest patch is kept however long it is. */
function limitUndoStack(stack: readonly TextPatch[]): readonly TextPatch[] {
  const kept: TextPatch[] = []
  let totalLength = 0
  for (const patch of stack.slice(-MAX_UNDO_PATCHES).reverse()) {
    totalLength += patch.text.length
    if (totalLength > MAX_UNDO_LENGTH && kept.length > 0) break
    kept.unshift(patch)
  }
  return kept
}

/** Undoes or redoes one change to a lesson, if there is one. The undo history is saved with the lesson. */
export function undoOrRedoLesson(id: string, direction: 'undo' | 'redo'): void {
  const entry = findSavedLesson(id)
  const patch = entry?.[direction].at(-1)
  if (entry === undefined || patch === undefined) return
  const text = applyTextPatch(entry.text, patch)
  lastEdit = null
  const opposite = direction === 'undo' ? 'redo' : 'undo'
  saveVersion({
    ...entry,
    text,
    included: undefined,
    [direction]: entry[direction].slice(0, -1),
    [opposite]: [...entry[opposite], diffText(text, entry.text)],
  })
}

/** Deletes a lesson. `restoreLesson` undoes this for as long as the page is open. */
export function removeLesson({ id }: SavedLesson): void {
  const entry = findSavedLesson(id)
  if (entry === undefined) return
  savedLessonStore.setState(({ all, deleted }) => ({ all: without(all, id), deleted: [...deleted, entry] }))
  clearUnsavedMark(id)
  void warnIfDeletionFails(lessonRepository.remove(id)).then((isDeleted) => {
    if (!isDeleted) void restoreLesson(entry)
  })
}

/** Restores a deleted lesson, including any edits that other tabs made before the deletion. */
export async function restoreLesson(entry: SavedLesson): Promise<void> {
  const { id } = entry
  savedLessonStore.setState(({ all, deleted }) => ({
    all: [entry, ...without(all, id)],
    deleted: without(deleted, id),
  }))
  await warnIfSaveFails(id, lessonRepository.restore(id))
  await loadSavedLessons()
}

/** Returns the title in a lesson's front matter, or a placeholder. It does not need the lesson to be valid. */
export function peekLessonTitle(text: string): string {
  const [, quote, title = ''] = /^title: *(["']?)(.*)\1$/m.exec(text) ?? []
  // In YAML, only a double-quoted string has backslash escapes.
  const unescaped = quote === '"' ? title.replace(/\\(["\\])/g, '$1') : title
  return unescaped.trim() || t('Untitled lesson')
}

/**
 * Returns a saved lesson's name in a list. Lessons with one title are numbered, oldest first. The title itself stays
 * as it is, because a class sees it on the first slide. The versions from backups are numbered apart.
 * @param originals The built-in lessons that are listed nearby. A lesson with the title of one is called its copy.
 */
export function labelSavedLesson(
  lesson: SavedLesson,
  originals: readonly { readonly title: string }[] = [],
): string {
  const { all, deleted } = savedLessonStore.getState()
  const title = peekLessonTitle(lesson.text)
  const isOlder = ({ id, createdAt = 0 }: SavedLesson) =>
    (createdAt - (lesson.createdAt ?? 0) || id.localeCompare(lesson.id)) < 0
  const older = [...(all ?? []), ...deleted].filter(isOlder)
  const isNamesake = ({ text, isFromBackup }: SavedLesson) =>
    isFromBackup === lesson.isFromBackup && peekLessonTitle(text) === title
  const number = 1 + older.filter(isNamesake).length
  if (lesson.isFromBackup)
    return t('{title} ({number, plural, =1 {from a backup} other {from a backup, #}})', { title, number })
  if (originals.some((original) => original.title === title))
    return t('{title} ({number, plural, =1 {copy} other {copy #}})', { title, number })
  return number === 1 ? title : t('{title} ({number})', { title, number })
}

/** Downloads a lesson as a `.md` file, including the speaker notes and images, and confirms with a toast. */
export async function downloadLesson(text: string): Promise<void> {
  const name = `${toFileNameStem(peekLessonTitle(text)) ?? 'lesson'}.md`
  downloadFile(name, await toLessonFile(text), 'text/markdown')
  if (hasMissingImage(text)) return
  markInFile([text])
  showToast(t('Saved as {name}', { name }))
}

const without = (list: readonly SavedLesson[] | null, id: string) =>
  (list ?? []).filter((entry) => entry.id !== id)

function downloadSavedLesson(id: string): void {
  const entry = findSavedLesson(id)
  if (entry !== undefined) void downloadLesson(entry.text)
}

/** Storage may have space for a lesson's text but not for an image. */
const hasUnsavedWork = (): boolean =>
  lessonRepository.hasUnsaved ||
  (savedLessonStore.getState().all ?? []).some(({ text }) => hasUnsavedImage(text))

const warnIfSaveFails = createSaveFailureNotifier(hasUnsavedWork, downloadSavedLesson)

/** Gives an edited lesson a new version, updates the store and starts saving. Returns the new entry. */
function saveVersion(edited: SavedLesson): SavedLesson {
  const { id, version } = edited
  const savedAt = Math.max(Date.now(), edited.savedAt + 1)
  const entry = { ...edited, savedAt, version: addEdit(version, savedAt) }
  const copyId = copyIdsOfUnsaved.get(id) ?? `my-${createRandomId()}`
  copyIdsOfUnsaved.set(id, copyId)
  savedLessonStore.setState(({ all }) => ({
    all: [entry, ...without(all, id)],
    unsaved: [...copyIdsOfUnsaved.keys()],
  }))
  if (!isInFile(entry.text)) askToKeepStorage()
  changedWork.set(id, () => findSavedLesson(id)?.text)
  const savingText = lessonRepository.save(entry, copyId)
  const savingAll = Promise.all([savingText, saveImages(entry.text)]).then(([saved, imageProblem]) => ({
    ...saved,
    problem: saved.problem ?? imageProblem,
  }))
  void warnIfSaveFails(id, savingAll).then((saved) => {
    // Only the latest of several overlapping saves settles the outcome.
    if (findSavedLesson(id) !== entry) return
    const isCopy = saved.id !== id
    if (saved.problem === null || isCopy) clearUnsavedMark(id)
    if (isCopy) switchToCopy(entry, saved.id)
  })
  return entry
}

function clearUnsavedMark(id: string): void {
  copyIdsOfUnsaved.delete(id)
  savedLessonStore.setState({ unsaved: [...copyIdsOfUnsaved.keys()] })
}

/** After a conflict with another tab, adds the copy that holds this tab's edits to the store, and tells the user. */
function switchToCopy(entry: SavedLesson, copyId: string): void {
  savedLessonStore.setState(({ all }) => ({
    all: [{ ...entry, id: copyId }, ...without(all, copyId)],
    fork: { from: entry.id, to: copyId },
  }))
  showToast(
    t(/* id: lessonForked */ 'Another tab has changed this lesson too. Both versions are saved under Teach.'),
  )
  void loadSavedLessons()
}
