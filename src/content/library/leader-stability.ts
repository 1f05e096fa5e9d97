import { millis } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  cutLink,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightMessage } from '#core/scenario/tour-step.ts'
import { defineExampleScenarioVariants } from './entry.ts'

/**
 * Example scenarios in which an isolated server rejoins and, without PreVote, deposes the leader (Thesis
 * §9.6).
 */
export const preVoteExamples = defineExampleScenarioVariants(
  'Avoiding needless elections',
  {
    seed: 17,
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(200, isolateServer(2)),
      scriptItemAtMs(300, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(980, HEAL_NETWORK),
    ],
    view: buildScenarioViewState(975, 2),
  },
  {
    id: 'disruptive-rejoin',
    title: msg('A rejoining server disrupts the cluster'),
    description: msg(
      'While S2 was cut off, it started one election after another. When it rejoins, its higher term deposes a healthy leader (Thesis §9.6).',
    ),
    watchFor: msg('Watch S2’s term.'),
    steps: [
      [981, msg('S2 is reconnected. It has reached term 4, while all the others are in term 1.')],
      [1049, msg('S1 is working normally, but it sees term 4 and **steps down**.')],
      [
        1237,
        msg('S2 requests votes but gets none, because its log is empty. Now there is no leader at all.'),
        highlightMessage(1, 2, 25),
        highlightMessage(3, 2, 3),
        highlightMessage(4, 2, 3),
        highlightMessage(5, 2, 3),
      ],
      [1289, msg('S4 finally wins term 7. Because of S2, the cluster had no leader for 240 ms. Thesis §9.6')],
    ],
  },
  {
    id: 'disruptive-rejoin-pre-vote',
    title: msg('A server rejoins without disruption'),
    description: msg(
      'S2 only asked whether it could win an election, so its term is unchanged. When it rejoins, it simply follows the leader again (PreVote, Thesis §9.6).',
    ),
    watchFor: msg('Watch S2’s term.'),
    steps: [
      [
        1008,
        msg(
          'S2 asks whether it could win an election. The others refuse, because they have a leader. **S2 stays in term 1.**',
        ),
        highlightMessage(1, 2, 22),
        highlightMessage(3, 2, 1),
        highlightMessage(4, 2, 1),
        highlightMessage(5, 2, 1),
      ],
      [1033, msg('S2 hears from S1 again and follows it. S1 was the leader throughout. Thesis §9.6')],
    ],
    settings: { preVote: true },
  },
)

/** Example scenarios that isolate the leader, without and with CheckQuorum (Thesis §6.2). */
export const checkQuorumExamples = defineExampleScenarioVariants(
  'Avoiding needless elections',
  {
    seed: 4,
    settings: { clientTimeout: millis(1200), preVote: true },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(300, isolateServer(1)),
      scriptItemAtMs(700, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(2400, HEAL_NETWORK),
    ],
    view: buildScenarioViewState(690, 1),
  },
  {
    id: 'lonely-leader',
    title: msg('An isolated leader does not step down'),
    description: msg(
      'S1 is cut off but still believes that it is the leader. It accepts C1’s command but cannot commit it, so C1 waits (Thesis §6.2).',
    ),
    watchFor: msg('Watch C1 wait for S1’s reply.'),
    steps: [
      [
        712,
        msg('S1 appends the command to its log. No other server will ever see that entry.'),
        highlightEntry(1, 1),
      ],
      [1901, msg('After 1,200 ms, C1 times out and tries another server.')],
      [1990, msg('By now S3 is the leader. It replies within 90 ms.')],
      [
        2414,
        msg(
          'The partition heals. S1 learns that it was deposed and deletes its uncommitted entry. Thesis §6.2',
        ),
      ],
    ],
  },
  {
    id: 'lonely-leader-check-quorum',
    title: msg('An isolated leader steps down'),
    description: msg(
      'S1 does not hear from a majority, so it steps down. It rejects C1’s command at once, and the new leader handles it instead (CheckQuorum, Thesis §6.2).',
    ),
    watchFor: msg('Watch how soon C1 gets its reply.'),
    steps: [
      [
        712,
        msg('S1 has not heard from a majority and **has stepped down**. It rejects C1’s command at once.'),
        highlightMessage(1, 11, 1),
      ],
      [
        874,
        msg(
          'C1 has found the new leader, S3, and gets its reply after 174 ms instead of 1,289 ms. Thesis §6.2',
        ),
      ],
    ],
    settings: { checkQuorum: true },
  },
)

