import { memo } from 'react'
import { describeClientPlace } from '#content/narration/sites.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ClientViewModel } from '#engine/protocol/protocol.ts'
import { useRun, useRunState } from '../../../hooks/run-context.ts'
import { openAndScrollToStateTab } from '../../panels/show-panel.ts'
import { isStaleRead } from '../../selectors/messages.ts'
import type { StagePoint } from '../layout/glyph-metrics.ts'
import { directionTo, distanceBetween } from '../layout/polygon.ts'
import { getNodePosition, type StageLayout } from '../layout/stage-layout.ts'

/** Renders the client glyphs for the current run. */
export const LiveClientGlyphs = memo(function LiveClientGlyphs({ layout }: { layout: StageLayout }) {
  const run = useRun()
  const clients = useRunState(({ frame }) => serializeClientStatuses(run, frame?.clients ?? []))
  return <ClientGlyphs layout={layout} clients={clients} />
})

/** Draws an SVG box for each client that has a place or has sent a command. `clients` comes from `serializeClientStatuses`. */
export function ClientGlyphs({ layout, clients }: { layout: StageLayout; clients: string }) {
  return clients.split(',').map((status, i) => {
    const waiting = Number.parseInt(status, 10) || 0
    const stale = status.endsWith('stale')
    const position = layout.clients[i]
    const place = layout.clientPlaces[i] ?? null
    if (position === undefined || (status === '' && place === null)) return null
    const name = `C${i + 1}`
    return (
      <g
        key={name}
        className={stale ? 'client stale' : 'client'}
        transform={`translate(${position.x} ${position.y}) scale(${layout.clientScale})`}
        role="button"
        tabIndex={0}
        aria-label={joinPhrases(
          place === null
            ? t('Client {client}', { client: name })
            : t('Client {client} {place}', { client: name, place: describeClientPlace(place) }),
          t('{count, plural, one {# command} other {# commands}} pending', { count: waiting }),
          stale && t('its last reply was stale'),
        )}
        onClick={() => openAndScrollToStateTab('clients')}
        onKeyDown={(event) => {
          if (event.key === 'Enter' || event.key === ' ') openAndScrollToStateTab('clients')
        }}
      >
        {place?.kind === 'server' && <Tether layout={layout} from={position} server={place.server} />}
        <rect x={-18} y={-14} width={36} height={28} rx={6} />
        <text y={4.5}>{name}</text>
        {waiting > 0 && (
          <g className="client-pending" transform="translate(17 -13)">
            <circle r={8} />
            <text y={3.5}>{waiting}</text>
          </g>
        )}
        {stale && (
          <g className="client-stale" transform="translate(-24 -29)">
            <path d="M7-7 14 6H0zM7-2.5v4M7 3.4v.6" />
            <text x={18} y={4.5}>
              {t('stale')}
            </text>
          </g>
        )}
      </g>
    )
  })
}

/** Draws a line from a client to the edge of the server that it is next to, in the client's own coordinates. */
function Tether({ layout, from, server }: { layout: StageLayout; from: StagePoint; server: number }) {
  const to = getNodePosition(layout, server)
  const length = (distanceBetween(from, to) - layout.radius - 4 * layout.scale) / layout.clientScale
  const { x, y } = directionTo(from, to)
  return <line className="client-tether" x1={0} y1={0} x2={x * length} y2={y * length} />
}

/**
 * Summarizes the clients in a string that is cheap to compare. For example, `0 stale,2` means that C1 has no
 * pending commands and read a stale value, while C2 has two pending commands.
 */
export const serializeClientStatuses = (run: Run, clients: readonly ClientViewModel[]): string =>
  clients.map((client) => serializeStatus(run, client)).join()

/**
 * Returns one client's part of `serializeClientStatuses`. It is empty until the client has sent a command.
 */
function serializeStatus(run: Run, { id, open, done }: ClientViewModel): string {
  const last = done.at(-1)
  if (last === undefined) return open.length > 0 ? `${open.length}` : ''
  return `${open.length}${isStaleRead(run, id, last) ? ' stale' : ''}`
}
