import { generatePracticeQuestion } from '#analysis/practice/practice.ts'
import { solvesChallenge } from '#content/challenges/replay.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { type ReadableFile, readFileText } from '#core/base/file-text.ts'
import { parseJson } from '#core/base/parse-json.ts'
import { t } from '#core/i18n/translate.ts'
import { gradeLesson, isCorrectAnswer } from '#services/lessons/grading.ts'
import { BUILD_RAFT_STAGES, type ProgramVerdict } from '#tools/build-raft/index.ts'
import { type Assignment, PROGRAM_ITEM_ID } from './assignment.ts'
import { createProgramChecker, getPassedStage } from './program.ts'
import {
  MAX_RESULT_FILE_BYTES,
  type ParsedResult,
  parseResultFile,
  type ResultFileProblem,
  readAssignmentId,
  type Submission,
} from './result-file.ts'
import { getAssignmentVariant } from './variant.ts'

/** The result of one question, challenge or stage, which is worth one point. */
export interface Mark {
  /** Identifies the question across students. Practice questions differ, so all of one kind share an ID. */
  readonly id: string
  /** The key under which a submission holds the answer or script. */
  readonly answerId: string
  readonly text: string
  readonly isAnswered: boolean
  readonly isCorrect: boolean
}

/** The points earned, the questions answered, and the points possible. */
interface Tally {
  readonly score: number
  readonly answered: number
  readonly total: number
}

/** A student's result on one lesson, one kind of practice, one challenge, or Build Raft. */
export interface ItemGrade extends Tally {
  readonly kind: 'lesson' | 'practice' | 'challenge' | 'program'
  readonly id: string
  readonly title: string
  readonly marks: readonly Mark[]
}

/** A student's result on an assignment. */
interface AssignmentGrade extends Tally {
  readonly items: readonly ItemGrade[]
}

/** Counts the marks that are correct, those that are answered, and all of them. */
export const tallyMarks = (marks: readonly Mark[]): Tally => ({
  score: marks.filter(({ isCorrect }) => isCorrect).length,
  answered: marks.filter(({ isAnswered }) => isAnswered).length,
  total: marks.length,
})

/**
 * Grades a validated submission: regenerates the student's practice questions and replays the scripts. The student's
 * code is not run here. It gets a point for each stage up to its `passedStage`, which `gradeFile` verifies.
 */
export function gradeSubmission(assignment: Assignment, submission: Submission): AssignmentGrade {
  const items = [
    ...gradeLessons(assignment, submission),
    ...gradePractice(assignment, submission),
    ...gradeChallenges(assignment, submission),
  ]
  if (assignment.lastStage > 0) items.push(gradeProgram(assignment, submission))
  return { items, ...tallyMarks(items.flatMap(({ marks }) => marks)) }
}

/** Grades work again by another link of its assignment. Links differ only in their lessons, so nothing is replayed. */
export function regradeByLink(link: Assignment, { submission, grade }: GradedSubmission): GradedSubmission {
  const items = [...gradeLessons(link, submission), ...grade.items.filter(({ kind }) => kind !== 'lesson')]
  return { submission, grade: { items, ...tallyMarks(items.flatMap(({ marks }) => marks)) } }
}

function gradeLessons({ lessons }: Assignment, { answers }: Submission): ItemGrade[] {
  return lessons.map((lesson) => {
    const { questions } = gradeLesson(lesson, answers)
    const marks = questions.map((question) => ({ ...question, answerId: question.id }))
    return withTally({ kind: 'lesson', id: lesson.id, title: lesson.title, marks })
  })
}

function gradePractice(assignment: Assignment, { student, answers }: Submission): ItemGrade[] {
  // Each student has different questions, generated from seeds that depend on their name.
  const slots = getAssignmentVariant(assignment, student.name).practice
  return assignment.practice.map(({ kind }) => {
    const title = PRACTICE_KIND_LABELS[kind]
    const marks = slots
      .filter((slot) => slot.kind === kind)
      .map(({ id, seed }) => {
        const answer = answers[id]
        const isAnswered = answer !== undefined
        const isCorrect = isAnswered && isCorrectAnswer(answer, generatePracticeQuestion(kind, seed).solution)
        return { id: kind, answerId: id, text: title, isAnswered, isCorrect }
      })
    return withTally({ kind: 'practice', id: kind, title, marks })
  })
}

function gradeChallenges(assignment: Assignment, { scripts }: Submission): ItemGrade[] {
  return assignment.challenges.map((challenge) => {
    const { id, title, question } = challenge
    const script = scripts[id]
    const isAnswered = script !== undefined
    const isCorrect = isAnswered && solvesChallenge(challenge, script, assignment)
    const mark = { id, answerId: id, text: question.text, isAnswered, isCorrect }
    return withTally({ kind: 'challenge', id, title, marks: [mark] })
  })
}

