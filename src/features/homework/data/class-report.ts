import { activeCatalog } from '#core/i18n/translate.ts'
import type { GradedFile, ItemGrade, RejectedFile } from './grading.ts'
import { type MergedSubmission, mergeSubmissions } from './merge.ts'
import { createSimilarNameFinder } from './similar-names.ts'
import { normalizeStudentName } from './variant.ts'

/** One student's result, from all of their files. A student who worked on several computers may hand in several. */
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
 * Groups graded files by student, and merges each student's files with `mergeSubmissions`. Merely similar names
 * stay apart, since they have different practice questions and may belong to different people.
 */
export function buildClassReport(files: readonly (GradedFile | RejectedFile)[]): ClassReport {
  const { groups, duplicates } = groupByStudent(files.filter((file) => 'grade' in file))
  const findSimilarNames = createSimilarNameFinder(groups.map(([{ submission }]) => submission.student))
  // Names are sorted by the rules of the page's language, such as by pinyin in Chinese.
  const { compare } = new Intl.Collator(activeCatalog().locale)
  const students = groups
    .map((studentFiles) => ({
      ...mergeSubmissions(...studentFiles),
      files: studentFiles,
      hasUncheckedCode: studentFiles.some(isUnchecked),
      similarNames: findSimilarNames(studentFiles[0].submission.student),
    }))
    .sort((a, b) => compare(a.submission.student, b.submission.student))
  const rejected = files.filter((file) => 'problem' in file)
  return { students, duplicates, rejected, missed: listMissedQuestions(students) }
}

/**
 * Groups files by their student's name, and sets aside those that repeat another file of that student. Each group
 * starts with the file that has the most answers, which supplies the spelling of the name.
 */
function groupByStudent(files: readonly GradedFile[]) {
  const byStudent = new Map<string, [GradedFile, ...GradedFile[]]>()
  const duplicates: DuplicateFile[] = []
  for (const file of [...files].sort(compareByCompleteness)) {
    const name = normalizeStudentName(file.submission.student)
    const group = byStudent.get(name)
    const counted = group?.find((earlier) => serializeWork(earlier) === serializeWork(file))
    if (counted !== undefined) duplicates.push({ file, counted })
    else if (group !== undefined) group.push(file)
    else byStudent.set(name, [file])
  }
  return { groups: [...byStudent.values()], duplicates }
}

/**
 * Sorts files with more answers first, and then checked files before unchecked ones. So if the teacher adds a file
 * again because the check of its code could not run, the checked copy is the one that counts.
 */
const compareByCompleteness = (a: GradedFile, b: GradedFile): number =>
  b.grade.answered - a.grade.answered || Number(isUnchecked(a)) - Number(isUnchecked(b))

/** Returns a string that is equal for two files if one is a duplicate of the other. */
const serializeWork = ({ submission, statedScore }: GradedFile): string =>
  JSON.stringify([submission.answers, submission.scripts, submission.program?.source, statedScore])

/** Whether a file has code whose check could not run. */
const isUnchecked = ({ check }: GradedFile): boolean => check?.verdict === null

/**
 * Lists the questions that anyone missed, most often missed first. Build Raft is left out: its stages build on each
 * other, so one mistake also fails all later stages.
 */
function listMissedQuestions(students: readonly StudentResult[]): MissedQuestion[] {
  const questions = new Map<string, MissedQuestion>()
  const items = students.flatMap(({ grade }) => grade.items).filter(({ kind }) => kind !== 'program')
  for (const item of items)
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
  const wrongRate = ({ wrong, asked }: MissedQuestion) => wrong / asked
  return [...questions.values()]
    .filter((question) => missRate(question) > 0)
    .sort((a, b) => missRate(b) - missRate(a) || wrongRate(b) - wrongRate(a))
}
