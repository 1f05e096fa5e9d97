import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = {
  seed: 17,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(200, isolateServer(2)),
    scriptItemAtMs(300, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(690, HEAL_NETWORK),
  ],
}

/** The lesson on how a rejoining server deposes the leader, and how PreVote prevents that (Thesis §9.6). */
export const returningServerLesson: Lesson = {
  id: 'returning-server',
  title: 'Why does a returning server disturb?',
  description: 'Terms that race ahead, and PreVote',
  chapter: 'Elections',
  minutes: 3,
  thumbnail: 'f3 c5 f3 L3 f3',
  misconception: 'A server without newer data cannot remove a leader.',
  scenes: [
    createLessonScene(
      cluster,
      createLessonStep(201, 'S1 leads term 1. Now **S2 is cut off** from all the others.', {
        targets: highlightServers(2),
        claims: { leaders: [1] },
      }),
      createLessonStep(
        382,
        'S2 hears no leader, so it starts **term 2**. But no server hears its question. The others go on without S2, and store x←1.',
        {
          targets: [...highlightServers(2), ...highlightEntry(1)],
          shows: ['logs'],
          claims: {
            terms: { 2: 2, 1: 1 },
            leaders: [1],
            stored: { index: 1, term: 1, on: [1, 3, 4, 5] },
          },
        },
      ),
      createLessonStep(
        680,
        'S2 tries again: it is in **term 3** now. The others are still in term 1, and S1 leads them.',
        {
          targets: highlightServers(2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'The network will be repaired. Does S1 stay the leader?',
            ['Yes', 'A server that hears of a higher term joins it. A leader then stops leading.'],
            ['No', 'A server that hears of a higher term joins it. A leader then stops leading.', 'right'],
          ),
          claims: { terms: { 2: 3, 1: 1 }, leaders: [1] },
        },
      ),
      createLessonStep(
        760,
        'S1 heard of term 3 and **stopped leading**. But S2 cannot win: it lacks x←1, so the others refuse it.',
        {
          targets: [...highlightServers(1, 2), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [], winners: [1, 3, 4, 5] },
        },
      ),
      createLessonStep(
        884,
        'S3 leads now. But for a while there was **no leader**, and clients had to wait. One returning server was enough.',
        {
          targets: highlightServers(3),
          shows: ['logs'],
          claims: { leaders: [3] },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, settings: { preVote: true } },
      createLessonStep(
        680,
        'The same again, with **PreVote**. S2 may start a new term only if a majority says that S2 could win. It hears no answer, so it stays in term 1.',
        {
          targets: highlightServers(2),
          shows: ['logs'],
          claims: { terms: { 2: 1 }, leaders: [1] },
        },
      ),
      createLessonStep(
        760,
        'S2 is back, and **S1 still leads**. S2 follows it and gets x←1. Servers that still hear a leader say no to every PreVote.',
        {
          targets: [...highlightServers(1, 2), ...highlightEntry(1, 2)],
          shows: ['logs'],
          claims: { leaders: [1], terms: { 2: 1 } },
        },
      ),
    ),
  ],
}
