import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson that follows one AppendEntries RPC and explains its fields (Raft Figure 2, §5.3). */
export const appendEntriesLesson: Lesson = {
  id: 'append-entries',
  title: t('What is in an AppendEntries message?'),
  description: t('One RPC, field by field'),
  chapter: 'The log',
  minutes: 5,
  thumbnail: 'L1 f1 f1',
  misconception: t('The leader sends only the new command, and followers simply add it to their logs.'),
  scenes: [
    createLessonScene(
      {
        seed: 4,
        servers: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(240, clientRequest(1, buildPutCommand('y', '2'))),
        ],
      },
      createLessonStep(
        37,
        t(
          'A new leader initializes two values for each follower. **nextIndex**, the index of the next entry to send, starts just past the end of the leader’s log. **matchIndex**, the highest index known to match, starts at 0.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['leader.initialize'],
          claims: { leaders: [1], logs: { 1: '' } },
        },
      ),
      createLessonStep(
        259,
        t(
          'Later, all three servers have x←1, and S1 appends y←2 at index 2. Each follower’s nextIndex is 2, so S1 sends the entries from that index onward in an **AppendEntries** RPC.',
        ),
        {
          targets: highlightEntry(2, 1),
          shows: ['logs'],
          rules: ['leader.send'],
          teaches: ['AppendEntries'],
          claims: { logs: { 1: '11', 2: '1', 3: '1' }, committed: 1 },
        },
      ),
      createLessonStep(
        263,
        t(
          'Besides the **entries**, the request contains S1’s **term** and ID, and S1’s commitIndex as **leaderCommit**. Two more fields, **prevLogIndex** and **prevLogTerm**, identify the entry just before the new ones.',
        ),
        {
          targets: highlightEntry(2, 1),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What is prevLogIndex in this request?'),
            [
              '0',
              t('prevLogIndex would be 0 only if the new entries started at the very beginning of the log.'),
            ],
            [
              '1',
              t(
                'The first new entry is at index 2, so the one before it is x←1, which has index 1 and term 1.',
              ),
              'right',
            ],
            [
              '2',
              t('Index 2 holds the new entry itself. prevLogIndex is the index of the entry just before it.'),
            ],
          ),
        },
      ),
      createLessonStep(
        270,
        t(
          'S2 runs the **consistency check**: does its log have an entry at index 1 from term 1? It does, so S2 **appends the entries that it lacks** and replies with success. Otherwise, it would have rejected the request.',
        ),
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          rules: ['appendEntries.append'],
          teaches: ['consistency check'],
          question: multipleChoiceQuestion(
            t('Is one successful reply enough for S1 to commit y←2?'),
            [
              t('Yes'),
              t(
                'The leader’s own copy counts, so with one follower’s copy, two of the three servers have the entry. It is also from S1’s own term.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'Remember to count the leader’s own copy. Add one follower’s copy, and two of the three servers store the entry, which is a majority.',
              ),
            ],
          ),
          claims: { logs: { 2: '11' }, committed: 1 },
        },
      ),
      createLessonStep(
        281,
        t(
          '**On success**, the leader raises that follower’s matchIndex and nextIndex, here to 2 and 3 for S2. S1 now knows that two of the three servers store entry 2, so it commits the entry.',
        ),
        {
          targets: highlightEntry(2, 1, 2),
          shows: ['logs'],
          rules: ['leader.success'],
          question: multipleChoiceQuestion(
            t('How will S2 find out that y←2 is committed?'),
            [
              t('From a separate Commit RPC'),
              t(
                'Basic Raft has only two RPCs, RequestVote and AppendEntries. One of them has a field for this information.',
              ),
            ],
            [
              t('By asking S3'),
              t('Followers don’t compare their logs with each other. Only the leader counts copies.'),
            ],
            [
              t('From the next AppendEntries'),
              t('Every AppendEntries carries the leader’s commitIndex in leaderCommit.'),
              'right',
            ],
          ),
          claims: {
            committed: 2,
            data: [
              [1, 'y', '2'],
              [2, 'y', null],
            ],
          },
        },
      ),
      createLessonStep(
        323,
        t(
          'A heartbeat is just an AppendEntries with no entries. This one had leaderCommit 2, so S2 **raises its commitIndex** to 2 and applies y←2. A follower never commits past the last entry that the request confirms as matching.',
        ),
        {
          targets: highlightEntry(2, 2),
          shows: ['logs'],
          rules: ['appendEntries.commit'],
          claims: { data: [[2, 'y', '2']] },
        },
      ),
    ),
  ],
  recap: [
    t(
      '**AppendEntries** carries the entries from a follower’s **nextIndex** onward. A heartbeat is the same RPC with no entries.',
    ),
    t(
      'The follower accepts the new entries only if its log has an entry that matches **prevLogIndex** and **prevLogTerm**.',
    ),
    t(
      'Successful replies raise **matchIndex**, which the leader uses to decide what is committed. Followers learn the result from **leaderCommit**.',
    ),
  ],
  keywords: listSearchTerms(msg('Figure 2, log replication, RPC arguments, leaderId, lab, implementation')),
}
