// What the Teach page needs. Nothing here may import the lessons, the grader or Build Raft statically.

import { lazyDialog } from '#ui/lazy/lazy-component.tsx'

export {
  listSavedAssignments,
  removeSavedAssignment,
  type SavedAssignment,
  saveAssignment,
} from './state/saved-assignments.ts'

/** Offers a saved assignment as a link and as a web page. */
export const ShareAssignmentDialog = lazyDialog(() =>
  import('./sharing/ShareAssignmentDialog.tsx').then((module) => module.ShareAssignmentDialog),
)
