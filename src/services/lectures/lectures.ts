import { MAX_SCENARIO_FILE_LENGTH } from '../../core/scenario/file.ts'
import {
  type Lecture,
  type LecturePart,
  MAX_LECTURE_NOTES_LENGTH,
  MAX_LECTURE_PARTS,
} from '../../core/scenario/lecture.ts'
import { serializeLecture } from '../../core/scenario/lecture-file.ts'
import { createState } from '../../engine/client/run/create-state.ts'
import { newId } from '../persistence/chance.ts'
import type { Contents, Unreadable } from '../persistence/repository.ts'
import { createSaveWatcher, watchDeletion } from '../persistence/save-warning.ts'
import { currentFragment, navigate } from '../routing/navigation.ts'
import { lectureAddress } from '../routing/routes.ts'
import { page, say, setNotice } from '../ui-state/page.ts'
import { applyPatch, diffLectures } from './history.ts'
import {
  fromRecord,
  includesVersion,
  type KeptLecture,
  type LectureRecord,
  lectureShelf,
  toRecord,
} from './kept-lectures.ts'
import { saveLecture } from './save-lecture.ts'

interface LecturesState {
  /** The lectures made in this browser; `null` until they are read. */
  readonly all: readonly KeptLecture[] | null
  /** Deleted since the page was loaded. Each can be restored. */
  readonly deleted: readonly KeptLecture[]
  readonly unreadable: readonly Unreadable[]
  /** Storage has not responded yet, so `all` may be incomplete. */
  readonly isPartial: boolean
}

export const lectures = createState<LecturesState>({
  all: null,
  deleted: [],
  unreadable: [],
  isPartial: false,
})

const MAX_UNDO_STEPS = 100
/** Typing in one field is a single undo step until it pauses for this long. */
const TYPING_PAUSE_MS = 2000

/** This page's entry in version vectors. */
const writerId = newId()
/** Lectures with edits that storage has not confirmed, each with the id that it takes in a conflict. */
const unconfirmed = new Map<string, string>()
let lastEdit: { readonly result: KeptLecture; readonly field: string | null } | null = null

/** Reads the lectures again, since another tab may have changed them. Does not wait for storage that hangs. */
export async function readLectures(): Promise<void> {
  mergeStored(await lectureShelf.all(mergeStored))
}

/** Reads the lectures now and whenever another tab may have changed them. Returns a function that stops this. */
export function watchLectures(): () => void {
  const listening = new AbortController()
  const { signal } = listening
  addEventListener('storage', (event) => lectureShelf.isCommitEvent(event) && readLectures(), { signal })
  for (const type of ['focus', 'pageshow']) addEventListener(type, readLectures, { signal })
  void readLectures()
  return () => listening.abort()
}

/** A lecture that is open here stays open if another tab deletes it, and the next edit saves it again. */
function mergeStored({ works, unreadable, isPartial }: Contents<LectureRecord>): void {
  const { all, deleted } = lectures.getState()
  const isRetained = ({ id }: KeptLecture) =>
    isPartial || unconfirmed.has(id) || currentFragment() === lectureAddress(id)
  const merged = new Map(all?.filter(isRetained).map((one) => [one.id, one]))
  for (const stored of works.flatMap((record) => fromRecord(record) ?? [])) {
    const covers = (one: KeptLecture) => one.id === stored.id && includesVersion(one.version, stored.version)
    if (!unconfirmed.has(stored.id) && !deleted.some(covers))
      merged.set(stored.id, all?.find(covers) ?? stored)
  }
  lectures.setState({
    all: [...merged.values()],
    deleted: deleted.filter(({ id }) => !merged.has(id)),
    unreadable,
    isPartial,
  })
}

/** Keeps a lecture from now on, and tells its id. */
export function addLecture(lecture: Lecture): string {
  return put({ id: newId(), savedAt: 0, lecture, version: {}, undo: [], redo: [] }).id
}

/** Applies and saves an undoable change. Quick successive changes to the same text `field` are undone together. */
export function changeLecture(id: string, change: Partial<Lecture>, field: string | null = null): void {
  const one = lectureById(id)
  if (one === undefined) return
  const lecture = { ...one.lecture, ...change }
  const isTyping =
    field !== null &&
    lastEdit?.field === field &&
    lastEdit.result === one &&
    Date.now() - one.savedAt < TYPING_PAUSE_MS
  const undo = isTyping ? one.undo : [...one.undo, diffLectures(lecture, one.lecture)].slice(-MAX_UNDO_STEPS)
  lastEdit = { result: put({ ...one, lecture, undo, redo: [] }), field }
}

