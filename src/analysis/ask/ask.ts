import { unreachable } from '../../core/base/assert.ts'
import type { ServerId } from '../../core/base/ids.ts'
import type { EntryName } from '../queries/entry.ts'
import { type CommitAnswer, whatCommits } from './commit.ts'
import { type ElectionAnswer, electionOf } from './election.ts'
import { Moment } from './future.ts'
import { canBeLost, type LossAnswer } from './loss.ts'
import { canProgress, type ProgressAnswer } from './progress.ts'

/** What can be asked about a moment. Each answer comes from futures that were tried. */
export type Asked =
  | { readonly kind: 'election'; readonly server: ServerId }
  | { readonly kind: 'loss'; readonly entry: EntryName }
  | { readonly kind: 'commit'; readonly entry: EntryName }
  | { readonly kind: 'progress' }

export type Answered = ElectionAnswer | LossAnswer | CommitAnswer | ProgressAnswer

export { Moment }

export function answerTo(moment: Moment, asked: Asked): Answered {
  switch (asked.kind) {
    case 'election':
      return electionOf(moment, asked.server)
    case 'loss':
      return canBeLost(moment, asked.entry)
    case 'commit':
      return whatCommits(moment, asked.entry)
    case 'progress':
      return canProgress(moment)
    default:
      return unreachable(asked)
  }
}
