import { millis } from '../../../../core/base/ids.ts'
import { at, put, steadfast, tell, timeOut } from '../../../../core/scenario/script-builders.ts'
import { entry, servers } from '../../../../core/scenario/target-builders.ts'
import type { Intervention } from '../../../../core/simulation/script.ts'
import { choice, type Lesson, scene, stop } from '../../lesson.ts'

/** S1’s message with entry 1 for S2. */
const first = { from: 1, to: 2, n: 4, copy: 0 }
const copyIt: Intervention = { kind: 'Duplicate', message: first }
const keepBack = (copy: number, ms: number): Intervention => ({
  kind: 'Delay',
  message: { ...first, copy },
  by: millis(ms),
})

export const lateMessage: Lesson = {
  id: 'late-message',
  title: 'What does a late message do?',
  about: 'Messages that arrive twice, late, or from an old leader',
  chapter: 'The log',
  minutes: 3,
  picture: 'f1 f2 L2',
  cures: 'Raft needs a network that keeps messages in order.',
  scenes: [
    scene(
      {
        seed: 4,
        servers: 3,
        settings: steadfast,
        script: [
          at(10, timeOut(1)),
          at(100, tell(1, put('x', '1'))),
          at(114, copyIt),
          at(115, keepBack(1, 110)),
          at(116, copyIt),
          at(117, keepBack(2, 290)),
          at(160, tell(1, put('y', '2'))),
          at(290, timeOut(3)),
        ],
      },
      stop(
        165,
        'S1 sent entry 1 to S2, and S2 stored it. But the network made **two copies** of this message. They are still on their way.',
        {
          points: entry(1, 2),
          shows: ['logs'],
          claims: { leaders: [1], logs: { 1: '1', 2: '1' } },
        },
      ),
      stop(
        200,
        'By now S2 has stored **entry 2** as well. The first copy will soon arrive, and it has only entry 1.',
        {
          points: entry(2, 2),
          shows: ['logs'],
          question: choice(
            'What does S2 do with the copy?',
            ['It takes entry 1 again, and erases entry 2', 'Then a late message could destroy newer data.'],
            [
              'It keeps both entries',
              'S2’s entry 1 is the same as the one in the copy, so nothing changes.',
              'right',
            ],
          ),
          claims: { logs: { 2: '11' } },
        },
      ),
      stop(
        249.5,
        'The copy has arrived, and S2 **still has both entries**. A server erases nothing unless an entry differs from the leader’s.',
        {
          points: [...entry(1, 2), ...entry(2, 2)],
          shows: ['logs'],
          claims: { logs: { 2: '11' } },
        },
      ),
      stop(
        317,
        'Now **S3 leads term 2**. But the second copy is still on its way. It is from S1, of term 1.',
        {
          points: servers(3),
          shows: ['logs'],
          question: choice(
            'What will S2 do with it?',
            ['It obeys S1', 'S2 is in term 2. It refuses every message of an earlier term.'],
            ['It refuses it', 'S2 is in term 2. It refuses every message of an earlier term.', 'right'],
          ),
          claims: { leaders: [3], terms: { 2: 2 } },
        },
      ),
      stop(
        432,
        'S2 has **refused** the copy. Messages from older terms are rejected, and duplicates from the current term change nothing.',
        {
          points: servers(2),
          shows: ['logs'],
          claims: { leaders: [3], logs: { 2: '11' } },
        },
      ),
    ),
  ],
}
