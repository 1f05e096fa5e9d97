import { at, crash } from '../../../../core/scenario/script-builders.ts'
import { servers } from '../../../../core/scenario/target-builders.ts'
import { choice, type Lesson, scene, stop, which } from '../../lesson.ts'

export const whoDecidesWhoLeads: Lesson = {
  id: 'who-decides-who-leads',
  title: 'Who decides who leads?',
  about: 'Timers, votes, and what a term is',
  chapter: 'Elections',
  minutes: 3,
  picture: 'f1 f1 f1 c2 f1',
  cures: 'Somebody appoints the leader.',
  scenes: [
    scene(
      { seed: 12, script: [at(370, crash(4))] },
      stop(
        1,
        'Every server starts as a **follower**. Its ring shows how long it will still wait for a leader.',
      ),
      stop(60, 'The waiting times are random, from 150 to 300 ms.', {
        question: which('Whose ring will run out first?', [4], 'S4 drew the shortest time. Watch its ring.'),
        claims: { leaders: [] },
      }),
      stop(174, 'S4’s ring ran out. S4 is a **candidate** now: it starts **term 1** and asks for votes.', {
        points: servers(4),
        claims: { terms: { 4: 1, 1: 0 }, leaders: [] },
      }),
      stop(193, 'Each server has **one vote per term**. Here, the first candidate that asks gets it.', {
        points: servers(1, 2, 3, 5),
        claims: { terms: { 1: 1, 2: 1, 3: 1, 5: 1 } },
      }),
      stop(
        202.1,
        'S4 has three of five votes, its own included. **It leads**, though two answers are still on their way.',
        {
          points: servers(4),
          claims: { leaders: [4] },
        },
      ),
      stop(369, 'The leader’s **heartbeats** say “I am still here”. They refill the rings of the others.', {
        points: servers(4),
        question: choice(
          'What happens if S4 crashes?',
          ['There is no leader from then on', 'Without heartbeats, the rings run out.'],
          ['Another server takes over', 'The first server whose ring runs out asks for votes.', 'right'],
        ),
        claims: { leaders: [4] },
      }),
      stop(
        599,
        'S4 crashed. S2’s ring ran out, so S2 started **term 2** and won. Each election begins a new term, and a term has at most one leader.',
        { points: servers(2), claims: { leaders: [2], down: [4], terms: { 2: 2 } } },
      ),
    ),
  ],
}
