// Keeps the teacher's drafts in localStorage: the one that is being edited, and those that were set aside unfinished
// when another was started, in this tab or another.

import { dequal } from 'dequal'
import { hashForKey } from '#core/base/hash.ts'
import { isJsonObject } from '#core/base/json.ts'
import { upgradeAssignmentDraft } from '#services/compatibility/assignment-draft.ts'
import { unite } from '#services/storage/merges.ts'
import { hashLessonQuestions, isAssignmentDefinition, resolveAssignment } from '../data/assignment.ts'
import { type AssignmentDraft, countItems, EMPTY_DRAFT } from '../data/draft.ts'
import { loadSavedLinks } from './remember-link.ts'
import { openDraft, setAsideDrafts } from './stored-values.ts'

/** The hash of the draft that this tab has saved last, and goes on editing. */
let editedHash: string | null = null

/** Returns the assignment that the teacher last edited. */
export const loadDraft = (): AssignmentDraft => readDraft(openDraft.get())

/** Saves the assignment that the teacher is editing. Returns false if it is kept only in memory. */
export function saveDraft(draft: AssignmentDraft): boolean {
  // Another tab may have set the version before this one aside.
  if (editedHash !== null) setAsideDrafts.remove(editedHash)
  editedHash = hashForKey(draft)
  return openDraft.set({ ...draft })
}

/** Lists the drafts that were set aside. It forgets those that a saved link has in full, including what counts. */
export async function listSetAsideDrafts(): Promise<AssignmentDraft[]> {
  for (const id of setAsideDrafts.listIds()) {
    const assignment = resolveAssignment(readSetAside(id))
    const links = await loadSavedLinks(assignment)
    if (links.some(({ link }) => hashLessonQuestions(link) === hashLessonQuestions(assignment)))
      setAsideDrafts.remove(id)
  }
  // A backup may have added a copy of the open draft.
  const open = readDraft(openDraft.fromText(openDraft.getText()))
  return unite([[open], setAsideDrafts.listIds().map(readSetAside)], hashForKey)
    .slice(1)
    .filter((draft) => countItems(draft) > 0)
}

/**
 * Makes way for another draft: sets the stored one aside, unless it is empty.
 * @param resumed The draft that the teacher goes on with, if it is not a new one. It is no longer set aside.
 */
export function setStoredDraftAside(resumed?: AssignmentDraft): void {
  const stored = loadDraft()
  editedHash = null
  if (countItems(stored) > 0) setAsideDrafts.set({ ...stored }, hashForKey(stored))
  for (const id of setAsideDrafts.listIds()) if (dequal(readSetAside(id), resumed)) setAsideDrafts.remove(id)
}

const readSetAside = (id: string): AssignmentDraft => readDraft(setAsideDrafts.get(id))

/** Reads a draft, without any lessons that no longer exist. A missing or damaged one is empty. */
function readDraft(stored: unknown): AssignmentDraft {
  const draft = upgradeAssignmentDraft(stored)
  if (!isDraft(draft)) return EMPTY_DRAFT
  // `lessons` lists only built-in lessons, so look up only those. The teacher's own stay in `draft.ownLessons`.
  const { lessons: builtInLessons } = resolveAssignment({ ...draft, ownLessons: [] })
  return { ...draft, lessons: builtInLessons.map(({ id }) => id) }
}

function isDraft(value: unknown): value is AssignmentDraft {
  const { savedIds = [], choices = [], ...definition } = isJsonObject(value) ? value : {}
  const hasChoices = Array.isArray(choices) && choices.every(isJsonObject)
  return Array.isArray(savedIds) && hasChoices && isAssignmentDefinition(definition)
}
