import { millis } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  crashServer,
  expireElectionTimer,
  restartServer,
  scriptItemAtMs,
  setDiskLatency,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightMessage } from '#core/scenario/tour-step.ts'
import { defineExampleScenarioVariants, defineLibraryEntry } from './entry.ts'

const CHAPTER = 'Performance'
/** Returns a script that sends six client commands to S1, 2 ms apart, after time `start` (ms). */
const burst = (start: number) =>
  [1, 2, 3, 4, 5, 6].map((i) =>
    scriptItemAtMs(start + 2 * i, clientRequest(1, buildPutCommand('x', String(i)))),
  )

/** Example scenarios that send a burst of commands, without and with batching (Thesis §10.2.2). */
export const batchingExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 14,
    settings: { heartbeatInterval: millis(100) },
    script: [scriptItemAtMs(10, expireElectionTimer(1)), ...burst(170)],
    view: buildScenarioViewState(178, 1),
  },
  {
    id: 'burst',
    title: msg('One message per command'),
    description: msg(
      'Six commands arrive within a few milliseconds. The leader sends each one in a separate AppendEntries (Thesis §10.2.2).',
    ),
    watchFor: msg('Count the messages that S1 sends.'),
    steps: [
      [201, msg('Six commands have arrived. For each one, S1 has sent a message to every follower.')],
      [249, msg('Each of the six commands completes in 54 to 70 ms. Thesis §10.2.2')],
    ],
  },
  {
    id: 'burst-batched',
    title: msg('One message for many commands'),
    description: msg(
      'The leader collects commands for 20 ms and then sends them together. Batching takes far fewer messages but slightly more time (Thesis §10.2.2).',
    ),
    watchFor: msg('Count the messages that S1 sends.'),
    steps: [
      [201, msg('Six commands have arrived. S1 is still collecting them into a batch.')],
      [235, msg('One message per follower was enough. All six entries are committed at once.')],
      [254, msg('Each of the six commands completes in 72 to 77 ms. Thesis §10.2.2')],
    ],
    settings: { batchDelay: millis(20) },
  },
)

/** Example scenarios that send a burst of commands, without and with pipelining (Thesis §10.2.2). */
export const pipeliningExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 15,
    servers: 3,
    settings: { maxEntries: 1 },
    script: [scriptItemAtMs(10, expireElectionTimer(1)), ...burst(198)],
    view: buildScenarioViewState(205, 1),
  },
  {
    id: 'pipeline',
    title: msg('One request at a time'),
    description: msg(
      'The leader waits for a reply to each AppendEntries before sending the next. Six entries take six round trips (Thesis §10.2.2).',
    ),
    watchFor: msg('Watch how S1 waits for each reply.'),
    steps: [
      [
        242,
        msg('The first entry is committed. Only now does S1 send the next one.'),
        highlightEntry(1),
        highlightMessage(1, 2, 7),
      ],
      [414, msg('The last command completes after 204 ms. Thesis §10.2.2')],
    ],
    settings: { pipeline: 1 },
  },
  {
    id: 'pipeline-open',
    title: msg('A pipeline of requests'),
    description: msg(
      'Up to eight requests are in flight at once. Six entries take little more than one round trip (Thesis §10.2.2).',
    ),
    watchFor: msg('Watch how many messages are in flight.'),
    steps: [
      [229, msg('S1 has sent six messages to each follower without waiting for a reply.')],
      [
        261,
        msg('All six entries are committed. Sending them one at a time took 136 ms longer. Thesis §10.2.2'),
      ],
    ],
    settings: { pipeline: 8 },
  },
)

/**
 * Example scenarios in which the leader writes to disk either before or while replicating (Thesis §10.2.1).
 */
export const parallelWriteExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 16,
    servers: 3,
    settings: { diskLatency: millis(30) },
    script: [
      scriptItemAtMs(40, expireElectionTimer(1)),
      scriptItemAtMs(300, clientRequest(1, buildPutCommand('x', '1'))),
    ],
    view: buildScenarioViewState(305, 1),
  },
  {
    id: 'slow-disks',
    title: msg('Write to disk, then replicate'),
    description: msg(
      'The leader writes an entry to its disk before sending it. The command waits for two consecutive disk writes (Thesis §10.2.1).',
    ),
    watchFor: msg('Watch the bar inside S1, which shows its disk write.'),
    steps: [
      [
        350,
        msg('S1 has written the entry to its disk. **Only now does it send the entry.**'),
        highlightEntry(1, 1),
        highlightMessage(1, 2, 7),
        highlightMessage(1, 3, 7),
      ],
      [407, msg('Another server has written the entry too, so it is committed.'), highlightEntry(1)],
      [421, msg('C1 gets its reply after 120 ms. Thesis §10.2.1')],
    ],
    settings: { parallelWrite: false },
  },
  {
    id: 'slow-disks-parallel',
    title: msg('Write and replicate in parallel'),
    description: msg(
      'The leader sends an entry while still writing it to disk. The entry is committed sooner (Thesis §10.2.1).',
    ),
    watchFor: msg('Watch the bar inside S1, which shows its disk write.'),
    steps: [
      [
        320,
        msg('S1 has already sent the entry, although its disk write is still in progress.'),
        highlightEntry(1, 1),
        highlightMessage(1, 2, 7),
        highlightMessage(1, 3, 7),
      ],
      [391, msg('C1 gets its reply after 90 ms, because the two disk writes overlap. Thesis §10.2.1')],
    ],
    settings: { parallelWrite: true },
  },
)

/**
 * Example scenario: the leader crashes before an already committed entry reaches its own disk (Thesis
 * §10.2.1).
 */
export const crashBeforeWriteExample = defineLibraryEntry(
  CHAPTER,
  {
    seed: 17,
    settings: { parallelWrite: true, diskLatency: millis(10) },
    script: [
      scriptItemAtMs(20, expireElectionTimer(1)),
      scriptItemAtMs(100, setDiskLatency(1, 400)),
      scriptItemAtMs(200, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(300, crashServer(1)),
      scriptItemAtMs(800, restartServer(1)),
    ],
    view: buildScenarioViewState(205, 1),
  },
  {
    id: 'unwritten',
    title: msg('Lost before it was written'),
    description: msg(
      'An entry is committed because enough followers have stored it. S1 crashes before its own slow disk write finishes, but later receives the entry from the new leader (Thesis §10.2.1).',
    ),
    watchFor: msg('Watch the dotted entry in S1’s log.'),
    steps: [
      [
        256,
        msg('S2, S4 and S5 have the entry on disk. **That is a majority, even without S1.**'),
        highlightEntry(1, 2, 4, 5),
      ],
      [301, msg('S1 crashes before it has written the entry to disk.')],
      [485, msg('S3 is the new leader, and the entry is in its log.'), highlightEntry(1, 3)],
      [1277, msg('S1 has restarted and received the entry from S3. Thesis §10.2.1'), highlightEntry(1, 1)],
    ],
  },
)
