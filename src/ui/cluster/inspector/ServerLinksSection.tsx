import { SlidersHorizontal } from 'lucide-react'
import { type FormEvent, useId, useState } from 'react'
import { describeLinkSettings } from '#content/narration/settings.ts'
import { formatNodeName, micros, type ServerId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { listServerNetworkLinks } from '../actions/server-actions.ts'
import { findLinkOverride, getInheritedLinkSettings } from '../selectors/link-latencies.ts'

interface Props {
  readonly frame: Frame
  readonly server: ServerId
}

/** Lists a server's links in both directions, with the state of each and a form for its latency and faults. */
export function ServerLinksSection({ frame, server }: Props) {
  const [open, setOpen] = useState<string | null>(null)
  const links = listServerNetworkLinks(frame, server)
  const cuts = links.filter(({ isCut }) => isCut).length
  return (
    <details className="inspector-links">
      <summary>
        {t('Links')}{' '}
        <small>
          {cuts === 0 ? t('none cut') : t('{count} of {total} cut', { count: cuts, total: links.length })}
        </small>
      </summary>
      <ul>
        {links.map(({ from, to, isCut }) => {
          const key = `${formatNodeName(from)} → ${formatNodeName(to)}`
          return (
            <LinkRow
              key={key}
              name={key}
              from={from}
              to={to}
              cut={isCut}
              overrides={findLinkOverride(frame, from, to)}
              cluster={getInheritedLinkSettings(frame, from, to)}
              open={open === key}
              onOpen={() => setOpen(open === key ? null : key)}
            />
          )
        })}
      </ul>
    </details>
  )
}

interface LinkRowProps {
  readonly name: string
  readonly from: ServerId
  readonly to: ServerId
  readonly cut: boolean
  /** This link's own latency and fault settings, or `null` if it uses the cluster's. */
  readonly overrides: NetworkLinkSettings | null
  readonly cluster: NetworkLinkSettings
  readonly open: boolean
  readonly onOpen: () => void
}

function LinkRow({ name, from, to, cut, overrides, cluster, open, onOpen }: LinkRowProps) {
  return (
    <li>
      <span className="mono inspector-link-name">{name}</span>
      <span className="inspector-link-state" data-cut={cut ? '' : undefined}>
        {cut ? t('cut') : overrides === null ? t('connected') : describeLinkSettings(overrides)}
      </span>
      <Button
        small
        variant="quiet"
        label={t('Settings for {link}', { link: name })}
        aria-expanded={open}
        onClick={onOpen}
      >
        <SlidersHorizontal />
      </Button>
      {open && <LinkForm from={from} to={to} overrides={overrides} cluster={cluster} onDone={onOpen} />}
    </li>
  )
}

interface LinkFormProps {
  readonly from: ServerId
  readonly to: ServerId
  readonly overrides: NetworkLinkSettings | null
  readonly cluster: NetworkLinkSettings
  readonly onDone: () => void
}

type Key = keyof NetworkLinkSettings

/**
 * The link form's inputs. `scale` converts display units (ms, percent) to stored units (µs, parts per
 * million).
 */
const FIELDS: readonly { key: Key; label: string; unit: string; scale: number; min: number; max: number }[] =
  [
    { key: 'latencyMin', label: t('Minimum latency'), unit: 'ms', scale: 1000, min: 0.1, max: 60_000 },
    { key: 'latencyMax', label: t('Maximum latency'), unit: 'ms', scale: 1000, min: 0.1, max: 60_000 },
    { key: 'loss', label: tInContext('rate', 'Dropped'), unit: '%', scale: 10_000, min: 0, max: 100 },
    { key: 'duplicate', label: tInContext('rate', 'Duplicated'), unit: '%', scale: 10_000, min: 0, max: 100 },
    {
      key: 'reorder',
      label: t('Reordered'),
      unit: '%',
      scale: 10_000,
      min: 0,
      max: 100,
    },
  ]

/** Edits the settings for one direction of a link and applies them as one intervention. */
export function LinkForm({ from, to, overrides, cluster, onDone }: LinkFormProps) {
  const run = useRun()
  const id = useId()
  const settings = overrides ?? cluster
  const [isRangeReversed, setRangeReversed] = useState(false)
  const onSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const typed = parseLinkSettings(new FormData(event.currentTarget), settings)
    if (typed.latencyMin > typed.latencyMax) return setRangeReversed(true)
    addIntervention(run, { kind: 'SetLink', from, to, settings: typed })
    onDone()
  }
  const reset = () => {
    addIntervention(run, { kind: 'SetLink', from, to, settings: null })
    onDone()
  }
  return (
    <form className="inspector-link-form" onSubmit={onSubmit} onChange={() => setRangeReversed(false)}>
      {FIELDS.map(({ key, label, unit, scale, min, max }) => (
        <label key={key} htmlFor={`${id}${key}`}>
          <span>{label}</span>
          <input
            id={`${id}${key}`}
            className="field small mono"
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
      {isRangeReversed && (
        <p className="panel-error" role="alert">
          {t('The minimum latency is higher than the maximum. Change one of them.')}
        </p>
      )}
      <span className="button-row">
        <button type="submit" className="button primary small">
          {t('Apply')}
        </button>
        {overrides !== null && (
          <Button small onClick={reset}>
            {t('Use the cluster’s settings')}
          </Button>
        )}
      </span>
    </form>
  )
}

function parseLinkSettings(data: FormData, old: NetworkLinkSettings): NetworkLinkSettings {
  const value = (key: Key): number => {
    const field = FIELDS.find((candidate) => candidate.key === key)
    const number = Number(data.get(key))
    return field === undefined || Number.isNaN(number) ? old[key] : Math.round(number * field.scale)
  }
  return {
    latencyMin: micros(value('latencyMin')),
    latencyMax: micros(value('latencyMax')),
    loss: value('loss'),
    duplicate: value('duplicate'),
    reorder: value('reorder'),
  }
}
