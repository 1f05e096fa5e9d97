import { buildScenario, initialViewAt } from '../../core/scenario/script-builders.ts'
import { highlightMessage } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

const firstElectionScenario = buildScenario({
  name: 'The first election',
  seed: 12,
  view: initialViewAt(165, 100),
})

/** The first server to time out becomes a candidate and wins a majority of votes (Raft §5.2). */
export const firstElectionExample = toLibraryEntry('Leader election', firstElectionScenario, {
  id: 'first-election',
  title: 'The first election',
  description: 'S4 times out first and asks for votes. With three of five, it leads.',
  watchFor: 'Watch the ring of S4 run out.',
  steps: [
    [
      174,
      'No leader was heard, and S4’s time is up first. It votes for itself and asks the others.',
      highlightMessage(4, 1, 1),
      highlightMessage(4, 2, 1),
      highlightMessage(4, 3, 1),
      highlightMessage(4, 5, 1),
    ],
    [
      193,
      'Each server has **one vote** in a term. S4 was the first to ask, so it gets all of them.',
      highlightMessage(1, 4, 1),
      highlightMessage(2, 4, 1),
      highlightMessage(3, 4, 1),
      highlightMessage(5, 4, 1),
    ],
    [
      203,
      'S4 has three of five votes: **it leads term 1**. Two more votes are still in flight. §5.2',
      highlightMessage(1, 4, 1),
      highlightMessage(5, 4, 1),
    ],
  ],
})
