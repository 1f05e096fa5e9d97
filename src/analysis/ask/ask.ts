import { unreachable } from '../../core/base/assert.ts'
import type { ServerId } from '../../core/base/ids.ts'
import type { LogEntryRef } from '../queries/entry.ts'
import { type CommitAnswer, findCommitConditions } from './commit.ts'
import { type ElectionAnswer, simulateElection } from './election.ts'
import { ForkPoint } from './future.ts'
import { analyzeEntryLoss, type EntryLossAnswer } from './loss.ts'
import { analyzeProgress, type ProgressAnswer } from './progress.ts'

/** A question that the user can ask about the cluster's current state, such as "Can this entry be lost?" */
export type ClusterQuestion =
  | { readonly kind: 'election'; readonly server: ServerId }
  | { readonly kind: 'loss'; readonly entry: LogEntryRef }
  | { readonly kind: 'commit'; readonly entry: LogEntryRef }
  | { readonly kind: 'progress' }

/** The answer to a `ClusterQuestion`. It has the same `kind` as the question. */
export type ClusterAnswer = ElectionAnswer | EntryLossAnswer | CommitAnswer | ProgressAnswer

export { ForkPoint as Moment }

/** Answers a question by simulating possible futures from `fork`. The original run is not affected. */
export function answerClusterQuestion(fork: ForkPoint, question: ClusterQuestion): ClusterAnswer {
  switch (question.kind) {
    case 'election':
      return simulateElection(fork, question.server)
    case 'loss':
      return analyzeEntryLoss(fork, question.entry)
    case 'commit':
      return findCommitConditions(fork, question.entry)
    case 'progress':
      return analyzeProgress(fork)
    default:
      return unreachable(question)
  }
}
