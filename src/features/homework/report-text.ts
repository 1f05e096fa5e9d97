import { revealInvisibleChars } from '#core/base/visible.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { formatCsv } from '#services/persistence/csv.ts'
import type { ClassReport, DuplicateFile, GradedFile, RejectedFile } from './model/grading.ts'

const PROBLEM_TEXT: Readonly<Record<RejectedFile['problem'], string>> = {
  damaged: t(/* id: resultFileDamaged */ 'This result file is damaged. Ask the student to save it again.'),
  tooLarge: t('This file is too large to be a result file.'),
  unreadable: t('This file could not be read. If it is a folder, add the files inside it.'),
  scenario: t('This is a scenario, not a result file.'),
  notResult: t('This is not a result file.'),
  otherAssignment: t('This file is for a different assignment.'),
  otherVersion: t(
    'This file is for another version of the questions. Reload this page, or ask the student to reload the assignment and save the file again.',
  ),
}

function describeDuplicate({ file, counted, isIdentical }: DuplicateFile): string {
  const fileName = revealInvisibleChars(counted.fileName)
  return isIdentical
    ? t(/* id: resultFileDuplicate */ 'This file is identical to {fileName}.', { fileName })
    : t(
        'This student also handed in {fileName}, which is counted instead. This file would score {score} out of {total}.',
        { fileName, score: file.grade.score, total: file.grade.total },
      )
}

/** Lists every file that does not count, with a name that is safe to display and the reason. */
export const listUncountedFiles = ({ rejected, duplicates }: ClassReport) =>
  [
    ...rejected.map(({ fileName, problem }) => ({ fileName, reason: PROBLEM_TEXT[problem] })),
    ...duplicates.map((duplicate) => ({
      fileName: duplicate.file.fileName,
      reason: describeDuplicate(duplicate),
    })),
  ].map(({ fileName, reason }, key) => ({ key, fileName: revealInvisibleChars(fileName), reason }))

/** Returns what the teacher should know about a student's file, or an empty string. */
export function describeIrregularities(file: GradedFile, { duplicates }: ClassReport): string {
  const { statedScore, grade } = file
  const notes: string[] = []
  if (statedScore === null) notes.push(t('The file contains no score, so it may have been edited.'))
  else if (statedScore !== grade.score)
    notes.push(
      t(
        /* id: scoreMismatch */ 'The file claims a score of {statedScore}, which does not match its answers, so it may have been edited.',
        { statedScore },
      ),
    )
  if (duplicates.some(({ counted, isIdentical }) => counted === file && !isIdentical))
    notes.push(t('This student handed in more than one version.'))
  return joinSentences(...notes)
}

/** Formats the class's scores as CSV, with one row per student and one column per item. */
export function formatGradesAsCsv(report: ClassReport): string {
  const titles = report.students[0]?.grade.items.map(({ title }) => title) ?? []
  return formatCsv([
    [
      t('Student'),
      t('Score'),
      t('Out of'),
      tInContext('questions', 'Answered'),
      ...titles,
      t('Notes'),
      t('File'),
    ],
    ...report.students.map((file) => {
      const { score, total, answered, items } = file.grade
      return [
        file.submission.student,
        score,
        total,
        answered,
        ...items.map((item) => item.score),
        describeIrregularities(file, report),
        revealInvisibleChars(file.fileName),
      ]
    }),
  ])
}
