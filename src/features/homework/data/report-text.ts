// The sentences and the CSV export of the teacher's homework report. Most of the sentences are notes on a student's
// result files, such as that a file seems to have been edited.
//
// The functions that return `string[]` return one sentence or none, so that callers can spread them into a list.

import { revealInvisibleChars } from '#core/base/visible.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { formatCsv } from '#services/persistence/csv.ts'
import type { ClassReport, StudentResult } from './class-report.ts'
import type { GradedFile, ItemGrade, RejectedFile } from './grading.ts'

/** Why a file cannot be graded, in words for the teacher. */
export const RESULT_FILE_PROBLEM_TEXT: Readonly<Record<RejectedFile['problem'], string>> = {
  damaged: t(/* id: resultFileDamaged */ 'This result file is damaged. Ask the student to save it again.'),
  tooLarge: t('This file is too large to be a result file.'),
  unreadable: t('This file could not be read. If it is a folder, add the files inside it.'),
  scenario: t('This is a scenario, not a result file.'),
  notResult: t('This is not a result file.'),
  otherAssignment: t('This file is for a different assignment, or another version of this one.'),
  otherVersion: t('This file was saved by a newer version of Whitewater. Reload this page and try again.'),
}

/** Lists every file that does not count, with a React key, a name that is safe to display, and the reason. */
export const listUncountedFiles = ({ rejected, duplicates }: ClassReport) =>
  [
    ...rejected.map(({ fileName, problem }) => ({ fileName, reason: RESULT_FILE_PROBLEM_TEXT[problem] })),
    ...duplicates.map(({ file, counted }) => ({
      fileName: file.fileName,
      reason: t(/* id: resultFileDuplicate */ 'This file is identical to {fileName}.', {
        fileName: revealInvisibleChars(counted.fileName),
      }),
    })),
  ].map(({ fileName, reason }, key) => ({ key, fileName: revealInvisibleChars(fileName), reason }))

/** Returns what the teacher should know about a student's files, or an empty string. */
export function describeIrregularities({
  files,
  grade,
  conflicts,
  similarNames,
  hasUncheckedCode,
}: StudentResult): string {
  const notes = files.flatMap((file) =>
    isOutdated(file) ? describeOutdatedFile(file) : describeScoreMismatch(file),
  )
  if (files.length > 1) notes.unshift(t('Combined from {count} files.', { count: files.length }))
  if (hasUncheckedCode)
    notes.push(
      t(
        /* id: codeNotChecked */ 'The check of the code could not run. Check your connection, and add the file again.',
      ),
    )
  if (files.every(isOutdated)) notes.push(...describePointsLostToUpdate(grade.items))
  notes.push(...describeConflicts(conflicts))
  if (similarNames.length > 0)
    notes.push(
      t(
        'This may be the same student as {names}. Each name has its own questions and is graded separately.',
        {
          names: formatList(similarNames, 'disjunction'),
        },
      ),
    )
  return joinSentences(...notes)
}

/** Whether a file was saved by a version of the app in which the assignment's questions were different. */
const isOutdated = ({ outdatedCount }: GradedFile): boolean => outdatedCount !== undefined

/** Whether an app update could explain an item's missing points. */
function mayHaveLostPointsToUpdate({ kind, score, answered, total }: ItemGrade): boolean {
  // A challenge's saved solution may have stopped working.
  if (kind === 'challenge') return score < answered
  // A lesson's unanswered question may be new.
  return kind === 'lesson' && answered < total
}

/** Names the items in which an app update may have cost the student points. */
function describePointsLostToUpdate(items: readonly ItemGrade[]): string[] {
  const titles = items.filter(mayHaveLostPointsToUpdate).map(({ title }) => t('“{title}”', { title }))
  if (titles.length === 0) return []
  return [
    t(
      /* id: outdatedFileGaps */ 'The work was saved for another version of the questions, which may be why it is incomplete in {titles}.',
      { titles: formatList(titles) },
    ),
  ]
}

/** Says how many questions earn no point because a student's files disagree on them, unless `count` is 0. */
export const describeConflicts = (count: number): string[] =>
  count === 0
    ? []
    : [
        t(
          '{count, plural, one {# question was answered correctly in one attempt but missed in another, so it earns no point.} other {# questions were answered correctly in one attempt but missed in another, so they earn no points.}}',
          { count },
        ),
      ]

/** Says what could not be graded in a file that was saved for another version of the questions, if anything. */
export function describeOutdatedFile({ outdatedCount = 0 }: GradedFile): string[] {
  if (outdatedCount === 0) return []
  return [
    t(
      /* id: answersOutdated */ '{count, plural, one {# answer is to a question that has changed or no longer counts, so it is} other {# answers are to questions that have changed or no longer count, so they are}} not graded.',
      { count: outdatedCount },
    ),
  ]
}

/** Says so if the score or the stage that a file states differs from what grading has found. */
function describeScoreMismatch({ statedScore, grade, submission, check }: GradedFile): string[] {
  // Even an honest file's code can pass fewer stages here than it states, on a slower computer. It can also pass stages
  // that the student never ran.
  const statedStagePoints = check?.statedStage ?? 0
  const gradedStagePoints = submission.program?.passedStage ?? 0
  const wasCodeChecked = Boolean(check?.verdict)
  if (wasCodeChecked && statedStagePoints > gradedStagePoints)
    return [
      t(
        /* id: stageMismatch */ 'The file claims that its code passes stage {stage}, but it did not pass here.',
        { stage: statedStagePoints },
      ),
    ]
  // An honest file's score is the graded one, but with the stages that the file states.
  const expectedScore = grade.score - gradedStagePoints + statedStagePoints
  // The file may also have counted its solutions to challenges that have since been removed from the app.
  const removedChallengePoints = submission.ungradedCount ?? 0
  const scoreWithRemovedChallenges = expectedScore + removedChallengePoints
  if (statedScore === expectedScore || statedScore === scoreWithRemovedChallenges) return []
  return [
    statedScore === null
      ? t('The file contains no score, so it may have been edited.')
      : t(
          /* id: scoreMismatch */ 'The file claims a score of {statedScore}, which does not match its answers, so it may have been edited.',
          { statedScore },
        ),
  ]
}

/**
 * Returns the text to show in place of a score that is unknown because the student's code could not be checked, or
 * `null` if the score is known.
 * @param item The item whose score is meant. Without one, the total score is meant.
 */
export const describeUnknownScore = ({ hasUncheckedCode }: StudentResult, item?: ItemGrade): string | null =>
  hasUncheckedCode && (item === undefined || item.kind === 'program') ? t('Not graded') : null

/** Says whether a student's graded program passed all stages, or else where it first failed. */
export function describeProgramCheck({ files, submission }: StudentResult): string {
  const verdict = files.find((file) => file.submission.program === submission.program)?.check?.verdict
  if (!verdict) return t('Not graded')
  if (verdict.passed) return t('All assigned stages passed.')
  const { line, sentence } = verdict.finding
  return t(/* id: codeFinding */ 'Stage {stage}, line {line}: {finding}', {
    stage: verdict.stage,
    line,
    finding: revealInvisibleChars(sentence),
  })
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
    ...report.students.map((result) => {
      const { score, total, answered, items } = result.grade
      return [
        result.submission.student,
        describeUnknownScore(result) ?? score,
        total,
        answered,
        ...items.map((item) => describeUnknownScore(result, item) ?? item.score),
        describeIrregularities(result),
        result.files.map(({ fileName }) => revealInvisibleChars(fileName)).join('; '),
      ]
    }),
  ])
}
