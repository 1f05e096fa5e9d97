// With client sessions, a state machine skips a committed command that is a duplicate or whose session has
// expired (Thesis §6.3). The picture of the logs strikes such commands through.

import type { LogEntry } from '#core/raft/model/log.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'

/** Whether a server's state machine has passed over an entry, as a duplicate or because its session had expired. */
export type SkipTest = (server: ServerViewModel, entry: LogEntry) => boolean

/**
 * Builds the test from the skips that have been reported up to the displayed point of playback. Only leaders
 * report a skip, but every state machine makes the same choice, so a report holds for each server that has
 * applied the entry.
 */
export function createSkipTest({ frame, facts, factCount }: PlaybackMoment): SkipTest {
  if (!frame.settings.sessions) return () => false
  const skips = facts
    .slice(0, factCount)
    .flatMap(({ fact }) => (fact.kind === 'CommandSkipped' ? [fact] : []))
  return ({ lastApplied }, { index, request }) =>
    index <= lastApplied &&
    skips.some(
      (skip) => skip.index === index && skip.client === request?.client && skip.serial === request.serial,
    )
}
