import { entry, servers } from '../../../../core/scenario/target-builders.ts'
import { reads } from '../../../library/clients.ts'
import { choice, type Lesson, scene, stop } from '../../lesson.ts'

const sceneOf = (id: string) => {
  const found = reads.find((one) => one.id === id)?.scenario
  return { seed: 13, settings: found?.settings ?? {}, script: found?.script ?? [] }
}

export const mayTheLeaderAnswerAlone: Lesson = {
  id: 'may-the-leader-answer-alone',
  title: 'May the leader answer alone?',
  about: 'Stale reads, and two ways to avoid them',
  chapter: 'Clients and reads',
  minutes: 4,
  picture: 'L1 L2 f2 f2 f2 | 1',
  cures: 'The leader always has the latest data.',
  scenes: [
    scene(
      sceneOf('stale-read'),
      stop(
        398,
        'S1 leads, and every server has **x←1**. Reading x changes nothing, so S1 could answer alone.',
        {
          points: [...servers(1), ...entry(2)],
          shows: ['logs'],
          claims: { leaders: [1], data: [[1, 'x', '1']] },
        },
      ),
      stop(685, 'S1 was cut off. S2 leads now, and **x←2** is committed. S1 does not know any of this.', {
        points: [...servers(1, 2), ...entry(4)],
        shows: ['logs'],
        question: choice(
          'A client asks S1 for x. What will it hear?',
          ['1', 'S1 still believes that it leads, and answers from its own data.', 'right'],
          ['2', 'S1 still believes that it leads, and answers from its own data.'],
        ),
        claims: {
          leaders: [1, 2],
          data: [
            [1, 'x', '1'],
            [2, 'x', '2'],
          ],
        },
      }),
      stop(
        717,
        'C1 has heard **1**. But C1 knew already that x is 2, so this answer is wrong: it is **stale**.',
        {
          points: servers(1),
          shows: ['logs'],
          claims: { broken: ['Linearizability'] },
        },
      ),
    ),
    scene(
      sceneOf('stale-read-read-index'),
      stop(
        740,
        'The same again. Now S1 may answer only after a majority has said: **you still lead**. It hears nothing, so it does not answer. _This is ReadIndex._',
        {
          points: servers(1),
          shows: ['logs'],
          claims: { leaders: [1, 2], broken: [] },
        },
      ),
      stop(
        993,
        'C1 got no answer, so it asked S2. A majority confirmed that S2 leads, so S2 answered **2**. A new leader must also commit an entry from its own term first, and apply what is committed.',
        {
          points: servers(2),
          shows: ['logs'],
          claims: { broken: [] },
        },
      ),
    ),
    scene(
      sceneOf('stale-read-lease'),
      stop(
        717,
        'A faster way is a **lease**. A leader that has just heard from a majority may answer alone until the green arc runs out. Meanwhile, its followers vote for nobody else. This relies on clocks: if the leader’s runs too slowly, it can return stale data.',
        {
          points: servers(2),
          shows: ['logs'],
          claims: { leaders: [2], broken: [] },
        },
      ),
      stop(
        718,
        'S1’s lease ran out, and S1 is no longer a leader. Here an extra rule, **CheckQuorum**, makes a leader step down if it does not hear from a majority.',
        {
          points: servers(1),
          shows: ['logs'],
          claims: { leaders: [2], broken: [] },
        },
      ),
    ),
  ],
}
