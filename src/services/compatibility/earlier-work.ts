// Where lectures, tours and the user's lessons were saved before they shared one store. This file converts nothing,
// so that it can be loaded to see whether there is anything to convert.

import { isJsonObject } from '#core/scenario/encoding/codec.ts'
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
  supersedes: (record: LectureRecord, other: LectureRecord): boolean =>
    Object.entries(getVersion(other)).every(([writer, time]) => (getVersion(record)[writer] ?? 0) >= time),
}

const getVersion = ({ version, savedAt }: LectureRecord): Readonly<Record<string, number>> =>
  version ?? { unversioned: savedAt }

/** Whether a file's text starts like a lecture file. Does not validate it. */
export const isLectureFile = (text: string): boolean => text.slice(0, 200).includes('"whitewaterLecture"')

/** Whether what follows `#/learn/` in a link is an encoded lecture. */
export const isLectureLink = (source: string): boolean => /^l\d+\./.test(source)

/**
 * Whether the user ever added, changed, moved or deleted a step of a saved scenario. Acting on the cluster also drops
 * steps, but it replaces the whole list.
 */
export const hasTourEdits = (journal: string): boolean => upgradeJournal(journal).includes('"path":["steps",')

const LESSON_KEY_PREFIX = 'whitewater.lesson.'

/** Lists the lessons in localStorage. The text of a damaged record is all that was stored. */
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

/** Deletes a lesson from localStorage, whose little room the write-ahead logs need, unless it has changed. */
export function removeLocalStorageLesson(id: string, text: string): void {
  const key = LESSON_KEY_PREFIX + id
  if (readLesson(safeLocalStorage.get(key) ?? '').text === text) safeLocalStorage.remove(key)
}
