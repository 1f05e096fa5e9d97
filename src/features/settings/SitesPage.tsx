import { dequal } from 'dequal'
import { type KeyboardEvent, useState } from 'react'
import { type ClientId, formatNodeName, type Micros, micros } from '#core/base/ids.ts'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { SettingsWarning } from '#core/scenario/settings/warnings.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import {
  CLIENT_IDS,
  findSiteIndex,
  MAX_SITE_LATENCY,
  type SiteLayout,
  type Topology,
} from '#core/simulation/model/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention, addInterventions } from '#services/actions/edit.ts'
import { formatClientPlace, listClientPlaces, listInterventionsToFlatten } from '#services/actions/sites.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun, useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import type { DialogPage } from './dialog-page.ts'
import { WarningNotice } from './WarningNotice.tsx'
import './sites-page.css'
import './settings-dialog.css'

export const SITES_PAGE_TITLE = t('Sites')

/**
 * The page of the settings dialog that sets up sites, edits their latencies, and places servers and clients. An edit is
 * an intervention, so it takes effect at the current time and can be undone.
 */
export function useSitesPage(topology: Topology, allWarnings: readonly SettingsWarning[]): DialogPage {
  const run = useRun()
  const warnings = allWarnings.filter(({ isAboutSites }) => isAboutSites)
  const resets = listInterventionsToFlatten(topology)
  return {
    title: SITES_PAGE_TITLE,
    content: <SitesPage warnings={warnings} />,
    warnings,
    isChanged: resets.length > 0,
    reset: () => addInterventions(run, resets),
  }
}

const LAYOUT_CHOICES = [
  { label: t('No sites'), layout: { sites: [], latencies: [] } },
  ...Object.values(SITE_PRESETS),
]

const listSiteNames = ({ sites }: Pick<SiteLayout, 'sites'>): string[] => sites.map(({ name }) => name)

function SitesPage({ warnings }: { warnings: readonly SettingsWarning[] }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  if (frame === null) return null
  const hasSites = frame.topology.sites.length > 0
  const applyLayout = (layout: SiteLayout) => {
    const changesNothing = !hasSites && layout.sites.length === 0
    if (!changesNothing) addIntervention(run, { kind: 'SetSites', ...layout })
  }
  return (
    <fieldset className="sites-page" disabled={frame.end !== null}>
      <section className="settings-group" aria-label={tInContext('sites', 'Layout')}>
        <h3>{tInContext('sites', 'Layout')}</h3>
        <p className="setting-description">
          {t(
            'A site is a group of servers that are close together and can fail together. Select a site in the diagram to crash or disconnect it.',
          )}
        </p>
        <div className="sites-presets">
          {LAYOUT_CHOICES.map(({ label, layout }) => (
            <Button
              key={label}
              aria-pressed={dequal(listSiteNames(layout), listSiteNames(frame.topology))}
              onClick={() => applyLayout(layout)}
            >
              {label}
            </Button>
          ))}
        </div>
      </section>
      {hasSites && (
        <>
          <Latencies frame={frame} warnings={warnings} />
          <ServerSites frame={frame} />
        </>
      )}
      <section className="settings-group" aria-label={t('Clients')}>
        <h3>{t('Clients')}</h3>
        <p className="setting-description">
          {t(
            'C1 sends your commands, and C2 sends commands automatically. A client outside the network can reach every server, even during a partition. A client next to a server shares that server’s links.',
          )}
        </p>
        <div className="sites-places clients">
          {CLIENT_IDS.map((client) => (
            <div key={client}>
              {formatNodeName(client)}
              <ClientPlaceSelect frame={frame} client={client} />
            </div>
          ))}
        </div>
      </section>
    </fieldset>
  )
}

function Latencies({ frame, warnings }: { frame: Frame; warnings: readonly SettingsWarning[] }) {
  const run = useRun()
  return (
    <section className="settings-group" aria-label={t('One-way latency')}>
      <h3>{t('One-way latency')}</h3>
      {listSitePairs(frame.topology).map(({ site, other, latency }) => (
        <LatencyField
          key={`${site}\n${other}`}
          label={formatSitePair(site, other)}
          value={latency}
          onCommit={(next) => addIntervention(run, { kind: 'SetSiteLatency', site, other, latency: next })}
        />
      ))}
      <p className="setting-description">
        {t('Each message’s latency varies by up to 10%. Settings for an individual link take precedence.')}
      </p>
      {warnings.map(({ sentence }) => (
        <WarningNotice key={sentence} sentence={sentence} />
      ))}
    </section>
  )
}

