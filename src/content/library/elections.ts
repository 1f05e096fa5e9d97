import { millis } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenario,
  buildScenarioViewState,
  clientRequest,
  crashServer,
  expireElectionTimer,
  transferLeadershipTo as handOver,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightMessage } from '#core/scenario/tour-step.ts'
import { defineExampleScenarioVariants, scenarioToLibraryEntry } from './entry.ts'

const firstElectionScenario = buildScenario({
  name: msg('The first election'),
  seed: 12,
  view: buildScenarioViewState(165),
})

/** Example scenario: the first server to time out becomes a candidate and wins the election (Raft §5.2). */
export const firstElectionExample = scenarioToLibraryEntry('Leader election', firstElectionScenario, {
  id: 'first-election',
  title: msg('The first election'),
  description: msg(
    'S4 times out first and requests votes. With three of the five votes, it becomes the leader.',
  ),
  watchFor: msg('Watch S4’s election timer run out.'),
  steps: [
    [
      174,
      msg(
        'No server has heard from a leader, and S4 times out first. It votes for itself and sends RequestVote to the others.',
      ),
      highlightMessage(4, 1, 1),
      highlightMessage(4, 2, 1),
      highlightMessage(4, 3, 1),
      highlightMessage(4, 5, 1),
    ],
    [
      193,
      msg('Each server has **one vote** per term. S4 was the first to ask, so the others all vote for it.'),
      highlightMessage(1, 4, 1),
      highlightMessage(2, 4, 1),
      highlightMessage(3, 4, 1),
      highlightMessage(5, 4, 1),
    ],
    [
      203,
      msg(
        'S4 has three of the five votes, so **it is the leader of term 1**. Two more votes are still in flight. §5.2',
      ),
      highlightMessage(1, 4, 1),
      highlightMessage(5, 4, 1),
    ],
  ],
})

/** A scenario seeded so that three of five servers time out almost simultaneously and none wins term 1. */
export const splitVoteScenario = buildScenario({
  name: msg('A split vote'),
  seed: 1936,
  settings: { electionTimeoutMax: millis(180) },
  view: buildScenarioViewState(148),
})

/** Example scenario: randomized election timeouts resolve a split vote (Raft §5.2). */
export const splitVoteExample = scenarioToLibraryEntry('Leader election', splitVoteScenario, {
  id: 'split-vote',
  title: msg('A split vote'),
  description: msg(
    'Three servers start an election at almost the same time, and none gets three votes. New random timeouts break the tie.',
  ),
  watchFor: msg('Watch the candidates’ tallies: none reaches the majority line in term 1.'),
  steps: [
    [
      152,
      msg(
        'S2, S4 and S5 have become candidates within two milliseconds of each other. Each has voted for itself.',
      ),
    ],
    [
      171,
      msg(
        'S3 has voted for S2, and S1 for S5. S4 has only its own vote. **No candidate can get three votes.**',
      ),
      highlightMessage(3, 2, 1),
      highlightMessage(1, 5, 1),
    ],
    [
      309,
      msg('Each server picks a new random timeout. S5 times out well before the others and starts term 2.'),
    ],
    [
      335,
      msg(
        'This time S5 has no rival, and **it wins term 2**. Random timeouts make a second split vote unlikely. §5.2',
      ),
    ],
  ],
})

const leaderCrashScenario = buildScenario({
  name: msg('The leader crashes'),
  seed: 12,
  script: [
    scriptItemAtMs(10, expireElectionTimer(3)),
    scriptItemAtMs(80, clientRequest(3, buildPutCommand('x', '1'))),
    scriptItemAtMs(250, crashServer(3)),
    scriptItemAtMs(700, restartServer(3)),
    scriptItemAtMs(800, { kind: 'Command', server: null, command: buildPutCommand('x', '2') }),
  ],
  view: buildScenarioViewState(245),
})

/** Example scenario: followers miss a crashed leader's heartbeats and elect a new leader (Raft §5.2). */
export const leaderCrashExample = scenarioToLibraryEntry('Leader election', leaderCrashScenario, {
  id: 'leader-crash',
  title: msg('The leader crashes'),
  description: msg(
    'The leader, S3, crashes. A follower times out and takes over. S3 then rejoins as a follower.',
  ),
  watchFor: msg('Watch how long the cluster goes without a leader.'),
  steps: [
    [251, msg('S3 has crashed. Its heartbeats have stopped, but the others have not noticed yet.')],
    [419, msg('After 168 ms without a leader, S1 times out and starts an election for term 2.')],
    [449, msg('S1 has three of the five votes and **is the leader of term 2**.')],
    [701, msg('S3 has restarted. It reloads its log from disk and follows the new leader.')],
    [875, msg('A new command is committed, as if nothing had happened. §5.2'), highlightEntry(2)],
  ],
})

/** Example scenarios that shut down a leader, without and with a leadership transfer (Thesis §3.10). */
export const leadershipTransferExamples = defineExampleScenarioVariants(
  'Handing over leadership',
  { seed: 16, view: buildScenarioViewState(295, 1) },
  {
    id: 'maintenance',
    title: msg('Shutdown without a leadership transfer'),
    description: msg(
      'S1 is shut down without warning. There is no leader until another server times out and wins an election (§5.2, Thesis §3.10).',
    ),
    watchFor: msg('Watch how long the cluster goes without a leader.'),
    steps: [
      [401, msg('S1 is shut down. The others keep waiting for its heartbeats.')],
      [601, msg('S4 is the new leader. The cluster had no leader for 200 ms. §5.2')],
    ],
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(400, crashServer(1)),
    ],
  },
  {
    id: 'maintenance-transfer',
    title: msg('Shutdown after a leadership transfer'),
    description: msg(
      'Before it shuts down, S1 tells S3 to start an election. S3 takes over without waiting for a timeout (TimeoutNow, Thesis §3.10).',
    ),
    watchFor: msg('Watch the crown move from S1 to S3.'),
    steps: [
      [320, msg('S3 does not wait for its timeout, because the leader told it to start an election.')],
      [352, msg('**S3 is the new leader.** The cluster had no leader for only 16 ms.')],
      [401, msg('S1 is shut down, and S3 remains the leader. Thesis §3.10')],
    ],
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(300, handOver(1, 3)),
      scriptItemAtMs(400, crashServer(1)),
    ],
  },
)
