import { perRun, type Run } from '../../engine/client/run/run.ts'

/**
 * Holds the clock while somebody decides what to do about a message, which would be gone otherwise. As soon as something is
 * done, it goes on.
 */
export function hold(run: Run): void {
  if (!run.state.getState().playing) return
  run.state.setState({ playing: false })
  holdOf(run).isHeld = true
}

const holdOf = perRun((run) => {
  const hold = { isHeld: false }
  run.state.subscribe(({ playing, steps }, before) => {
    if (!hold.isHeld || (!playing && steps === before.steps)) return
    hold.isHeld = false
    run.state.setState({ playing: true })
  })
  return hold
})
