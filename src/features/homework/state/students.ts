// Who is doing an assignment in this tab, and whose work this browser has. Computers are shared, so the page never
// lists the students: each finds their work by entering their name and ID.

import { Hasher } from '#core/base/hash.ts'
import { isJsonObject } from '#core/base/json.ts'
import { savedAttempts } from '#services/lesson-player/saved-attempts.ts'
import { PROGRAM_VALUES } from '#tools/build-raft/index.ts'
import type { Assignment } from '../data/assignment.ts'
import { type Submission, serializeResultFile } from '../data/result-file.ts'
import { createSimilarNameFinder } from '../data/similar-names.ts'
import {
  formatStudent,
  getStudentKey,
  normalizeStudentId,
  normalizeStudentName,
  type Student,
} from '../data/student.ts'
import { readWork, writeWork } from './homework-answer.ts'
import { getAnswerKey, getKeyPrefix } from './storage.ts'
import { currentStudents, studentWork } from './stored-values.ts'

/** Takes the place of a question's ID in the key that holds the student as they were typed. */
const NAME_ID = 'name'
/** Likewise, for the hash of the result file that was saved last. */
const SAVED_FILE_ID = 'saved-file'

const currentStudentKey = ({ id }: Assignment): string => `${id}.student`

/** Returns who is working on the assignment in this tab. A new tab asks again. */
export function loadCurrentStudent(assignment: Assignment): Student | null {
  const student = readStudent(currentStudents.get(currentStudentKey(assignment)))
  return student?.id ? student : null
}

/** Records who is working on the assignment in this tab. `null` signs the student out. */
export function saveCurrentStudent(assignment: Assignment, student: Student | null): void {
  if (student === null) return currentStudents.remove(currentStudentKey(assignment))
  currentStudents.set(student, currentStudentKey(assignment))
  writeWork(getAnswerKey(assignment, student, NAME_ID), student)
}

/** A student without an ID is stored as a bare name. */
function readStudent(stored: unknown): Student | null {
  if (typeof stored === 'string') return { name: stored, id: null }
  const { name, id } = isJsonObject(stored) ? stored : {}
  return typeof name === 'string' && typeof id === 'string' ? { name, id } : null
}

/**
 * Work in this browser that may be a student's. It is `own` if it has their ID, and their name or a similar one. The
 * other kinds say how it differs, and the student has to confirm or reject them.
 */
export interface SavedWork {
  readonly kind: 'own' | 'otherName' | 'noId' | 'otherId'
  readonly owner: Student
}

/** Finds the work that is most likely that of the student who has just entered a name and an ID. */
export function findSavedWork(assignment: Assignment, typed: Student): SavedWork | null {
  if (hasWork(assignment, typed)) return { kind: 'own', owner: typed }
  const others = listStudents(assignment).filter((student) => hasWork(assignment, student))
  const findSimilarNames = createSimilarNameFinder(others.map(({ name }) => name))
  // A student without an ID may have added it to their name.
  const spellings = [typed.name, formatStudent(typed)].flatMap((name) => [name, ...findSimilarNames(name)])
  const hasName = ({ name }: Student) =>
    spellings.map(normalizeStudentName).includes(normalizeStudentName(name))
  const hasId = ({ id }: Student) =>
    id !== null && normalizeStudentId(id) === normalizeStudentId(typed.id ?? '')
  const typedWithoutId = { name: typed.name, id: null }
  const candidates = [
    ['own', others.find((student) => hasId(student) && hasName(student))],
    ['otherName', others.find(hasId)],
    ['noId', hasWork(assignment, typedWithoutId) ? typedWithoutId : undefined],
    ['noId', others.find((student) => student.id === null && hasName(student))],
    ['otherId', others.find(hasName)],
  ] as const
  for (const [kind, owner] of candidates) if (owner !== undefined) return { kind, owner }
  return null
}

const listStudents = (assignment: Assignment): Student[] =>
  studentWork
    .listIds()
    .filter((id) => id.startsWith(`${assignment.id}.${NAME_ID}.`))
    .flatMap((id) => readStudent(studentWork.get(id)) ?? [])

const hasWork = (assignment: Assignment, student: Student): boolean =>
  listWork(assignment, student).some(
    ({ stored, id }) => !stored.isPerTab && stored.key + id !== getAnswerKey(assignment, student, NAME_ID),
  )

/** Lists what is stored of a student's work. The code editor and the challenges use the answer's key as their ID. */
const listWork = (assignment: Assignment, student: Student) =>
  [studentWork, savedAttempts, ...PROGRAM_VALUES].flatMap((stored) =>
    stored.listIds().flatMap((id) => {
      const [, rest] = (stored.key + id).split(getKeyPrefix(assignment))
      // A question's ID has no dot, but a name may.
      const isOwn = rest?.split('.').slice(1).join('.') === getStudentKey(student)
      return isOwn ? { stored, id, text: stored.getText(id) ?? '' } : []
    }),
  )

/** Whether this browser has work with an ID, other than this student's. */
export const isIdTaken = (assignment: Assignment, student: Student, id: string): boolean =>
  listStudents(assignment).some(
    (other) =>
      normalizeStudentId(other.id ?? '') === normalizeStudentId(id) &&
      getStudentKey(other) !== getStudentKey(student) &&
      hasWork(assignment, other),
  )

/** Files work under a new ID, and returns its new owner. The name stays, since the questions depend on it. */
export function claimWork(assignment: Assignment, owner: Student, id: Student['id']): Student {
  const student = { name: owner.name, id }
  if (getStudentKey(student) === getStudentKey(owner)) return student
  for (const { stored, id, text } of listWork(assignment, owner))
    if (stored.setText(text, id.slice(0, -getStudentKey(owner).length) + getStudentKey(student)))
      stored.remove(id)
  return student
}

/** Removes a student's name and work from this browser. Returns a function that puts them back. */
export function removeWork(assignment: Assignment, student: Student): () => void {
  const removed = listWork(assignment, student)
  for (const { stored, id } of removed) stored.remove(id)
  return () => {
    for (const { stored, id, text } of removed) stored.setText(text, id)
  }
}

const hashWork = (assignment: Assignment, submission: Submission): number =>
  new Hasher().string(serializeResultFile(assignment, submission, 0)).value()

/** Records that the student has saved this work as a result file. */
export function markWorkSaved(assignment: Assignment, submission: Submission): void {
  const key = getAnswerKey(assignment, submission.student, SAVED_FILE_ID)
  writeWork(key, hashWork(assignment, submission))
}

/** Whether the student's latest result file has all of this work. */
export const isWorkSaved = (assignment: Assignment, submission: Submission): boolean =>
  readWork(getAnswerKey(assignment, submission.student, SAVED_FILE_ID)) === hashWork(assignment, submission)
