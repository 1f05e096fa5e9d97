import { fresh } from '../../../../core/scenario/fresh.ts'
import { at, crash, put, restart, tell } from '../../../../core/scenario/script-builders.ts'
import { entry, servers } from '../../../../core/scenario/target-builders.ts'
import { choice, type Lesson, scene, stop } from '../../lesson.ts'

export const moreThanHalfDown: Lesson = {
  id: 'more-than-half-down',
  title: 'What if more than half are down?',
  about: 'A majority of all servers, not of those that are up',
  chapter: 'Elections',
  minutes: 3,
  picture: 'x x x f1 c2',
  cures: 'A majority of the servers that still run is enough.',
  scenes: [
    scene(
      {
        seed: fresh.seed,
        settings: { ...fresh.settings, noOp: false },
        script: [
          at(230, crash(1)),
          at(235, crash(2)),
          at(290, tell(3, put('x', '1'))),
          at(400, crash(3)),
          at(900, restart(3)),
        ],
      },
      stop(280, 'S1 and S2 have crashed. S3 leads, and **three of five** servers are left.', {
        points: servers(3, 4, 5),
        question: choice(
          'Can these three still commit a command?',
          ['Yes', 'Three of five is still a majority.', 'right'],
          ['No', 'Three of five is still a majority.'],
        ),
        claims: { down: [1, 2], leaders: [3] },
      }),
      stop(395, 'They can. All three have stored x←1, and it is **committed**.', {
        points: entry(1),
        shows: ['logs'],
        claims: { committed: 1, stored: { index: 1, term: 1, on: [3, 4, 5] } },
      }),
      stop(401, 'Now S3 crashes too. **Two of five** servers are left.', {
        points: servers(4, 5),
        shows: ['logs'],
        question: choice(
          'Can S4 and S5 elect a leader?',
          ['Yes', 'A leader needs a majority of **all five** servers, not of those that still run.'],
          ['No', 'A leader needs a majority of **all five** servers, not of those that still run.', 'right'],
        ),
        claims: { down: [1, 2, 3], winners: [] },
      }),
      stop(
        890,
        'They try again and again, but **no leader is possible**. Clients must wait. But x←1 is still on the disks.',
        {
          points: [...servers(4, 5), ...entry(1)],
          shows: ['logs'],
          claims: { leaders: [], committed: 1 },
        },
      ),
      stop(
        1100,
        'S3 is back, so **three of five** servers run. They have a leader again, and x←1 is still there.',
        {
          points: [...servers(3, 4, 5), ...entry(1)],
          shows: ['logs'],
          claims: { leaders: [5] },
        },
      ),
    ),
  ],
}
