import { generatePracticeQuestion, isPracticeAnswerCorrect } from '#analysis/practice/practice.ts'
import { solvesChallenge } from '#content/challenges/replay.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/question-text.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import type { Assignment } from './assignment.ts'
import {
  MAX_RESULT_FILE_BYTES,
  parseResultFile,
  type ResultFileProblem,
  type Submission,
} from './result-file.ts'
import { getAssignmentVariant } from './variant.ts'

/** The result of one question or challenge, which is worth one point. */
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

/** A student's result on one lesson, one kind of practice, or one challenge. */
export interface ItemGrade extends Tally {
  readonly kind: 'lesson' | 'practice' | 'challenge'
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

/** Grades a validated submission: regenerates the student's practice questions and replays the scripts. */
export function gradeSubmission(
  assignment: Assignment,
  { student, answers, scripts }: Submission,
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
        const isAnswered = answers[id] !== undefined
        const isCorrect =
          isAnswered &&
          isPracticeAnswerCorrect(generatePracticeQuestion(kind, seed, assignment.version), answers[id])
        return { id: kind, answerId: id, text: PRACTICE_KIND_LABELS[kind], isAnswered, isCorrect }
      })
    return item('practice', kind, PRACTICE_KIND_LABELS[kind], marks)
  })
  const challenges = assignment.challenges.map((challenge) => {
    const { id, title, question } = challenge
    const script = scripts[id]
    const isCorrect = script !== undefined && solvesChallenge(challenge, script)
    return item('challenge', id, title, [
      { id, answerId: id, text: question.text, isAnswered: script !== undefined, isCorrect },
    ])
  })
  const items = [...lessons, ...practice, ...challenges]
  return { items, ...tallyMarks(items.flatMap(({ marks }) => marks)) }
}

/** A student's work together with its grade. */
export interface GradedSubmission {
  readonly submission: Submission
  readonly grade: AssignmentGrade
}

/** A result file that was graded. `statedScore` is what the file claims, and is never used as a score. */
export interface GradedFile extends GradedSubmission {
  readonly fileName: string
  readonly statedScore: number | null
}

/** A file that could not be graded. */
export interface RejectedFile {
  readonly fileName: string
  readonly problem: ResultFileProblem | 'tooLarge' | 'unreadable'
}

/** Reads and grades one untrusted file, such as a DOM `File`. Never rejects, and never reads an oversized file. */
export async function gradeFile(
  assignment: Assignment,
  file: { readonly name: string; readonly size: number; text(): Promise<string> },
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
