import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  cutLink,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on how a follower handles InstallSnapshot, rule by rule (Raft Figure 13). */
export const installSnapshotLesson: Lesson = {
  id: 'install-snapshot',
  title: t('How does a follower install a snapshot?'),
  description: t('Figure 13, rule by rule'),
  chapter: 'Snapshots and membership',
  minutes: 5,
  thumbnail: 'f2 L2 f2',
  misconception: t('A snapshot always replaces the follower’s whole log.'),
  keywords: listSearchTerms(msg('InstallSnapshot RPC, snapshot transfer, state transfer, chunking')),
  recap: [
    t(
      'A follower rejects an InstallSnapshot from an older term. Otherwise, it stores the chunks until the last one arrives.',
    ),
    t(
      'If the follower has an entry that matches lastIncludedIndex and lastIncludedTerm, it keeps all later entries. If not, it discards its whole log.',
    ),
    t(
      'The follower then loads the snapshot into its state machine, unless it has already committed everything that the snapshot covers.',
    ),
  ],
  scenes: [
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: { ...LONG_CLIENT_TIMEOUTS, snapshotAt: 4, snapshotChunk: 20 },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(170, isolateServer(1)),
          scriptItemAtMs(180, clientRequest(1, buildPutCommand('x', '9'))),
          scriptItemAtMs(200, expireElectionTimer(2)),
          scriptItemAtMs(260, clientRequest(2, buildPutCommand('y', '1'))),
          scriptItemAtMs(320, clientRequest(2, buildPutCommand('x', '2'))),
          scriptItemAtMs(380, clientRequest(2, buildPutCommand('y', '2'))),
          scriptItemAtMs(500, HEAL_NETWORK),
        ],
      },
      createLessonStep(
        499,
        t(
          'The old leader, S1, is cut off with an uncommitted entry, x←9. Meanwhile, S2 has been elected and has compacted its log up to index 4. When the network heals, S1 will need **S2’s snapshot**.',
        ),
        {
          targets: [...highlightServers(2), ...highlightEntry(2, 1)],
          shows: ['logs'],
          rules: ['snapshot.send'],
          claims: { leaders: [1, 2], logs: { 1: '11' }, snapshots: { 1: 0, 2: 4 } },
        },
      ),
      createLessonStep(
        533,
        t(
          'S1 has stepped down. A snapshot can be large, so InstallSnapshot carries it in **chunks**, each with a byte offset. S1 stores the first of two chunks, replies and waits for more (rules 2 to 4 of Figure 13).',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['installSnapshot.chunk'],
          question: multipleChoiceQuestion(
            t('What will S1 do with its log when the last chunk arrives?'),
            [
              t('Keep x←9 after the snapshot'),
              t(
                'x←9 is at index 2, which the snapshot covers. A different entry was committed at that index.',
              ),
            ],
            [
              t('Discard all of it'),
              t('S1’s log ends before index 4, so the snapshot supersedes everything in it.'),
              'right',
            ],
            [
              t('Apply it, then the snapshot'),
              t(
                'x←9 was never committed, so it must not be applied. The snapshot already holds the complete state.',
              ),
            ],
          ),
          claims: { leaders: [2], logs: { 1: '11' }, snapshots: { 1: 0 } },
        },
      ),
      createLessonStep(
        561,
        t(
          'The last chunk has arrived. S1 has no entry that matches the snapshot’s lastIncludedIndex and lastIncludedTerm, so it **discards its entire log**, including x←9 (rule 7).',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['installSnapshot.discardLog'],
          claims: { logs: { 1: '' }, snapshots: { 1: 4 } },
        },
      ),
      createLessonStep(
        562,
        t(
          'S1 also **saves the snapshot and uses it to reset the state machine** (rules 5 and 8). Both x and y are now 2, although S1 never received the entries that set them.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['installSnapshot.load'],
          claims: {
            data: [
              [1, 'x', '2'],
              [1, 'y', '2'],
            ],
            violations: [],
          },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: { ...LONG_CLIENT_TIMEOUTS, snapshotAt: 3, pipeline: 4 },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(95, cutLink(3, 1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(104, clientRequest(1, buildPutCommand('y', '1'))),
          scriptItemAtMs(108, clientRequest(1, buildPutCommand('x', '2'))),
          scriptItemAtMs(116, clientRequest(1, buildPutCommand('y', '2'))),
          // S3 misses the heartbeat that would tell it that its entries are committed.
          scriptItemAtMs(160, cutLink(1, 3)),
          scriptItemAtMs(210, HEAL_NETWORK),
          scriptItemAtMs(210, cutLink(3, 1)),
          scriptItemAtMs(320, cutLink(1, 2)),
          scriptItemAtMs(320, cutLink(2, 1)),
          scriptItemAtMs(325, expireElectionTimer(2)),
        ],
      },
      createLessonStep(
        216,
        t(
          'In this run, S3 has all four entries, but **its replies are being lost**. The leader, S1, assumes that S3 is behind and sends a snapshot with lastIncludedIndex 3 and lastIncludedTerm 1.',
        ),
        {
          targets: [...highlightServers(1), ...highlightEntry(3, 3), ...highlightEntry(4, 3)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Will S3 still have entry 4 after it installs the snapshot?'),
            [
              t('Yes'),
              t(
                'S3’s entry 3 matches the snapshot’s last entry, so the snapshot replaces only a prefix of the log.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'The snapshot says nothing about entry 4. Dropping an acknowledged entry could erase a copy that a leader has counted.',
              ),
            ],
          ),
          claims: { leaders: [1], logs: { 3: '1111' }, snapshots: { 1: 3, 3: 0 } },
        },
      ),
      createLessonStep(
        227,
        t(
          'S3’s entry at index 3 is from term 1, so it matches the snapshot’s last entry. S3 replaces entries 1 to 3 with the snapshot and **keeps the entries that follow** (rule 6).',
        ),
        {
          targets: highlightEntry(4, 3),
          shows: ['logs'],
          rules: ['installSnapshot.keepLog'],
          claims: { snapshots: { 3: 3 }, lastIndexes: { 3: 4 } },
        },
      ),
      createLessonStep(
        314,
        t(
          'That reply was lost too, so S1 sent the snapshot again. S3 **ignores a snapshot with nothing new**: its commitIndex is already 3. Loading an older snapshot would roll its state machine back.',
        ),
        {
          targets: highlightServers(3),
          shows: ['logs'],
          rules: ['installSnapshot.stale'],
          claims: { snapshots: { 3: 3 }, lastIndexes: { 3: 4 } },
        },
      ),
      createLessonStep(
        376,
        t(
          'Now S1 has also lost contact with S2, which has **won term 2** with S3’s vote. Unaware of this, S1 sends its snapshot once more.',
        ),
        {
          targets: highlightServers(1, 2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What does S3 check first?'),
            [
              t('The request’s term'),
              t(
                'As with every RPC, the term is checked first. A request from an older term is rejected immediately.',
              ),
              'right',
            ],
            [
              'lastIncludedTerm',
              t(
                'That is the term of the snapshot’s last entry. It does not tell S3 whether the sender is still the leader.',
              ),
            ],
            [
              t('The offset of the chunk'),
              t('The offset matters only once S3 has accepted the sender as the current leader.'),
            ],
          ),
          claims: { leaders: [1, 2], terms: { 1: 1, 2: 2, 3: 2 } },
        },
      ),
      createLessonStep(
        386,
        t(
          'The request is from term 1 and S3 is in term 2, so S3 **rejects it immediately** (rule 1). InstallSnapshot follows the same rule about terms as AppendEntries and RequestVote.',
        ),
        {
          targets: highlightServers(1, 3),
          shows: ['logs'],
          rules: ['installSnapshot.term'],
          claims: { terms: { 1: 1, 3: 2 }, violations: [] },
        },
      ),
    ),
  ],
}
