import { msg, t } from '#core/i18n/translate.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { removedServerExamples, removeLeaderExample } from '../../../library/membership.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const { settings, script } = removeLeaderExample.scenario

const removedFollowerScene = (id: string) => {
  const found = removedServerExamples.find((example) => example.id === id)?.scenario
  return { seed: 10, settings: found?.settings ?? {}, script: found?.script ?? [] }
}

/** The lesson on removing the leader, and on removed servers that disrupt the cluster (Raft §6). */
export const leaderRemovesItselfLesson: Lesson = {
  id: 'leader-removes-itself',
  title: t('Can a leader remove itself?'),
  description: t('Removing servers without disrupting the cluster'),
  chapter: 'Snapshots and membership',
  minutes: 4,
  thumbnail: 'f0 f2 f2 L2 f2',
  misconception: t('The leader must hand over leadership before it can be removed.'),
  keywords: listSearchTerms(
    msg('remove a server, decommission, disruptive server, leader stickiness, scale in'),
  ),
  recap: [
    t(
      'A leader that removes itself keeps replicating entries without counting its own copy, and **steps down once the change is committed**.',
    ),
    t('A removed server stops getting heartbeats, so it may start elections that depose the leader.'),
    t(
      'To prevent that, a server **disregards RequestVote** if it has heard from a leader within the minimum election timeout.',
    ),
  ],
  scenes: [
    createLessonScene(
      { seed: 6, settings, script },
      createLessonStep(
        199,
        t(
          'S1 is the leader of a five-server cluster. Its machine is being retired, so an operator submits a request to **remove S1** from the configuration.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          claims: { leaders: [1], voters: { 1: [1, 2, 3, 4, 5] } },
        },
      ),
      createLessonStep(
        215,
        t(
          'S1 appends the new configuration and starts using it immediately. The members are now **S2, S3, S4 and S5**.',
        ),
        {
          targets: highlightEntry(3, 1),
          shows: ['logs'],
          rules: ['membership.adopt'],
          question: multipleChoiceQuestion(
            t('How many other servers must store this entry before it is committed?'),
            [
              t('Two'),
              t('Two would be enough if S1 counted its own copy, but S1 is not in the new configuration.'),
            ],
            [
              t('Three'),
              t('A majority of the four remaining members is three, and S1’s own copy does not count.'),
              'right',
            ],
            [t('Four'), t('A configuration entry needs only a majority, like any other entry.')],
          ),
          claims: { leaders: [1], stored: { index: 3, term: 1, on: [1] }, voters: { 1: [2, 3, 4, 5] } },
        },
      ),
      createLessonStep(
        228,
        t(
          'For a moment, S1 is **leading a cluster that it does not belong to**. It keeps replicating the entry, because the change is not committed yet.',
        ),
        { targets: highlightServers(1), shows: ['logs'], claims: { leaders: [1], committed: 2 } },
      ),
      createLessonStep(
        247,
        t(
          'Three members have acknowledged the entry, so it is committed. The new configuration can now operate without S1, and **S1 steps down**. §6',
        ),
        {
          targets: [...highlightServers(1), ...highlightEntry(3, 2, 3, 4, 5)],
          shows: ['logs'],
          rules: ['membership.stepDown'],
          claims: { leaders: [], committed: 3 },
        },
      ),
      createLessonStep(
        445,
        t(
          'With no more heartbeats arriving, the remaining members held an election. **S4 is now the leader**, and S1 can be shut down.',
        ),
        { targets: highlightServers(4), shows: ['logs'], claims: { leaders: [4] } },
      ),
    ),
    createLessonScene(
      removedFollowerScene('removed-server'),
      createLessonStep(
        400,
        t(
          'In this run, a follower has been removed instead. When the leader appended the change, it stopped sending messages to S5. **S5 does not know that it was removed**, and its election timer is running out.',
        ),
        {
          targets: highlightServers(5),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('S5 cannot win an election. Can it still depose S1?'),
            [
              t('Yes'),
              t('S5’s RequestVote carries a higher term, and that alone makes a leader step down.'),
              'right',
            ],
            [
              t('No'),
              t(
                'S5 needs no votes to depose S1. Under the rules of Figure 2, any request with a higher term makes a leader step down.',
              ),
            ],
          ),
          claims: {
            leaders: [1],
            committed: 3,
            voters: { 1: [1, 2, 3, 4], 5: [1, 2, 3, 4, 5] },
            winners: [1, 2, 3, 4],
          },
        },
      ),
      createLessonStep(
        420,
        t(
          'S5 started an election for term 2, and **S1 stepped down**. The members will elect a new leader, but S5 will not hear from that leader either, so S5 will time out and disrupt the cluster again.',
        ),
        { targets: highlightServers(1, 5), shows: ['logs'], claims: { leaders: [], terms: { 1: 2, 5: 2 } } },
      ),
    ),
    createLessonScene(
      removedFollowerScene('removed-server-check-quorum'),
      createLessonStep(
        420,
        t(
          'The fix is for a server to **disregard RequestVote** if it has heard from a leader within the minimum election timeout. Here, the CheckQuorum setting enables this rule. The members ignore S5’s term, and S1 remains the leader. §6',
        ),
        {
          targets: highlightServers(1, 5),
          shows: ['logs'],
          rules: ['checkQuorum.disregard'],
          claims: { leaders: [1], terms: { 1: 1, 2: 1, 3: 1, 4: 1, 5: 2 } },
        },
      ),
    ),
  ],
}
