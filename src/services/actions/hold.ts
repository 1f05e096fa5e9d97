import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'

/**
 * Holds the clock while somebody decides what to do about a message, which would be gone otherwise. As soon as something is
 * done, it goes on.
 */
export function pauseUntilNextEdit(run: Run): void {
  if (!run.state.getState().playing) return
  run.state.setState({ playing: false })
  getAutoResumeState(run).isHeld = true
}

const getAutoResumeState = memoizePerRun((run) => {
  const hold = { isHeld: false }
  run.state.subscribe(({ playing, steps }, before) => {
    if (!hold.isHeld || (!playing && steps === before.steps)) return
    hold.isHeld = false
    run.state.setState({ playing: true })
  })
  return hold
})
