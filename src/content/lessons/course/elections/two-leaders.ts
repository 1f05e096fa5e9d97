import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  LONG_CLIENT_TIMEOUTS,
  partitionNetwork,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on how a partition can produce two leaders, but never in the same term. */
export const twoLeadersLesson: Lesson = {
  id: 'two-leaders',
  title: 'Can there be two leaders?',
  description: 'Yes, but never in the same term',
  chapter: 'Elections',
  minutes: 3,
  thumbnail: 'L1 f1 f2 f2 L2 | 1 2',
  misconception: 'Raft guarantees that only one server believes it is the leader.',
  scenes: [
    createLessonScene(
      {
        seed: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(200, partitionNetwork([1, 2], [3, 4, 5])),
          scriptItemAtMs(400, clientRequest(1, buildPutCommand('y', '2'))),
          scriptItemAtMs(402, clientRequest(5, buildPutCommand('y', '3'))),
          scriptItemAtMs(560, HEAL_NETWORK),
        ],
      },
      createLessonStep(199, 'S1 leads term 1. All five logs are equal: they have one **entry**, x←1.', {
        targets: [...highlightServers(1), ...highlightEntry(1)],
        shows: ['logs'],
        claims: { leaders: [1], committed: 1, stored: { index: 1, term: 1, on: [1, 2, 3, 4, 5] } },
      }),
      createLessonStep(270, 'The network breaks. S1 and S2 **cannot reach** the other three.', {
        targets: highlightServers(1, 2),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Does S1 stop leading?',
          ['Yes', 'S1 hears no answers from three servers, but it does not know why. It keeps trying.'],
          [
            'No',
            'S1 hears no answers from three servers, but it does not know why. It keeps trying.',
            'right',
          ],
        ),
        claims: { leaders: [1] },
      }),
      createLessonStep(
        379,
        'S3, S4 and S5 hear no heartbeats, so they elect S5. Now there are **two leaders**.',
        {
          targets: highlightServers(1, 5),
          shows: ['logs'],
          claims: { leaders: [1, 5], terms: { 1: 1, 5: 2 } },
        },
      ),
      createLessonStep(399, 'They lead **different terms**: S1 leads term 1, and S5 leads term 2.', {
        targets: highlightServers(1, 5),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Each of them gets a command. Which one will be committed?',
          ['S1’s', 'S1 reaches only two of five servers.'],
          ['S5’s', 'S5 reaches three of five servers, a majority.', 'right'],
          ['Both', 'S1 reaches only two of five servers.'],
        ),
        claims: { leaders: [1, 5] },
      }),
      createLessonStep(
        499,
        'S5’s entry y←3 is on three servers and **committed**. S1’s entry y←2 is only on two, and its client gets no answer.',
        {
          targets: highlightEntry(2),
          shows: ['logs'],
          claims: { committed: 2, logs: { 1: '11', 2: '11', 3: '12', 4: '12', 5: '12' } },
        },
      ),
      createLessonStep(
        574.5,
        'The network is repaired. S1 hears of term 2, so it **stops leading at once**.',
        {
          targets: highlightServers(1),
          shows: ['logs'],
          claims: { leaders: [5], terms: { 1: 2 } },
        },
      ),
      createLessonStep(
        600,
        'S5’s entry has **replaced** y←2 on S1 and S2. No client was ever told that y is 2, so no promise is broken.',
        {
          targets: highlightEntry(2, 1, 2),
          shows: ['logs'],
          claims: { logs: { 1: '12', 2: '12' }, leaders: [5] },
        },
      ),
    ),
  ],
}
