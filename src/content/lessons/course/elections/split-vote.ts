import { msg, t } from '#core/i18n/translate.ts'
import { expireElectionTimer, scriptItemAtMs } from '#core/scenario/script-builders.ts'
import { highlightServers } from '#core/scenario/tour-step.ts'
import { splitVoteScenario } from '../../../library/elections.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  multipleChoiceQuestion,
  pickServersQuestion,
} from '../../lesson.ts'

/** The lesson on how randomized election timeouts resolve split votes (Raft §5.2). */
export const splitVoteLesson: Lesson = {
  id: 'two-ask-at-once',
  title: t('What if two servers run for election at once?'),
  description: t('Split votes, and why election timeouts are random'),
  chapter: 'Elections',
  minutes: 4,
  thumbnail: 'f2 c2 f3 c3 c2',
  misconception: t('A tie can block the cluster forever.'),
  scenes: [
    createLessonScene(
      { seed: splitVoteScenario.seed, settings: splitVoteScenario.settings },
      createLessonStep(
        149,
        t(
          'There is no leader yet, and three election timers are about to expire **at almost the same time**.',
        ),
        {
          targets: highlightServers(2, 4, 5),
          claims: { leaders: [], terms: { 2: 0, 4: 0, 5: 0 } },
        },
      ),
      createLessonStep(
        152,
        t(
          'S2, S4 and S5 are all candidates in term 1. Each has voted for itself and sent RequestVote to the others.',
        ),
        {
          targets: highlightServers(2, 4, 5),
          question: multipleChoiceQuestion(
            t('How many of them can win in term 1?'),
            [
              t('Exactly one'),
              t(
                'There is no guarantee of a winner. The five votes can be divided so that nobody gets three.',
              ),
            ],
            [
              t('At most one'),
              t(
                'A winner needs three of the five votes, so there cannot be two winners. There may be no winner at all.',
              ),
              'right',
            ],
            [
              t('Up to three'),
              t(
                'Each server votes only once per term. Even two winners would need six votes, and there are only five.',
              ),
            ],
          ),
          claims: { terms: { 2: 1, 4: 1, 5: 1 } },
        },
      ),
      createLessonStep(
        190,
        t(
          'A server **refuses a candidate if it has already voted** for another in the same term. S3 voted for S2, and S1 voted for S5, so S2 and S5 have two votes each and S4 has one. Nobody wins: this is a **split vote**.',
        ),
        {
          targets: highlightServers(2, 4, 5),
          rules: ['requestVote.votedFor'],
          teaches: ['split vote'],
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        230,
        t(
          'Term 1 will have no leader. Each server picked a **new random timeout** when it voted, and all five are now waiting.',
        ),
        {
          question: pickServersQuestion(
            t('Which server will time out first?'),
            [5],
            t('S5’s timer ring shows the least time left.'),
          ),
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        310,
        t(
          'A candidate whose timer expires **starts a new election**. S5 begins term 2 while the others are still waiting, and in a new term every server can vote again.',
        ),
        {
          targets: highlightServers(5),
          rules: ['candidate.timeout'],
          claims: { terms: { 5: 2, 1: 1 } },
        },
      ),
      createLessonStep(
        335,
        t(
          'S5 wins. With equal timeouts, the same candidates could split the vote again and again. **Random timeouts** usually give one of them enough of a head start.',
        ),
        {
          targets: highlightServers(5),
          claims: { leaders: [5] },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 4,
        script: [scriptItemAtMs(10, expireElectionTimer(1)), scriptItemAtMs(18, expireElectionTimer(2))],
      },
      createLessonStep(
        50,
        t(
          'In this run, S1 and S2 both became candidates in term 1, and S1 won. S2 is still a candidate, and S1’s first heartbeat is on its way.',
        ),
        {
          targets: highlightServers(1, 2),
          question: multipleChoiceQuestion(
            t('Will S2 give up when the heartbeat arrives?'),
            [
              t('Yes'),
              t(
                'A heartbeat from term 1 proves that S1 has already won a majority of the votes in that term, so S2 cannot win.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'S2 has no reason to keep trying. The heartbeat proves that S1 has already won a majority of the votes in term 1.',
              ),
            ],
          ),
          claims: { leaders: [1], terms: { 1: 1, 2: 1 } },
        },
      ),
      createLessonStep(
        60,
        t(
          'A candidate that hears from the leader of its term **becomes a follower**. Any two majorities share a server, and that server votes only once per term, so a term has at most one leader. This property is **Election Safety**.',
        ),
        {
          targets: highlightServers(2),
          rules: ['candidate.yield'],
          teaches: ['Election Safety'],
          claims: { leaders: [1], terms: { 2: 1 }, violations: [] },
        },
      ),
    ),
  ],
  recap: [
    t(
      'Each server has one vote per term, and a winner needs a majority. This ensures **Election Safety**: at most one leader can be elected in a term.',
    ),
    t(
      'After a **split vote**, a candidate times out and starts a new term. Random timeouts make another split unlikely.',
    ),
    t('A candidate that hears from the leader of its own term becomes a follower.'),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, Figure 3, tie, randomized timeouts, livelock, competing candidates'),
  ),
  experiment: 'random-timeouts',
}
