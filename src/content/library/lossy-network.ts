import { buildScenario, initialViewAt } from '../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

const lossyNetworkScenario = buildScenario({
  name: 'A lossy network',
  seed: 4,
  settings: { loss: 100_000, duplicate: 80_000, reorder: 150_000, clientRate: 8, sessions: true },
  view: initialViewAt(285, 50),
})

/** Logs converge despite lost, duplicated and reordered messages (Raft §5.1, §5.3). */
export const lossyNetworkExample = toLibraryEntry('Unreliable networks', lossyNetworkScenario, {
  id: 'lossy-network',
  title: 'A lossy network',
  description: 'One message in ten is lost, and others arrive twice or late. The logs still become equal.',
  watchFor: 'Watch for messages that burst: they are lost.',
  steps: [
    [370, 'S2 leads. Its first entry is committed, though some messages were lost.', highlightEntry(1)],
    [709, 'C2 got no answer and sent its command again. The servers notice, and apply it only once.'],
    [800, 'What was lost has been sent again. Entry for entry, the logs become equal. §5.3'],
  ],
})