/** Undoes or redoes one change, if there is one. The history is saved with the lecture. */
export function stepHistory(id: string, direction: 'undo' | 'redo'): void {
  const one = lectureById(id)
  const patch = one?.[direction].at(-1)
  if (one === undefined || patch === undefined) return
  const lecture = applyPatch(one.lecture, patch)
  if (lecture === null) return say('This step of the lecture’s history is damaged.', 'bad')
  const opposite = direction === 'undo' ? 'redo' : 'undo'
  // An offer to put a part back may no longer apply.
  if (page.getState().notice?.tone === 'plain') setNotice(null)
  put({
    ...one,
    lecture,
    [direction]: one[direction].slice(0, -1),
    [opposite]: [...one[opposite], diffLectures(lecture, one.lecture)],
  })
}

/** In characters: what may still be written into a lecture that has all its parts. */
const ROOM_FOR_WORDS = 2 * MAX_LECTURE_PARTS * MAX_LECTURE_NOTES_LENGTH

/** Changes one part; `null` takes it out, which can be undone. */
export function changePart(id: string, index: number, part: LecturePart | null): void {
  const parts = partsOf(id)
  const previous = parts[index]
  if (previous === undefined) return
  if (part !== null) return changeLecture(id, { parts: parts.with(index, part) }, `part ${index}`)
  changeLecture(id, { parts: parts.toSpliced(index, 1) })
  const putBack = () => addPart(id, previous, index)
  say('Taken out of the lecture.', 'plain', { label: 'Put it back', run: putBack })
}

/** Refuses what would make the lecture too large to be read again. */
export function addPart(id: string, part: LecturePart, index = partsOf(id).length): void {
  const parts = partsOf(id).toSpliced(index, 0, part)
  if (parts.length > MAX_LECTURE_PARTS) say(`A lecture has at most ${MAX_LECTURE_PARTS} parts.`, 'bad')
  else if (
    serializeLecture({ name: '', about: '', parts }).length >
    MAX_SCENARIO_FILE_LENGTH - ROOM_FOR_WORDS
  )
    say('This scenario is too large for the lecture.', 'bad')
  else changeLecture(id, { parts })
}

/** Moves a part one place up or down. */
export function movePart(id: string, index: number, by: 1 | -1): void {
  const parts = partsOf(id)
  const [moved] = parts.slice(index, index + 1)
  if (moved === undefined || parts[index + by] === undefined) return
  changeLecture(id, { parts: parts.toSpliced(index, 1).toSpliced(index + by, 0, moved) })
}

/** Deletes a lecture. `restoreLecture` undoes this for as long as the page is open. */
export function removeLecture({ id }: KeptLecture): void {
  const one = lectureById(id)
  if (one === undefined) return
  lectures.setState(({ all, deleted }) => ({ all: without(all, id), deleted: [...deleted, one] }))
  unconfirmed.delete(id)
  void watchDeletion(lectureShelf.remove(id)).then((isDeleted) => {
    if (!isDeleted) void restoreLecture(one)
  })
}

/** Restores a deleted lecture, including any edits from other tabs that this one had not seen. */
export async function restoreLecture(one: KeptLecture): Promise<void> {
  const { id } = one
  lectures.setState(({ all, deleted }) => ({
    all: [one, ...without(all, id)],
    deleted: without(deleted, id),
  }))
  await watchSave(id, lectureShelf.restore(id))
  await readLectures()
}

export const lectureTitle = ({ name }: Lecture): string => (name === '' ? 'Unnamed lecture' : name)

const lectureById = (id: string) => lectures.getState().all?.find((one) => one.id === id)

const partsOf = (id: string): readonly LecturePart[] => lectureById(id)?.lecture.parts ?? []

const without = (list: readonly KeptLecture[] | null, id: string) =>
  (list ?? []).filter((one) => one.id !== id)

const watchSave = createSaveWatcher(lectureShelf, (id) => {
  const one = lectureById(id)
  if (one !== undefined) saveLecture(one.lecture)
})

/** Shows and saves `edited` as a new version, and returns that version. */
function put(edited: KeptLecture): KeptLecture {
  const { id, version } = edited
  const savedAt = Math.max(Date.now(), edited.savedAt + 1)
  const one = { ...edited, savedAt, version: { ...version, [writerId]: savedAt } }
  lectures.setState(({ all }) => ({ all: [one, ...without(all, id)] }))
  const copyId = unconfirmed.get(id) ?? newId()
  unconfirmed.set(id, copyId)
  void watchSave(id, lectureShelf.save(toRecord(one), copyId)).then((saved) => {
    // Only the latest of several overlapping saves settles the outcome.
    if (saved.problem !== null || lectureById(id) !== one) return
    unconfirmed.delete(id)
    if (saved.id !== id) switchToCopy(one, saved.id)
  })
  return one
}

function switchToCopy(one: KeptLecture, copyId: string): void {
  lectures.setState(({ all }) => ({ all: [{ ...one, id: copyId }, ...without(all, copyId)] }))
  if (currentFragment() === lectureAddress(one.id)) navigate(lectureAddress(copyId), { replace: true })
  say('Another tab has changed this lecture too. Both versions are saved under Your lectures.')
  void readLectures()
}
