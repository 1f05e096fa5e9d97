// This file imports no lessons statically, so that neither the Teach page nor a backup has to download them.

import { hashForKey } from '#core/base/hash.ts'
import { declareWork } from '#services/storage/eviction.ts'
import { type Fields, toFields, toList } from '#services/storage/merges.ts'
import { declareStored, type StoredValue } from '#services/storage/stored-value.ts'

const draftBackup = {
  listLessons: async (draft: Fields): Promise<string[]> => toList(draft['ownLessons']).map(String),
}

/** The drafts that were set aside unfinished, each under its hash. */
export const setAsideDrafts: StoredValue<Fields> = declareWork({
  key: 'whitewater.homework.draft.',
  parse: toFields,
  merge: keepBothDrafts,
  backup: draftBackup,
})

/** The assignment that the teacher is editing. */
export const openDraft = declareWork({
  key: 'whitewater.homework.draft',
  parse: toFields,
  merge: keepBothDrafts,
  backup: draftBackup,
})

function keepBothDrafts(own: Fields, other: Fields): Fields {
  if (hashForKey(other) !== hashForKey(own)) setAsideDrafts.set(other, hashForKey(other))
  return own
}

/**
 * The links that the teacher has handed out. Each has its own key, so that tabs cannot overwrite each other's: the
 * assignment's ID, a dot and the link's hash. Keys from version 1.7 end after the ID.
 */
export const assignmentLinks: StoredValue<Fields> = declareWork({
  key: 'whitewater.assignment.',
  parse: toFields,
  merge(own, other, id) {
    if (other['link'] !== own['link']) assignmentLinks.set(other, `${id}.${hashForKey(other)}`)
    return own
  },
  backup: {
    toLink: ({ link }) => (typeof link === 'string' ? link : undefined),
    async listLessons({ link }) {
      const { decodeAssignmentLink } = await import('../data/assignment.ts')
      const assignment = await decodeAssignmentLink(String(link))
      return typeof assignment === 'string' ? [] : assignment.lessons.map(({ source }) => source)
    },
  },
})

/**
 * Students' work, under `<assignment>.<question>.<student>`. It is theirs, so it goes into their result files and
 * stays out of the computer's backup.
 */
export const studentWork = declareWork({ key: 'whitewater.homework.', parse: (json) => json })

/** Who is working on an assignment in this tab, under `<assignment>.student`. */
export const currentStudents = declareStored({
  key: 'whitewater.homework.',
  isPerTab: true,
  parse: (json) => json,
})
