import { describeClientPlace } from '#content/narration/sites.ts'
import { type ClientId, formatNodeName } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientOperation } from '#core/simulation/clients.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Box } from '../../scene/geometry.ts'
import { isStaleRead } from '../../selectors/messages.ts'
import { boxAround } from '../layout/glyph-metrics.ts'
import { getTrack, type MessagePath, slicePath } from '../layout/message-paths.ts'
import type { StageLayout } from '../layout/stage-layout.ts'
import { type Label, layOutLabel, pill, strong, words } from './label.ts'
import { formatCommand, formatResult, isSuccess } from './message-labels.ts'

/** A client that has a place or has sent a command. */
export interface SceneClient {
  readonly id: ClientId
  readonly box: Box
  readonly accessibleName: string
  /** What is written in the box. */
  readonly label: Label
  /** Its status from the longest form to the shortest, if that does not fit in the box. */
  readonly overflow: readonly Label[]
  readonly isStale: boolean
  /** The line to the server that it is waiting for, or else to the one that it is next to. */
  readonly tether: MessagePath | null
}

/** Describes the clients, each with what it is waiting for or what became of its last command. */
export function listClients(frame: Frame, facts: readonly FactRecord[], layout: StageLayout): SceneClient[] {
  return frame.clients.flatMap(({ id, open, done }, i) => {
    const [at, place = null] = [layout.clients[i], layout.clientPlaces[i]]
    const [pending, last] = [open.at(-1), done.at(-1)]
    if (at === undefined || (place === null && pending === undefined && last === undefined)) return []
    const name = formatNodeName(id)
    const isStale = last !== undefined && isStaleRead(facts, id, last)
    const title = t('Client {client}', { client: name })
    // A command that was sent after the pending ones is the more recent news.
    const latest = pending === undefined || (last?.serial ?? 0) > pending.serial ? last : pending
    const lost = open.find((operation) => isLost(operation) && operation.lostIn > (latest?.cause ?? -1))
    const { texts, color } = describeOperation(lost ?? latest, open.length, isStale)
    const style = color === undefined ? {} : { color }
    const inside = [
      ...texts.map((text) => ({ ...style, rows: [[words(title)], [strong(text)]] })),
      ...(texts.length === 0 ? [{ rows: [[words(title)]] }] : []),
    ].find((label) => fitsIn(label, at, layout))
    // A status beside the box would be in the way of the client's messages, which say the same.
    const isTalking = frame.inFlightMessages.some(({ message }) => message.from === id || message.to === id)
    const server = pending?.server ?? (place?.kind === 'server' ? place.server : null)
    const track = server === null ? null : getTrack(layout, { from: id, to: server, crowned: [] }, POINT)
    return {
      id,
      box: boxAround(at, at),
      accessibleName: joinPhrases(
        place === null
          ? title
          : t('Client {client} {place}', { client: name, place: describeClientPlace(place) }),
        t('{count, plural, one {# command} other {# commands}} pending', { count: open.length }),
        isStale && t('its last reply was stale'),
      ),
      label: inside ?? { rows: [[words(name)]] },
      overflow:
        inside === undefined && !isTalking ? texts.map((text) => ({ ...style, rows: [[pill(text)]] })) : [],
      isStale,
      tether: track === null ? null : slicePath(track.path, track.first, track.last),
    }
  })
}

const POINT = { width: 0, height: 0 }

const isLost = (operation: ClientOperation): operation is ClientOperation & { lostIn: number } =>
  operation.lostIn !== undefined

function fitsIn(label: Label, { width, height }: Box, { fontSize }: StageLayout): boolean {
  const size = layOutLabel(label, fontSize)
  return size.width <= width && size.height <= height
}

/** Says what became of a command, in a long form and a short one. */
function describeOperation(
  operation: ClientOperation | undefined,
  pending: number,
  isStale: boolean,
): { readonly texts: readonly string[]; readonly color?: Label['color'] } {
  if (operation === undefined) return { texts: [] }
  const { result, state } = operation
  const command = formatCommand(operation.command)
  const ended = (outcome: string, color: Label['color']) => ({
    texts: [t('{command}: {outcome}', { command, outcome }), outcome],
    color,
  })
  if (result?.kind === 'Found' && result.value !== null && 'key' in operation.command) {
    const value = `${operation.command.key} ${formatResult(result)}`
    return isStale
      ? {
          texts: [t('{command}: {outcome}', { command: value, outcome: t('stale') }), t('stale')],
          color: 'refused',
        }
      : { texts: [value, t('done')], color: 'granted' }
  }
  if (isStale && result !== null) return ended(t('stale'), 'refused')
  if (result !== null) return ended(formatResult(result), isSuccess(result) ? 'granted' : 'refused')
  if (isLost(operation)) return ended(t('lost'), 'refused')
  if (state === 'given up') return ended(t('no reply'), 'refused')
  const several = t('{count} pending', { count: pending })
  return { texts: pending > 2 ? [several] : [t('waits for {command}', { command }), command, several] }
}
