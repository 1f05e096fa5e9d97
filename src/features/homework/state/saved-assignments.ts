// Keeps a list in localStorage of the assignment links that a teacher has handed out, also as web pages. An assignment
// has several if the teacher has changed what counts, and grading needs them all. The Teach page shows the list. This
// file imports no lessons, so that page need not download them.

import { t } from '#core/i18n/translate.ts'
import { assignmentLinks, hashForKey } from './stored-values.ts'

/** One link of an assignment that the teacher has handed out. */
export interface SavedAssignment {
  /** The assignment's checksum, which is also in the files that students hand in. */
  readonly id: string
  readonly title: string
  /** The encoded assignment, such as `h1.…`, for `assignmentUrlFragment` and `gradingUrlFragment`. */
  readonly link: string
  /** When it was first handed out, in milliseconds since the epoch. */
  readonly savedAt: number
  /** Its place among the links that have its title, from 1 for the oldest. `null` if it is the only one. */
  readonly number: number | null
  /** Its number and size in the active language, such as "Link 2 · 3 items · 12 points". */
  readonly summary: string
  readonly itemCount: number
  readonly points: number
}

/** Lists the links that this browser remembers, newest first. Damaged entries are left out. */
export const listSavedAssignments = (): SavedAssignment[] =>
  assignmentLinks
    .listIds()
    .flatMap((key) => readAssignment(key) ?? [])
    .sort((a, b) => b.savedAt - a.savedAt)
    // A link can be under several keys, such as an earlier version's or one that a backup has added.
    .filter(({ link }, i, all) => all.findIndex((other) => other.link === link) === i)
    .map((saved, _, all) => {
      const namesakes = all.filter(({ title }) => title === saved.title)
      if (namesakes.length === 1) return saved
      const number = namesakes.length - namesakes.indexOf(saved)
      return { ...saved, number, summary: `${formatLinkName(number)} · ${saved.summary}` }
    })

/** Returns what every page calls the link with a `number`. */
export const formatLinkName = (number: number): string => t('Link {number}', { number })

/** Remembers a link, or restores one that was removed. Returns false if it is kept only in memory. */
export function saveAssignment({
  id,
  title,
  link,
  savedAt,
  itemCount,
  points,
}: Omit<SavedAssignment, 'number' | 'summary'>): boolean {
  return assignmentLinks.set({ title, link, savedAt, itemCount, points }, `${id}.${hashForKey(link)}`)
}

/** Forgets a link, which keeps working. To undo this, pass it to `saveAssignment`. */
export function removeSavedAssignment({ link }: SavedAssignment): void {
  for (const key of assignmentLinks.listIds())
    if (readAssignment(key)?.link === link) assignmentLinks.remove(key)
}

function readAssignment(key: string): SavedAssignment | null {
  const stored = assignmentLinks.get(key)
  const { title, link, savedAt, itemCount, points } = stored
  if (typeof title !== 'string' || typeof link !== 'string') return null
  if (typeof savedAt !== 'number' || typeof itemCount !== 'number' || typeof points !== 'number') return null
  const summary = t(
    '{itemCount, plural, one {# item} other {# items}} · {points, plural, one {# point} other {# points}}',
    { itemCount, points },
  )
  const [id = ''] = key.split('.')
  return { id, title, link, savedAt, number: null, summary, itemCount, points }
}
