import { DEFAULT_SCENARIO } from '../../../../core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  partitionNetwork,
  restartServer,
  restartWithDataLoss,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = { seed: 18, servers: 3 }
const before = [
  scriptItemAtMs(5, partitionNetwork([1, 3], [2])),
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(70, partitionNetwork([2, 3], [1])),
]
const after = [scriptItemAtMs(80, expireElectionTimer(2)), scriptItemAtMs(200, HEAL_NETWORK)]

/** The lesson on which server state must survive a crash (Raft Figure 2). */
export const whatMustBeOnDiskLesson: Lesson = {
  id: 'what-must-be-on-disk',
  title: 'What must be on disk?',
  description: 'A vote that is forgotten makes two leaders',
  chapter: 'Crashes',
  minutes: 3,
  thumbnail: 'L1 L1 f1',
  misconception: 'Only the log must survive a crash.',
  scenes: [
    createLessonScene(
      {
        ...cluster,
        script: [
          ...before,
          scriptItemAtMs(75, crashServer(3)),
          scriptItemAtMs(76, restartServer(3)),
          ...after,
        ],
      },
      createLessonStep(
        60,
        'S1 leads term 1. It has two of three votes: its own and **the vote of S3**. S2 is cut off.',
        {
          targets: highlightServers(1, 3),
          claims: { leaders: [1] },
        },
      ),
      createLessonStep(77, 'Now S1 is cut off instead. S3 has crashed and **started again**.', {
        targets: highlightServers(3),
        question: multipleChoiceQuestion(
          'S2 asks S3 for its vote in term 1. May S3 give it?',
          [
            'Yes',
            'S3 gave its vote of term 1 to S1. If it also voted for S2, term 1 would have two leaders.',
          ],
          [
            'No',
            'S3 gave its vote of term 1 to S1. If it also voted for S2, term 1 would have two leaders.',
            'right',
          ],
        ),
        claims: { leaders: [1], terms: { 3: 1 } },
      }),
      createLessonStep(99, 'S3 **refuses**. Its vote is on its disk, so the crash did not erase it.', {
        targets: highlightServers(2, 3),
        claims: { leaders: [1] },
      }),
    ),
    createLessonScene(
      { ...cluster, script: [...before, scriptItemAtMs(75, restartWithDataLoss(3, 'vote')), ...after] },
      createLessonStep(
        110,
        'The same again, but S3 has **forgotten its vote**. It votes for S2, and now there are two leaders in term 1. Raft promises that this never happens.',
        {
          targets: highlightServers(1, 2),
          claims: { leaders: [1, 2], terms: { 1: 1, 2: 1 }, violations: ['ElectionSafety'] },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: DEFAULT_SCENARIO.settings,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(80, clientRequest(1, buildPutCommand('x', '5'))),
          scriptItemAtMs(200, crashServer(2)),
          scriptItemAtMs(230, restartServer(2)),
        ],
      },
      createLessonStep(
        231,
        'Another cluster. S2 has just started again. It has its **term, its vote and its log** from its disk. Without its term, it could obey an old leader.',
        {
          targets: highlightServers(2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'But S2 has forgotten which entries are committed. Is that bad?',
            ['Yes', 'The leader tells it. A new leader finds out by committing an entry of its own.'],
            ['No', 'The leader tells it. A new leader finds out by committing an entry of its own.', 'right'],
          ),
          claims: { logs: { 2: '11' }, data: [[2, 'x', null]], leaders: [1] },
        },
      ),
      createLessonStep(
        290,
        'S2 has heard from the leader that both entries are committed. It can learn this again after any restart. _The paper keeps commitIndex in memory only._',
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          claims: { data: [[2, 'x', '5']] },
        },
      ),
    ),
  ],
}
