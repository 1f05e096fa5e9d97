import { fresh } from '../../../core/scenario/fresh.ts'
import { at, crash, put, tell } from '../../../core/scenario/script-builders.ts'
import { entry, servers } from '../../../core/scenario/target-builders.ts'
import { choice, type Lesson, scene, stop, toDo } from '../lesson.ts'

export const threeMinutes: Lesson = {
  id: 'raft-in-three-minutes',
  title: 'Raft in three minutes',
  about: 'Five servers keep the same list, even when some of them crash. Start here if Raft is new to you.',
  chapter: null,
  minutes: 3,
  picture: 'f1 L1 f1 f1 f1',
  cures: 'Raft is too complicated to understand quickly.',
  scenes: [
    scene(
      {
        seed: fresh.seed,
        settings: { ...fresh.settings, noOp: false },
        script: [at(260, tell(3, put('x', '7'))), at(360, crash(3))],
      },
      stop(1, 'Five servers keep **the same list**. If one crashes, the others still have it.'),
      stop(
        151,
        'They need one **leader**. Each ring shows how long a server still waits. S3’s ring runs out first.',
        { points: servers(3), claims: { leaders: [], terms: { 3: 0 } } },
      ),
      stop(160, 'So S3 asks the others: may I lead? Each server has **one vote**.', {
        points: servers(3),
        question: choice(
          'How many of the five votes does S3 need?',
          ['2', 'With two votes each, two servers could win at the same time.'],
          ['3', 'Three of five is a **majority**. Two servers cannot both get three of five votes.', 'right'],
          ['5', 'Then one crashed server would stop everything.'],
        ),
        claims: { leaders: [], terms: { 3: 1 } },
      }),
      stop(
        201,
        'S3 has three votes, so **it leads**. Its messages refill the other rings, so the others wait.',
        {
          points: servers(3),
          claims: { leaders: [3] },
        },
      ),
      stop(
        259,
        'You are a client. The leader writes your command into its list, the **log**. Then it sends copies to the others.',
        {
          shows: ['logs'],
          question: toDo('Your turn: send a command.', 'Store x = 7'),
          claims: { leaders: [3], committed: 0 },
        },
      ),
      stop(
        355,
        'x←7 means: x becomes 7. The leader has copied its new entry to a majority, so it is **committed**: it can no longer be lost.',
        {
          points: entry(1),
          shows: ['logs'],
          question: choice(
            'What happens to x = 7 if the leader crashes?',
            ['It is lost', 'Four other servers have it. Crash the leader, and see.'],
            ['It is kept', 'Four other servers have it. Crash the leader, and see.', 'right'],
          ),
          claims: { committed: 1, stored: { index: 1, term: 1, on: [1, 2, 3, 4, 5] } },
        },
      ),
      stop(359, 'Without a leader, the other four will hear nothing. Their rings will run out.', {
        points: servers(3),
        shows: ['logs'],
        question: toDo('Crash the leader.', 'Crash S3', 3),
        claims: { leaders: [3] },
      }),
      stop(
        590,
        'S2 leads now, and **x = 7 is in its log**. That is Raft: one leader, majorities, and equal logs.',
        {
          points: [...servers(2), ...entry(1)],
          shows: ['logs'],
          claims: { leaders: [2], down: [3], committed: 1, data: [[2, 'x', '7']] },
        },
      ),
    ),
  ],
}
