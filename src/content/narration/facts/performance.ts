import { nameOf } from '../../../core/base/ids.ts'
import type { PerformanceFact } from '../../../core/raft/replication-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { entries, pluralForm, strong } from '../sentence.ts'
import { says, type Tellers } from './telling.ts'

/** D 10.2: what makes replication fast, and what waits for a disk. */
export const PERFORMANCE: Tellers<PerformanceFact['kind']> = {
  BatchStarted: () => says(strong('waits for more commands'), ', to send them together'),
  BatchSent: ({ first, last }) => says(strong('finished collecting a batch'), `: ${entries(first, last)}`),
  PipelineFull: ({ to, inFlight }) =>
    says(
      `paused sending to ${nameOf(to)}: ${inFlight} ${pluralForm(inFlight, 'message is', 'messages are')} unanswered`,
    ),
  ModeChanged: ({ follower, mode, why }) =>
    says(
      mode === 'probe'
        ? strong(`no longer sends ahead to ${nameOf(follower)}`)
        : strong(`sends ahead to ${nameOf(follower)}`),
      `: ${WHY_MODE[why]}`,
    ),
  WriteDone: ({ upTo }) => says(strong('finished writing'), `: its log is on disk up to entry ${upTo}`),
}

const WHY_MODE: Readonly<Record<Extract<Fact, { kind: 'ModeChanged' }>['why'], string>> = {
  Matched: 'their logs agree, so it need not wait for answers',
  Refused: 'its last message was refused',
  Unanswered: 'its last message was not answered',
  TurnedOff: 'pipelining is off',
}
