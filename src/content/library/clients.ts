import { clientId } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import {
  buildGetCommand,
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  dropNthMessage,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  scriptItemAtMs,
  setClockRate,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightMessage } from '#core/scenario/tour-step.ts'
import type { ScriptItem } from '#core/simulation/script.ts'
import { defineExampleScenarioVariants } from './entry.ts'

const CHAPTER = 'Clients and reads'
const C1 = clientId(11)

/**
 * Returns a script that drops server S1's nth reply to client C1, so C1 retries its put after a newer write.
 */
const lostReplyScript = (n: number) => [
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '0'))),
  scriptItemAtMs(200, clientRequest(1, buildPutCommand('x', '1'))),
  scriptItemAtMs(250, dropNthMessage(1, C1, n)),
  scriptItemAtMs(290, clientRequest(1, buildGetCommand('x'))),
  scriptItemAtMs(360, clientRequest(1, buildPutCommand('x', '2'))),
  scriptItemAtMs(700, clientRequest(1, buildGetCommand('x'))),
]

/**
 * Example scenarios in which a retried command is applied twice without client sessions, and once with them
 * (Raft §8, Thesis §6.3).
 */
export const clientSessionExamples = defineExampleScenarioVariants(
  CHAPTER,
  { seed: 12, servers: 3, view: buildScenarioViewState(240, 1) },
  {
    id: 'lost-reply',
    title: msg('Applied twice'),
    description: msg(
      'The reply to x←1 is lost, so C1 retries the command. The command is applied twice and overwrites the newer x←2 (§8).',
    ),
    watchFor: msg('Watch the value of x.'),
    steps: [
      [251, msg('The command has been applied, and x is 1, but the reply to C1 is lost.'), highlightEntry(2)],
      [419, msg('Meanwhile, another command has set x to 2.'), highlightEntry(4)],
      [
        526,
        msg('C1 has retried its command. **It is applied a second time**, and x is 1 again. §8'),
        highlightEntry(2),
        highlightEntry(5),
      ],
    ],
    script: lostReplyScript(2),
    violatesSafety: true,
    settings: { sessions: false },
  },
  {
    id: 'lost-reply-session',
    title: msg('Applied once'),
    description: msg(
      'In a session, each command has a serial number. The servers recognize the second x←1 as a duplicate and return the earlier result (§8, Thesis §6.3).',
    ),
    watchFor: msg('Watch the value of x.'),
    steps: [
      [251, msg('The command has been applied, and x is 1, but the reply to C1 is lost.'), highlightEntry(3)],
      [423, msg('Meanwhile, another command has set x to 2.'), highlightEntry(5)],
      [
        530,
        msg(
          'C1 has retried its command. The servers recognize its serial number and **do not apply it twice**. §8',
        ),
        highlightEntry(3),
        highlightEntry(6),
      ],
    ],
    script: lostReplyScript(3),
    settings: { sessions: true },
  },
)

/** Returns a script that isolates leader S1, elects S2, and then sends a read to the deposed S1. */
const deposedLeaderScript = (...more: readonly ScriptItem[]) => [
  scriptItemAtMs(160, expireElectionTimer(1)),
  scriptItemAtMs(230, clientRequest(1, buildPutCommand('x', '1'))),
  ...more,
  scriptItemAtMs(400, isolateServer(1)),
  scriptItemAtMs(560, expireElectionTimer(2)),
  scriptItemAtMs(600, clientRequest(2, buildPutCommand('x', '2'))),
  scriptItemAtMs(690, clientRequest(1, buildGetCommand('x'))),
  scriptItemAtMs(1000, HEAL_NETWORK),
]

/**
 * Example scenarios that send a read to a deposed leader. They compare local reads, ReadIndex and leases
 * (Thesis §6.4).
 */
export const staleReadExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 13,
    settings: { noOp: true },
    script: deposedLeaderScript(),
    view: buildScenarioViewState(685, 1),
  },
  {
    id: 'stale-read',
    title: msg('A stale read'),
    description: msg(
      'S1 has been deposed but does not know it. It serves a read from its own state machine, which is out of date (Thesis §6.4).',
    ),
    watchFor: msg('Watch which server C1 asks for x.'),
    steps: [
      [
        717,
        msg(
          'S1 has replied that x is 1, but S2 is now the leader, and x is 2. **This is a stale read.** Thesis §6.4',
        ),
        highlightEntry(2, 1),
        highlightEntry(4),
      ],
    ],
    settings: { reads: 'local' },
    violatesSafety: true,
  },
  {
    id: 'stale-read-read-index',
    title: msg('ReadIndex: confirm leadership first'),
    description: msg(
      'S1 may serve the read only after a majority confirms that it is still the leader. No confirmation arrives, so C1 gets its reply from S2 (Thesis §6.4).',
    ),
    watchFor: msg('Watch whether S1 replies.'),
    steps: [
      [
        720,
        msg(
          'S1 sends heartbeats to confirm that it is still the leader. No server replies, so **S1 does not serve the read**.',
        ),
      ],
      [
        993,
        msg('C1 has asked S2 instead and learned that x is 2. The reply is late but correct. Thesis §6.4'),
        highlightEntry(4),
      ],
    ],
    settings: { reads: 'readIndex' },
  },
  {
    id: 'stale-read-lease',
    title: msg('An expired lease'),
    description: msg(
      'S1 may serve reads locally only while its lease is valid. The lease has expired and S1 has stepped down, so S2 serves the read (Thesis §6.4.1).',
    ),
    watchFor: msg('Watch whether S1 replies.'),
    steps: [
      [
        701,
        msg('S1’s lease has expired, and S1 has stepped down. It rejects C1’s request.'),
        highlightMessage(1, 11, 2),
      ],
      [806, msg('S2 replies that x is 2. Thesis §6.4.1'), highlightEntry(4)],
    ],
    settings: { reads: 'lease' },
  },
  {
    id: 'stale-read-slow-clock',
    title: msg('A lease broken by a slow clock'),
    description: msg(
      'S1’s clock runs at a quarter of the normal speed, so S1 trusts a lease that has expired. It returns a stale value (Thesis §6.4.1).',
    ),
    watchFor: msg('Watch the lease marker around S1.'),
    steps: [
      [
        717,
        msg(
          'According to S1’s slow clock, the lease is still valid. S1 replies that x is 1, but **x is 2**. Thesis §6.4.1',
        ),
        highlightEntry(2, 1),
        highlightEntry(4),
      ],
    ],
    violatesSafety: true,
    settings: { reads: 'lease' },
    script: deposedLeaderScript(scriptItemAtMs(395, setClockRate(1, 250))),
  },
)
