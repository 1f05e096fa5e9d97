import { nameOf } from '../../../core/base/ids.ts'
import type { PerformanceFact } from '../../../core/raft/replication-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { emphasize, formatEntryRange, pluralForm } from '../sentence.ts'
import { type FactFormatters, factDescription } from './telling.ts'

/** Formatters for batching, pipelining and disk writes (Thesis §10.2). */
export const PERFORMANCE_FACT_FORMATTERS: FactFormatters<PerformanceFact['kind']> = {
  BatchStarted: () => factDescription(emphasize('waits for more commands'), ', to send them together'),
  BatchSent: ({ first, last }) =>
    factDescription(emphasize('finished collecting a batch'), `: ${formatEntryRange(first, last)}`),
  PipelineFull: ({ to, inFlight }) =>
    factDescription(
      `paused sending to ${nameOf(to)}: ${inFlight} ${pluralForm(inFlight, 'message is', 'messages are')} unanswered`,
    ),
  ModeChanged: ({ follower, mode, why }) =>
    factDescription(
      mode === 'probe'
        ? emphasize(`no longer sends ahead to ${nameOf(follower)}`)
        : emphasize(`sends ahead to ${nameOf(follower)}`),
      `: ${MODE_CHANGE_REASONS[why]}`,
    ),
  WriteDone: ({ upTo }) =>
    factDescription(emphasize('finished writing'), `: its log is on disk up to entry ${upTo}`),
}

const MODE_CHANGE_REASONS: Readonly<Record<Extract<Fact, { kind: 'ModeChanged' }>['why'], string>> = {
  Matched: 'their logs agree, so it need not wait for answers',
  Refused: 'its last message was refused',
  Unanswered: 'its last message was not answered',
  TurnedOff: 'pipelining is off',
}
