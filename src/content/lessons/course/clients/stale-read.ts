import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { staleReadExamples } from '../../../library/clients.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const sceneOf = (id: string) => {
  const found = staleReadExamples.find((example) => example.id === id)?.scenario
  return { seed: 13, settings: found?.settings ?? {}, script: found?.script ?? [] }
}

/** The lesson on stale reads, and how ReadIndex and leases prevent them (Thesis §6.4). */
export const staleReadLesson: Lesson = {
  id: 'may-the-leader-answer-alone',
  title: 'May the leader answer alone?',
  description: 'Stale reads, and two ways to avoid them',
  chapter: 'Clients and reads',
  minutes: 4,
  thumbnail: 'L1 L2 f2 f2 f2 | 1',
  misconception: 'The leader always has the latest data.',
  scenes: [
    createLessonScene(
      sceneOf('stale-read'),
      createLessonStep(
        398,
        'S1 leads, and every server has **x←1**. Reading x changes nothing, so S1 could answer alone.',
        {
          targets: [...highlightServers(1), ...highlightEntry(2)],
          shows: ['logs'],
          claims: { leaders: [1], data: [[1, 'x', '1']] },
        },
      ),
      createLessonStep(
        685,
        'S1 was cut off. S2 leads now, and **x←2** is committed. S1 does not know any of this.',
        {
          targets: [...highlightServers(1, 2), ...highlightEntry(4)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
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
        },
      ),
      createLessonStep(
        717,
        'C1 has heard **1**. But C1 knew already that x is 2, so this answer is wrong: it is **stale**.',
        {
          targets: highlightServers(1),
          shows: ['logs'],
          claims: { violations: ['Linearizability'] },
        },
      ),
    ),
    createLessonScene(
      sceneOf('stale-read-read-index'),
      createLessonStep(
        740,
        'The same again. Now S1 may answer only after a majority has said: **you still lead**. It hears nothing, so it does not answer. _This is ReadIndex._',
        {
          targets: highlightServers(1),
          shows: ['logs'],
          claims: { leaders: [1, 2], violations: [] },
        },
      ),
      createLessonStep(
        993,
        'C1 got no answer, so it asked S2. A majority confirmed that S2 leads, so S2 answered **2**. A new leader must also commit an entry from its own term first, and apply what is committed.',
        {
          targets: highlightServers(2),
          shows: ['logs'],
          claims: { violations: [] },
        },
      ),
    ),
    createLessonScene(
      sceneOf('stale-read-lease'),
      createLessonStep(
        717,
        'A faster way is a **lease**. A leader that has just heard from a majority may answer alone until the green arc runs out. Meanwhile, its followers vote for nobody else. This relies on clocks: if the leader’s runs too slowly, it can return stale data.',
        {
          targets: highlightServers(2),
          shows: ['logs'],
          claims: { leaders: [2], violations: [] },
        },
      ),
      createLessonStep(
        718,
        'S1’s lease ran out, and S1 is no longer a leader. Here an extra rule, **CheckQuorum**, makes a leader step down if it does not hear from a majority.',
        {
          targets: highlightServers(1),
          shows: ['logs'],
          claims: { leaders: [2], violations: [] },
        },
      ),
    ),
  ],
}
