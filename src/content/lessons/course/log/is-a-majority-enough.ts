import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  restartServer,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { figure8OpeningScript, figure8ScenarioOptions } from '../../../library/replication.ts'
import {
  createLessonScene,
  createLessonStep,
  electionWinnersQuestion,
  type Lesson,
  multipleChoiceQuestion,
} from '../../lesson.ts'

/** The lesson on why an entry from an earlier term can be lost even if a majority stores it (Raft Figure 8). */
export const oldTermCommitRuleLesson: Lesson = {
  id: 'is-a-majority-enough',
  title: 'Is a majority enough?',
  description: 'Figure 8, the trap in every exam',
  chapter: 'The log',
  minutes: 5,
  thumbnail: 'x f1 f1 f0 L2',
  misconception: 'An entry that is on a majority of servers is committed.',
  scenes: [
    createLessonScene(
      {
        ...figure8ScenarioOptions,
        script: [
          ...figure8OpeningScript,
          scriptItemAtMs(380, crashServer(1)),
          scriptItemAtMs(382, HEAL_NETWORK),
          scriptItemAtMs(385, restartServer(5)),
          scriptItemAtMs(387, expireElectionTimer(5)),
          scriptItemAtMs(425, expireElectionTimer(5)),
        ],
      },
      createLessonStep(116, 'S1 led term 2 and wrote **y←2**. It copied y←2 to S2 only. Then S1 crashed.', {
        targets: highlightEntry(2, 1, 2),
        shows: ['logs'],
        claims: { down: [1], logs: { 1: '12', 2: '12', 3: '1', 4: '1', 5: '1' } },
      }),
      createLessonStep(
        201,
        'S5 won term 3 with the votes of S3 and S4. It wrote **y←3** into its own log. Then S5 crashed.',
        {
          targets: highlightEntry(2, 5),
          shows: ['logs'],
          claims: { down: [1, 5], logs: { 5: '13' } },
        },
      ),
      createLessonStep(
        350,
        'S1 is back and leads term 4. It copied y←2 to S3 too. Now **three of five** servers have y←2.',
        {
          targets: highlightEntry(2, 1, 2, 3),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'Can y←2 still be lost?',
            ['Yes', 'Let us see: S1 will crash again, and S5 will return.'],
            ['No', 'Let us see: S1 will crash again, and S5 will return.'],
          ),
          claims: { leaders: [1], stored: { index: 2, term: 2, on: [1, 2, 3] }, committed: 0 },
        },
      ),
      createLessonStep(386, 'S1 has crashed again, and **S5 is back**.', {
        targets: highlightServers(5),
        shows: ['logs'],
        question: electionWinnersQuestion(
          'Who can win the next election?',
          'S5 lacks y←2. But its last entry is of **term 3**, and that is newer than term 2.',
        ),
        claims: { down: [1], winners: [2, 3, 5] },
      }),
      createLessonStep(
        499,
        'S5 won and copied its log to the others. y←2 was on a majority, but S2 and S3 have **lost it**.',
        {
          targets: highlightEntry(2, 2, 3, 4, 5),
          shows: ['logs'],
          claims: { leaders: [5], logs: { 2: '13', 3: '13', 4: '13', 5: '13' }, committed: 0 },
        },
      ),
    ),
    createLessonScene(
      {
        ...figure8ScenarioOptions,
        script: [
          ...figure8OpeningScript,
          scriptItemAtMs(352, clientRequest(1, buildPutCommand('z', '4'))),
          scriptItemAtMs(420, crashServer(1)),
          scriptItemAtMs(422, HEAL_NETWORK),
          scriptItemAtMs(425, restartServer(5)),
        ],
      },
      createLessonStep(
        426,
        'The same again, with one difference. Before S1 crashed, it also copied **z←4** to S2 and S3. z←4 is of S1’s own term, term 4.',
        {
          targets: highlightEntry(3, 1, 2, 3),
          shows: ['logs'],
          question: electionWinnersQuestion(
            'Who can win now?',
            'The logs of S2 and S3 end with **term 4**. That is newer than S5’s term 3, so they refuse S5.',
          ),
          claims: { winners: [2, 3], down: [1], stored: { index: 3, term: 4, on: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        427,
        'So three copies of an **old** entry are not enough. A leader counts copies only of entries of its **own term**. Once z←4 gets committed, y←2 before it is committed too.',
        {
          targets: [...highlightEntry(2, 2, 3), ...highlightEntry(3, 2, 3)],
          shows: ['logs'],
          claims: { committed: 3 },
        },
      ),
    ),
  ],
}