/** Lists each pair of different sites once, and then each site paired with itself, with their latencies in µs. */
function listSitePairs({ sites, latencies }: Topology) {
  const pairs = sites.flatMap(({ name: site }, row) =>
    sites.map(({ name: other }, column) => ({
      site,
      other,
      row,
      column,
      latency: latencies[row]?.[column] ?? 0,
    })),
  )
  const betweenSites = pairs.filter(({ row, column }) => row < column)
  const withinSites = pairs.filter(({ row, column }) => row === column)
  return [...betweenSites, ...withinSites]
}

const formatSitePair = (site: string, other: string): string =>
  site === other
    ? t('Within {site}', { site: translateStoredName(site) })
    : t('Between {site} and {other}', { site: translateStoredName(site), other: translateStoredName(other) })

interface LatencyFieldProps {
  readonly label: string
  /** In µs. */
  readonly value: number
  readonly onCommit: (latency: Micros) => void
}

function LatencyField({ label, value, onCommit }: LatencyFieldProps) {
  /** The text being typed, or `null` when not editing. */
  const [text, setText] = useState<string | null>(null)
  const typedLatency = text === null ? null : parseLatency(text)
  const isInvalid = text !== null && typedLatency === null
  const commit = () => {
    if (typedLatency !== null && typedLatency !== value) onCommit(typedLatency)
    setText(null)
  }
  return (
    <div className="setting-number">
      <span>{label}</span>
      <input
        className="field"
        inputMode="decimal"
        autoComplete="off"
        aria-label={t('{label}, in milliseconds', { label })}
        aria-invalid={isInvalid}
        value={text ?? value / 1000}
        onChange={({ currentTarget }) => setText(currentTarget.value)}
        onBlur={commit}
        onKeyDown={({ key }: KeyboardEvent) => key === 'Enter' && commit()}
      />
      <span className="setting-unit">ms</span>
      {isInvalid && (
        <p className="setting-error" role="alert">
          {t(/* id: invalidSiteLatency */ 'Enter a latency from 0.001 to {max, number} ms.', {
            max: MAX_SITE_LATENCY / 1000,
          })}
        </p>
      )}
    </div>
  )
}

/** Converts text in milliseconds to a latency in µs. Returns `null` if the text is malformed or out of range. */
function parseLatency(text: string): Micros | null {
  const latency = parseTypedNumber(text, 1000)
  return latency !== null && latency >= 1 && latency <= MAX_SITE_LATENCY ? micros(latency) : null
}

/** A menu for each server that moves it to another site. */
function ServerSites({ frame: { servers, topology } }: { frame: Frame }) {
  const run = useRun()
  return (
    <section className="settings-group" aria-label={t('Servers')}>
      <h3>{t('Servers')}</h3>
      <div className="sites-places">
        {servers.map(({ id: server }) => (
          <div key={server}>
            {formatNodeName(server)}
            <select
              className="field"
              aria-label={t('Site of {server}', { server: formatNodeName(server) })}
              value={topology.sites[findSiteIndex(topology, server)]?.name}
              onChange={({ target }) =>
                addIntervention(run, { kind: 'MoveServer', server, site: target.value })
              }
            >
              {topology.sites.map(({ name }) => (
                <option key={name} value={name}>
                  {translateStoredName(name)}
                </option>
              ))}
            </select>
          </div>
        ))}
      </div>
    </section>
  )
}

/** Chooses where a client is: outside the cluster's network, in a site, or next to a server. */
function ClientPlaceSelect({ frame, client }: { frame: Frame; client: ClientId }) {
  const run = useRun()
  const places = listClientPlaces(frame, client)
  const choose = (index: number) => {
    const chosen = places[index]
    if (chosen !== undefined) addIntervention(run, chosen.intervention)
  }
  return (
    <select
      className="field"
      aria-label={t('Location of {client}', { client: formatNodeName(client) })}
      disabled={frame.end !== null}
      value={formatClientPlace(frame.topology.clients[client] ?? null)}
      onChange={({ target }) => choose(target.selectedIndex)}
    >
      {places.map(({ label }) => (
        <option key={label}>{label}</option>
      ))}
    </select>
  )
}
