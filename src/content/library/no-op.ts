import {
  atMillis,
  clientRequest,
  crashServer,
  forceElectionTimeout,
  initialViewAt,
  LONG_CLIENT_TIMEOUTS,
  putCommand,
} from '../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../core/scenario/target-builders.ts'
import { defineLibraryVariants } from './entry.ts'

/** A new leader inherits an entry from an earlier term, without and with a no-op to commit it (Raft §8). */
export const noOpEntryExamples = defineLibraryVariants(
  'Log replication',
  {
    seed: 2,
    settings: LONG_CLIENT_TIMEOUTS,
    script: [
      atMillis(10, forceElectionTimeout(1)),
      atMillis(80, clientRequest(1, putCommand('x', '1'))),
      atMillis(130, crashServer(1)),
      atMillis(280, forceElectionTimeout(2)),
      atMillis(1100, clientRequest(2, putCommand('y', '2'))),
    ],
    view: initialViewAt(300, 50, 2),
  },
  {
    id: 'old-tail',
    title: 'An old entry has to wait',
    description:
      'C1’s put was committed, but the next leader cannot know that. The entry waits until a client writes again (§5.4.2, §8).',
    watchFor: 'Watch entry 1: it stays dashed.',
    targets: [highlightEntry(1)],
    steps: [
      [
        311,
        'S2 leads term 2. It has entry 1, but cannot know that S1 had committed it.',
        highlightEntry(1, 2),
      ],
      [
        339,
        'Three servers have entry 1. It is of an earlier term, so S2 **may not commit it by counting**.',
        highlightEntry(1, 2, 3, 4, 5),
      ],
      [
        1144,
        'A client has written again. The new entry is of term 2, and commits the old one with it. §5.4.2',
        highlightEntry(2),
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
      [311, 'S2 leads term 2. At once it adds an empty entry, a no-op.', highlightEntry(3, 2)],
      [
        339,
        'Three servers have the no-op. It is of term 2, so **it commits the old entry, too**. §8',
        highlightEntry(3),
      ],
    ],
    settings: { noOp: true },
  },
)
