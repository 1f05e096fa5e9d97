import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'

/**
 * Makes a run's time stand still, so that what the user aims at stays in place. Returns a function that ends this, and
 * that may be called more than once. Freezes can overlap, and time goes on when the last one has ended.
 * @param isOver Whether a change of the run's state ends the freeze too.
 */
export function freezeTime(run: Run, isOver?: (state: RunState, before: RunState) => boolean): () => void {
  const freezes = getFreezes(run)
  const end = () => {
    unsubscribe()
    if (freezes.delete(end)) run.state.setState({ isFrozen: freezes.size > 0 })
  }
  const unsubscribe = run.state.subscribe((state, before) => isOver?.(state, before) && end())
  freezes.add(end)
  run.state.setState({ isFrozen: true })
  return end
}

const getFreezes = memoizePerRun(() => new Set<() => void>())
