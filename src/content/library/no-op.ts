import { at, crash, put, steadfast, tell, timeOut, view } from '../../core/scenario/script-builders.ts'
import { entry } from '../../core/scenario/target-builders.ts'
import { defineLibraryVariants } from './entry.ts'

/** §8: a client has its answer, but the leader that knew why is gone. */
export const noOpEntryExamples = defineLibraryVariants(
  'Log replication',
  {
    seed: 2,
    settings: steadfast,
    script: [
      at(10, timeOut(1)),
      at(80, tell(1, put('x', '1'))),
      at(130, crash(1)),
      at(280, timeOut(2)),
      at(1100, tell(2, put('y', '2'))),
    ],
    view: view(300, 50, 2),
  },
  {
    id: 'old-tail',
    title: 'An old entry has to wait',
    description:
      'C1’s put was committed, but the next leader cannot know that. The entry waits until a client writes again (§5.4.2, §8).',
    watchFor: 'Watch entry 1: it stays dashed.',
    targets: [entry(1)],
    steps: [
      [311, 'S2 leads term 2. It has entry 1, but cannot know that S1 had committed it.', entry(1, 2)],
      [
        339,
        'Three servers have entry 1. It is of an earlier term, so S2 **may not commit it by counting**.',
        entry(1, 2, 3, 4, 5),
      ],
      [
        1144,
        'A client has written again. The new entry is of term 2, and commits the old one with it. §5.4.2',
        entry(2),
      ],
    ],
  },
  {
    id: 'old-tail-no-op',
    title: 'A no-op commits the old entry',
    description:
      'After the same crash, the next leader adds an empty entry. That commits the old entry at once (§8, D 6.4).',
    watchFor: 'Watch the empty entry that S2 adds.',
    steps: [
      [311, 'S2 leads term 2. At once it adds an empty entry, a no-op.', entry(3, 2)],
      [
        339,
        'Three servers have the no-op. It is of term 2, so **it commits the old entry, too**. §8',
        entry(3),
      ],
    ],
    settings: { noOp: true },
  },
)
