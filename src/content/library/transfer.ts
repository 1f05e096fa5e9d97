import {
  at,
  crash,
  transfer as handOver,
  put,
  tell,
  timeOut,
  view,
} from '../../core/scenario/script-builders.ts'
import { defineLibraryVariants } from './entry.ts'

/** D 3.10: S1 has to be switched off at 400 ms. */
export const leadershipTransferExamples = defineLibraryVariants(
  'Handing over leadership',
  { seed: 16, view: view(295, 50, 1) },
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
    script: [at(10, timeOut(1)), at(100, tell(1, put('x', '1'))), at(400, crash(1))],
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
    script: [at(10, timeOut(1)), at(100, tell(1, put('x', '1'))), at(300, handOver(1, 3)), at(400, crash(1))],
  },
)
