import { describeClientPlace } from '#content/narration/sites.ts'
import { type ClientId, formatNodeName } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { ClientViewModel, Frame } from '#engine/protocol/protocol.ts'
import { type Box, boxAround, smoothstep } from '../../scene/geometry.ts'
import { isStaleRead, wasSessionExpired } from '../../selectors/messages.ts'
import { getTrack, type MessagePath, slicePath } from '../layout/message-paths.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { type Label, type LabelPart, layOutLabel, pill, words } from './label.ts'
import { formatCommand, formatResult, isSuccess, shorten } from './message-labels.ts'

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
  /** Below 1 while it appears. See `getClientOpacity`. */
  readonly opacity?: number
  /** The line to the server that has its latest command while it waits, or else to the one that it is next to, or the only one. */
  readonly tether: MessagePath | null
}

/**
 * Describes the clients, each with what it is waiting for or what became of its last command.
 * @param showsFirst Whether to include the first client even if it has no place and has sent nothing.
 */
export function listClients(
  frame: Frame,
  facts: readonly FactRecord[],
  layout: RingLayout,
  showsFirst = false,
): SceneClient[] {
  return frame.clients.flatMap((client, i) => {
    const { id } = client
    const open = client.open.filter(isOwnCommand)
    const done = client.done.filter(isOwnCommand).map((operation) => markIfExpired(operation, facts))
    const [at, place = null] = [layout.clients[i], layout.clientPlaces[i]]
    const last = done.at(-1)
    const isIdle = place === null && open.length === 0 && last === undefined
    if (at === undefined || (isIdle && !(showsFirst && i === 0))) return []
    const name = formatNodeName(id)
    const isStale = last !== undefined && isStaleRead(facts, id, last)
    const title = t('Client {client}', { client: name })
    const { shown, others } = pickShownOperation(open, done)
    const status =
      shown && describeOperation(markIfStranded(shown, frame), open.length, isStale && shown === last)
    const inside = listBoxLabels({ name, title, status, others, frame }).find((label) =>
      fitsIn(label, at, layout),
    )
    const { texts = [], color } = status ?? {}
    const more = others.length === 0 ? [] : [toParts(countOthers(others, frame)).slice(-1)]
    const style = color === undefined ? {} : { color }
    // A status beside the box would be in the way of the client's messages, which say the same.
    const isTalking = frame.inFlightMessages.some(({ message }) => message.from === id || message.to === id)
    const awaited =
      shown !== undefined && open.includes(shown) && !isLost(shown) && !isStranded(shown, frame)
        ? shown.server
        : null
    const server =
      awaited ?? (place?.kind === 'server' ? place.server : frame.servers.length === 1 ? 1 : null)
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
        inside === undefined && !isTalking
          ? texts.map((text) => ({ ...style, rows: [[pill(text)], ...more] }))
          : [],
      isStale,
      tether: track === null ? null : slicePath(track.path, track.first, track.last),
    }
  })
}

/** Fades a client in during the event that gives it its first command. A client with a place is always there. */
export function getClientOpacity(id: ClientId, { frame, transition }: PlaybackMoment): number {
  if (transition === 1 || frame.topology.clients[id] !== undefined) return 1
  const { open = [], done = [] } = frame.clients.find((client) => client.id === id) ?? {}
  const startsNow = (fact: Fact) =>
    (fact.kind === 'ClientNeedsSession' || (fact.kind === 'ClientSent' && fact.attempt === 1)) &&
    fact.client === id
  const started = frame.lastEvent?.facts.filter(startsNow).length ?? 0
  return done.length === 0 && started >= open.length ? smoothstep(1.5 * transition) : 1
}

/** A client opens a session only on behalf of another command, which is the one to show. */
export const isOwnCommand = ({ command }: ClientOperation): boolean => command.kind !== 'OpenSession'

/** Gives an operation the reply that made its client give up, which the client does not keep. */
const markIfExpired = (operation: ClientOperation, facts: readonly FactRecord[]): ClientOperation =>
  wasSessionExpired(facts, operation) ? { ...operation, result: { kind: 'SessionExpired' } } : operation

/** Picks the command to show, normally the latest, and lists the others that have had no reply. */
export function pickShownOperation(open: ClientViewModel['open'], done: ClientViewModel['done']) {
  if (open.length > MAX_LISTED_COMMANDS) return { shown: open.at(-1), others: [] }
  const shown = [...open, ...done].reduce<ClientOperation | undefined>(
    (best, operation) => (operation.serial > (best?.serial ?? 0) ? operation : best),
    undefined,
  )
  return { shown, others: open.filter((other) => other !== shown) }
}

