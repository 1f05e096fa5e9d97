import type { ScriptItem } from '#core/simulation/model/script.ts'
import { type GradedSubmission, type ItemGrade, type Mark, tallyMarks } from './grading.ts'
import type { Submission } from './result-file.ts'

/** The combination of a student's submissions. */
export interface MergedSubmission extends GradedSubmission {
  /** How many questions earn no point because they are correct in one submission and not in another. */
  readonly conflicts: number
}

/**
 * Merges submissions of one student to one assignment, question by question. The score does not depend on their order.
 * The teacher's grading page and the student's page both use this rule, so they show the same score.
 *
 * Only the first answer to a question counts, but nothing proves which came first. So a wrong or revealed answer takes
 * precedence over a correct one, and answering again elsewhere never gains a point. A challenge may be tried any number
 * of times, so any solution counts. Of the programs, the one that passes the most stages counts.
 */
export function mergeSubmissions(first: GradedSubmission, ...others: GradedSubmission[]): MergedSubmission {
  const answers = new Map<string, readonly number[]>()
  const scripts = new Map<string, readonly ScriptItem[]>()
  let conflicts = 0
  const withBestProgram = others.reduce(chooseBetterProgram, first)
  const { program } = withBestProgram.submission

  /** Adds the script that counts for a challenge to `scripts`. Returns its mark, or `undefined` if there is none. */
  function mergeScripts({ answerId }: Mark, versions: readonly MarkedSubmission[]): Mark | undefined {
    const attempts = versions.filter(({ mark }) => mark.isAnswered)
    const counted = attempts.find(({ mark }) => mark.isCorrect) ?? attempts[0]
    const script = counted?.submission.scripts[answerId]
    if (script !== undefined) scripts.set(answerId, script)
    return counted?.mark
  }

  /** Adds the answer that counts for a question to `answers`. Returns its mark, or `undefined` if there is none. */
  function mergeAnswers({ answerId }: Mark, versions: readonly MarkedSubmission[]): Mark | undefined {
    // Asking to see the solution is an attempt too. It is stored as an empty answer.
    const attempts = versions.filter(({ submission }) => submission.answers[answerId] !== undefined)
    const missed = attempts.filter(({ mark }) => !mark.isCorrect)
    const hasCorrectAttempt = missed.length < attempts.length
    if (missed.length > 0 && hasCorrectAttempt) conflicts++
    const wrongAttempt = missed.find(({ submission }) => submission.answers[answerId]?.length !== 0)
    // In order of precedence: a wrong answer, a revealed solution, and a correct answer.
    const counted = wrongAttempt ?? missed[0] ?? attempts[0]
    const answer = counted?.submission.answers[answerId]
    if (answer !== undefined) answers.set(answerId, answer)
    return counted?.mark
  }

  // The marks are merged along with the answers, because grading again would replay every challenge. All grades of one
  // assignment list the same items and marks in the same order, so they are matched by index.
  const items = first.grade.items.map((item, itemIndex): ItemGrade => {
    if (item.kind === 'program') return withBestProgram.grade.items[itemIndex] as ItemGrade
    const merge = item.kind === 'challenge' ? mergeScripts : mergeAnswers
    const marks = item.marks.map((mark, markIndex) => {
      const versions = [first, ...others].map(({ submission, grade }) => ({
        submission,
        mark: grade.items[itemIndex]?.marks[markIndex] as Mark,
      }))
      return merge(mark, versions) ?? mark
    })
    return { ...item, marks, ...tallyMarks(marks) }
  })
  return {
    submission: {
      student: first.submission.student,
      answers: Object.fromEntries(answers),
      scripts: Object.fromEntries(scripts),
      ...(program && { program }),
    },
    grade: { items, ...tallyMarks(items.flatMap(({ marks }) => marks)) },
    conflicts,
  }
}

/** Returns the submission whose program passes more stages, or `later` in a tie. Any program is better than none. */
function chooseBetterProgram(earlier: GradedSubmission, later: GradedSubmission): GradedSubmission {
  const earlierProgram = earlier.submission.program
  const laterProgram = later.submission.program
  if (earlierProgram === undefined) return later
  if (laterProgram === undefined) return earlier
  return laterProgram.passedStage >= earlierProgram.passedStage ? later : earlier
}

/** A submission, and its mark for the question that is being merged. */
interface MarkedSubmission {
  readonly submission: Submission
  readonly mark: Mark
}
