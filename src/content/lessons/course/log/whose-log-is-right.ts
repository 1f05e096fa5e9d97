import { msg, t } from '#core/i18n/translate.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { figure7Scenario } from '../../../library/replication.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const { seed, servers: size, initial, script } = figure7Scenario

/** The lesson on how a leader repairs divergent follower logs (Raft §5.3). */
export const logRepairLesson: Lesson = {
  id: 'whose-log-is-right',
  title: t('Whose log is right after a crash?'),
  description: t('How the leader finds and repairs conflicts'),
  chapter: 'The log',
  minutes: 5,
  thumbnail: 'L5 f2 f4 f5 f3 f4 f3',
  misconception: t('Servers merge their logs after a crash.'),
  scenes: [
    createLessonScene(
      { seed, servers: size, initial: initial ?? [], script },
      createLessonStep(42, t('S1 is the leader of term 8, and **all six other logs differ** from its own.'), {
        targets: highlightServers(1),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Which log will the servers end up with?'),
          [
            t('The longest one'),
            t('S5 has the longest log, but extra entries that the leader lacks cannot have been committed.'),
          ],
          [
            t('A merge of all seven'),
            t('Raft never merges logs. Each index can hold only one entry, so one log has to prevail.'),
          ],
          [
            t('The leader’s'),
            t(
              'By Leader Completeness, the leader has every committed entry, so the other logs can safely be made to match the leader’s.',
            ),
            'right',
          ],
        ),
        claims: { leaders: [1], logs: { 5: '111445566677' } },
      }),
      createLessonStep(
        53,
        t(
          'S1 starts by assuming that every log matches its own. Its first AppendEntries has **prevLogIndex** 10 and **prevLogTerm** 6. In effect, it asks S7: “Is your entry at index 10 from term 6, like mine?”',
        ),
        {
          targets: highlightEntry(10, 1, 7),
          shows: ['logs'],
        },
      ),
      createLessonStep(
        54.6,
        t(
          'S7’s entry at index 10 is from term 3, so the **consistency check fails**. A follower rejects the request if its entry at prevLogIndex is missing or is from a different term.',
        ),
        {
          targets: [...highlightServers(7), ...highlightEntry(10, 1, 7)],
          shows: ['logs'],
          rules: ['appendEntries.prevLog'],
          question: multipleChoiceQuestion(
            t('What does S1 do next?'),
            [
              t('It tries an earlier index'),
              t('S1 lowers nextIndex until it finds the last index at which the two logs agree.'),
              'right',
            ],
            [
              t('It sends its whole log'),
              t('The log could hold millions of entries, and the follower usually has most of them already.'),
            ],
            [
              t('It gives up on S7 for this term'),
              t('A leader keeps retrying until every follower’s log matches its own.'),
            ],
          ),
          claims: { logs: { 7: '11122233333' } },
        },
      ),
      createLessonStep(
        97,
        t(
          'After each rejection, S1 **lowers nextIndex and retries**. In Figure 2, the leader backs up one entry at a time, but S1 skips a whole term at a time (§5.3). Now prevLogIndex is 3, and the logs are identical up to that index.',
        ),
        {
          targets: [1, 2, 3].flatMap((index) => highlightEntry(index, 1, 7)),
          shows: ['logs'],
          rules: ['leader.backUp'],
          claims: { logs: { 1: '1114455666', 7: '11122233333' } },
        },
      ),
      createLessonStep(
        106.1,
        t(
          'Two entries **conflict** if they have the same index but different terms. S7’s entry at index 4 conflicted with S1’s, so S7 **deleted that entry and all later ones**, and then appended S1’s entries.',
        ),
        {
          targets: [4, 5, 6, 7, 8, 9, 10].flatMap((index) => highlightEntry(index, 7)),
          shows: ['logs'],
          rules: ['appendEntries.truncate'],
          teaches: ['conflict'],
          question: multipleChoiceQuestion(
            t('Could a committed entry be deleted this way?'),
            [
              t('Yes'),
              t(
                'A follower deletes entries only from the point where its log conflicts with the leader’s, and the leader has every committed entry.',
              ),
            ],
            [
              t('No'),
              t(
                'By Leader Completeness, the leader has every committed entry, so none of them can conflict with its log.',
              ),
              'right',
            ],
          ),
          claims: { logs: { 1: '1114455666', 7: '1114455666' } },
        },
      ),
      createLessonStep(
        144,
        t(
          'S4 and S5 passed the consistency check and have kept their extra entries so far. Now S1 appends a new command at **index 11**, where S4 and S5 already have other entries.',
        ),
        {
          targets: highlightEntry(11, 1, 4, 5),
          shows: ['logs'],
          claims: { logs: { 1: '11144556668', 4: '11144556666', 5: '111445566677' } },
        },
      ),
      createLessonStep(
        240,
        t(
          '**All seven logs are identical**, and only followers deleted anything. A leader never overwrites or deletes entries in its own log; it only appends. This property is **Leader Append-Only**.',
        ),
        {
          targets: highlightEntry(11),
          shows: ['logs'],
          teaches: ['Leader Append-Only'],
          claims: {
            committed: 11,
            logs: Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((id) => [id, '11144556668'])),
          },
        },
      ),
    ),
  ],
  recap: [
    t('When the **consistency check** fails, the leader lowers that follower’s nextIndex and tries again.'),
    t(
      'Once the check passes, the follower deletes any **conflicting** entry and all that follow it, and appends the leader’s entries.',
    ),
    t('A leader never overwrites or deletes entries in its own log. This is **Leader Append-Only**.'),
  ],
  keywords: listSearchTerms(
    msg(
      'Figure 2, Figure 3, Figure 7, log repair, backtracking, fast backup, truncation, divergent logs, overwrite, rollback',
    ),
  ),
  experiment: 'back-off',
}
