import { activeCatalog } from '#core/i18n/translate.ts'
import type { Assignment } from './assignment.ts'
import { type GradedFile, type ItemGrade, type RejectedFile, regradeByLink } from './grading.ts'
import {
  type DuplicateFile,
  type FileGroup,
  groupFiles,
  hasDisagreement,
  isUnchecked,
} from './group-files.ts'
import { type MergedSubmission, mergeSubmissions } from './merge.ts'
import { createSimilarNameFinder } from './similar-names.ts'
import { normalizeStudentId, normalizeStudentName } from './student.ts'

/** One student's result, from all of their files. A student who worked on several computers may hand in several. */
export interface StudentResult extends MergedSubmission, FileGroup, Lookalikes {
  /** The link by whose rules the score is computed. `null` if no file matches a link, so that the score is unknown. */
  readonly link: Assignment | null
  /** Whether the teacher has chosen `link`. If not, it is one that the student used. */
  readonly isLinkChosen: boolean
  /** Whether some of the student's code could not be checked, so that the score is unknown. */
  readonly hasUncheckedCode: boolean
}

/** The other rows that may be from the same person. Their work is not merged. */
interface Lookalikes {
  /** The other names that have this student's ID. */
  readonly namesWithSameId: readonly string[]
  /** The other IDs of this name whose answers agree with this student's, as they do after *Correct my ID*. */
  readonly idsWithSameName: readonly string[]
  /** Whether another row has the same name, and one of the two has no ID. */
  readonly hasNamesake: boolean
  /** The similar names of rows that no ID tells apart from this one. */
  readonly similarNames: readonly string[]
}

/** What the teacher has decided on the grading page. */
export interface GradingChoices {
  /** The link by whose rules to grade every file, in place of the file's own. */
  readonly link?: Assignment | undefined
  /** By normalized name, whether the files without an ID are from one student. */
  readonly isOneStudent?: ReadonlyMap<string, boolean> | undefined
}

/** How often a question was answered wrongly, revealed or left unanswered, out of the `asked` times that it was posed. */
interface MissedQuestion {
  readonly id: string
  readonly text: string
  readonly item: Pick<ItemGrade, 'kind' | 'title'>
  readonly missed: number
  readonly wrong: number
  readonly revealed: number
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

/** Groups graded files by student, and merges each student's files with `mergeSubmissions`. */
export function buildClassReport(
  files: readonly (GradedFile | RejectedFile)[],
  { link, isOneStudent = new Map() }: GradingChoices = {},
): ClassReport {
  const { groups, duplicates } = groupFiles(
    files.filter((file) => 'grade' in file),
    isOneStudent,
  )
  const findLookalikes = createLookalikeFinder(groups)
  // Names are sorted by the rules of the page's language, such as by pinyin in Chinese.
  const { compare } = new Intl.Collator(activeCatalog().locale)
  const students = groups
    .map((group) => ({
      ...group,
      ...(link === undefined ? mergeByOwnLink(group.files) : mergeByLink(link, group.files)),
      ...findLookalikes(group),
      isLinkChosen: link !== undefined,
      hasUncheckedCode: group.files.some(isUnchecked),
    }))
    .sort(
      (a, b) => compare(a.student.name, b.student.name) || compare(a.student.id ?? '', b.student.id ?? ''),
    )
  const rejected = files.filter((file) => 'problem' in file)
  const missed = listMissedQuestions(students.filter((result) => result.link !== null))
  return { students, duplicates, rejected, missed }
}

type MergedFiles = MergedSubmission & Pick<StudentResult, 'link'>

/**
 * Merges a student's files by the link that they used. Of several, the one with the best result counts, so that a
 * further link never lowers a grade. A file that matches no link is left out.
 */
function mergeByOwnLink(files: FileGroup['files']): MergedFiles {
  const [first, ...others] = files.filter(({ link }) => link !== null)
  if (first === undefined) return { ...mergeSubmissions(...files), link: null }
  const links = new Set(files.flatMap(({ link }) => link ?? []))
  const results = [...links].map((link) => mergeByLink(link, [first, ...others]))
  return results.reduce((best, result) => (compareResults(result, best) > 0 ? result : best))
}

function mergeByLink(link: Assignment, [first, ...others]: FileGroup['files']): MergedFiles {
  const regrade = (file: GradedFile) => (file.link === link ? file : regradeByLink(link, file))
  return { ...mergeSubmissions(regrade(first), ...others.map(regrade)), link }
}

/** Orders results by their share of the points, and then by the points that were possible. */
const compareResults = ({ grade: a }: MergedSubmission, { grade: b }: MergedSubmission): number =>
  a.score * b.total - b.score * a.total || a.total - b.total

function createLookalikeFinder(groups: readonly FileGroup[]): (group: FileGroup) => Lookalikes {
  const findSimilarNames = createSimilarNameFinder(groups.map(({ student }) => student.name))
  const rows = groups.map(({ student, files }) => ({
    student,
    files,
    name: normalizeStudentName(student.name),
    id: student.id && normalizeStudentId(student.id),
  }))
  return ({ student, files }) => {
    const name = normalizeStudentName(student.name)
    const id = student.id && normalizeStudentId(student.id)
    const others = rows.filter((row) => row.student !== student)
    const listNames = (matches: typeof rows) => [...new Set(matches.map((row) => row.student.name))]
    const withoutTwoIds = others.filter((row) => id === null || row.id === null)
    const agrees = (row: (typeof rows)[number]) =>
      row.files.some((other) => files.some((file) => !hasDisagreement([file, other])))
    // Comparing names is slow, and most classes have no row to compare with.
    const similar = withoutTwoIds.length === 0 ? [] : findSimilarNames(student.name)
    return {
      namesWithSameId: listNames(others.filter((row) => id !== null && row.id === id)),
      idsWithSameName: others
        .filter((row) => id !== null && row.name === name && agrees(row))
        .flatMap((row) => row.student.id ?? []),
      hasNamesake: withoutTwoIds.some((row) => row.name === name),
      similarNames: listNames(
        withoutTwoIds.filter((row) => row.name !== name && similar.includes(row.student.name)),
      ),
    }
  }
}

/**
 * Lists the questions that anyone missed, most often missed first. Build Raft is left out: its stages build on each
 * other, so one mistake also fails all later stages.
 */
function listMissedQuestions(students: readonly StudentResult[]): MissedQuestion[] {
  const questions = new Map<string, MissedQuestion>()
  for (const { grade, submission } of students)
    for (const item of grade.items.filter(({ kind }) => kind !== 'program'))
      for (const { id, answerId, text, isAnswered, isCorrect } of item.marks) {
        const { missed = 0, wrong = 0, revealed = 0, unanswered = 0, asked = 0 } = questions.get(id) ?? {}
        const isRevealed = !isCorrect && submission.answers[answerId]?.length === 0
        questions.set(id, {
          id,
          text,
          item,
          missed: missed + Number(!isCorrect),
          wrong: wrong + Number(isAnswered && !isCorrect && !isRevealed),
          revealed: revealed + Number(isRevealed),
          unanswered: unanswered + Number(!isAnswered && !isRevealed),
          asked: asked + 1,
        })
      }
  const missRate = ({ missed, asked }: MissedQuestion) => missed / asked
  const wrongRate = ({ wrong, asked }: MissedQuestion) => wrong / asked
  return [...questions.values()]
    .filter((question) => missRate(question) > 0)
    .sort((a, b) => missRate(b) - missRate(a) || wrongRate(b) - wrongRate(a))
}
