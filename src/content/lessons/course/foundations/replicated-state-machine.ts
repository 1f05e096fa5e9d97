import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on how a replicated log keeps state machines identical (Raft §2). */
export const replicatedStateMachineLesson: Lesson = {
  id: 'replicated-state-machine',
  title: t('What is the log for?'),
  description: t('Replicated state machines and consensus'),
  chapter: 'Foundations',
  minutes: 3,
  thumbnail: 'L1 f1 f1',
  misconception: t('Raft copies the data itself from server to server.'),
  scenes: [
    createLessonScene(
      {
        seed: 4,
        servers: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(230, crashServer(3)),
          scriptItemAtMs(240, clientRequest(1, buildPutCommand('x', '2'))),
          scriptItemAtMs(360, restartServer(3)),
          scriptItemAtMs(520, crashServer(1)),
        ],
      },
      createLessonStep(
        80,
        t(
          'A service that runs on one server fails when that server does. This service runs on three servers. Each has a **state machine**: a program whose state changes only in response to commands. Here it is a key-value store.',
        ),
        {
          teaches: ['state machine'],
          claims: { leaders: [1], committed: 0 },
        },
      ),
      createLessonStep(
        200,
        t(
          'The leader has **replicated** x←1, which means it has copied the entry to the other servers’ logs. Each server has then **applied** the entry by running the command on its state machine, so x is 1 on all three.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Which of these commands would leave the servers with different data?'),
            [
              t('Add 1 to x'),
              t('Every server starts from the same value of x, so every server gets the same result.'),
            ],
            [
              t('Set y to twice the value of x'),
              t('The result depends only on the state, which is the same on every server.'),
            ],
            [
              t('Set x to a random number'),
              t(
                'Each server would draw its own number. Commands must be **deterministic**: the same state and command always give the same result.',
              ),
              'right',
            ],
          ),
          claims: {
            data: [
              [1, 'x', '1'],
              [2, 'x', '1'],
              [3, 'x', '1'],
            ],
          },
        },
      ),
      createLessonStep(
        345,
        t(
          'S3 has crashed, but the service carries on. S1 and S2 have applied x←2 after x←1, so x is 2. A command’s position in the log is its **index**; this one is at index 2.',
        ),
        {
          targets: highlightEntry(2, 1, 2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Does the order in which S3 applies these two commands matter?'),
            [
              t('Yes'),
              t(
                'In the opposite order, S3 would end up with x equal to 1. The servers must agree on the order as well as on the commands.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'In the opposite order, x←2 followed by x←1 leaves x equal to 1, while x is 2 on the other servers.',
              ),
            ],
          ),
          claims: {
            down: [3],
            logs: { 3: '1' },
            data: [
              [1, 'x', '2'],
              [2, 'x', '2'],
            ],
          },
        },
      ),
      createLessonStep(
        400,
        t(
          'S3 has restarted, received the missing entry, and applied its log in order. The same commands in the same order produce the same state. This design is a **replicated state machine** (§2).',
        ),
        {
          targets: [...highlightServers(3), ...highlightEntry(2, 3)],
          shows: ['logs'],
          teaches: ['replicated state machine'],
          claims: { down: [], logs: { 3: '11' }, data: [[3, 'x', '2']] },
        },
      ),
      createLessonStep(
        790,
        t(
          'S1 has crashed, and S2 has taken over with the same data. The hard part is getting servers to agree on one log despite failures. That problem is called **consensus**, and Raft solves it.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          teaches: ['consensus'],
          claims: { leaders: [2], down: [1], data: [[2, 'x', '2']] },
        },
      ),
      createLessonStep(
        791,
        t(
          '**Multi-Paxos**, an older algorithm, solves the same problem and tolerates the same failures. Raft was designed to be easier to understand: its log entries flow only from the leader, and its logs have no gaps.',
        ),
        { shows: ['logs'], claims: { leaders: [2] } },
      ),
    ),
  ],
  recap: [
    t('In a **replicated state machine**, every server applies the same commands in the same order.'),
    t('The state machine must be **deterministic**, so that the same log produces the same state.'),
    t('Raft’s job is **consensus** on the log. It does not need to know what the commands mean.'),
  ],
  keywords: listSearchTerms(
    msg('Figure 1, RSM, state machine replication, determinism, fault tolerance, key-value store'),
  ),
}
