import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { type Line, lineTo, type Shown, type Wish } from './channel.ts'

/**
 * Has a run show what the hall shows. What is done to its cluster is done in the hall: both play the same steps, so both
 * have the same history.
 */
export function followHall(run: Run, id: string, onShown: (shown: Shown) => void): Line<Wish> {
  const line = lineTo('hall', id, (shown) => {
    if (shown === 'who is there?') return line.tell({ kind: 'hello' })
    show(run, shown)
    onShown(shown)
  })
  const stop = run.state.subscribe(({ steps }, before) => {
    const step = steps.at(-1)
    if (step !== undefined && steps.length > before.steps.length) line.tell({ kind: 'edit', step })
  })
  line.tell({ kind: 'hello' })
  return {
    tell: line.tell,
    close() {
      stop()
      line.close()
    },
  }
}

function show(run: Run, { scenario, position }: Shown): void {
  const isSame = scenario === null || historyOf(scenario) === historyOf(run.state.getState().scenario)
  if (isSame) return void run.player.show(position)
  const { at, skip } = position
  void run.open({ ...scenario, view: { ...scenario.view, at, skip, selection: null } })
}

/** What decides a history: stops and the moment it opens at do not. */
const historyOf = ({ seed, servers, settings, initial, script }: Scenario): string =>
  JSON.stringify([seed, servers, settings, initial, script])
