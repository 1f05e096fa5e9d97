import { SlidersHorizontal } from 'lucide-react'
import { type FormEvent, useState } from 'react'
import { describeLinkSettings } from '#content/narration/settings.ts'
import { formatNodeName, micros, type ServerId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { findLinkOverride, getInheritedLinkSettings } from '../../components/selectors/link-latencies.ts'
import { listServerNetworkLinks } from '../../controls/actions/server-actions.ts'
import './inspector.css'
import '../panels/panels.css'

interface Props {
  readonly frame: Frame
  readonly server: ServerId
}

/** Lists a server's links in both directions, with the state of each and a form for its latency and faults. */
export function ServerLinksSection({ frame, server }: Props) {
  // The name of the link whose form is open, such as "S1 → S2", or `null`.
  const [openLink, setOpenLink] = useState<string | null>(null)
  const links = listServerNetworkLinks(frame, server)
  const cutCount = links.filter(({ isCut }) => isCut).length
  return (
    <details className="inspector-links">
      <summary>
        {t('Links')}{' '}
        <small>
          {cutCount === 0
            ? t('none cut')
            : t('{count} of {total} cut', { count: cutCount, total: links.length })}
        </small>
      </summary>
      <ul>
        {links.map(({ from, to, isCut }) => {
          const name = `${formatNodeName(from)} → ${formatNodeName(to)}`
          const overrides = findLinkOverride(frame, from, to)
          const isOpen = openLink === name
          const toggle = () => setOpenLink(isOpen ? null : name)
          return (
            <li key={name}>
              <span className="mono inspector-link-name">{name}</span>
              <span className="inspector-link-state" data-cut={isCut ? '' : undefined}>
                {isCut ? t('cut') : describeUncutLink(overrides)}
              </span>
              <Button
                small
                variant="quiet"
                label={t('Settings for {link}', { link: name })}
                aria-expanded={isOpen}
                onClick={toggle}
              >
                <SlidersHorizontal />
              </Button>
              {isOpen && (
                <LinkForm
                  from={from}
                  to={to}
                  overrides={overrides}
                  inherited={getInheritedLinkSettings(frame, from, to)}
                  onDone={toggle}
                />
              )}
            </li>
          )
        })}
      </ul>
    </details>
  )
}

const describeUncutLink = (overrides: NetworkLinkSettings | null): string =>
  overrides === null ? t('connected') : describeLinkSettings(overrides)

interface LinkFormProps {
  readonly from: ServerId
  readonly to: ServerId
  /** This link's own latency and fault settings, or `null` if it uses the cluster's. */
  readonly overrides: NetworkLinkSettings | null
  /** The settings that apply to the link if it has no overrides. */
  readonly inherited: NetworkLinkSettings
  readonly onDone: () => void
}

/** The units of the link form. `scale` converts them to stored units (µs, parts per million). */
const MILLISECONDS = { unit: 'ms', scale: 1000, min: 0.1, max: 60_000 }
const PERCENT = { unit: '%', scale: 10_000, min: 0, max: 100 }

const FIELDS = [
  { key: 'latencyMin', label: t('Minimum latency'), ...MILLISECONDS },
  { key: 'latencyMax', label: t('Maximum latency'), ...MILLISECONDS },
  { key: 'loss', label: tInContext('rate', 'Dropped'), ...PERCENT },
  { key: 'duplicate', label: tInContext('rate', 'Duplicated'), ...PERCENT },
  { key: 'reorder', label: t('Reordered'), ...PERCENT },
] as const

/** Edits the settings for one direction of a link and applies them all at once when the form is submitted. */
export function LinkForm({ from, to, overrides, inherited, onDone }: LinkFormProps) {
  const run = useRun()
  const [isRangeReversed, setRangeReversed] = useState(false)
  // Passing `null` removes the link's overrides.
  const apply = (settings: NetworkLinkSettings | null) => {
    addIntervention(run, { kind: 'SetLink', from, to, settings })
    onDone()
  }
  const onSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const typed = parseLinkSettings(new FormData(event.currentTarget))
    if (typed.latencyMin > typed.latencyMax) setRangeReversed(true)
    else apply(typed)
  }
  return (
    <form className="inspector-link-form" onSubmit={onSubmit} onChange={() => setRangeReversed(false)}>
      {FIELDS.map(({ key, label, unit, scale, min, max }) => (
        <label key={key}>
          <span>{label}</span>
          <input
            className="field small mono"
            name={key}
            type="number"
            inputMode="decimal"
            min={min}
            max={max}
            step="any"
            required
            defaultValue={(overrides ?? inherited)[key] / scale}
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
          <Button small onClick={() => apply(null)}>
            {t('Use the cluster’s settings')}
          </Button>
        )}
      </span>
    </form>
  )
}

/** Reads the form. The browser submits it only if each input holds a number in its range. */
function parseLinkSettings(data: FormData): NetworkLinkSettings {
  const read = (key: keyof NetworkLinkSettings, { scale }: typeof PERCENT) =>
    Math.round(Number(data.get(key)) * scale)
  return {
    latencyMin: micros(read('latencyMin', MILLISECONDS)),
    latencyMax: micros(read('latencyMax', MILLISECONDS)),
    loss: read('loss', PERCENT),
    duplicate: read('duplicate', PERCENT),
    reorder: read('reorder', PERCENT),
  }
}
