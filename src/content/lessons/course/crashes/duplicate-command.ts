import { clientId } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  changeSettingsIntervention,
  clientRequest,
  dropNthMessage,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/**
 * Returns scenario options that drop server S1's nth reply to client C1 at time `ms`, so C1 retries its
 * write.
 */
const lostAnswer = (n: number, ms: number) => ({
  seed: 12,
  servers: 3,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(ms, dropNthMessage(1, clientId(11), n)),
    scriptItemAtMs(260, clientRequest(1, buildPutCommand('x', '2'))),
  ],
})

/** The lesson on how client sessions keep a retried command from being applied twice (Raft §8). */
export const duplicateCommandLesson: Lesson = {
  id: 'carried-out-twice',
  title: t('Was my command applied twice?'),
  description: t('Why clients number their commands'),
  chapter: 'Crashes',
  minutes: 4,
  thumbnail: 'L1 f1 f1',
  misconception: t('It is always safe for a client to resend a command.'),
  keywords: listSearchTerms(
    msg(
      'exactly-once, at-most-once, deduplication, duplicate detection, idempotency, sequence number, request ID',
    ),
  ),
  recap: [
    t('A retry can put the same command in the log twice.'),
    t(
      'In a **session**, each command has a **serial number**. The state machine applies each numbered command only once and answers a duplicate with the saved reply.',
    ),
    t(
      'Once a session has expired, its commands are rejected, because duplicates could no longer be detected.',
    ),
  ],
  scenes: [
    createLessonScene(
      lostAnswer(1, 140),
      createLessonStep(
        190,
        t(
          'C1 sent x←1, and the leader committed and applied it. However, the **reply was lost** on its way to C1.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          claims: { committed: 1, data: [[1, 'x', '1']], replies: ['waiting'] },
        },
      ),
      createLessonStep(
        345,
        t('While it was waiting, C1 also sent **x←2**, which succeeded. The value of x is now 2.'),
        {
          targets: highlightEntry(2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('C1 never got a reply to x←1, so it retries. What will x be afterward?'),
            [
              '1',
              t(
                'Nothing marks the command as a retry, so the leader appends it as a new entry and applies it again.',
              ),
              'right',
            ],
            [
              '2',
              t(
                'That would require the servers to recognize the retry. To them, it looks just like a new command.',
              ),
            ],
          ),
          claims: { data: [[1, 'x', '2']], replies: ['waiting', 'Done'] },
        },
      ),
      createLessonStep(
        499,
        t(
          'x←1 was **applied twice** and has overwritten the newer value. Retrying is safe only if a request is **idempotent**, meaning that repeating it has no further effect. This retry changed x.',
        ),
        {
          targets: [...highlightEntry(1), ...highlightEntry(3)],
          shows: ['logs'],
          teaches: ['idempotent'],
          claims: {
            data: [
              [1, 'x', '1'],
              [2, 'x', '1'],
            ],
            violations: ['ExactlyOnce'],
          },
        },
      ),
    ),
    createLessonScene(
      { ...lostAnswer(2, 200), settings: { sessions: true } },
      createLessonStep(
        395,
        t(
          'This time, C1 first opens a **session** (entry 1) and then gives each command a unique **serial number**. The session records which commands have been applied, along with their replies. §8',
        ),
        {
          targets: [...highlightEntry(1), ...highlightEntry(2), ...highlightEntry(3)],
          shows: ['logs'],
          rules: ['session.open'],
          teaches: ['session', 'serial number'],
          question: multipleChoiceQuestion(
            t('Where does the session record have to be kept?'),
            [
              t('In the leader’s memory only'),
              t(
                'Clients often retry after a leader crashes, and the new leader would know nothing about the first attempt.',
              ),
            ],
            [
              t('On the client'),
              t('Without a reply, the client has no way of knowing whether the command was applied.'),
            ],
            [
              t('In every server’s state machine'),
              t(
                'Each server builds the same record by applying the same log, so any future leader can recognize a retry.',
              ),
              'right',
            ],
          ),
          claims: { data: [[1, 'x', '2']], committed: 3 },
        },
      ),
      createLessonStep(
        500,
        t(
          'C1 retries x←1 with the same serial number. The entry is committed, but the state machine recognizes the number and **skips the duplicate**. C1 gets the saved reply, and x is still 2.',
        ),
        {
          targets: highlightEntry(4),
          shows: ['logs'],
          rules: ['session.duplicate'],
          claims: {
            committed: 4,
            data: [[1, 'x', '2']],
            replies: ['Done', 'SessionOpened', 'Done'],
            violations: [],
          },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: { sessions: true, mostSessions: 1 },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(250, changeSettingsIntervention({ clientRate: 5 })),
          scriptItemAtMs(560, changeSettingsIntervention({ clientRate: 0 })),
          scriptItemAtMs(700, clientRequest(1, buildPutCommand('x', '2'))),
        ],
      },
      createLessonStep(
        690,
        t(
          'Servers cannot keep sessions forever, and here they have room for just one. When C2 opened a session with entry 3, every server **evicted C1’s session**.',
        ),
        {
          targets: highlightEntry(3),
          shows: ['logs'],
          rules: ['session.open'],
          question: multipleChoiceQuestion(
            t('C1 now sends x←2 in its old session. Should the servers apply it?'),
            [
              t('Yes'),
              t(
                'This happens to be a new command, but the servers cannot know that. The record that would tell them is gone.',
              ),
            ],
            [
              t('No'),
              t(
                'Without the session, the servers cannot tell a new command from a retry, so they would risk applying a command twice.',
              ),
              'right',
            ],
          ),
          claims: { committed: 4, data: [[1, 'x', '1']] },
        },
      ),
      createLessonStep(
        760,
        t(
          'The state machine **rejects a command whose session has expired**, so x is still 1. C1 gets an error, but nothing is applied twice. Thesis §6.3',
        ),
        {
          targets: highlightEntry(5),
          shows: ['logs'],
          rules: ['session.expired'],
          claims: {
            committed: 5,
            data: [[1, 'x', '1']],

            violations: [],
          },
        },
      ),
    ),
  ],
}
