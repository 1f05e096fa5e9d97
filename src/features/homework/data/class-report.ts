import { activeCatalog } from '#core/i18n/translate.ts'
import type { GradedFile, ItemGrade, RejectedFile } from './grading.ts'
import { type MergedSubmission, mergeSubmissions } from './merge.ts'
import { createSimilarNameFinder } from './similar-names.ts'
import { normalizeStudentName } from './variant.ts'

/** One student's result, from all of their files. */
export interface StudentResult extends MergedSubmission {
  /** The files that were merged, without identical copies. */
  readonly files: readonly GradedFile[]
  /** The names of others in the class who may be the same person. Their work is not merged. */
  readonly similarNames: readonly string[]
  /** Whether some of the student's code could not be checked, so that the score is unknown. */
  readonly hasUncheckedCode: boolean
}

/** A file that adds nothing, because it is identical to `counted`. */
interface DuplicateFile {
  readonly file: GradedFile
  readonly counted: GradedFile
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
  /** One result per student, sorted by name. */
  readonly students: readonly StudentResult[]
  readonly duplicates: readonly DuplicateFile[]
  readonly rejected: readonly RejectedFile[]
  /** The questions that anyone missed, by descending share of misses. */
  readonly missed: readonly MissedQuestion[]
}

/**
 * Groups graded files by student, and merges each student's files with `mergeSubmissions`. Names that are merely similar
 * stay apart, since they have different practice questions and may belong to different people.
 */
export function buildClassReport(files: readonly (GradedFile | RejectedFile)[]): ClassReport {
  // The fullest file supplies the spelling of the student's name. A file that was added again replaces its unchecked copy.
  const graded = files
    .filter((file) => 'grade' in file)
    .sort((a, b) => b.grade.answered - a.grade.answered || Number(isUnchecked(a)) - Number(isUnchecked(b)))
  const byStudent = new Map<string, [GradedFile, ...GradedFile[]]>()
  const duplicates: DuplicateFile[] = []
  const contents = ({ submission, statedScore }: GradedFile) =>
    JSON.stringify([submission.answers, submission.scripts, submission.program?.source, statedScore])
  for (const file of graded) {
    const name = normalizeStudentName(file.submission.student)
    const earlier = byStudent.get(name)
    const counted = earlier?.find((other) => contents(other) === contents(file))
    if (counted !== undefined) duplicates.push({ file, counted })
    else if (earlier !== undefined) earlier.push(file)
    else byStudent.set(name, [file])
  }
  const groups = [...byStudent.values()]
  const findSimilarNames = createSimilarNameFinder(groups.map(([{ submission }]) => submission.student))
  // In Chinese, this sorts by pinyin.
  const { compare } = new Intl.Collator(activeCatalog().locale)
  const students = groups
    .map((own) => ({
      ...mergeSubmissions(...own),
      files: own,
      hasUncheckedCode: own.some(isUnchecked),
      similarNames: findSimilarNames(own[0].submission.student),
    }))
    .sort((a, b) => compare(a.submission.student, b.submission.student))
  const rejected = files.filter((file) => 'problem' in file)
  return { students, duplicates, rejected, missed: listMissedQuestions(students) }
}

const isUnchecked = ({ check }: GradedFile): boolean => check?.verdict === null

/** Leaves out stages, since one mistake also misses all later ones. */
function listMissedQuestions(students: readonly StudentResult[]): MissedQuestion[] {
  const questions = new Map<string, MissedQuestion>()
  for (const item of students.flatMap(({ grade }) => grade.items).filter(({ kind }) => kind !== 'program'))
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
