// Finds the work that earlier versions saved in this browser, and that is now kept as lessons: lectures and tours (see
// convert-lecture.ts), and lessons in localStorage.
//
// The converters are in other files, so that they are downloaded only if there is something to convert.

import { isJsonObject } from '#core/base/json.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'
import { upgradeJournal } from './journals.ts'

/** A lecture as it was saved. `file` is the text of a lecture file. */
export interface LectureRecord {
  readonly id: string
  readonly savedAt: number
  readonly file: string
  /** Maps the ID of each tab that edited the lecture to the time of its last edit. */
  readonly version?: Readonly<Record<string, number>>
}

/** The arguments for a `DocumentRepository` of the saved lectures. */
export const LECTURE_REPOSITORY = {
  name: 'whitewater-lectures',
  isValid(value: unknown): value is LectureRecord {
    if (!isJsonObject(value)) return false
    const { id, savedAt, file, version = {} } = value
    return (
      typeof id === 'string' && Number.isFinite(savedAt) && typeof file === 'string' && isJsonObject(version)
    )
  },
  /** Whether `record` includes every edit of `other`, by comparing their version vectors. */
  supersedes: (record: LectureRecord, other: LectureRecord): boolean =>
    Object.entries(getVersion(other)).every(([writer, time]) => (getVersion(record)[writer] ?? 0) >= time),
}

/** A record without a version vector counts as written by one unnamed tab. */
const getVersion = ({ version, savedAt }: LectureRecord): Readonly<Record<string, number>> =>
  version ?? { unversioned: savedAt }

/** How many characters at the start of a file are searched for the field that marks a lecture. */
const FILE_HEADER_LENGTH = 200

/** Whether a file's text starts like a lecture file. Does not validate it. */
export const isLectureFile = (text: string): boolean =>
  text.slice(0, FILE_HEADER_LENGTH).includes('"whitewaterLecture"')

/** Whether what follows `#/learn/` in a link is an encoded lecture, such as `l1.…`. */
export const isLectureLink = (source: string): boolean => /^l\d+\./.test(source)

/**
 * Whether the user ever added, changed, moved or deleted a step of a saved scenario. It looks for a patch to
 * a single step. An action on the cluster can drop steps too, but its patch replaces the whole list, and so
 * does not match.
 * @param journal The scenario's edit history, as JSON text.
 */
export const hasTourEdits = (journal: string): boolean => upgradeJournal(journal).includes('"path":["steps",')

const LESSON_KEY_PREFIX = 'whitewater.lesson.'

/** Lists the lessons in localStorage. For a damaged record, `text` is the raw stored value and `savedAt` is 0. */
export const listLocalStorageLessons = (): { id: string; savedAt: number; text: string }[] =>
  safeLocalStorage
    .keys()
    .filter((key) => key.startsWith(LESSON_KEY_PREFIX))
    .flatMap((key) => {
      const stored = safeLocalStorage.get(key)
      return stored === null ? [] : { id: key.slice(LESSON_KEY_PREFIX.length), ...readLesson(stored) }
    })

function readLesson(stored: string): { savedAt: number; text: string } {
  try {
    const { text, savedAt } = JSON.parse(stored)
    if (typeof text === 'string') return { text, savedAt: Number.isFinite(savedAt) ? savedAt : 0 }
  } catch {
    // Falls through to the raw text.
  }
  return { text: stored, savedAt: 0 }
}

/**
 * Deletes a converted lesson from localStorage, to free the little space there for pending saves. Does
 * nothing if the stored text is no longer `text`.
 */
export function removeLocalStorageLesson(id: string, text: string): void {
  const key = LESSON_KEY_PREFIX + id
  if (readLesson(safeLocalStorage.get(key) ?? '').text === text) safeLocalStorage.remove(key)
}
