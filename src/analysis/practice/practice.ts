import { generateCluster, RandomChoices } from './clusters.ts'
import {
  tryVoteQuestion,
  tryWinnersQuestion,
  VOTE_SITUATIONS,
  WINNERS_SITUATIONS,
} from './election-questions.ts'
import type { PracticeAnswer, PracticeCluster, PracticeQuestion } from './question.ts'
import {
  APPEND_SITUATIONS,
  COMMIT_SITUATIONS,
  tryAppendQuestion,
  tryCommitQuestion,
} from './replication-questions.ts'

export type { PracticeAnswer, PracticeQuestion }

/** The kinds of practice question. URLs and result files contain these IDs, so never change them. */
export const PRACTICE_KINDS = ['vote', 'append', 'commit', 'winners'] as const

/** What a practice question is about: RequestVote, AppendEntries, the commit rule, or who can be elected. */
export type PracticeKind = (typeof PRACTICE_KINDS)[number]

/**
 * Increment this whenever a seed yields a different question, since saved answers refer to seeds. Assignments that
 * were made with an earlier version then no longer open, because they could not be graded as they were.
 */
export const PRACTICE_GENERATOR_VERSION = 2

/** How many continuations of one random cluster are tried before the next cluster is generated. */
const ATTEMPTS_PER_CLUSTER = 4

/**
 * Generates a question about a state that a correct cluster of three or five servers can reach. The result
 * depends only on the arguments.
 * @param seed An unsigned 32-bit integer.
 */
export function generatePracticeQuestion(kind: PracticeKind, seed: number): PracticeQuestion {
  const random = new RandomChoices(seed, PRACTICE_KINDS.indexOf(kind))
  // The situation and size are chosen first, so that rare situations are asked as often as common ones.
  const search = <Situation>(
    situations: readonly Situation[],
    attempt: (random: RandomChoices, cluster: PracticeCluster, wanted: Situation) => PracticeQuestion | null,
  ): PracticeQuestion => {
    const [situation, size] = [random.pick(situations), random.pick([3, 5])]
    for (;;) {
      const cluster = generateCluster(random, size)
      if (cluster.every(({ log }) => log.at(-1) === 1)) continue
      for (let i = 0; i < ATTEMPTS_PER_CLUSTER; i++) {
        const question = attempt(random, cluster, situation)
        if (question !== null) return question
      }
    }
  }
  switch (kind) {
    case 'vote':
      return search(VOTE_SITUATIONS, tryVoteQuestion)
    case 'append':
      return search(APPEND_SITUATIONS, tryAppendQuestion)
    case 'commit':
      return search(COMMIT_SITUATIONS, tryCommitQuestion)
    case 'winners':
      return search(WINNERS_SITUATIONS, tryWinnersQuestion)
  }
}

/** Whether `answer` solves the question. Accepts any value, such as one read from a file, and never throws. */
export function isPracticeAnswerCorrect({ kind, solution }: PracticeQuestion, answer: unknown): boolean {
  if (!Array.isArray(answer) || answer.length !== solution.length) return false
  return solution.every((value, i) => (kind === 'winners' ? answer.includes(value) : answer[i] === value))
}
