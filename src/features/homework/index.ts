// What the Teach page needs. Nothing here may import the lessons, the grader or Build Raft.

export {
  listSavedAssignments,
  removeSavedAssignment,
  type SavedAssignment,
  saveAssignment,
} from './saved-assignments.ts'
