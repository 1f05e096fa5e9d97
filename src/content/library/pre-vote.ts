import {
  atMillis,
  clientRequest,
  forceElectionTimeout,
  healNetwork,
  initialViewAt,
  isolateServer,
  putCommand,
} from '../../core/scenario/script-builders.ts'
import { highlightMessage } from '../../core/scenario/target-builders.ts'
import { defineLibraryVariants } from './entry.ts'

/** An isolated server rejoins. Without PreVote, its higher term deposes a healthy leader (Thesis §9.6). */
export const preVoteExamples = defineLibraryVariants(
  'Avoiding needless elections',
  {
    seed: 17,
    script: [
      atMillis(10, forceElectionTimeout(1)),
      atMillis(200, isolateServer(2)),
      atMillis(300, clientRequest(1, putCommand('x', '1'))),
      atMillis(980, healNetwork),
    ],
    view: initialViewAt(975, 50, 2),
  },
  {
    id: 'disruptive-rejoin',
    title: 'A returning server causes trouble',
    description:
      'S2 was cut off and started one election after another. Now it is back, and its high term deposes a healthy leader (D 9.6).',
    watchFor: 'Watch the term of S2.',
    steps: [
      [981, 'S2 is back. It has reached term 4; all the others are in term 1.'],
      [1049, 'S1 hears of term 4 and **steps down**, although nothing was wrong with it.'],
      [
        1237,
        'S2 asks for votes, and gets none: its log is empty. So there is no leader at all.',
        highlightMessage(1, 2, 25),
        highlightMessage(3, 2, 3),
        highlightMessage(4, 2, 3),
        highlightMessage(5, 2, 3),
      ],
      [1289, 'At last S4 wins term 7. S2 has cost the cluster 240 ms without a leader. D 9.6'],
    ],
  },
  {
    id: 'disruptive-rejoin-pre-vote',
    title: 'A returning server just follows',
    description:
      'S2 only asked whether it could win, and kept its term. When it is back, it follows the leader again (PreVote, D 9.6).',
    watchFor: 'Watch the term of S2.',
    steps: [
      [
        1008,
        'S2 asks whether it could win. All say no: they have a leader. **The term of S2 stays 1.**',
        highlightMessage(1, 2, 22),
        highlightMessage(3, 2, 1),
        highlightMessage(4, 2, 1),
        highlightMessage(5, 2, 1),
      ],
      [1033, 'S2 hears S1 again and follows it. S1 has led all the time. D 9.6'],
    ],
    settings: { preVote: true },
  },
)
