import { type FormEvent, useId } from 'react'
import { micros, type ServerId } from '../../../core/base/ids.ts'
import type { LinkSettings } from '../../../core/simulation/settings.ts'
import { addIntervention } from '../../../services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'

interface LinkFormProps {
  readonly from: ServerId
  readonly to: ServerId
  readonly own: LinkSettings | null
  readonly cluster: LinkSettings
  readonly onDone: () => void
}

type Key = keyof LinkSettings

/** `scale` converts display units (ms, percent) to stored units (µs, parts per million). */
const FIELDS: readonly { key: Key; label: string; unit: string; scale: number; min: number; max: number }[] =
  [
    { key: 'latencyMin', label: 'Shortest latency', unit: 'ms', scale: 1000, min: 0.1, max: 60_000 },
    { key: 'latencyMax', label: 'Longest latency', unit: 'ms', scale: 1000, min: 0.1, max: 60_000 },
    { key: 'loss', label: 'Dropped', unit: '%', scale: 10_000, min: 0, max: 100 },
    { key: 'duplicate', label: 'Duplicated', unit: '%', scale: 10_000, min: 0, max: 100 },
    {
      key: 'reorder',
      label: 'Delayed past later messages',
      unit: '%',
      scale: 10_000,
      min: 0,
      max: 100,
    },
  ]

/** Edits the settings for one direction of a link and applies them as one intervention. */
export function LinkForm({ from, to, own, cluster, onDone }: LinkFormProps) {
  const run = useRun()
  const id = useId()
  const settings = own ?? cluster
  const onSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    addIntervention(run, {
      kind: 'SetLink',
      from,
      to,
      settings: parseLinkSettings(new FormData(event.currentTarget), settings),
    })
    onDone()
  }
  const reset = () => {
    addIntervention(run, { kind: 'SetLink', from, to, settings: null })
    onDone()
  }
  return (
    <form className="inspector-link-form" onSubmit={onSubmit}>
      {FIELDS.map(({ key, label, unit, scale, min, max }) => (
        <label key={key} htmlFor={`${id}${key}`}>
          <span>{label}</span>
          <input
            id={`${id}${key}`}
            className="panel-input small"
            name={key}
            type="number"
            inputMode="decimal"
            min={min}
            max={max}
            step="any"
            required
            defaultValue={settings[key] / scale}
          />
          <span>{unit}</span>
        </label>
      ))}
      <span className="panel-actions">
        <button type="submit" className="button primary small">
          Apply
        </button>
        {own !== null && (
          <Button small onClick={reset}>
            Use the cluster’s settings
          </Button>
        )}
      </span>
    </form>
  )
}

function parseLinkSettings(data: FormData, old: LinkSettings): LinkSettings {
  const value = (key: Key): number => {
    const field = FIELDS.find((candidate) => candidate.key === key)
    const number = Number(data.get(key))
    return field === undefined || Number.isNaN(number) ? old[key] : Math.round(number * field.scale)
  }
  const [min, max] = [value('latencyMin'), value('latencyMax')]
  return {
    latencyMin: micros(Math.min(min, max)),
    latencyMax: micros(Math.max(min, max)),
    loss: value('loss'),
    duplicate: value('duplicate'),
    reorder: value('reorder'),
  }
}
