import { type ClientId, formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { formatClientPlace, listClientPlaces } from '#services/actions/sites.ts'
import { useRun } from '../../hooks/run-context.ts'

interface Props {
  readonly frame: Frame
  readonly client: ClientId
  readonly className: string
}

/** Chooses where a client is: outside the cluster's network, in a site, or next to a server. */
export function ClientPlaceSelect({ frame, client, className }: Props) {
  const run = useRun()
  const places = listClientPlaces(frame, client)
  const choose = (index: number) => {
    const chosen = places[index]
    if (chosen !== undefined) addIntervention(run, chosen.intervention)
  }
  return (
    <select
      className={className}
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
