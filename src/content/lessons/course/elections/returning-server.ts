import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = {
  seed: 17,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(200, isolateServer(2)),
    scriptItemAtMs(300, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(690, HEAL_NETWORK),
  ],
}

/** The lesson on how a rejoining server deposes the leader, and how PreVote prevents that (Thesis §9.6). */
export const returningServerLesson: Lesson = {
  id: 'returning-server',
  title: t('Why does a rejoining server disrupt the cluster?'),
  description: t('Runaway terms, and how PreVote prevents them'),
  chapter: 'Elections',
  minutes: 4,
  thumbnail: 'f3 c5 f3 L3 f3',
  misconception: t('A server with an outdated log cannot depose a leader.'),
  scenes: [
    createLessonScene(
      cluster,
      createLessonStep(
        201,
        t('S1 is the leader of term 1. **S2 has just been cut off** from all the other servers.'),
        {
          targets: highlightServers(2),
          claims: { leaders: [1] },
        },
      ),
      createLessonStep(
        382,
        t(
          'S2 does not hear from a leader, so it starts **term 2**, but nobody receives its RequestVote. Meanwhile, the others commit x←1 without S2.',
        ),
        {
          targets: [...highlightServers(2), ...highlightEntry(1)],
          shows: ['logs'],
          claims: {
            terms: { 2: 2, 1: 1 },
            leaders: [1],
            stored: { index: 1, term: 1, on: [1, 3, 4, 5] },
          },
        },
      ),
      createLessonStep(
        680,
        t(
          'A server **retries an RPC** that gets no reply, so S2 keeps resending RequestVote. It has also timed out again and reached **term 3**, while the others are still in term 1.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          rules: ['server.retry'],
          question: multipleChoiceQuestion(
            t('The network is about to heal. What happens when S2’s request reaches S1?'),
            [
              t('S1 ignores it'),
              t('A server never ignores a higher term in basic Raft, even if the sender’s log is behind.'),
            ],
            [
              t('S1 steps down'),
              t(
                'Any server that sees a higher term, even a healthy leader, adopts that term and becomes a follower.',
              ),
              'right',
            ],
            [
              t('S2 becomes the leader'),
              t('A higher term is not enough to win an election. S2 would still need votes from a majority.'),
            ],
          ),
          claims: { terms: { 2: 3, 1: 1 }, leaders: [1] },
        },
      ),
      createLessonStep(
        760,
        t(
          'S1 saw term 3 and **stepped down**. Yet S2 cannot win: it lacks x←1, and servers won’t vote for a candidate whose log is behind their own.',
        ),
        {
          targets: [...highlightServers(1, 2), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [], winners: [1, 3, 4, 5] },
        },
      ),
      createLessonStep(
        884,
        t(
          'S3 is now the leader. One rejoining server left the cluster **without a leader** for about 175 ms, although nothing was wrong with S1.',
        ),
        {
          targets: highlightServers(3),
          shows: ['logs'],
          claims: { leaders: [3], terms: { 3: 4 } },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, settings: { preVote: true } },
      createLessonStep(
        680,
        t(
          'Here is the same scenario with an extension called **PreVote** (Thesis §9.6). Before it starts a new term, S2 asks whether a majority would vote for it. It gets no replies, so it stays in term 1.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          rules: ['preVote.start'],
          teaches: ['PreVote'],
          question: multipleChoiceQuestion(
            t('Will S1 remain the leader when S2 rejoins?'),
            [
              t('Yes'),
              t('S2 never raised its term, so there is no higher term to make S1 step down.'),
              'right',
            ],
            [
              t('No'),
              t(
                'Only a higher term would make S1 step down. A pre-vote request does not change anyone’s term.',
              ),
            ],
          ),
          claims: { terms: { 2: 1 }, leaders: [1] },
        },
      ),
      createLessonStep(
        760,
        t(
          'S2 is back, and **S1 is still the leader**. S2 follows S1 and receives x←1. Had S2 asked again, it would have been refused: a server that has recently heard from a leader grants no pre-votes.',
        ),
        {
          targets: [...highlightServers(1, 2), ...highlightEntry(1, 2)],
          shows: ['logs'],
          claims: { leaders: [1], terms: { 2: 1 }, logs: { 2: '1' } },
        },
      ),
    ),
  ],
  recap: [
    t('In basic Raft, an isolated follower keeps timing out, so its term keeps rising.'),
    t(
      'When that server rejoins, its higher term forces a healthy leader to step down, even if the server cannot win an election itself.',
    ),
    t('With **PreVote**, a server raises its term only after learning that a majority would vote for it.'),
  ],
  keywords: listSearchTerms(
    msg('disruptive server, returning server, pre-vote, term inflation, flaky link, isolated follower'),
  ),
  experiment: 'pre-vote',
}
