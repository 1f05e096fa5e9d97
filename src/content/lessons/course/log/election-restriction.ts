import { msg, t } from '#core/i18n/translate.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { figure7Scenario } from '../../../library/replication.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  electionWinnersQuestion,
  type Lesson,
  multipleChoiceQuestion,
} from '../../lesson.ts'

const { seed, servers: size, initial, script } = figure7Scenario

/** The lesson on why only a candidate with an up-to-date log can win an election (Raft §5.4.1). */
export const electionRestrictionLesson: Lesson = {
  id: 'which-can-win',
  title: t('Which of these servers can win?'),
  description: t('Figure 7: a longer log is not always more up-to-date'),
  chapter: 'The log',
  minutes: 4,
  thumbnail: 'f2 f2 f4 f2 f3 f4 f5',
  misconception: t('The server with the longest log wins.'),
  scenes: [
    createLessonScene(
      { seed, servers: size, initial: initial ?? [], script },
      createLessonStep(
        1,
        t(
          'These seven servers, from Figure 7 of the paper, have crashed many times. Each cell is an entry and shows the **term** in which a leader created it.',
        ),
        {
          shows: ['logs'],
          claims: { logs: { 1: '1114455666', 7: '11122233333' }, leaders: [] },
        },
      ),
      createLessonStep(2, t('S7 has eleven entries, while S1 has only ten.'), {
        targets: [...highlightEntry(10, 1), ...highlightEntry(11, 7)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Can S7 win an election?'),
          [
            t('Yes'),
            t(
              'Length is only a tiebreaker. S7’s last entry is from term 3, and every other log ends in a later term.',
            ),
          ],
          [
            t('No'),
            t(
              'Voters first compare the terms of the **last entries**. S7’s last entry is from term 3, and every other log ends in a later term.',
            ),
            'right',
          ],
        ),
        claims: { winners: [1, 2, 4, 5] },
      }),
      createLessonStep(
        3,
        t(
          'The log whose last entry has the later term is more **up-to-date**. If those terms are equal, the longer log is more up-to-date. RequestVote describes the candidate’s last entry in **lastLogTerm** and **lastLogIndex**.',
        ),
        {
          targets: [
            ...highlightEntry(10, 1),
            ...highlightEntry(9, 2),
            ...highlightEntry(4, 3),
            ...highlightEntry(11, 4),
            ...highlightEntry(12, 5),
            ...highlightEntry(7, 6),
            ...highlightEntry(11, 7),
          ],
          shows: ['logs'],
          teaches: ['up-to-date'],
        },
      ),
      createLessonStep(
        4,
        t(
          'A server votes only for a candidate whose log is **at least as up-to-date** as its own. This rule is the **election restriction** (§5.4.1).',
        ),
        {
          shows: ['logs'],
          teaches: ['election restriction'],
          question: electionWinnersQuestion(
            t('Which servers could get four of the seven votes?'),
            t(
              'From most to least up-to-date, the order is S5, S4, S1, S2, S6, S3, S7. A candidate can get its own vote and those of the servers listed after it, so any of the first four can win.',
            ),
          ),
          claims: { winners: [1, 2, 4, 5] },
        },
      ),
      createLessonStep(
        46,
        t(
          'S1 timed out first and **is now the leader**. Two servers refused to vote for it because its log is less up-to-date than theirs: S4’s log ends in the same term but is longer, and S5’s ends in term 7.',
        ),
        {
          targets: [
            ...highlightServers(1),
            ...highlightEntry(10, 1),
            ...highlightEntry(11, 4),
            ...highlightEntry(12, 5),
          ],
          shows: ['logs'],
          rules: ['requestVote.upToDate'],
          question: multipleChoiceQuestion(
            t('S1 lacks S5’s two entries from term 7. What does that tell you about them?'),
            [
              t('They were never committed'),
              t(
                'A committed entry is stored on a majority. Had these entries been committed, at least one of the servers that voted for S1 would have refused.',
              ),
              'right',
            ],
            [
              t('S1 must fetch them from S5'),
              t(
                'Entries flow only from the leader to followers. The election restriction ensures that a leader never needs to fetch any.',
              ),
            ],
            [
              t('A committed write is lost'),
              t(
                'Only S5 has these entries, so they were never committed, and no client was told that those writes had succeeded.',
              ),
            ],
          ),
          claims: { leaders: [1], logs: { 1: '1114455666', 4: '11144556666', 5: '111445566677' } },
        },
      ),
      createLessonStep(
        47,
        t(
          'A committed entry is stored on a majority, a winner needs votes from a majority, and the two majorities always overlap. This is the basis of **Leader Completeness**: a committed entry is in the log of every leader of a later term.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          teaches: ['Leader Completeness'],
          claims: { leaders: [1], violations: [] },
        },
      ),
    ),
  ],
  recap: [
    t(
      'Of two logs, the one whose last entry has the later term is more **up-to-date**. If those terms are equal, the longer log is more up-to-date.',
    ),
    t(
      'Under the **election restriction**, a server refuses to vote for any candidate whose log is less up-to-date than its own.',
    ),
    t(
      'Together with the commit rule, the election restriction ensures **Leader Completeness**: a committed entry is in the log of every later leader.',
    ),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, Figure 3, Figure 7, up to date, voting rule, longest log, who can be elected'),
  ),
}
