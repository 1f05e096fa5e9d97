import type { LogIndex, ServerId } from '../../../core/base/ids.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'

interface CatchUpLeader {
  readonly id: ServerId
  readonly round: number
  readonly upTo: LogIndex
}

/**
 * Returns the highest-term leader that is catching up `learner` (Thesis §4.2.1), or `null` if there is none.
 */
export function findCatchUpLeader(
  { servers }: Pick<Frame, 'servers'>,
  learner: ServerId,
): CatchUpLeader | null {
  const leaders = servers
    .filter(
      ({ state, leaderState }) =>
        state !== 'down' && leaderState?.change?.learners.includes(learner) === true,
    )
    .sort((a, b) => b.currentTerm - a.currentTerm)
  const [first] = leaders
  const change = first?.leaderState?.change
  return first === undefined || change == null
    ? null
    : { id: first.id, round: change.round, upTo: change.upTo }
}
