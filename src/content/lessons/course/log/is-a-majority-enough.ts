import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { figure8OpeningScript, figure8ScenarioOptions } from '../../../library/replication.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  electionWinnersQuestion,
  type Lesson,
  multipleChoiceQuestion,
} from '../../lesson.ts'

/** The lesson on why an entry from an earlier term can be lost even if a majority stores it (Raft Figure 8). */
export const oldTermCommitRuleLesson: Lesson = {
  id: 'is-a-majority-enough',
  title: t('Is a majority enough?'),
  description: t('Figure 8: committing entries from earlier terms'),
  chapter: 'The log',
  minutes: 5,
  thumbnail: 'x f1 f1 f0 L2',
  misconception: t('Any entry that is stored on a majority of servers is committed.'),
  scenes: [
    createLessonScene(
      {
        ...figure8ScenarioOptions,
        script: [
          ...figure8OpeningScript,
          scriptItemAtMs(380, crashServer(1)),
          scriptItemAtMs(382, HEAL_NETWORK),
          scriptItemAtMs(385, restartServer(5)),
          scriptItemAtMs(387, expireElectionTimer(5)),
          scriptItemAtMs(425, expireElectionTimer(5)),
        ],
      },
      createLessonStep(
        116,
        t(
          'This is Figure 8 of the paper. As the leader of term 2, S1 appended **y←2** at index 2 and replicated it only to S2. Then S1 crashed.',
        ),
        {
          targets: highlightEntry(2, 1, 2),
          shows: ['logs'],
          claims: { down: [1], logs: { 1: '12', 2: '12', 3: '1', 4: '1', 5: '1' } },
        },
      ),
      createLessonStep(
        201,
        t(
          'S5 won term 3 with votes from S3 and S4. It appended **y←3** at index 2 of its own log, and crashed before it could replicate the entry.',
        ),
        {
          targets: highlightEntry(2, 5),
          shows: ['logs'],
          claims: { down: [1, 5], logs: { 5: '13' } },
        },
      ),
      createLessonStep(
        350,
        t(
          'S1 has restarted and won term 4. It has replicated its old entry to S3, so **three of the five** servers now store y←2.',
        ),
        {
          targets: highlightEntry(2, 1, 2, 3),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Can y←2 still be lost?'),
            [
              t('Yes'),
              t(
                'The entry is from term 2, and S5 holds a conflicting entry from a later term. Let’s see what happens if S1 crashes again.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'A majority would be enough for an entry from S1’s current term, but this one is from term 2. Let’s see what happens if S1 crashes again.',
              ),
            ],
          ),
          claims: { leaders: [1], stored: { index: 2, term: 2, on: [1, 2, 3] }, committed: 0 },
        },
      ),
      createLessonStep(386, t('S1 has crashed again, and **S5 has restarted**.'), {
        targets: highlightServers(5),
        shows: ['logs'],
        question: electionWinnersQuestion(
          t('Who can win the next election?'),
          t(
            'S2 can win with votes from S3 and S4, and S3 with votes from S2 and S4. S5 can win too: it lacks y←2, but its last entry is from **term 3**, which makes its log the most up-to-date.',
          ),
        ),
        claims: { down: [1], winners: [2, 3, 5] },
      }),
      createLessonStep(
        499,
        t(
          'S5 won and replicated its own entry. Although y←2 was stored on a majority, it has been **overwritten** on S2 and S3.',
        ),
        {
          targets: highlightEntry(2, 2, 3, 4, 5),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What would have gone wrong if S1 had committed y←2 when it counted three copies?'),
            [
              t('S5 could not have won'),
              t('Voters compare logs, not commit indexes. S5 would have won all the same.'),
            ],
            [
              t('Servers could apply different commands'),
              t(
                'S1 would have applied y←2 at index 2, and the others could later apply y←3 at the same index.',
              ),
              'right',
            ],
            [
              t('Term 4 would have ended up with two leaders'),
              t('Committing has no effect on voting. Each term would still have had at most one leader.'),
            ],
          ),
          claims: { leaders: [5], logs: { 2: '13', 3: '13', 4: '13', 5: '13' }, committed: 0 },
        },
      ),
    ),
    createLessonScene(
      {
        ...figure8ScenarioOptions,
        script: [
          ...figure8OpeningScript,
          scriptItemAtMs(352, clientRequest(1, buildPutCommand('z', '4'))),
          scriptItemAtMs(420, crashServer(1)),
          scriptItemAtMs(422, HEAL_NETWORK),
          scriptItemAtMs(425, restartServer(5)),
        ],
      },
      createLessonStep(
        426,
        t(
          'Here is the same scenario with one difference. Before it crashed, S1 also replicated **z←4** to S2 and S3. That entry is from S1’s own term, term 4.',
        ),
        {
          targets: highlightEntry(3, 1, 2, 3),
          shows: ['logs'],
          question: electionWinnersQuestion(
            t('Who can win now?'),
            t(
              'The logs of S2 and S3 end in **term 4**, so neither server will vote for S4 or S5. Without a vote from S2 or S3, nobody can get three votes.',
            ),
          ),
          claims: { winners: [2, 3], down: [1], stored: { index: 3, term: 4, on: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        427,
        t(
          'A leader therefore counts copies only for entries from its **own term** (§5.4.2). Once z←4 is committed, so is y←2, which comes before it.',
        ),
        {
          targets: [...highlightEntry(2, 2, 3), ...highlightEntry(3, 2, 3)],
          shows: ['logs'],
          rules: ['leader.ownTerm'],
          claims: { committed: 3 },
        },
      ),
      createLessonStep(
        428,
        t(
          'With this rule and the election restriction, a committed entry is never replaced. The result is **State Machine Safety**: once a server has applied an entry at some index, no server ever applies a different one there.',
        ),
        {
          targets: highlightEntry(2, 2, 3),
          shows: ['logs'],
          teaches: ['State Machine Safety'],
          claims: { committed: 3, violations: [] },
        },
      ),
    ),
  ],
  recap: [
    t('An entry from an earlier term can be overwritten even though a majority stores it.'),
    t(
      'A leader therefore counts copies only to commit entries from its **own term**. Earlier entries are committed along with them.',
    ),
    t(
      'This rule is needed for **State Machine Safety**: no two servers ever apply different entries at the same index.',
    ),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, Figure 3, Figure 8, commit rule, previous terms, old term, counting replicas'),
  ),
}
