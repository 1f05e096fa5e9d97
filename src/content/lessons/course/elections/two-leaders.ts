import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  LONG_CLIENT_TIMEOUTS,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on how a partition can produce two leaders, but never in the same term. */
export const twoLeadersLesson: Lesson = {
  id: 'two-leaders',
  title: t('Can there be two leaders?'),
  description: t('Yes, but never in the same term'),
  chapter: 'Elections',
  minutes: 4,
  thumbnail: 'L1 f1 f2 f2 L2 | 1 2',
  misconception: t('Raft guarantees that only one server believes it is the leader.'),
  scenes: [
    createLessonScene(
      {
        seed: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(200, partitionNetwork([1, 2], [3, 4, 5])),
          scriptItemAtMs(400, clientRequest(1, buildPutCommand('y', '2'))),
          scriptItemAtMs(402, clientRequest(5, buildPutCommand('y', '3'))),
          scriptItemAtMs(560, HEAL_NETWORK),
        ],
      },
      createLessonStep(
        199,
        t('S1 is the leader of term 1. All five logs are identical: each has one entry, x←1.'),
        {
          targets: [...highlightServers(1), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [1], committed: 1, stored: { index: 1, term: 1, on: [1, 2, 3, 4, 5] } },
        },
      ),
      createLessonStep(
        270,
        t(
          'The network splits, and S1 and S2 can no longer reach the other three. This is called a **partition**.',
        ),
        {
          targets: highlightServers(1, 2),
          shows: ['logs'],
          teaches: ['partition'],
          question: multipleChoiceQuestion(
            t('Does S1 remain a leader?'),
            [
              t('Yes'),
              t(
                'Three servers stop replying to S1, but it cannot tell why. In basic Raft, it keeps trying until it sees a higher term.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'Basic Raft has no rule that makes a leader step down when replies stop. S1 keeps trying until it sees a higher term.',
              ),
            ],
          ),
          claims: { leaders: [1] },
        },
      ),
      createLessonStep(
        379,
        t('S3, S4 and S5 stopped receiving heartbeats, so they elected S5. Now there are **two leaders**.'),
        {
          targets: highlightServers(1, 5),
          shows: ['logs'],
          claims: { leaders: [1, 5], terms: { 1: 1, 5: 2 } },
        },
      ),
      createLessonStep(
        399,
        t(
          'Election Safety still holds, because S1 and S5 are leaders in **different terms**, 1 and 2. The danger is **split brain**, in which two leaders both confirm writes and their data diverges.',
        ),
        {
          targets: highlightServers(1, 5),
          shows: ['logs'],
          teaches: ['split brain'],
          question: multipleChoiceQuestion(
            t('Each leader receives a command. Whose command will be committed?'),
            [
              t('Only S1’s'),
              t('Being elected first doesn’t help. S1 can store its entry on only two of the five servers.'),
            ],
            [
              t('Both leaders’'),
              t(
                'That would be split brain. Committing takes a majority, and only one side of a partition can have one.',
              ),
            ],
            [
              t('Only S5’s'),
              t('S5 can store its entry on three of the five servers, which is a majority.'),
              'right',
            ],
          ),
          claims: { leaders: [1, 5] },
        },
      ),
      createLessonStep(
        499,
        t(
          'S5’s entry y←3 is on three servers and is **committed**. S1’s entry y←2 is on only two, so the client that sent it is still waiting for a reply.',
        ),
        {
          targets: highlightEntry(2),
          shows: ['logs'],
          claims: {
            committed: 2,
            logs: { 1: '11', 2: '11', 3: '12', 4: '12', 5: '12' },
            replies: ['Done', 'waiting', 'Done'],
          },
        },
      ),
      createLessonStep(
        574.5,
        t(
          'The partition has healed. Every message between servers carries a term, and a server that **sees a higher term** adopts it and becomes a follower. S1 sees term 2, so it **steps down**.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['server.higherTerm'],
          teaches: ['steps down'],
          claims: { leaders: [5], terms: { 1: 2 } },
        },
      ),
      createLessonStep(
        600,
        t(
          'S5’s entry has **replaced** y←2 on S1 and S2. No client was ever told that y←2 had succeeded, so no guarantee has been broken.',
        ),
        {
          targets: highlightEntry(2, 1, 2),
          shows: ['logs'],
          claims: { logs: { 1: '12', 2: '12' }, leaders: [5] },
        },
      ),
    ),
  ],
  recap: [
    t('A **partition** can leave two servers acting as leader, but never in the same term.'),
    t('Only a leader that can reach a majority can commit new entries, which prevents **split brain**.'),
    t('A server that sees a higher term adopts it and becomes a follower, so the old leader **steps down**.'),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, split-brain, network partition, netsplit, stale leader, deposed leader, minority'),
  ),
}
