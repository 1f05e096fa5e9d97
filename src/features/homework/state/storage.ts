// Keeps each student's work in localStorage, under keys of the form
// `whitewater.homework.<assignment>.<question>.<student>`.

import {
  loadProgram,
  MAX_PROGRAM_LENGTH,
  type ProgramVerdict,
  replaceProgram,
  saveProgramStage,
} from '#tools/build-raft/index.ts'
import { type Assignment, countEverything, PROGRAM_ITEM_ID } from '../data/assignment.ts'
import { type GradedSubmission, gradeSubmission, regradeByLink } from '../data/grading.ts'
import { type MergedSubmission, mergeSubmissions } from '../data/merge.ts'
import { getPassedStage, isSubmittedProgram, type SubmittedProgram } from '../data/program.ts'
import {
  isAnswer,
  isAnswerEntry,
  isChallengeScript,
  readAnswers,
  type Submission,
} from '../data/result-file.ts'
import { getStudentKey, type Student } from '../data/student.ts'
import { readWork, saveHomeworkAnswer, writeWork } from './homework-answer.ts'
import { studentWork } from './stored-values.ts'

/** Returns the start of the keys of all work on an assignment. */
export const getKeyPrefix = ({ id }: Assignment): string => `${studentWork.key}${id}.`

/**
 * Returns the localStorage key of a student's answer to a question or challenge. Each answer has its own key, so
 * that neither students nor tabs can overwrite each other's work. The student's name, progress in a lesson and
 * program are stored under such keys too, each with its own `id`.
 */
export const getAnswerKey = (assignment: Assignment, student: Student, id: string): string =>
  `${getKeyPrefix(assignment)}${id}.${getStudentKey(student)}`

/** Reads everything that a student has submitted in this browser. Damaged entries count as unanswered. */
export function loadSubmission(assignment: Assignment, student: Student): Submission {
  const read = (id: string) => readWork(getAnswerKey(assignment, student, id))
  const answers = readAnswers(assignment, student.name, (id) => read(id) ?? undefined).filter(isAnswerEntry)
  const scripts = assignment.challenges.flatMap((challenge) => {
    const script = read(challenge.id)
    return isChallengeScript(challenge, script) ? [[challenge.id, script] as const] : []
  })
  // Scripts for challenges that the app no longer has are not graded. They are still the student's work, so the file
  // that the student hands in keeps them.
  const ungradedScripts = assignment.removedChallengeIds.flatMap((id) => {
    const script = read(id)
    return Array.isArray(script) ? [[id, script] as const] : []
  })
  const program = loadSubmittedProgram(getProgramId(assignment, student))
  return {
    student,
    answers: Object.fromEntries(answers),
    scripts: Object.fromEntries([...scripts, ...ungradedScripts]),
    ...(program && { program }),
  }
}

/** Saves an answer unless the question already has one. Warns if the browser can keep it only in memory. */
export function saveFirstAnswer(
  assignment: Assignment,
  student: Student,
  id: string,
  answer: readonly number[],
): void {
  const key = getAnswerKey(assignment, student, id)
  if (!isAnswer(readWork(key))) saveHomeworkAnswer(key, answer)
}

/** How far a student has read in a lesson, in this browser. Both are indexes of steps. */
export interface ReadingProgress {
  readonly furthest: number
  /** The step up to which the student has skipped none. */
  readonly unskipped: number
}

/** Returns how far a student has read in a lesson. */
export function loadReadingProgress(
  assignment: Assignment,
  student: Student,
  lessonId: string,
): ReadingProgress {
  const read = (field: keyof ReadingProgress) => {
    const index = readWork(getAnswerKey(assignment, student, `${field}-${lessonId}`))
    return typeof index === 'number' ? Math.max(0, Math.floor(index)) : null
  }
  const furthest = read('furthest') ?? 0
  // Version 1.7 stored only the furthest step.
  return { furthest, unskipped: read('unskipped') ?? furthest }
}

