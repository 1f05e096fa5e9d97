import { msg, t } from '#core/i18n/translate.ts'
import { highlightEntry } from '#core/scenario/tour-step.ts'
import { figure7Scenario } from '../../../library/replication.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const { seed, servers: size, initial } = figure7Scenario

/** The lesson on the invariants of Raft logs, including the Log Matching Property (Raft §5.3). */
export const logInvariantsLesson: Lesson = {
  id: 'could-these-logs-occur',
  title: t('Could these logs occur?'),
  description: t('Three rules that every log obeys'),
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'f2 f2 f4 f2 f3 f4 f5',
  misconception: t('After enough crashes, a log can look like anything.'),
  scenes: [
    createLessonScene(
      { seed, servers: size, initial: initial ?? [] },
      createLessonStep(
        1,
        t(
          'These logs are from Figure 7 of the paper, and each cell shows its entry’s term. The logs differ a great deal, yet they **can** all occur together.',
        ),
        {
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Could a log hold entries from terms 1, 1, 4 and 4, and none from terms 2 or 3?'),
            [
              t('Yes'),
              t(
                'A term may have no leader, or its leader’s entries may never reach this log. S1’s log skips both of those terms.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'Terms can be skipped: an election may fail, or a leader’s entries may be overwritten. S1’s log goes straight from term 1 to term 4.',
              ),
            ],
          ),
          claims: { logs: { 2: '111445566', 6: '1114444' } },
        },
      ),
      createLessonStep(
        2,
        t(
          'Rule one: terms can be skipped, but within a log they **never decrease**. A leader appends only at the end of its log, and it never holds an entry from a term later than its current one. The terms in S7’s log go from 1 to 2 to 3.',
        ),
        {
          targets: [...highlightEntry(1, 7), ...highlightEntry(4, 7), ...highlightEntry(7, 7)],
          shows: ['logs'],
          claims: { logs: { 7: '11122233333' } },
        },
      ),
      createLessonStep(3, t('In the logs of both S1 and S6, the entry at index 5 is from term 4.'), {
        targets: highlightEntry(5, 1, 6),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Could these two entries hold different commands?'),
          [
            t('Yes'),
            t(
              'That would take two leaders in term 4, or a leader that rewrote its log. Election Safety rules out the first, and Leader Append-Only the second.',
            ),
          ],
          [
            t('No'),
            t('Term 4 had only one leader, and that leader created only one entry at index 5.'),
            'right',
          ],
        ),
        claims: { logs: { 1: '1114455666', 6: '1114444' } },
      }),
      createLessonStep(
        4,
        t(
          'Rule two: entries with the **same index and term** hold the same command. The highlighted entries are identical.',
        ),
        {
          targets: highlightEntry(5, 1, 2, 4, 5, 6),
          shows: ['logs'],
        },
      ),
      createLessonStep(5, t('In the logs of both S4 and S5, the entry at index 9 is from term 6.'), {
        targets: highlightEntry(9, 4, 5),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Which of their other entries must be identical?'),
          [
            t('None of them'),
            t(
              'A follower accepts entry 9 only if its entry 8 matches the leader’s, so the earlier entries are constrained too.',
            ),
          ],
          [
            t('All of them, up to the end'),
            t('The consistency check says nothing about later entries. These two logs differ at index 11.'),
          ],
          [
            t('All before index 9'),
            t(
              'A follower accepts entry 9 only if its entry 8 matches the leader’s. The same was true of entry 8, and so on back to the start.',
            ),
            'right',
          ],
        ),
        claims: { logs: { 4: '11144556666', 5: '111445566677' } },
      }),
      createLessonStep(
        6,
        t(
          'Rule three: if two logs have an entry with the same index and term, **all earlier entries are identical** too. Rules two and three together are the **Log Matching** property (§5.3).',
        ),
        {
          targets: [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap((index) => highlightEntry(index, 4, 5)),
          shows: ['logs'],
          teaches: ['Log Matching'],
        },
      ),
    ),
  ],
  recap: [
    t('Within a log, terms never decrease.'),
    t(
      'By **Log Matching**, two logs that have an entry with the same index and term are identical up to and including that entry.',
    ),
    t(
      'Logs that break these rules cannot occur. Logs that obey them may still be impossible, because each leader must also have won an election.',
    ),
  ],
  keywords: listSearchTerms(
    msg('Figure 3, Figure 7, Log Matching Property, invariants, induction, valid logs, exam'),
  ),
}
