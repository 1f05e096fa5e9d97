// Keeps a list in localStorage of the homework assignments that a teacher has handed out, by copying a link or saving a
// web page. The Teach page shows the list. This file imports no lessons, so that page need not download them.

import { isJsonObject } from '#core/base/json.ts'
import { t } from '#core/i18n/translate.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'

/** An assignment that the teacher has handed out. */
export interface SavedAssignment {
  /** The assignment's checksum, which is also in the files that students hand in. */
  readonly id: string
  readonly title: string
  /** The encoded assignment, such as `h1.…`, for `assignmentUrlFragment` and `gradingUrlFragment`. */
  readonly link: string
  /** When it was last handed out, in milliseconds since the epoch. */
  readonly savedAt: number
  /** Its size in the active language, such as "3 items · 12 points". */
  readonly summary: string
  readonly itemCount: number
  readonly points: number
}

/** Each assignment has its own key, so that tabs cannot overwrite each other's. */
const KEY_PREFIX = 'whitewater.assignment.'

/** Lists the assignments that this browser remembers, newest first. Damaged entries are left out. */
export const listSavedAssignments = (): SavedAssignment[] =>
  safeLocalStorage
    .keys()
    .filter((key) => key.startsWith(KEY_PREFIX))
    .flatMap((key) => readAssignment(key) ?? [])
    .sort((a, b) => b.savedAt - a.savedAt)

/** Remembers an assignment, or restores one that was removed. Returns false if it is kept only in memory. */
export const saveAssignment = ({
  id,
  title,
  link,
  savedAt,
  itemCount,
  points,
}: Omit<SavedAssignment, 'summary'>): boolean =>
  safeLocalStorage.set(KEY_PREFIX + id, JSON.stringify({ title, link, savedAt, itemCount, points }))

/** Forgets an assignment. Its link keeps working. To undo this, pass it to `saveAssignment`. */
export const removeSavedAssignment = ({ id }: SavedAssignment): void =>
  safeLocalStorage.remove(KEY_PREFIX + id)

function readAssignment(key: string): SavedAssignment | null {
  const stored = safeLocalStorage.getJson(key)
  if (!isJsonObject(stored)) return null
  const { title, link, savedAt, itemCount, points } = stored
  if (typeof title !== 'string' || typeof link !== 'string') return null
  if (typeof savedAt !== 'number' || typeof itemCount !== 'number' || typeof points !== 'number') return null
  const summary = t(
    '{itemCount, plural, one {# item} other {# items}} · {points, plural, one {# point} other {# points}}',
    { itemCount, points },
  )
  return { id: key.slice(KEY_PREFIX.length), title, link, savedAt, summary, itemCount, points }
}
