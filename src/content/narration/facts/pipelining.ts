import type { ReplicationOptimizationFact } from '#core/raft/model/replication-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'

/** Formatters for batching, pipelining and disk writes (Thesis §10.2). */
export const PERFORMANCE_FACT_FORMATTERS: FactFormatters<ReplicationOptimizationFact['kind']> = {
  BatchStarted: (_, server) => ({
    statement: claim('startedBatch', '{server} <b>is waiting for more commands</b> to send in one batch.', {
      server,
    }),
  }),
  BatchSent: ({ first, last }, server) => ({
    statement: claim('finishedBatch', '{server} <b>finished collecting a batch</b>: {entries}.', {
      server,
      entries: { first, last },
    }),
  }),
  PipelineFull: ({ to, inFlight }, server) => ({
    statement: claim('pipelineIsFull', '{server} paused sending to {follower}.', { server, follower: to }),
    explanation: [
      claim(
        'pipelineIsFull',
        'It is waiting for replies to {count, plural, one {# message} other {# messages}}.',
        { count: inFlight },
      ),
    ],
  }),
  // In `probe` mode, the leader waits for each reply. In `replicate` mode, it pipelines its requests.
  ModeChanged: ({ follower, mode, why }, server) => {
    const values = { server, follower }
    return {
      statement:
        mode === 'probe'
          ? claim('stoppedPipelining', '{server} <b>stopped pipelining to {follower}</b>.', values)
          : claim('startedPipelining', '{server} <b>started pipelining to {follower}</b>.', values),
      explanation: [MODE_CHANGE_REASONS[why]],
    }
  },
  WriteDone: ({ upTo }, server) => ({
    statement: claim('finishedWriting', '{server} <b>finished writing</b> to disk.', { server }),
    explanation: [claim('logIsOnDisk', 'Its log is on disk up to entry {index}.', { index: upTo })],
  }),
}

const MODE_CHANGE_REASONS: Readonly<Record<FactOfKind<'ModeChanged'>['why'], Claim>> = {
  Matched: claim('logsMatch', 'The follower reported a match, so the leader need not wait for replies.'),
  Refused: claim('wasRejected', 'Its last message was rejected.'),
  Unanswered: claim('wasUnanswered', 'Its last message got no reply.'),
  TurnedOff: claim('pipeliningIsOff', 'Pipelining is off.'),
}
