// With client sessions, a state machine skips a committed command that is a duplicate or whose session has
// expired (Thesis §6.3). The picture of the logs strikes such commands through.

import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { ServerViewModel } from '../../protocol/protocol.ts'
import type { PlaybackMoment } from './moment.ts'

/** Whether a server's state machine has passed over an entry, as a duplicate or because its session had expired. */
export type SkipTest = (server: ServerViewModel, entry: LogEntry) => boolean

/**
 * Lists the skips up to a moment. Only leaders report a skip, but every state machine makes the same choice, so a
 * report holds for each server that has reached the entry. A leader that has restarted can report one again.
 */
export const listSkips = ({ facts }: PlaybackMoment): FactOfKind<'CommandSkipped'>[] =>
  facts.flatMap(({ fact }) => (fact.kind === 'CommandSkipped' ? [fact] : []))

/** Builds the test for a moment. It reads the run's facts only once it meets an entry that has a session. */
export function createSkipTest(moment: PlaybackMoment): SkipTest {
  let skips: FactOfKind<'CommandSkipped'>[] | undefined
  return ({ lastApplied }, { index, request }) => {
    if (index > lastApplied || request?.session == null) return false
    skips ??= listSkips(moment)
    return skips.some(
      (skip) => skip.index === index && skip.client === request.client && skip.serial === request.serial,
    )
  }
}
