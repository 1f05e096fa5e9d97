import { generatePracticeQuestion, isPracticeAnswerCorrect } from '#analysis/practice/practice.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/question-text.ts'
import { activeCatalog } from '#core/i18n/translate.ts'
import { replayChallenge } from '#services/challenges/replay.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import type { Assignment } from './assignment.ts'
import {
  MAX_RESULT_FILE_BYTES,
  parseResultFile,
  type ResultFileProblem,
  type Submission,
} from './result-file.ts'
import { getAssignmentVariant, normalizeStudentName } from './variant.ts'

/** The result of one question or challenge, which is worth one point. */
interface Mark {
  /** Identifies the question across students. Practice questions differ, so all of one kind share an ID. */
  readonly id: string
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
export interface AssignmentGrade extends Tally {
  readonly items: readonly ItemGrade[]
}

const tally = (marks: readonly Mark[]): Tally => ({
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
    ...tally(marks),
  })
  const lessons = assignment.lessons.map((lesson) =>
    item('lesson', lesson.id, lesson.title, gradeLesson(lesson, answers).questions),
  )
  const practice = assignment.practice.map(({ kind }) => {
    const marks = slots
      .filter((slot) => slot.kind === kind)
      .map(({ id, seed }) => {
        const isAnswered = answers[id] !== undefined
        const isCorrect =
          isAnswered &&
          isPracticeAnswerCorrect(generatePracticeQuestion(kind, seed, assignment.version), answers[id])
        return { id: kind, text: PRACTICE_KIND_LABELS[kind], isAnswered, isCorrect }
      })
    return item('practice', kind, PRACTICE_KIND_LABELS[kind], marks)
  })
  const challenges = assignment.challenges.map((challenge) => {
    const { id, title, task } = challenge
    const script = scripts[id]
    const isCorrect = script !== undefined && replayChallenge(challenge, script).kind === 'solved'
    return item('challenge', id, title, [{ id, text: task, isAnswered: script !== undefined, isCorrect }])
  })
  const items = [...lessons, ...practice, ...challenges]
  return { items, ...tally(items.flatMap(({ marks }) => marks)) }
}

/** A result file that was graded. `statedScore` is what the file claims, and is never used as a score. */
export interface GradedFile {
  readonly fileName: string
  readonly submission: Submission
  readonly statedScore: number | null
  readonly grade: AssignmentGrade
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

/** A graded file that does not count, because `counted` is from the same student. */
export interface DuplicateFile {
  readonly file: GradedFile
  readonly counted: GradedFile
  readonly isIdentical: boolean
}

/** How often a question was answered wrongly or left unanswered, out of the `asked` times that it was posed. */
interface MissedQuestion {
  readonly id: string
  readonly text: string
  readonly item: Pick<ItemGrade, 'kind' | 'title'>
  readonly wrong: number
  readonly unanswered: number
  readonly asked: number
}

/** The results of a class. */
export interface ClassReport {
  /** One file per student, sorted by name. */
  readonly students: readonly GradedFile[]
  readonly duplicates: readonly DuplicateFile[]
  readonly rejected: readonly RejectedFile[]
  /** The questions that anyone missed, by descending share of misses. */
  readonly missed: readonly MissedQuestion[]
}

/**
 * Combines graded files. Of several files from one student, the one with the most answers counts, since work only
 * grows. On a tie the lower score counts, so that starting over does not replace the first answers.
 */
export function buildClassReport(
  assignment: Assignment,
  files: readonly (GradedFile | RejectedFile)[],
): ClassReport {
  const graded = files
    .filter((file) => 'grade' in file)
    .sort((a, b) => b.grade.answered - a.grade.answered || a.grade.score - b.grade.score)
  const byStudent = new Map<string, GradedFile>()
  const duplicates: DuplicateFile[] = []
  const contents = ({ submission, statedScore }: GradedFile) => JSON.stringify([submission, statedScore])
  for (const file of graded) {
    const name = normalizeStudentName(assignment, file.submission.student)
    const counted = byStudent.get(name)
    if (counted === undefined) byStudent.set(name, file)
    else duplicates.push({ file, counted, isIdentical: contents(file) === contents(counted) })
  }
  // In Chinese, this sorts by pinyin.
  const { compare } = new Intl.Collator(activeCatalog().locale)
  const students = [...byStudent.values()].sort((a, b) => compare(a.submission.student, b.submission.student))
  const rejected = files.filter((file) => 'problem' in file)
  return { students, duplicates, rejected, missed: listMissedQuestions(students) }
}

function listMissedQuestions(students: readonly GradedFile[]): MissedQuestion[] {
  const questions = new Map<string, MissedQuestion>()
  for (const item of students.flatMap(({ grade }) => grade.items))
    for (const { id, text, isAnswered, isCorrect } of item.marks) {
      const { wrong = 0, unanswered = 0, asked = 0 } = questions.get(id) ?? {}
      questions.set(id, {
        id,
        text,
        item,
        wrong: wrong + Number(isAnswered && !isCorrect),
        unanswered: unanswered + Number(!isAnswered),
        asked: asked + 1,
      })
    }
  const missRate = ({ wrong, unanswered, asked }: MissedQuestion) => (wrong + unanswered) / asked
  return [...questions.values()]
    .filter((question) => missRate(question) > 0)
    .sort((a, b) => missRate(b) - missRate(a) || b.wrong / b.asked - a.wrong / a.asked)
}