function gradeProgram({ lastStage }: Assignment, { program }: Submission): ItemGrade {
  const marks = BUILD_RAFT_STAGES.slice(0, lastStage).map(({ title }, i) => {
    const stage = i + 1
    const isCorrect = program !== undefined && stage <= program.passedStage
    return { id: `stage-${stage}`, answerId: PROGRAM_ITEM_ID, text: title, isAnswered: isCorrect, isCorrect }
  })
  return withTally({ kind: 'program', id: PROGRAM_ITEM_ID, title: t('Build Raft'), marks })
}

const withTally = (item: Omit<ItemGrade, keyof Tally>): ItemGrade => ({ ...item, ...tallyMarks(item.marks) })

/** A student's work together with its grade. */
export interface GradedSubmission {
  readonly submission: Submission
  readonly grade: AssignmentGrade
}

/** A result file that was graded. */
export interface GradedFile extends GradedSubmission, ParsedResult {
  readonly fileName: string
  /**
   * Present if the file has code. `verdict` is the result of running that code here, or `null` if the check could not
   * run. `statedStage` is the last stage that the file says the code passes.
   */
  readonly check?: { readonly verdict: ProgramVerdict | null; readonly statedStage: number }
}

/** A file that could not be graded. */
export interface RejectedFile {
  readonly fileName: string
  readonly problem: ResultFileProblem | 'tooLarge' | 'unreadable' | 'encoding' | 'archive'
  /** What was found and where, if the file is not valid text or JSON. */
  readonly finding?: string
  /** With `otherAssignment`, the ID of the assignment that the file is for. */
  readonly assignmentId?: string
}

/**
 * Reads and grades one untrusted file, such as a DOM `File`, and runs any code in it to see which stages it passes.
 * Never rejects, and never reads an oversized file.
 * @param otherLinks Further links of the same assignment. The file is graded by the one that it was saved for.
 */
export async function gradeFile(
  assignment: Assignment,
  file: ReadableFile & Pick<File, 'name'>,
  checkProgram = createProgramChecker(assignment),
  otherLinks: readonly Assignment[] = [],
): Promise<GradedFile | RejectedFile> {
  const unverified = await readResultFile(assignment, file, otherLinks)
  if ('problem' in unverified || unverified.submission.program === undefined) return unverified
  const { source, passedStage: statedStage } = unverified.submission.program
  const verdict = await checkProgram(source)
  const passedStage = verdict === null ? 0 : getPassedStage(verdict)
  const submission = { ...unverified.submission, program: { source, passedStage } }
  return {
    ...unverified,
    submission,
    grade: gradeSubmission(unverified.link ?? assignment, submission),
    check: { verdict, statedStage },
  }
}

/** Whether a file is named like an archive, in which course sites hand out a class's files. It may be too large to read. */
export const isArchive = ({ name }: Pick<File, 'name'>): boolean => /\.(zip|7z|rar|tar|t?gz)$/i.test(name)

/**
 * Like `gradeFile`, but trusts the file about which stages its code passes. Use it only for a student's own progress.
 */
export async function readResultFile(
  assignment: Assignment,
  file: ReadableFile & Pick<File, 'name'>,
  otherLinks: readonly Assignment[] = [],
): Promise<GradedFile | RejectedFile> {
  const fileName = file.name
  const read = file.size > MAX_RESULT_FILE_BYTES ? null : await readFileText(file)
  if (!read?.ok && isArchive(file)) return { fileName, problem: 'archive' }
  if (read === null) return { fileName, problem: 'tooLarge' }
  if (!read.ok)
    return { fileName, problem: read.cause, ...(read.cause === 'encoding' && { finding: read.sentence }) }
  const { text } = read
  try {
    const parsed = parseResultFile(assignment, text, otherLinks)
    if (parsed === 'otherAssignment')
      return { fileName, problem: parsed, assignmentId: readAssignmentId(text) }
    const json = parsed === 'damaged' ? parseJson(text) : null
    if (json?.ok === false) return { fileName, problem: 'damaged', finding: json.finding }
    if (typeof parsed === 'string') return { fileName, problem: parsed }
    return { fileName, ...parsed, grade: gradeSubmission(parsed.link ?? assignment, parsed.submission) }
  } catch {
    // A handwritten script that crashes the simulator must not stop the grading of the other files.
    return { fileName, problem: 'damaged' }
  }
}
