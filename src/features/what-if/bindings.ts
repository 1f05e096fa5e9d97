import { togglePlayback } from '../../services/actions/navigate.ts'
import { type CommandBinding, createPresenterBindings } from '../../services/commands/command.ts'
import { CORE_COMMANDS, hasToolOrSelection } from '../../services/commands/core-commands.ts'
import { uiStore } from '../../services/ui-state/page.ts'
import { seekToDifference } from './state/differences.ts'
import { cancelComparison } from './state/keep.ts'
import type { RunComparison } from './state/pair.ts'
import { stepBothRuns } from './state/step.ts'

/** Sends playback commands to the original run, which owns the shared clock. All others act on the variant. */
export const comparisonBindings = (pair: RunComparison): CommandBinding[] => [
  ...createPresenterBindings(
    () => goToNextDifference(pair),
    () => cancelComparison(pair),
  ),
  { id: 'time.nextEvent', run: () => stepBothRuns(pair, 1) },
  { id: 'time.previousEvent', run: () => stepBothRuns(pair, -1) },
  ...CORE_COMMANDS.filter(({ group }) => group === 'Time').map(({ id, run }) => ({
    id,
    run: () => run?.(pair.original),
  })),
  {
    id: 'page.cancel',
    enabled: () => !hasToolOrSelection(pair.variant) && uiStore.getState().dialog === null,
    run: () => cancelComparison(pair),
  },
]

/** If no later difference is known, toggles playback, which finds more. */
function goToNextDifference(pair: RunComparison): void {
  const next = pair.compared.getState().times.find((at) => at > pair.original.player.now)
  if (next === undefined) togglePlayback(pair.original)
  else seekToDifference(pair, next)
}
