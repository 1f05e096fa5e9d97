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
 * Assignments store this, and those of another version are refused. Saved answers refer to seeds, so a seed's question
 * must stay as it is in every later release.
 */
export const PRACTICE_GENERATOR_VERSION = 2

/** A generated question: a "be the server" decision, or "who can win?". */
export interface PracticeQuestion
  extends PracticeReplay,
    Pick<PracticeCase, 'kind' | 'situation' | 'cluster'> {
  /** The right answer, in the form that lessons use: one `DecisionAnswer`, or the IDs of the servers that can win. */
  readonly solution: readonly number[]
}

/**
 * How often one random cluster is tried, with different choices of servers and messages, before the next is
 * generated.
 */
const ATTEMPTS_PER_CLUSTER = 4
const CLUSTER_SIZES = [3, 5]

/**
 * Generates a question about a state that a correct cluster of three or five servers can reach. It picks a situation,
 * draws random clusters until one fits, and simulates a run that leads up to the question. The result depends only on
 * the arguments.
 * @param seed An unsigned 32-bit integer.
 */
export function generatePracticeQuestion(kind: PracticeKind, seed: number): PracticeQuestion {
  const practiceCase = drawCase(kind, seed)
  const { situation, cluster } = practiceCase
  const replay = replayPracticeCase(practiceCase)
  const solution = replay.decision === null ? listWinners(cluster) : [replay.decision.rightAnswer]
  return { kind, situation, cluster, ...replay, solution }
}

/** Draws the cluster of a question, and the servers and message that it asks about. */
function drawCase(kind: PracticeKind, seed: number): PracticeCase {
  const random = new RandomSequence(seed, RandomPurpose.Practice, PRACTICE_KINDS.indexOf(kind))
  // The situation and size are chosen first, so that a situation that few clusters fit is not asked less often.
  const search = <Situation>(
    situations: readonly Situation[],
    attempt: (random: RandomSequence, cluster: PracticeCluster, wanted: Situation) => PracticeCase | null,
  ): PracticeCase => {
    const situation = random.pick(situations)
    const size = random.pick(CLUSTER_SIZES)
    for (;;) {
      const cluster = generateCluster(random, size)
      const hasOnlyFirstTermEntries = cluster.every(({ log }) => log.at(-1) === 1)
      if (hasOnlyFirstTermEntries) continue
      for (let i = 0; i < ATTEMPTS_PER_CLUSTER; i++) {
        const practiceCase = attempt(random, cluster, situation)
        if (practiceCase !== null) return practiceCase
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
