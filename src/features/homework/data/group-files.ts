// Decides which result files are from one student. Files with an ID are if their IDs and names match. Files without one
// have only the name to go by, which two students may share, so they stay apart if they disagree on an answer.

import { isCorrectAnswer } from '#services/lessons/grading.ts'
import type { GradedFile } from './grading.ts'
import { getStudentKey, normalizeStudentName, type Student } from './student.ts'

type Files = readonly [GradedFile, ...GradedFile[]]

/** The files of one student, which get one row of the report. */
export interface FileGroup {
  /** Differs from that of every other group. */
  readonly key: string
  readonly student: Student
  /** The files, without identical copies. */
  readonly files: Files
  /** How the teacher can regroup the files of this name that have no ID, if at all. */
  readonly offer: 'combine' | 'separate' | null
}

/** A file that adds nothing, because its graded work is that of `counted`. */
export interface DuplicateFile {
  readonly file: GradedFile
  readonly counted: GradedFile
}

/** @param isOneStudent By normalized name, whether the teacher says that the files without an ID are from one student. */
export function groupFiles(
  files: readonly GradedFile[],
  isOneStudent: ReadonlyMap<string, boolean>,
): { groups: FileGroup[]; duplicates: DuplicateFile[] } {
  const byName = new Map<string, GradedFile[]>()
  const duplicates: DuplicateFile[] = []
  for (const file of [...files].sort(compareByCompleteness)) {
    const name = normalizeStudentName(file.submission.student.name)
    const namesakes = byName.get(name) ?? []
    const counted = namesakes.find((earlier) => isDuplicate(file, earlier))
    if (counted === undefined) byName.set(name, [...namesakes, file])
    else duplicates.push({ file, counted })
  }
  const groups = [...byName].flatMap(([name, namesakes]) =>
    groupNamesakes(namesakes, isOneStudent.get(name)).map((group, i) => ({ ...group, key: `${name}\t${i}` })),
  )
  return { groups, duplicates }
}

/** Groups the files that have one name. */
function groupNamesakes(files: readonly GradedFile[], isOneStudent?: boolean): Omit<FileGroup, 'key'>[] {
  const keys = new Set(files.filter(hasId).map(getKey))
  const byId = [...keys].map((key) => files.filter((file) => getKey(file) === key))
  const withoutId = files.filter((file) => !hasId(file))
  if (withoutId.length === 0) return byId.map((group) => toGroup(group, null))
  // Files without an ID can join those with one only if it is clear which ID that would be.
  const [joinable, others] = byId.length === 1 ? [byId, []] : [[], byId]
  const isSplit = isOneStudent === false || hasDisagreement(withoutId)
  const apart = [...joinable, ...(isSplit ? withoutId.map((file) => [file]) : [withoutId])]
  const groups = isOneStudent ? [apart.flat()] : apart
  const hasSeveralFiles = apart.flat().length > 1
  const offer = groups.length > 1 ? 'combine' : 'separate'
  return [
    ...others.map((group) => toGroup(group, null)),
    ...groups.map((group) => toGroup(group, hasSeveralFiles ? offer : null)),
  ]
}

/** The first file supplies the spelling of the name, and the ID. */
function toGroup(group: readonly GradedFile[], offer: FileGroup['offer']): Omit<FileGroup, 'key'> {
  const files = group as Files
  return { student: files[0].submission.student, files, offer }
}

const hasId = ({ submission }: GradedFile): boolean => submission.student.id !== null
const getKey = ({ submission }: GradedFile): string => getStudentKey(submission.student)

/** Whether two of the files answer one question differently. One browser never does, since its first answer stays. */
export function hasDisagreement(files: readonly GradedFile[]): boolean {
  const firstAnswers = new Map<string, readonly number[]>()
  for (const { submission } of files)
    for (const [id, answer] of Object.entries(submission.answers)) {
      if (!isCorrectAnswer(answer, firstAnswers.get(id) ?? answer)) return true
      firstAnswers.set(id, answer)
    }
  return false
}

/**
 * Sorts files with more answers first, and then checked files before unchecked ones. So if the teacher adds a file
 * again because the check of its code could not run, the checked copy is the one that counts.
 */
const compareByCompleteness = (a: GradedFile, b: GradedFile): number =>
  b.grade.answered - a.grade.answered || Number(isUnchecked(a)) - Number(isUnchecked(b))

const isDuplicate = (a: GradedFile, b: GradedFile): boolean =>
  getKey(a) === getKey(b) && a.link === b.link && serializeWork(a) === serializeWork(b)

const serializeWork = ({ submission, statedScore }: GradedFile): string =>
  JSON.stringify([submission.answers, submission.scripts, submission.program?.source, statedScore])

/** Whether a file has code whose check could not run. */
export const isUnchecked = ({ check }: GradedFile): boolean => check?.verdict === null
