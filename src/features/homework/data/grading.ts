import { generatePracticeQuestion } from '#analysis/practice/practice.ts'
import { solvesChallenge } from '#content/challenges/replay.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { t } from '#core/i18n/translate.ts'
import { gradeLesson, isCorrectAnswer } from '#services/lessons/grading.ts'
import { BUILD_RAFT_STAGES, type ProgramVerdict } from '../../build-raft/index.ts'
import { type Assignment, PROGRAM_ITEM_ID } from './assignment.ts'
import { createProgramChecker, getPassedStage } from './program.ts'
import {
  MAX_RESULT_FILE_BYTES,
  type ParsedResult,
  parseResultFile,
  type ResultFileProblem,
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

/** Adds up marks. */
export const tallyMarks = (marks: readonly Mark[]): Tally => ({
  score: marks.filter(({ isCorrect }) => isCorrect).length,
  answered: marks.filter(({ isAnswered }) => isAnswered).length,
  total: marks.length,
})

/**
 * Grades a validated submission: regenerates the student's practice questions and replays the scripts. Code is not
 * run here, and earns its `passedStage`.
 */
export function gradeSubmission(
  assignment: Assignment,
  { student, answers, scripts, program }: Submission,
): AssignmentGrade {
  const slots = getAssignmentVariant(assignment, student).practice
  const item = (kind: ItemGrade['kind'], id: string, title: string, marks: readonly Mark[]): ItemGrade => ({
    kind,
    id,
    title,
    marks,
    ...tallyMarks(marks),
  })
  const lessons = assignment.lessons.map((lesson) =>
    item(
      'lesson',
      lesson.id,
      lesson.title,
      gradeLesson(lesson, answers).questions.map((question) => ({ ...question, answerId: question.id })),
    ),
  )
  const practice = assignment.practice.map(({ kind }) => {
    const marks = slots
      .filter((slot) => slot.kind === kind)
      .map(({ id, seed }) => {
        const answer = answers[id]
        const isAnswered = answer !== undefined
        const isCorrect = isAnswered && isCorrectAnswer(answer, generatePracticeQuestion(kind, seed).solution)
        return { id: kind, answerId: id, text: PRACTICE_KIND_LABELS[kind], isAnswered, isCorrect }
      })
    return item('practice', kind, PRACTICE_KIND_LABELS[kind], marks)
  })
  const challenges = assignment.challenges.map((challenge) => {
    const { id, title, question } = challenge
    const script = scripts[id]
    const isCorrect = script !== undefined && solvesChallenge(challenge, script, assignment)
    return item('challenge', id, title, [
      { id, answerId: id, text: question.text, isAnswered: script !== undefined, isCorrect },
    ])
  })
  const stages = BUILD_RAFT_STAGES.slice(0, assignment.lastStage).map(({ title }, i) => {
    const isCorrect = i < (program?.passedStage ?? 0)
    return { id: `stage-${i + 1}`, answerId: PROGRAM_ITEM_ID, text: title, isAnswered: isCorrect, isCorrect }
  })
  const items = [...lessons, ...practice, ...challenges]
  if (stages.length > 0) items.push(item('program', PROGRAM_ITEM_ID, t('Build Raft'), stages))
  return { items, ...tallyMarks(items.flatMap(({ marks }) => marks)) }
}

/** A student's work together with its grade. */
export interface GradedSubmission {
  readonly submission: Submission
  readonly grade: AssignmentGrade
}

/** A result file that was graded. */
export interface GradedFile extends GradedSubmission, ParsedResult {
  readonly fileName: string
  /** Present if the file has code. `verdict` is `null` if the check could not run. */
  readonly check?: { readonly verdict: ProgramVerdict | null; readonly statedStage: number }
}

/** A file that could not be graded. */
export interface RejectedFile {
  readonly fileName: string
  readonly problem: ResultFileProblem | 'tooLarge' | 'unreadable'
}

/** Reads and grades one untrusted file, such as a DOM `File`. Never rejects, and never reads an oversized file. */
export async function gradeFile(
  assignment: Assignment,
  file: Pick<File, 'name' | 'size' | 'text'>,
  checkProgram = createProgramChecker(assignment),
): Promise<GradedFile | RejectedFile> {
  const stated = await readResultFile(assignment, file)
  if ('problem' in stated || stated.submission.program === undefined) return stated
  const { source, passedStage: statedStage } = stated.submission.program
  const verdict = await checkProgram(source)
  const passedStage = verdict === null ? 0 : getPassedStage(verdict)
  const submission = { ...stated.submission, program: { source, passedStage } }
  return {
    ...stated,
    submission,
    grade: gradeSubmission(assignment, submission),
    check: { verdict, statedStage },
  }
}

/** Like `gradeFile`, but believes the stage that the file states. Use it only for a student's own progress. */
export async function readResultFile(
  assignment: Assignment,
  file: Pick<File, 'name' | 'size' | 'text'>,
): Promise<GradedFile | RejectedFile> {
  const fileName = file.name
  if (file.size > MAX_RESULT_FILE_BYTES) return { fileName, problem: 'tooLarge' }
  const text = await file.text().catch(() => null)
  if (text === null) return { fileName, problem: 'unreadable' }
  try {
    const parsed = parseResultFile(assignment, text)
    if (typeof parsed === 'string') return { fileName, problem: parsed }
    return { fileName, ...parsed, grade: gradeSubmission(assignment, parsed.submission) }
  } catch {
    // A handwritten script that crashes the simulator must not stop the rest of the class.
    return { fileName, problem: 'damaged' }
  }
}
