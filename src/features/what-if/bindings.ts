import { togglePlay } from '../../services/actions/navigate.ts'
import { type CommandBinding, presenterBindings } from '../../services/commands/command.ts'
import { CORE_COMMANDS, hasToolOrSelection } from '../../services/commands/core-commands.ts'
import { page } from '../../services/ui-state/page.ts'
import { toDifference } from './state/differences.ts'
import { leave } from './state/keep.ts'
import type { Pair } from './state/pair.ts'
import { stepBoth } from './state/step.ts'

/** Sends time commands to the main run, which owns the shared clock. All others act on the second run. */
export const comparisonBindings = (pair: Pair): CommandBinding[] => [
  ...presenterBindings(
    () => goToNextDifference(pair),
    () => leave(pair),
  ),
  { id: 'time.nextEvent', run: () => stepBoth(pair, 1) },
  { id: 'time.previousEvent', run: () => stepBoth(pair, -1) },
  ...CORE_COMMANDS.filter(({ group }) => group === 'Time').map(({ id, run }) => ({
    id,
    run: () => run?.(pair.own),
  })),
  {
    id: 'page.cancel',
    enabled: () => !hasToolOrSelection(pair.other) && page.getState().dialog === null,
    run: () => leave(pair),
  },
]

/** If no later difference is known, toggles playback, which finds more. */
function goToNextDifference(pair: Pair): void {
  const next = pair.compared.getState().times.find((at) => at > pair.own.player.now)
  if (next === undefined) togglePlay(pair.own)
  else toDifference(pair, next)
}
