import { useEffect, useRef, useState } from 'react'
import { addIntervention } from '../../../services/actions/edit.ts'
import { useRun } from '../../hooks/run-context.ts'

const MAX_COMMANDS_PER_SECOND = 100

/** Sets the steady client's commands per second. The change applies when the slider is released. */
export function RateSlider({ rate }: { rate: number }) {
  const run = useRun()
  const [dragged, setDragged] = useState<number | null>(null)
  const slider = useRef<HTMLInputElement>(null)
  // React's onChange fires throughout a drag. The native change event fires once, on release.
  useEffect(() => {
    const input = slider.current
    if (input === null) return
    const onCommit = () => {
      setDragged(null)
      addIntervention(run, { kind: 'Change', settings: { clientRate: Number(input.value) } })
    }
    input.addEventListener('change', onCommit)
    return () => input.removeEventListener('change', onCommit)
  }, [run])
  const shown = dragged ?? rate
  return (
    <label className="steady-rate">
      <span>Rate</span>
      <input
        ref={slider}
        type="range"
        min={0}
        max={Math.max(MAX_COMMANDS_PER_SECOND, rate)}
        step={1}
        value={shown}
        aria-valuetext={`${shown} commands per second`}
        onChange={(event) => setDragged(Number(event.target.value))}
      />
      <output className="mono">{shown === 0 ? 'off' : `${shown} per s`}</output>
    </label>
  )
}
