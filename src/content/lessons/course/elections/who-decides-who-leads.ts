import { crashServer, scriptItemAtMs } from '../../../../core/scenario/script-builders.ts'
import { highlightServers } from '../../../../core/scenario/tour-step.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  multipleChoiceQuestion,
  pickServersQuestion,
} from '../../lesson.ts'

/** The lesson on the basics of leader election: timeouts, votes and terms (Raft §5.2). */
export const leaderElectionLesson: Lesson = {
  id: 'who-decides-who-leads',
  title: 'Who decides who leads?',
  description: 'Timers, votes, and what a term is',
  chapter: 'Elections',
  minutes: 3,
  thumbnail: 'f1 f1 f1 c2 f1',
  misconception: 'Somebody appoints the leader.',
  scenes: [
    createLessonScene(
      { seed: 12, script: [scriptItemAtMs(370, crashServer(4))] },
      createLessonStep(
        1,
        'Every server starts as a **follower**. Its ring shows how long it will still wait for a leader.',
      ),
      createLessonStep(60, 'The waiting times are random, from 150 to 300 ms.', {
        question: pickServersQuestion(
          'Whose ring will run out first?',
          [4],
          'S4 drew the shortest time. Watch its ring.',
        ),
        claims: { leaders: [] },
      }),
      createLessonStep(
        174,
        'S4’s ring ran out. S4 is a **candidate** now: it starts **term 1** and asks for votes.',
        {
          targets: highlightServers(4),
          claims: { terms: { 4: 1, 1: 0 }, leaders: [] },
        },
      ),
      createLessonStep(
        193,
        'Each server has **one vote per term**. Here, the first candidate that asks gets it.',
        {
          targets: highlightServers(1, 2, 3, 5),
          claims: { terms: { 1: 1, 2: 1, 3: 1, 5: 1 } },
        },
      ),
      createLessonStep(
        202.1,
        'S4 has three of five votes, its own included. **It leads**, though two answers are still on their way.',
        {
          targets: highlightServers(4),
          claims: { leaders: [4] },
        },
      ),
      createLessonStep(
        369,
        'The leader’s **heartbeats** say “I am still here”. They refill the rings of the others.',
        {
          targets: highlightServers(4),
          question: multipleChoiceQuestion(
            'What happens if S4 crashes?',
            ['There is no leader from then on', 'Without heartbeats, the rings run out.'],
            ['Another server takes over', 'The first server whose ring runs out asks for votes.', 'right'],
          ),
          claims: { leaders: [4] },
        },
      ),
      createLessonStep(
        599,
        'S4 crashed. S2’s ring ran out, so S2 started **term 2** and won. Each election begins a new term, and a term has at most one leader.',
        { targets: highlightServers(2), claims: { leaders: [2], down: [4], terms: { 2: 2 } } },
      ),
    ),
  ],
}
