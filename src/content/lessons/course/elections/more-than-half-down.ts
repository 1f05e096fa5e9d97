import { msg, t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on why a cluster is unavailable while a majority of its servers is down. */
export const majorityDownLesson: Lesson = {
  id: 'more-than-half-down',
  title: t('What if more than half are down?'),
  description: t('A quorum is a majority of all servers, not just the running ones'),
  chapter: 'Elections',
  minutes: 3,
  thumbnail: 'x x x f1 c2',
  misconception: t('A majority of the servers that are still running is enough.'),
  scenes: [
    createLessonScene(
      {
        seed: DEFAULT_SCENARIO.seed,
        settings: { ...DEFAULT_SCENARIO.settings, noOp: false },
        script: [
          scriptItemAtMs(230, crashServer(1)),
          scriptItemAtMs(235, crashServer(2)),
          scriptItemAtMs(290, clientRequest(3, buildPutCommand('x', '1'))),
          scriptItemAtMs(400, crashServer(3)),
          scriptItemAtMs(900, restartServer(3)),
        ],
      },
      createLessonStep(
        280,
        t('S1 and S2 have crashed. S3 is the leader, and **three of the five** servers are still running.'),
        {
          targets: highlightServers(3, 4, 5),
          question: multipleChoiceQuestion(
            t('Can these three still commit a command?'),
            [t('Yes'), t('Three of five is still a majority, although all three are now needed.'), 'right'],
            [t('No'), t('A leader does not wait for every server. Three of five is still a majority.')],
          ),
          claims: { down: [1, 2], leaders: [3] },
        },
      ),
      createLessonStep(
        395,
        t(
          'All three have stored x←1, so it is committed. A group that is large enough to make a decision is called a **quorum**. In Raft, any majority of the cluster is a quorum.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          teaches: ['quorum'],
          claims: { committed: 1, stored: { index: 1, term: 1, on: [3, 4, 5] } },
        },
      ),
      createLessonStep(401, t('Now S3 crashes too, which leaves **two of the five** servers.'), {
        targets: highlightServers(4, 5),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Can S4 and S5 elect a leader?'),
          [
            t('Yes'),
            t(
              'S4 and S5 cannot distinguish crashes from a partition. If two votes were enough, the other three servers could elect a second leader in the same term.',
            ),
          ],
          [
            t('No'),
            t('A quorum is a majority of **all five** servers, not just of those that are still running.'),
            'right',
          ],
        ),
        claims: { down: [1, 2, 3], winners: [] },
      }),
      createLessonStep(
        890,
        t(
          'S4 and S5 keep holding elections, but **neither can win**. The cluster is unavailable, yet it is still safe: x←1 remains on disk.',
        ),
        {
          targets: [...highlightServers(4, 5), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [], committed: 1 },
        },
      ),
      createLessonStep(
        1100,
        t('S3 has restarted, so there is a quorum again. S5 has been elected, and x←1 is still there.'),
        {
          targets: [...highlightServers(3, 4, 5), ...highlightEntry(1)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t(
              'A five-server cluster stays available with two servers down. How many failures can a six-server cluster tolerate?',
            ),
            [
              '2',
              t(
                'A majority of six is four, so the sixth server adds no fault tolerance. That is why clusters usually have an odd number of servers.',
              ),
              'right',
            ],
            [
              '3',
              t(
                'Three of six is only half. If half were enough, both halves of a partition could elect a leader.',
              ),
            ],
            ['4', t('That would leave two servers, and a majority of six is four.')],
          ),
          claims: { leaders: [5], down: [1, 2], stored: { index: 1, term: 1, on: [3, 4, 5] } },
        },
      ),
    ),
  ],
  recap: [
    t('Elections and commits both need a **quorum**: a majority of all the servers, running or not.'),
    t(
      'A cluster of 2f + 1 servers stays available with up to f of them down, as long as the rest can communicate.',
    ),
    t('Without a quorum, the cluster stops making progress but loses no committed entries.'),
  ],
  keywords: listSearchTerms(
    msg('quorum loss, fault tolerance, 2f+1, odd number, cluster size, unavailable, even number'),
  ),
  experiment: 'cluster-size',
}
