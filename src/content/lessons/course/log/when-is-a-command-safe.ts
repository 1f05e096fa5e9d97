import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = { seed: 4, settings: LONG_CLIENT_TIMEOUTS }
const upToPut = [
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(120, clientRequest(1, buildPutCommand('x', '5'))),
]

/** The lesson on the difference between stored, committed and applied entries (Raft §5.3). */
export const whenIsACommandSafeLesson: Lesson = {
  id: 'when-is-a-command-safe',
  title: t('When is a command safe?'),
  description: t('The difference between stored, committed and applied'),
  chapter: 'The log',
  minutes: 4,
  thumbnail: 'L1 f1 f1 f1 f1',
  misconception: t('A command is safe as soon as the leader has it.'),
  scenes: [
    createLessonScene(
      {
        ...cluster,
        script: [
          ...upToPut,
          scriptItemAtMs(133, isolateServer(1)),
          scriptItemAtMs(133.5, crashServer(1)),
          scriptItemAtMs(200, HEAL_NETWORK),
        ],
      },
      createLessonStep(
        132,
        t(
          'The client C1 sends x←5 to the leader, S1. The leader **appends** the command to the end of its own log, as an entry with an index and the current term. It won’t reply until it has applied the entry.',
        ),
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          rules: ['leader.append'],
          question: multipleChoiceQuestion(
            t('If S1 crashes now, is the command certain to survive?'),
            [
              t('Yes'),
              t('Only S1 has the entry. The others can elect a leader and carry on without the entry.'),
            ],
            [
              t('No'),
              t('No other server has the entry yet, and the messages that carry it could be lost.'),
              'right',
            ],
          ),
          claims: { leaders: [1], stored: { index: 1, term: 1, on: [1] } },
        },
      ),
      createLessonStep(
        318,
        t(
          'S1 crashed, and its messages never arrived. S2 is now the leader, and its log is **empty**. C1 was never told that x←5 had succeeded.',
        ),
        {
          targets: [...highlightServers(2), ...highlightEntry(1, 1)],
          shows: ['logs'],
          claims: { down: [1], leaders: [2], logs: { 2: '', 3: '', 4: '', 5: '' }, replies: ['waiting'] },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, script: upToPut },
      createLessonStep(
        146,
        t('Here is the same scenario without the crash. **Three of the five** servers have now stored x←5.'),
        {
          targets: highlightEntry(1, 1, 2, 4),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Would x←5 survive if S1 crashed now?'),
            [
              t('Yes'),
              t(
                'A new leader needs three votes, so at least one must come from a server that has x←5. That server won’t vote for a candidate whose log is behind its own.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'S1 hasn’t counted the copies yet, but they exist. Every majority includes a server that has x←5, and that server won’t vote for a candidate whose log is behind its own.',
              ),
            ],
          ),
          claims: { stored: { index: 1, term: 1, on: [1, 2, 4] }, winners: [1, 2, 4] },
        },
      ),
      createLessonStep(
        165,
        t(
          'S1 now knows that a majority stores this entry from its own term, so it marks the entry **committed**. It raises **commitIndex**, the highest index that it knows to be committed, to 1. Then it applies x←5 and replies.',
        ),
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          rules: ['leader.commit'],
          question: multipleChoiceQuestion(
            t('What is the value of x in S2’s state machine right now?'),
            [
              t('It is 5, because S2 has the entry'),
              t(
                'Storing is not applying. A stored entry might still be replaced, so S2 waits to hear that it is committed.',
              ),
            ],
            [
              t('It has not been set'),
              t(
                'Only the leader has counted the copies. S2 won’t apply the entry until it learns that the entry is committed.',
              ),
              'right',
            ],
            [
              t('It is 5, as on the leader'),
              t(
                'Servers don’t all apply an entry at the same instant. S2 has not yet learned that this one is committed.',
              ),
            ],
          ),
          claims: {
            committed: 1,
            data: [
              [1, 'x', '5'],
              [2, 'x', null],
            ],
          },
        },
      ),
      createLessonStep(
        220,
        t(
          'The leader’s next heartbeat carried its commitIndex. Whenever commitIndex is greater than **lastApplied**, a server **applies** the next entry to its state machine and advances lastApplied. Now x is 5 everywhere.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          rules: ['server.apply'],
          claims: { committed: 1, data: [1, 2, 3, 4, 5].map((id) => [id, 'x', '5'] as const) },
        },
      ),
      createLessonStep(
        221,
        t(
          'An entry passes through three stages. It is **stored** when it is in a log, **committed** when it can no longer be lost, and **applied** when a server’s state machine has run it.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
        },
      ),
    ),
  ],
  recap: [
    t('The leader **appends** a command to its log and replicates it to the followers.'),
    t(
      'An entry from the leader’s own term is **committed** once a majority stores it. The leader then advances **commitIndex**.',
    ),
    t(
      'Each server **applies** committed entries in index order, and the leader replies to the client only after applying the command.',
    ),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, Figure 6, log replication, commitment, durability, acknowledgment'),
  ),
}
