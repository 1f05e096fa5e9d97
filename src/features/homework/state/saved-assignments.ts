// Keeps a list in localStorage of the assignment links that a teacher has handed out, also as web pages. An assignment
// has several if the teacher has changed what counts, and grading needs them all. The Teach page shows the list. This
// file imports no lessons, so that page need not download them.

import { hashForKey } from '#core/base/hash.ts'
import { t } from '#core/i18n/translate.ts'
import { assignmentLinks } from './stored-values.ts'

/** One link of an assignment that the teacher has handed out. */
export interface SavedAssignment {
  /** The assignment's checksum, which is also in the files that students hand in. */
  readonly id: string
  readonly title: string
  /** The encoded assignment, such as `h1.…`, for `assignmentUrlFragment` and `gradingUrlFragment`. */
  readonly link: string
  /** When it was first handed out, in milliseconds since the epoch. */
  readonly savedAt: number
  /** Tells it from the links that have its title, from 1 for the oldest. `null` if there has been no other. */
  readonly number: number | null
  /** Its number and size in the active language, such as "Link 2 · 3 items · 12 points". */
  readonly summary: string
  readonly itemCount: number
  readonly points: number
}

/** Lists the links that this browser remembers, newest first. Damaged entries are left out. */
export function listSavedAssignments(): SavedAssignment[] {
  const links = assignmentLinks
    .listIds()
    .flatMap((key) => readAssignment(key) ?? [])
    .sort((a, b) => b.savedAt - a.savedAt || (b.number ?? 0) - (a.number ?? 0))
    // A link can be under several keys, such as an earlier version's or one that a backup has added.
    .filter(({ link }, i, all) => all.findIndex((other) => other.link === link) === i)
  return links.map((saved) => {
    const namesakes = links.filter(({ title }) => title === saved.title).reverse()
    const number = namesakes.length === 1 ? saved.number : numberLinks(namesakes)[namesakes.indexOf(saved)]
    return number ? { ...saved, number, summary: `${formatLinkName(number)} · ${saved.summary}` } : saved
  })
}

/** Numbers the links of one title, oldest first. Each keeps its stored number if it can, or else gets the next free one. */
function numberLinks(links: readonly SavedAssignment[]): number[] {
  const stored = links.map(({ number }) => number)
  const numbers: number[] = []
  for (const own of stored) {
    let next = (numbers.at(-1) ?? 0) + 1
    while (stored.includes(next) || numbers.includes(next)) next++
    numbers.push(own === null || numbers.includes(own) ? next : own)
  }
  return numbers
}

/** Returns what every page calls the link with a `number`. */
export const formatLinkName = (number: number): string => t('Link {number}', { number })

/** Remembers a link, or restores one that was removed. Returns false if it is kept only in memory. */
export function saveAssignment({
  id,
  title,
  link,
  savedAt,
  number,
  itemCount,
  points,
}: Omit<SavedAssignment, 'summary'>): boolean {
  const stored = { title, link, savedAt, number: number ?? undefined, itemCount, points }
  return assignmentLinks.set(stored, `${id}.${hashForKey(link)}`)
}

/** Forgets a link, which keeps working. To undo this, pass it to `saveAssignment`. */
export function removeSavedAssignment({ title, link }: SavedAssignment): void {
  const others = listSavedAssignments().filter((other) => other.title === title && other.link !== link)
  for (const key of assignmentLinks.listIds())
    if (readAssignment(key)?.link === link) assignmentLinks.remove(key)
  // Store the others' numbers, which no longer follow from their order.
  for (const other of others) saveAssignment(other)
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
  const number = Number.isSafeInteger(stored['number']) ? Number(stored['number']) : null
  return { id, title, link, savedAt, number, summary, itemCount, points }
}
