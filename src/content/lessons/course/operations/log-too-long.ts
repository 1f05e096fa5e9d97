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

/** The lesson on log compaction, and on when a leader sends its snapshot (Raft §7). */
export const logCompactionLesson: Lesson = {
  id: 'log-too-long',
  title: t('What if the log gets too long?'),
  description: t('A snapshot keeps the state and discards the history'),
  chapter: 'Snapshots and membership',
  minutes: 3,
  thumbnail: 'L1 f1 x',
  misconception: t('A server must keep its whole log forever.'),
  keywords: listSearchTerms(msg('Figure 12, checkpoint, snapshotting, garbage collection, lagging follower')),
  recap: [
    t(
      'In **log compaction**, each server independently replaces the entries that it has applied with a **snapshot** of its state machine.',
    ),
    t(
      'The snapshot records lastIncludedIndex and lastIncludedTerm, so the consistency check still works for the next entry.',
    ),
    t(
      'If a follower needs entries that the leader has discarded, the leader sends its snapshot and then resumes AppendEntries.',
    ),
  ],
  scenes: [
    createLessonScene(
      {
        seed: 5,
        servers: 3,
        settings: { ...LONG_CLIENT_TIMEOUTS, snapshotAt: 6 },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(130, crashServer(3)),
          scriptItemAtMs(150, clientRequest(1, buildPutCommand('x', '2'))),
          scriptItemAtMs(210, clientRequest(1, buildPutCommand('y', '1'))),
          scriptItemAtMs(270, clientRequest(1, buildPutCommand('x', '3'))),
          scriptItemAtMs(330, clientRequest(1, buildPutCommand('y', '2'))),
          scriptItemAtMs(400, clientRequest(1, buildPutCommand('x', '4'))),
          scriptItemAtMs(600, clientRequest(1, buildPutCommand('y', '3'))),
          scriptItemAtMs(750, restartServer(3)),
        ],
      },
      createLessonStep(
        395,
        t(
          'S3 has crashed, and the other two carry on. **Their logs grow with every command**, so they take more space to store and more time to replay after a restart.',
        ),
        {
          targets: [1, 2, 3, 4, 5].flatMap((index) => highlightEntry(index, 1, 2)),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Which of these five commands determine the current state?'),
            [
              t('All five of them'),
              t(
                'Three of them wrote values that have since been overwritten, so they no longer affect the state.',
              ),
            ],
            [
              t('Only the last one'),
              t('The last command sets only y. The value of x comes from an earlier one.'),
            ],
            [
              t('The last write to each key'),
              t(
                'x←3 and y←2 describe the whole state, so saving the state takes less space than saving its history.',
              ),
              'right',
            ],
          ),
          claims: {
            down: [3],
            leaders: [1],
            committed: 5,
            data: [
              [1, 'x', '3'],
              [1, 'y', '2'],
            ],
          },
        },
      ),
      createLessonStep(
        500,
        t(
          'After applying entry 6, S1 and S2 each saved a **snapshot** of the state machine, in which x is 4 and y is 2, and discarded entries 1 to 6. This is **log compaction**. Each server does it independently. §7',
        ),
        {
          targets: highlightServers(1, 2),
          shows: ['logs'],
          rules: ['snapshot.take'],
          teaches: ['snapshot', 'log compaction'],
          question: multipleChoiceQuestion(
            t('Does a snapshot need to record anything about the entries that it replaces?'),
            [
              t('Yes'),
              t(
                'The AppendEntries request for entry 7 will include the index and term of entry 6, so those two numbers are still needed.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'The data alone is not enough. The consistency check for entry 7 needs the index and term of entry 6.',
              ),
            ],
          ),
          claims: {
            logs: { 1: '', 2: '' },
            snapshots: { 1: 6, 2: 6 },
            data: [
              [1, 'x', '4'],
              [1, 'y', '2'],
            ],
          },
        },
      ),
      createLessonStep(
        751,
        t(
          'The snapshot records the last entry that it covers: **lastIncludedIndex** is 6 and **lastIncludedTerm** is 1. Now S3 has restarted and needs entry 2, which no server has anymore.',
        ),
        {
          targets: [...highlightServers(3), ...highlightEntry(1, 3)],
          shows: ['logs'],
          teaches: ['lastIncludedIndex', 'lastIncludedTerm'],
          question: multipleChoiceQuestion(
            t('How does S3 catch up?'),
            [
              t('S1 sends its snapshot'),
              t(
                'The snapshot holds the result of entries 1 to 6, so S3 does not need the entries themselves.',
              ),
              'right',
            ],
            [
              t('S1 rebuilds the old entries'),
              t(
                'S1 cannot rebuild them. The snapshot holds only the latest values, not the commands that produced them.',
              ),
            ],
            [
              t('S3 skips ahead to entry 7'),
              t(
                'S3 would miss the effects of entries 2 to 6, and its state machine would diverge from those of the other servers.',
              ),
            ],
          ),
          claims: { logs: { 1: '1', 2: '1', 3: '1' }, snapshots: { 1: 6, 2: 6, 3: 0 }, down: [] },
        },
      ),
      createLessonStep(
        799,
        t(
          'When a follower’s nextIndex points to a discarded entry, the leader sends its snapshot in an **InstallSnapshot** RPC. S3 has installed the snapshot and now has the state as of index 6.',
        ),
        {
          targets: highlightServers(3),
          shows: ['logs'],
          rules: ['snapshot.send'],
          teaches: ['InstallSnapshot'],
          claims: {
            logs: { 3: '' },
            snapshots: { 3: 6 },
            data: [
              [3, 'x', '4'],
              [3, 'y', '2'],
            ],
          },
        },
      ),
      createLessonStep(
        850,
        t(
          'Once S3 acknowledged the snapshot, S1 **resumed AppendEntries** from index 7. S3 has applied that entry, and its state now matches the leader’s.',
        ),
        {
          targets: highlightEntry(7),
          shows: ['logs'],
          rules: ['snapshot.resume'],
          claims: {
            lastIndexes: { 3: 7 },
            data: [
              [1, 'y', '3'],
              [3, 'y', '3'],
              [3, 'x', '4'],
            ],
          },
        },
      ),
    ),
  ],
}