/** Notes that a student has seen the step at an index, and returns their progress. */
export function saveSeenIndex(
  assignment: Assignment,
  student: Student,
  lessonId: string,
  index: number,
): ReadingProgress {
  const { furthest, unskipped } = loadReadingProgress(assignment, student, lessonId)
  const progress = {
    furthest: Math.max(index, furthest),
    unskipped: index === unskipped + 1 ? index : unskipped,
  }
  for (const [field, value] of Object.entries(progress))
    writeWork(getAnswerKey(assignment, student, `${field}-${lessonId}`), value)
  return progress
}

/** Merges a result file's work into what its student has done in this browser, and saves the outcome. */
export function importSubmission(assignment: Assignment, file: GradedSubmission): MergedSubmission {
  const { student } = file.submission
  const submission = loadSubmission(assignment, student)
  const local = { submission, grade: gradeSubmission(assignment, submission) }
  const merged = mergeSubmissions(local, file)
  // A merge keeps only the answers that count, and the others may count in another link.
  const everything = countEverything(assignment)
  const { answers, scripts } = mergeSubmissions(
    regradeByLink(everything, local),
    regradeByLink(everything, file),
  ).submission
  for (const [id, answer] of [...Object.entries(answers), ...Object.entries(scripts)])
    saveHomeworkAnswer(getAnswerKey(assignment, student, id), answer)
  const { program } = merged.submission
  if (program && file.submission.program) {
    const losingProgram = program === submission.program ? file.submission.program : submission.program
    importProgram(getProgramId(assignment, student), program, losingProgram)
  }
  return merged
}

/**
 * Returns the ID under which the code editor saves a student's program. It is also the localStorage key of the best
 * version.
 */
export const getProgramId = (assignment: Assignment, student: Student): string =>
  getAnswerKey(assignment, student, PROGRAM_ITEM_ID)

/** Keeps checked code as the best version, unless another has passed more stages. */
export function saveCheckedProgram(id: string, source: string, verdict: ProgramVerdict): void {
  const best = loadSubmittedProgram(id)
  const passedStage = getPassedStage(verdict)
  // If the best version itself now fails, record the new result even if it is lower, since an app update can make the
  // tests stricter. A timeout is no such evidence, because the computer may only have been busy.
  const hasBestVersionFailed =
    source === best?.source && !verdict.passed && verdict.finding.rule !== 'tooSlow'
  if (hasBestVersionFailed || passedStage >= (best?.passedStage ?? 0))
    saveHomeworkAnswer(id, { source, passedStage })
}

/**
 * Returns the code to hand in: the best version, along with the editor's text if that differs. Until a version has
 * passed a stage, the editor's text is the one to grade. Returns `undefined` if there is neither.
 */
function loadSubmittedProgram(id: string): SubmittedProgram | undefined {
  const best = readWork(id)
  // Overlong text is cut, so that it does not make the whole result file too large to grade. The extra character keeps
  // it too long to run.
  const editorText = loadProgram(id)?.slice(0, MAX_PROGRAM_LENGTH + 1)
  if (!isSubmittedProgram(best) || best.passedStage === 0)
    return editorText === undefined ? undefined : { source: editorText, passedStage: 0 }
  // A program's `draft` is the editor's text. It has nothing to do with the teacher's draft.
  return editorText === undefined || editorText === best.source ? best : { ...best, draft: editorText }
}

/**
 * Makes a program the best version, puts its latest text in the editor, and selects the first stage that it has not
 * passed. The program that lost the merge stays available among the editor's earlier versions.
 */
function importProgram(
  id: string,
  { source, passedStage, draft: editorText = source }: SubmittedProgram,
  losingProgram?: SubmittedProgram,
): void {
  // `replaceProgram` keeps the text that it replaces as an earlier version. `editorText` goes last, so it stays open.
  for (const version of [losingProgram?.source, losingProgram?.draft, editorText])
    if (version !== undefined) replaceProgram(id, version)
  saveHomeworkAnswer(id, { source, passedStage })
  // The editor stores the last stage that the code has passed (`passed`), and the stage that is open (`stage`).
  saveProgramStage(id, 'passed', passedStage)
  saveProgramStage(id, 'stage', passedStage + 1)
}
