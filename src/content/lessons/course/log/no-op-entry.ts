import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = {
  seed: 2,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(80, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(130, crashServer(1)),
    scriptItemAtMs(280, expireElectionTimer(2)),
    scriptItemAtMs(700, clientRequest(2, buildPutCommand('y', '2'))),
  ],
}

/** The lesson on why a new leader appends a no-op entry (Raft §8). */
export const noOpEntryLesson: Lesson = {
  id: 'empty-entry',
  title: t('Why does a new leader append an empty entry?'),
  description: t('The no-op that commits everything before it'),
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'x L2 f2 f2 f2',
  misconception: t('A new leader knows which entries are committed.'),
  scenes: [
    createLessonScene(
      { ...cluster, settings: LONG_CLIENT_TIMEOUTS },
      createLessonStep(
        122,
        t(
          'S1 has just committed x←1 and sent its reply to the client. The followers **don’t know yet** that the entry is committed.',
        ),
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          claims: { leaders: [1], committed: 1 },
        },
      ),
      createLessonStep(
        311,
        t(
          'S1 crashed before it could tell the followers. S2 is now the leader of term 2, and x←1 is in its log.',
        ),
        {
          targets: [...highlightServers(2), ...highlightEntry(1, 2)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Does S2 know that x←1 is committed?'),
            [
              t('Yes'),
              t(
                'Having an entry is not the same as knowing that it is committed. Only S1 had counted the copies.',
              ),
            ],
            [
              t('No'),
              t('Only S1 had counted the copies, and it crashed before it could send its new commitIndex.'),
              'right',
            ],
          ),
          claims: { leaders: [2], down: [1], data: [[2, 'x', null]] },
        },
      ),
      createLessonStep(
        690,
        t(
          'x←1 is from term 1, and S2 counts copies only for entries from its **own term**. Although every running server stores x←1, none of them can apply it.',
        ),
        {
          targets: highlightEntry(1, 2, 3, 4, 5),
          shows: ['logs'],
          rules: ['leader.ownTerm'],
          question: multipleChoiceQuestion(
            t('What would let S2 apply x←1?'),
            [
              t('Another round of heartbeats'),
              t(
                'Heartbeats only confirm that the copies exist. Figure 8 showed that counting copies is not enough to commit an entry from an earlier term.',
              ),
            ],
            [
              t('Waiting for a full election timeout'),
              t('The passage of time proves nothing about the logs. The commit rule never consults a clock.'),
            ],
            [
              t('Committing a term 2 entry'),
              t('Committing an entry also commits every entry before it.'),
              'right',
            ],
          ),
          claims: {
            data: [
              [2, 'x', null],
              [3, 'x', null],
            ],
          },
        },
      ),
      createLessonStep(
        745,
        t(
          'At last a client sends **y←2**. This entry is from term 2, so once a majority stores it, S2 commits it, and x←1 along with it.',
        ),
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          claims: {
            committed: 2,
            data: [
              [2, 'x', '1'],
              [2, 'y', '2'],
            ],
          },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, settings: { ...LONG_CLIENT_TIMEOUTS, noOp: true } },
      createLessonStep(
        311,
        t(
          'Here is the same crash, but now each new leader immediately appends an entry with no command, called a **no-op** (§8). S1’s no-op is at index 1, and S2 has just appended its own at index 3.',
        ),
        {
          targets: highlightEntry(3, 2),
          shows: ['logs'],
          rules: ['leader.noOp'],
          teaches: ['no-op'],
          claims: { leaders: [2], logs: { 2: '112' } },
        },
      ),
      createLessonStep(
        339,
        t(
          'The no-op is from term 2, and a majority stores it. S2 commits it, and **x←1 along with it**, without waiting for a client.',
        ),
        {
          targets: [...highlightEntry(2, 2), ...highlightEntry(3, 2)],
          shows: ['logs'],
          claims: { committed: 3, data: [[2, 'x', '1']] },
        },
      ),
    ),
  ],
  recap: [
    t('A new leader has every committed entry, but it may not know which of its entries are committed.'),
    t('The leader learns what is committed only by committing an entry from its own term.'),
    t(
      'Appending a **no-op** right after the election gives the leader such an entry without waiting for a client.',
    ),
  ],
  keywords: listSearchTerms(msg('noop, blank entry, dummy entry, new leader, commit index after election')),
}
