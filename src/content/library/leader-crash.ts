import {
  atMillis,
  buildScenario,
  clientRequest,
  crashServer,
  forceElectionTimeout,
  initialViewAt,
  putCommand,
  restartServer,
} from '../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

const leaderCrashScenario = buildScenario({
  name: 'The leader crashes',
  seed: 12,
  script: [
    atMillis(10, forceElectionTimeout(3)),
    atMillis(80, clientRequest(3, putCommand('x', '1'))),
    atMillis(250, crashServer(3)),
    atMillis(700, restartServer(3)),
    atMillis(800, { kind: 'Command', server: null, command: putCommand('x', '2') }),
  ],
  view: initialViewAt(245, 50),
})

/** Followers detect a crashed leader by its missing heartbeats and elect a new one (Raft §5.2). */
export const leaderCrashExample = toLibraryEntry('Leader election', leaderCrashScenario, {
  id: 'leader-crash',
  title: 'The leader crashes',
  description:
    'S3 leads, then crashes. A follower notices the silence and takes over. S3 comes back as a follower.',
  watchFor: 'Watch how long there is no leader.',
  steps: [
    [251, 'S3 has crashed. The others do not know it yet. Its heartbeats just stop.'],
    [419, 'S1 has waited in vain. After 168 ms without a leader, it starts term 2.'],
    [449, 'S1 has three of five votes, and **leads term 2**.'],
    [701, 'S3 is back. Its log was on disk, and it follows the new leader.'],
    [875, 'A new command is committed, as if nothing had happened. §5.2', highlightEntry(2)],
  ],
})
