import {
  atMillis,
  clientRequest,
  crashServer,
  forceElectionTimeout,
  transferLeadershipTo as handOver,
  initialViewAt,
  putCommand,
} from '../../core/scenario/script-builders.ts'
import { defineLibraryVariants } from './entry.ts'

/** Shutting down a leader, without and with a leadership transfer first (Thesis §3.10). */
export const leadershipTransferExamples = defineLibraryVariants(
  'Handing over leadership',
  { seed: 16, view: initialViewAt(295, 50, 1) },
  {
    id: 'maintenance',
    title: 'A leader is switched off',
    description:
      'S1 stops without warning. There is no leader until another server times out and wins an election (§5.2, D 3.10).',
    watchFor: 'Watch how long there is no leader.',
    steps: [
      [401, 'S1 is switched off. The others wait for its heartbeats.'],
      [601, 'S4 leads. For 200 ms, there was no leader. §5.2'],
    ],
    script: [
      atMillis(10, forceElectionTimeout(1)),
      atMillis(100, clientRequest(1, putCommand('x', '1'))),
      atMillis(400, crashServer(1)),
    ],
  },
  {
    id: 'maintenance-transfer',
    title: 'A leader hands over first',
    description:
      'Before it stops, S1 tells S3 to start an election. S3 leads soon after, without waiting for a timeout (TimeoutNow, D 3.10).',
    watchFor: 'Watch the crown on its way from S1 to S3.',
    steps: [
      [320, 'S3 need not wait: the leader itself told it to start an election.'],
      [352, '**S3 leads.** For 16 ms, there was no leader.'],
      [401, 'S1 is switched off, and S3 still leads. D 3.10'],
    ],
    script: [
      atMillis(10, forceElectionTimeout(1)),
      atMillis(100, clientRequest(1, putCommand('x', '1'))),
      atMillis(300, handOver(1, 3)),
      atMillis(400, crashServer(1)),
    ],
  },
)
