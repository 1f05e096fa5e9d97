// The sentences and the exported table of the teacher's homework report. Most of the sentences are notes on a student's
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
  encoding: t('This file could not be read.'),
  archive: t('This is an archive, such as a ZIP file. Extract the result files from it first.'),
  scenario: t('This is a scenario, not a result file.'),
  notResult: t('This is not a result file.'),
  otherAssignment: t('This file is for a different assignment, or another version of this one.'),
  otherVersion: t('This file was saved by a newer version of Whitewater. Reload this page and try again.'),
}

/** Lists every file that does not count, with a React key, a name that is safe to display, and the reason. */
export const listUncountedFiles = ({ rejected, duplicates }: ClassReport) =>
  [
    ...rejected.map(({ fileName, problem, finding = '' }) => ({
      fileName,
      reason: joinSentences(RESULT_FILE_PROBLEM_TEXT[problem], finding),
    })),
    ...duplicates.map(({ file, counted }) => ({
      fileName: file.fileName,
      reason: t(/* id: resultFileDuplicate */ 'This file has the same graded work as {fileName}.', {
        fileName: revealInvisibleChars(counted.fileName),
      }),
    })),
  ].map(({ fileName, reason }, key) => ({ key, fileName: revealInvisibleChars(fileName), reason }))

/** Returns what the teacher should know about a student's files, or an empty string. */
export function describeIrregularities(result: StudentResult): string {
  const { files, grade, conflicts, hasUncheckedCode } = result
  const counted = files.filter(({ link }) => link !== null || result.isLinkChosen)
  const notes = counted.flatMap((file) =>
    isOutdated(file) ? describeOutdatedFile(file) : describeScoreMismatch(file),
  )
  if (counted.length > 1) notes.unshift(t('Combined from {count} files.', { count: counted.length }))
  if (hasUncheckedCode)
    notes.push(
      t(
        /* id: codeNotChecked */ 'The check of the code could not run. Check your connection, and add the file again.',
      ),
    )
  if (counted.length > 0) {
    if (counted.every(isOutdated)) notes.push(...describePointsLostToUpdate(grade.items))
    notes.push(...describeConflicts(conflicts))
  }
  return joinSentences(...notes, ...describeRules(result), ...describeLookalikes(result))
}

/** Says so if any of a student's files is not graded by the link that it was saved for. */
function describeRules({ files, link, isLinkChosen }: StudentResult): string[] {
  const others = files.filter((file) => file.link === null || file.link !== link)
  if (others.length === 0) return []
  if (isLinkChosen) return [t(/* id: gradedByOtherRules */ 'Graded by other rules than the student saw.')]
  const notes = others
    .filter((file) => file.link === null)
    .map(({ fileName }) =>
      t(/* id: fileMatchesNoLink */ '{fileName} matches none of your links, so it is not graded.', {
        fileName: revealInvisibleChars(fileName),
      }),
    )
  if (notes.length < others.length)
    notes.push(t(/* id: bestLinkCounts */ 'The student used several links, and the best result counts.'))
  return notes
}

/** Points out the other rows that may be from the same person. */
function describeLookalikes({
  namesWithSameId,
  idsWithSameName,
  hasNamesake,
  similarNames,
}: StudentResult): string[] {
  return [
    namesWithSameId.length > 0 &&
      t(/* id: idUnderTwoNames */ 'This ID also appears under {names}. Each name is graded separately.', {
        names: formatList(namesWithSameId),
      }),
    idsWithSameName.length > 0 &&
      t(
        /* id: nameUnderTwoIds */ 'This name also appears with {ids}. The student may have corrected their ID.',
        {
          ids: formatList(idsWithSameName),
        },
      ),
    hasNamesake &&
      t(
        /* id: namesakeWithoutId */ 'Another row has the same name. Without an ID, it may or may not be the same student.',
      ),
    similarNames.length > 0 &&
      t(
        'This may be the same student as {names}. Each name has its own questions and is graded separately.',
        { names: formatList(similarNames, 'disjunction') },
      ),
  ].filter((note) => typeof note === 'string')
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
 * Returns the text to show in place of a score that is unknown, or `null` if it is known. It is unknown if the
 * student's code could not be checked, or if no link says what counts in the lessons.
 * @param item The item whose score is meant. Without one, the total score is meant.
 */
export function describeUnknownScore(
  { hasUncheckedCode, link }: StudentResult,
  item?: ItemGrade,
): string | null {
  const includes = (kind: ItemGrade['kind']) => item === undefined || item.kind === kind
  const isUnknown = (hasUncheckedCode && includes('program')) || (link === null && includes('lesson'))
  return isUnknown ? t('Not graded') : null
}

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

/** Lists the names of files, in a form that is safe to display. */
export const formatFileNames = (files: readonly GradedFile[]): string =>
  files.map(({ fileName }) => revealInvisibleChars(fileName)).join('; ')

/**
 * Lists the rows of an export: the headings, and then one row per student, with a column per item. A score that is
 * unknown is `null`, because a course site rejects a file with words in its place. The notes give the reason.
 */
export function tabulateGrades(report: ClassReport): (string | number | null)[][] {
  const titles = report.students[0]?.grade.items.map(({ title }) => title) ?? []
  return [
    [
      t('Student'),
      t('Student ID'),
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
        result.student.name,
        result.student.id,
        describeUnknownScore(result) === null ? score : null,
        result.link === null ? null : total,
        answered,
        ...items.map((item) => (describeUnknownScore(result, item) === null ? item.score : null)),
        describeIrregularities(result),
        formatFileNames(result.files),
      ]
    }),
  ]
}

/** Formats the class's scores as CSV, for a course site. */
export const formatGradesAsCsv = (report: ClassReport): string => formatCsv(tabulateGrades(report))
