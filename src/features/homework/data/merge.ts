// Combines the work that one student did on several computers. The grader and the student's page share this rule,
// so they show the same score.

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
 *
 * Only the first answer to a question counts, but nothing proves which came first. So a wrong or revealed answer
 * takes precedence over a correct one, and answering again elsewhere never gains a point. A challenge may be tried any
 * number of times, so any solution counts. So does the code that passes the most stages, or the last of several.
 */
export function mergeSubmissions(first: GradedSubmission, ...others: GradedSubmission[]): MergedSubmission {
  const answers = new Map<string, readonly number[]>()
  const scripts = new Map<string, readonly ScriptItem[]>()
  let conflicts = 0
  const stageOf = ({ submission }: GradedSubmission) => submission.program?.passedStage ?? -1
  const furthest = others.reduce((best, other) => (stageOf(other) >= stageOf(best) ? other : best), first)
  const { program } = furthest.submission

  function mergeScripts({ answerId }: Mark, versions: readonly MarkedSubmission[]): Mark | undefined {
    const attempts = versions.filter(({ mark }) => mark.isAnswered)
    const counted = attempts.find(({ mark }) => mark.isCorrect) ?? attempts[0]
    const script = counted?.submission.scripts[answerId]
    if (script !== undefined) scripts.set(answerId, script)
    return counted?.mark
  }

  function mergeAnswers({ answerId }: Mark, versions: readonly MarkedSubmission[]): Mark | undefined {
    // A revealed answer is stored, although its question counts as unanswered.
    const attempts = versions.filter(({ submission }) => submission.answers[answerId] !== undefined)
    const missed = attempts.filter(({ mark }) => !mark.isCorrect)
    if (missed.length > 0 && missed.length < attempts.length) conflicts++
    const counted = missed.find(({ mark }) => mark.isAnswered) ?? missed[0] ?? attempts[0]
    const answer = counted?.submission.answers[answerId]
    if (answer !== undefined) answers.set(answerId, answer)
    return counted?.mark
  }

  // The marks are merged along with the answers, because grading again would replay every challenge.
  const items = first.grade.items.map((item, i): ItemGrade => {
    if (item.kind === 'program') return furthest.grade.items[i] as ItemGrade
    const merge = item.kind === 'challenge' ? mergeScripts : mergeAnswers
    const marks = item.marks.map((mark, j) => {
      const versions = [first, ...others].map(({ submission, grade }) => ({
        submission,
        mark: grade.items[i]?.marks[j] as Mark,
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

/** A submission, and its mark for the question that is being merged. */
interface MarkedSubmission {
  readonly submission: Submission
  readonly mark: Mark
}
