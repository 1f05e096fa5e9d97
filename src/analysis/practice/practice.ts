import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import type { PracticeCase, PracticeCluster } from './cases.ts'
import { generateCluster } from './clusters.ts'
import {
  listWinners,
  tryVoteCase,
  tryWinnersCase,
  VOTE_SITUATIONS,
  WINNERS_SITUATIONS,
} from './election-cases.ts'
import { type PracticeReplay, replayPracticeCase } from './replay.ts'
import { APPEND_SITUATIONS, COMMIT_SITUATIONS, tryAppendCase, tryCommitCase } from './replication-cases.ts'

/** The kinds of practice question. URLs and result files contain these IDs, so never change them. */
export const PRACTICE_KINDS = ['vote', 'append', 'commit', 'winners'] as const

/** What a practice question is about: RequestVote, AppendEntries, the commit rule, or who can be elected. */
export type PracticeKind = (typeof PRACTICE_KINDS)[number]

/**
 * Increment this whenever a seed yields a different question, since saved answers refer to seeds. Assignments that
 * were made with an earlier version then no longer open, because they could not be graded as they were.
 */
export const PRACTICE_GENERATOR_VERSION = 2

/** A generated question: a "be the server" decision, or "who can win?". */
export interface PracticeQuestion
  extends PracticeReplay,
    Pick<PracticeCase, 'kind' | 'situation' | 'cluster'> {
  /** The right answer, in the form that lessons use: one `DecisionAnswer`, or the IDs of the servers that can win. */
  readonly solution: readonly number[]
}

/** How many continuations of one random cluster are tried before the next cluster is generated. */
const ATTEMPTS_PER_CLUSTER = 4

/**
 * Generates a question about a state that a correct cluster of three or five servers can reach. The result
 * depends only on the arguments.
 * @param seed An unsigned 32-bit integer.
 */
export function generatePracticeQuestion(kind: PracticeKind, seed: number): PracticeQuestion {
  const drawn = drawCase(kind, seed)
  const { situation, cluster } = drawn
  const replay = replayPracticeCase(drawn)
  const solution = replay.decision === null ? listWinners(cluster) : [replay.decision.answer]
  return { kind, situation, cluster, ...replay, solution }
}

function drawCase(kind: PracticeKind, seed: number): PracticeCase {
  const random = new RandomSequence(seed, RandomPurpose.Practice, PRACTICE_KINDS.indexOf(kind))
  // The situation and size are chosen first, so that rare situations are asked as often as common ones.
  const search = <Situation>(
    situations: readonly Situation[],
    attempt: (random: RandomSequence, cluster: PracticeCluster, wanted: Situation) => PracticeCase | null,
  ): PracticeCase => {
    const [situation, size] = [random.pick(situations), random.pick([3, 5])]
    for (;;) {
      const cluster = generateCluster(random, size)
      if (cluster.every(({ log }) => log.at(-1) === 1)) continue
      for (let i = 0; i < ATTEMPTS_PER_CLUSTER; i++) {
        const drawn = attempt(random, cluster, situation)
        if (drawn !== null) return drawn
      }
    }
  }
  switch (kind) {
    case 'vote':
      return search(VOTE_SITUATIONS, tryVoteCase)
    case 'append':
      return search(APPEND_SITUATIONS, tryAppendCase)
    case 'commit':
      return search(COMMIT_SITUATIONS, tryCommitCase)
    case 'winners':
      return search(WINNERS_SITUATIONS, tryWinnersCase)
  }
}
