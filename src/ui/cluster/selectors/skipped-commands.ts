import type { LogEntry } from '#core/raft/model/log.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'

/** Whether a server's state machine has passed over an entry, as a duplicate or because its session had expired. */
export type SkipTest = (server: ServerViewModel, entry: LogEntry) => boolean

/** Builds the test for a moment. Only leaders report a skip, but every state machine makes the same choice (Thesis §6.3). */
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
