import { unreachable } from '../../core/base/assert.ts'
import type { ServerId } from '../../core/base/ids.ts'
import type { LogEntryRef } from '../queries/entry.ts'
import { type CommitAnswer, findCommitConditions } from './commit.ts'
import { type ElectionAnswer, simulateElection } from './election.ts'
import { ForkPoint } from './future.ts'
import { analyzeEntryLoss, type EntryLossAnswer } from './loss.ts'
import { analyzeProgress, type ProgressAnswer } from './progress.ts'

/** What can be asked about a moment. Each answer comes from futures that were tried. */
export type ClusterQuestion =
  | { readonly kind: 'election'; readonly server: ServerId }
  | { readonly kind: 'loss'; readonly entry: LogEntryRef }
  | { readonly kind: 'commit'; readonly entry: LogEntryRef }
  | { readonly kind: 'progress' }

export type ClusterAnswer = ElectionAnswer | EntryLossAnswer | CommitAnswer | ProgressAnswer

export { ForkPoint as Moment }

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