/**
 * Example scenarios in which the leader can send but not receive. Clean recovery needs both PreVote and
 * CheckQuorum (Thesis §6.2, §9.6).
 */
export const asymmetricPartitionExamples = defineExampleScenarioVariants(
  'Avoiding needless elections',
  {
    seed: 4,
    settings: LONG_CLIENT_TIMEOUTS,
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      ...[2, 3, 4, 5].map((from) => scriptItemAtMs(300, cutLink(from, 1))),
      scriptItemAtMs(700, clientRequest(2, buildPutCommand('x', '1'))),
      scriptItemAtMs(1800, HEAL_NETWORK),
    ],
    view: buildScenarioViewState(295, 1),
  },
  {
    id: 'one-way-cut',
    title: msg('A leader that can send but not receive'),
    description: msg(
      'S1’s heartbeats prevent elections, but no reply reaches S1. Nothing is committed until the links are restored (Thesis §6.2).',
    ),
    watchFor: msg('Watch which messages reach S1.'),
    steps: [
      [301, msg('S1 no longer hears from the others, but they still hear from S1.')],
      [
        738,
        msg('S1 appends a command and replicates it. Every reply is lost, so **nothing is committed**.'),
        highlightEntry(1, 1),
        highlightMessage(1, 2, 16),
        highlightMessage(1, 3, 16),
        highlightMessage(1, 4, 16),
        highlightMessage(1, 5, 16),
      ],
      [1829, msg('The links are restored, and the replies get through. C1 has waited 1,128 ms. Thesis §6.2')],
    ],
  },
  {
    id: 'one-way-cut-pre-vote',
    title: msg('One-way cut: PreVote is not enough'),
    description: msg(
      'PreVote alone changes nothing. Every follower still hears from S1, so none starts an election (Thesis §6.2, Thesis §9.6).',
    ),
    watchFor: msg('Watch whether any server starts an election.'),
    steps: [
      [301, msg('S1 no longer hears from the others, but they still hear from S1.')],
      [
        738,
        msg('S1’s heartbeats keep arriving, so no server starts an election. **Nothing is committed.**'),
        highlightEntry(1, 1),
      ],
      [
        1830,
        msg('The stall ends only when the links are restored. C1 gets its reply after 1,130 ms. Thesis §6.2'),
      ],
    ],
    settings: { preVote: true },
  },
  {
    id: 'one-way-cut-check-quorum',
    title: msg('One-way cut: CheckQuorum is not enough'),
    description: msg(
      'S1 steps down, and another server takes over. But S1 keeps incrementing its term and later deposes the new leader (Thesis §6.2, Thesis §9.6).',
    ),
    watchFor: msg('Watch S1’s term after it steps down.'),
    steps: [
      [489, msg('S1 has gone too long without hearing from a majority, so it steps down.')],
      [652, msg('S4 is the leader of term 2, and the cluster can commit entries again.')],
      [
        1491,
        msg(
          'S1 does not hear from a leader, so it starts one election after another. It has reached term 6.',
        ),
      ],
      [1862, msg('The links are restored. S4 sees term 7 and **has to step down**. Thesis §9.6')],
    ],
    settings: { checkQuorum: true },
  },
  {
    id: 'one-way-cut-both',
    title: msg('One-way cut: PreVote and CheckQuorum'),
    description: msg(
      'S1 steps down, and another server takes over. When the links are restored, S1 follows the new leader without starting a new term (Thesis §6.2, Thesis §9.6).',
    ),
    watchFor: msg('Watch S1’s term after it steps down.'),
    steps: [
      [518, msg('S1 has gone too long without hearing from a majority, so it steps down.')],
      [713, msg('S4 is the leader of term 2.')],
      [
        878,
        msg(
          'C1 has received its reply. S1 only asks whether it could win an election, so **its term does not increase**. Thesis §9.6',
        ),
      ],
    ],
    settings: { preVote: true, checkQuorum: true },
  },
)
