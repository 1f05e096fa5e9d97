import { useId } from 'react'
import { PLAYBACK_SLOWDOWNS } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { speedText } from '../../ui/components/format.ts'
import { lengthOf } from './film.ts'

/** The range of simulated time to export, in µs, played at 1/slowdown of real speed. */
export interface Span {
  readonly from: number
  readonly to: number
  readonly slowdown: number
}

const USUAL = 8
const LONGEST = 180

/**
 * Returns a video range that ends at `now` (µs) and starts no earlier than the previous tour step. If that
 * would be very short, the range starts at `now` instead.
 */
export function usualSpan(run: Run, now: number): Span {
  const { scenario, slowdown } = run.state.getState()
  const usual = (USUAL * 1e6) / slowdown
  const times = scenario.stops.map(({ at }) => at)
  const from = Math.max(0, now - usual, ...times.filter((at) => at < now))
  if (now - from > usual / 8) return { from, to: now, slowdown }
  return { from: now, to: Math.min(now + usual, ...times.filter((at) => at > now)), slowdown }
}

/** Returns a user-facing error message if a video range is empty or too long, or `null` if it is valid. */
export function whyNoFilm({ from, to, slowdown }: Span): string | null {
  if (!(from >= 0 && to > from)) return 'The film must end after it starts.'
  if (lengthOf({ from, to, slowdown }) > LONGEST)
    return 'A film can take three minutes. Choose less time, or more speed.'
  return null
}

/** Form fields for a video's start, end and speed, with the resulting duration or a validation error. */
export function SpanFields({ span, onChange }: { span: Span; onChange: (span: Span) => void }) {
  const id = useId()
  const why = whyNoFilm(span)
  const field = (name: 'from' | 'to', label: string) => (
    <label>
      {label}
      <input
        className="field"
        type="number"
        min={0}
        step="any"
        defaultValue={Math.round(span[name] / 100) / 10}
        aria-invalid={why !== null}
        onChange={({ currentTarget }) => onChange({ ...span, [name]: currentTarget.valueAsNumber * 1000 })}
      />
    </label>
  )
  return (
    <div className="picture-choice">
      <div className="picture-span">
        {field('from', 'From, ms')}
        {field('to', 'To, ms')}
        <label htmlFor={id}>
          Speed
          <select
            id={id}
            className="field"
            value={span.slowdown}
            onChange={({ currentTarget }) => onChange({ ...span, slowdown: Number(currentTarget.value) })}
          >
            {[...new Set([...PLAYBACK_SLOWDOWNS, span.slowdown])]
              .sort((a, b) => a - b)
              .map((slowdown) => (
                <option key={slowdown} value={slowdown}>
                  {speedText(slowdown)}
                </option>
              ))}
          </select>
        </label>
      </div>
      <p className="picture-note" role="status">
        {why ?? `The film takes ${Math.round(lengthOf(span))} seconds.`}
      </p>
    </div>
  )
}
