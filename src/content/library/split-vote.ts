import { millis } from '../../core/base/ids.ts'
import { buildScenario, initialViewAt } from '../../core/scenario/script-builders.ts'
import { highlightMessage } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

/** A scenario seeded so that three of five servers time out almost simultaneously and none wins term 1. */
export const splitVoteScenario = buildScenario({
  name: 'A split vote',
  seed: 1936,
  settings: { electionTimeoutMax: millis(180) },
  view: initialViewAt(148, 100),
})

/** Randomized election timeouts resolve a split vote (Raft §5.2). */
export const splitVoteExample = toLibraryEntry('Leader election', splitVoteScenario, {
  id: 'split-vote',
  title: 'A split vote',
  description:
    'Three servers start an election almost at once, and none gets three votes. New random timeouts decide.',
  watchFor: 'Watch the colours: each vote has the colour of its candidate.',
  steps: [
    [152, 'S2, S4 and S5 have started an election within two milliseconds. Each has voted for itself.'],
    [
      171,
      'S3 has voted for S2, and S1 for S5. S4 has only its own vote. **None can get three.**',
      highlightMessage(3, 2, 1),
      highlightMessage(1, 5, 1),
    ],
    [309, 'All wait again, each for a new random time. S5 is first by far, and starts term 2.'],
    [335, 'This time S5 is alone. **It leads term 2.** Random times make a second split unlikely. §5.2'],
  ],
})
