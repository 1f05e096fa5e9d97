import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'

/**
 * Pauses playback and resumes it after the next edit, giving the user time to act on an in-flight message.
 * Does nothing if already paused.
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