/** With more commands pending than this, a client only counts them. */
const MAX_LISTED_COMMANDS = 3

interface StatusLine {
  readonly texts: readonly string[]
  readonly color?: Label['color']
}

interface BoxContents {
  readonly name: string
  readonly title: string
  readonly status: StatusLine | undefined
  /** The earlier commands that have had no reply, such as a write to a minority. */
  readonly others: readonly ClientOperation[]
  readonly frame: Frame
}

/** Returns what a client's box could say, from the longest form to the shortest. Each form accounts for `others`. */
function listBoxLabels({ name, title, status, others, frame }: BoxContents): Label[] {
  if (status === undefined) return [{ rows: [[words(title)]] }]
  const latest = toParts(status)
  const [other] = others
  if (other === undefined) return latest.map((part) => ({ rows: [[words(title)], [part]] }))
  const gap = words('')
  const pair = (firsts: readonly LabelPart[], seconds: readonly LabelPart[]) =>
    firsts.flatMap((first) =>
      seconds.map((second): Label => ({ rows: [[words(name), gap, first], [second]] })),
    )
  const line = describeOperation(markIfStranded(other, frame), 1, false)
  // Of two commands, each needs its long form, or a bare outcome would be read as the other's.
  const earlier = others.length === 1 ? toParts(line).slice(0, 1) : []
  return [
    ...pair(earlier, latest.slice(0, 1)),
    ...pair(latest.slice(0, 2), toParts(countOthers(others, frame))),
  ]
}

const toParts = ({ texts, color }: StatusLine): LabelPart[] =>
  texts.map((text) => ({ kind: 'text', text, isStrong: true, color }))

/** Sums up the earlier commands. Even the shortest form must not let them pass for answered. */
function countOthers(others: readonly ClientOperation[], frame: Frame): StatusLine {
  const count = others.length
  if (others.every(isLost))
    return { texts: [t('{count} earlier: lost', { count }), t('{count} lost', { count })], color: 'refused' }
  if (others.every((operation) => isStranded(operation, frame)))
    return {
      texts: [t('{count} earlier: no reply', { count }), t('{count} unanswered', { count })],
      color: 'warning',
    }
  return { texts: [t('{count} more waiting', { count }), t('+{count} waiting', { count })], color: 'warning' }
}

/** Whether a write waits for a server that has crashed or does not lead, with no message about it on the way. */
function isStranded({ state, server, serial, command }: ClientOperation, frame: Frame): boolean {
  const target = frame.servers[server - 1]
  const isAboutIt = ({ message }: InFlightMessage) =>
    (message.kind === 'ClientRequest' || message.kind === 'ClientReply') && message.serial === serial
  const canAnswer = target?.state === 'paused' || (target?.state === 'up' && target.role === 'leader')
  return (
    state === 'waiting' && command.kind !== 'Get' && !canAnswer && !frame.inFlightMessages.some(isAboutIt)
  )
}

/** A stranded write is described like one that its client has given up on, since no reply is coming. */
export const markIfStranded = (operation: ClientOperation, frame: Frame): ClientOperation =>
  isStranded(operation, frame) ? { ...operation, state: 'given up' } : operation

const POINT = { width: 0, height: 0 }

const isLost = ({ lostIn }: ClientOperation): boolean => lostIn !== undefined

function fitsIn(label: Label, { width, height }: Box, { fontSize }: RingLayout): boolean {
  const size = layOutLabel(label, fontSize)
  return size.width <= width && size.height <= height
}

/** Says what became of a command, in a long form and a short one. */
export function describeOperation(operation: ClientOperation, pending: number, isStale: boolean): StatusLine {
  const { result, state } = operation
  const command = formatCommand(operation.command)
  const key = operation.command.kind === 'Get' ? shorten(operation.command.key) : null
  const ended = (outcome: string, color: Label['color']) => ({
    texts: [t('{command}: {outcome}', { command, outcome }), outcome],
    color,
  })
  if (result?.kind === 'Found' && key !== null) {
    const value = `${key} ${formatResult(result)}`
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
  // Not red, because the command may still be committed.
  if (state === 'given up') return ended(t('no reply'), 'warning')
  const several = t('{count} pending', { count: pending })
  const waiting = key === null ? t('waits for {command}', { command }) : t('waits to read {key}', { key })
  return {
    texts: pending > MAX_LISTED_COMMANDS ? [several] : [waiting, command, several],
  }
}
