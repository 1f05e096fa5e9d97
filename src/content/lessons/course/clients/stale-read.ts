import { msg, t } from '#core/i18n/translate.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { staleReadExamples } from '../../../library/clients.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const sceneOf = (id: string) => {
  const found = staleReadExamples.find((example) => example.id === id)?.scenario
  return { seed: 13, settings: found?.settings ?? {}, script: found?.script ?? [] }
}

/** The lesson on stale reads, and how ReadIndex and leases prevent them (Raft §8, Thesis §6.4). */
export const staleReadLesson: Lesson = {
  id: 'may-the-leader-answer-alone',
  title: t('Can the leader answer reads on its own?'),
  description: t('Stale reads, and two ways to avoid them'),
  chapter: 'Clients and reads',
  minutes: 6,
  thumbnail: 'L1 L2 f2 f2 f2 | 1',
  misconception: t('The leader always has the latest data.'),
  keywords: listSearchTerms(
    msg(
      'linearizable, strong consistency, read-only queries, read index, leader lease, clock drift, clock skew, dirty read',
    ),
  ),
  recap: [
    t(
      '**Linearizability** requires a read to reflect every write that completed before the read began. A deposed leader that answers reads on its own can violate this guarantee.',
    ),
    t('With **ReadIndex**, the leader first confirms with a majority that it is still the leader.'),
    t('A **lease** avoids the round trip to the followers, but is safe only if clock drift is bounded.'),
    t('Either way, a new leader must commit an entry from its own term before it answers any read.'),
  ],
  scenes: [
    createLessonScene(
      sceneOf('stale-read'),
      createLessonStep(
        398,
        t(
          'S1 is the leader, and every server has applied **x←1**. A read changes nothing, so it is tempting to skip the log and let S1 answer straight from its state machine.',
        ),
        {
          targets: [...highlightServers(1), ...highlightEntry(2)],
          shows: ['logs'],
          claims: { leaders: [1], data: [1, 2, 3, 4, 5].map((id) => [id, 'x', '1']) },
        },
      ),
      createLessonStep(
        685,
        t(
          'S1 has been cut off from the other servers. They have elected S2, which has committed C1’s next write, **x←2**. S1 knows nothing about this.',
        ),
        {
          targets: [...highlightServers(1, 2), ...highlightEntry(4)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('C1 now asks S1 for x. What does it get?'),
            [
              t('The value 2'),
              t('x←2 is committed, but it never reached S1, and S1 consults only its own state machine.'),
            ],
            [
              t('The value 1'),
              t(
                'S1 still believes that it is the leader, so it answers from its own outdated state machine.',
              ),
              'right',
            ],
            [
              t('A redirect to S2'),
              t('S1 would first have to learn about term 2, and no message from that term can reach it.'),
            ],
          ),
          claims: {
            leaders: [1, 2],
            data: [
              [1, 'x', '1'],
              [2, 'x', '2'],
            ],
            replies: ['Done', 'Done'],
          },
        },
      ),
      createLessonStep(
        717,
        t(
          'C1 got 1 after it had already written 2: a **stale read**. This violates **linearizability**, which requires each operation to appear to take effect at one instant between its request and its reply.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          teaches: ['linearizability'],
          claims: { replies: ['Done', 'Done', '1'], violations: ['Linearizability'] },
        },
      ),
    ),
    createLessonScene(
      sceneOf('stale-read-read-index'),
      createLessonStep(
        740,
        t(
          'Now the same scenario uses **ReadIndex**. The leader saves its commitIndex as the read index, then sends heartbeats to check that it is still the leader. S1 gets no replies, so it does not answer. §8',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['read.start'],
          teaches: ['ReadIndex'],
          claims: { leaders: [1, 2], replies: ['Done', 'Done', 'waiting'], violations: [] },
        },
      ),
      createLessonStep(
        993,
        t(
          'C1 timed out and asked S2. **A majority confirmed** that S2 is the leader, and S2 had applied its log up to the read index, so S2 returned 2. A new leader has one more duty, which we will come to shortly.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          rules: ['read.confirm'],
          claims: { replies: ['Done', 'Done', '2'], lastIndexes: { 2: 4 }, violations: [] },
        },
      ),
    ),
    createLessonScene(
      sceneOf('stale-read-lease'),
      createLessonStep(
        717,
        t(
          'A **lease** avoids that round trip. After a majority acknowledges a heartbeat, the leader may answer on its own until the green arc runs out. During that time, the followers in that majority vote for no one else.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          teaches: ['lease'],
          claims: { leaders: [2], violations: [] },
        },
      ),
      createLessonStep(
        795,
        t(
          'S2 holds a valid lease, so it **replies at once**. S1’s lease expired, so it rejected C1’s read. S1 has also stepped down, as the **CheckQuorum** extension requires when a leader stops hearing from a majority.',
        ),
        {
          targets: highlightServers(1, 2),
          shows: ['logs'],
          rules: ['read.lease', 'checkQuorum.stepDown'],
          question: multipleChoiceQuestion(
            t('Could a leader with a slow clock return a stale value?'),
            [
              t('Yes'),
              t(
                'Each server times the lease on its own clock. A leader with a slow clock may still trust a lease that the followers consider expired.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'Raft’s log is safe regardless of timing, but leases are not. They assume that all clocks run at nearly the same speed.',
              ),
            ],
          ),
          claims: { leaders: [2], violations: [] },
        },
      ),
    ),
    createLessonScene(
      sceneOf('stale-read-slow-clock'),
      createLessonStep(
        717,
        t(
          'Here S1’s clock runs at a quarter of the normal speed. By that clock, its lease was still valid, so it returned the **stale value** 1. Leases are safe only if clock drift is bounded. Thesis §6.4.1',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['read.lease'],
          claims: { leaders: [1, 2], replies: ['Done', 'Done', '1'], violations: ['Linearizability'] },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: { noOp: true, reads: 'readIndex' },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(146, crashServer(1)),
          scriptItemAtMs(200, expireElectionTimer(2)),
          scriptItemAtMs(228, clientRequest(2, buildGetCommand('x'))),
        ],
      },
      createLessonStep(
        223,
        t(
          'In this last run, S1 committed x←1, replied to C1 and crashed. The new leader, S2, has the entry but does not know that it is committed. Like every new leader here, it appends a **no-op entry**. §8',
        ),
        {
          targets: [...highlightEntry(2, 2), ...highlightEntry(3, 2)],
          shows: ['logs'],
          rules: ['leader.noOp'],
          question: multipleChoiceQuestion(
            t(
              'If a majority confirmed S2 as the leader, could S2 safely answer a read from its current state?',
            ),
            [
              t('Yes'),
              t(
                'Being the leader is not enough. S2 has not applied x←1 yet, so it would report that x does not exist.',
              ),
            ],
            [
              t('No'),
              t(
                'S2’s commitIndex is behind, so its state machine is missing a write that C1 knows has completed.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [2], down: [1], logs: { 2: '112' }, data: [[2, 'x', null]], replies: ['Done'] },
        },
      ),
      createLessonStep(
        303,
        t(
          'S2 **held the read until it had committed an entry from its own term**. Committing the no-op brought its commitIndex up to date, so it applied x←1, confirmed its leadership and returned 1.',
        ),
        {
          targets: highlightEntry(3, 2, 3),
          shows: ['logs'],
          rules: ['read.ownEntry'],
          claims: { committed: 3, replies: ['Done', '1'], violations: [] },
        },
      ),
    ),
  ],
}
