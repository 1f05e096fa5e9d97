// Apart from saved-assignments.ts, because counting points needs the lessons, which the Teach page does not download.

import { type Assignment, decodeAssignmentLink } from '../data/assignment.ts'
import { countItems } from '../data/draft.ts'
import { countPoints } from '../data/result-file.ts'
import { listSavedAssignments, saveAssignment } from './saved-assignments.ts'

/** Lists an assignment's link on the Teach page. Returns false if the browser cannot store it. */
export function rememberLink(link: string, assignment: Assignment): boolean {
  // Copying a link again leaves its date and its number alone.
  const { savedAt = Date.now(), number = null } =
    listSavedAssignments().find((saved) => saved.link === link) ?? {}
  return saveAssignment({
    id: assignment.id,
    title: assignment.title,
    link,
    savedAt,
    number,
    itemCount: countItems(assignment),
    points: countPoints(assignment),
  })
}

/** A link that is listed on the Teach page, decoded. */
export interface SavedLink {
  readonly link: Assignment
  /** See `SavedAssignment`. */
  readonly number: number | null
}

/** Decodes the saved links of an assignment. Those that cannot be opened are left out. */
export async function loadSavedLinks({ id }: Assignment): Promise<SavedLink[]> {
  const saved = listSavedAssignments().filter((each) => each.id === id)
  const decoded = await Promise.all(
    saved.map(async ({ link, number }) => ({ link: await decodeAssignmentLink(link), number })),
  )
  return decoded.flatMap(({ link, number }) =>
    typeof link !== 'string' && link.id === id ? { link, number } : [],
  )
}
