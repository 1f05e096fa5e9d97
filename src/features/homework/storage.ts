import { saveHomeworkAnswer } from '#services/persistence/homework-answer.ts'
import { safeSessionStorage } from '#services/persistence/tab-state.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'
import {
  type Assignment,
  type AssignmentDefinition,
  isAssignmentDefinition,
  resolveAssignment,
} from './model/assignment.ts'
import { isAnswer, isChallengeScript, listQuestionIds, type Submission } from './model/result-file.ts'
import { normalizeStudentName } from './model/variant.ts'

const DRAFT_KEY = 'whitewater.homework.draft'

/** An assignment with nothing picked. */
export const EMPTY_DRAFT: AssignmentDefinition = { title: '', lessons: [], practice: [], challenges: [] }

function readJson(key: string): unknown {
  try {
    return JSON.parse(safeLocalStorage.get(key) ?? 'null')
  } catch {
    return null
  }
}

/** Returns the assignment that the teacher last edited, without any items that no longer exist. */
export function loadDraft(): AssignmentDefinition {
  const draft = readJson(DRAFT_KEY)
  if (!isAssignmentDefinition(draft)) return EMPTY_DRAFT
  const { lessons, challenges } = resolveAssignment(draft)
  // A draft that was saved without a version must keep giving the link that was sent.
  return {
    version: 1,
    ...draft,
    lessons: lessons.map(({ id }) => id),
    challenges: challenges.map(({ id }) => id),
  }
}

/** Saves the assignment that the teacher is editing. */
export const saveDraft = (draft: AssignmentDefinition): void =>
  void safeLocalStorage.set(DRAFT_KEY, JSON.stringify(draft))

const studentKey = ({ id }: Assignment) => `whitewater.homework.${id}.student`

/** Returns who is working on the assignment in this tab. A new tab asks again, since computers are shared. */
export const loadCurrentStudent = (assignment: Assignment): string | null =>
  safeSessionStorage.get(studentKey(assignment))

/** Records who is working on the assignment in this tab; `null` signs the student out. */
export function saveCurrentStudent(assignment: Assignment, student: string | null): void {
  if (student === null) safeSessionStorage.remove(studentKey(assignment))
  else safeSessionStorage.set(studentKey(assignment), student)
}

/**
 * Returns the localStorage key of a student's answer to a question or challenge. Each answer has its own key, so
 * that neither students nor tabs can overwrite each other's work.
 */
export const getAnswerKey = (assignment: Assignment, student: string, id: string): string =>
  `whitewater.homework.${assignment.id}.${id}.${normalizeStudentName(assignment, student)}`

/** Reads everything that a student has submitted in this browser. Damaged entries count as unanswered. */
export function loadSubmission(assignment: Assignment, student: string): Submission {
  const read = (id: string) => readJson(getAnswerKey(assignment, student, id))
  const answers = listQuestionIds(assignment).flatMap((id) => {
    const answer = read(id)
    return isAnswer(answer) ? [[id, answer] as const] : []
  })
  const scripts = assignment.challenges.flatMap((challenge) => {
    const script = read(challenge.id)
    return isChallengeScript(challenge, script) ? [[challenge.id, script] as const] : []
  })
  return { student, answers: Object.fromEntries(answers), scripts: Object.fromEntries(scripts) }
}

/** Saves an answer unless the question already has one. Warns if the browser can keep it only in memory. */
export function saveFirstAnswer(
  assignment: Assignment,
  student: string,
  id: string,
  answer: readonly number[],
): void {
  const key = getAnswerKey(assignment, student, id)
  if (!isAnswer(readJson(key))) saveHomeworkAnswer(key, answer)
}
