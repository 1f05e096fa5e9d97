import { useEffect } from 'react'
import { pause, setPlaying } from '../../services/actions/navigate.ts'
import { toggleBlank } from '../../services/ui-state/page.ts'
import { useRun } from '../hooks/run-context.ts'

/** Blacks out the screen and pauses playback until the next key press or click. */
export function Blank() {
  const run = useRun()
  useEffect(() => {
    const { playing } = run.state.getState()
    pause(run)
    const leave = (event: Event) => {
      event.preventDefault()
      event.stopImmediatePropagation()
      toggleBlank()
    }
    addEventListener('keydown', leave, true)
    return () => {
      removeEventListener('keydown', leave, true)
      if (playing) setPlaying(run, true)
    }
  }, [run])
  return (
    <button
      type="button"
      className="hall-blank"
      aria-label="Show the screen again"
      ref={(button) => button?.focus()}
      onClick={toggleBlank}
    />
  )
}
