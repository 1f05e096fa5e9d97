import { greatest } from 'd3-array'
import { isWriteStranded } from '#analysis/queries/clients.ts'
import { describeClientPlace } from '#content/narration/sites.ts'
import { type ClientId, formatNodeName } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { ClientViewModel, Frame } from '#engine/protocol/protocol.ts'
import { type Box, boxAround, type Size, smoothstep } from '../../scene/geometry.ts'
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
    const spot = layout.clients[i]
    const place = layout.clientPlaces[i] ?? null
    const activity = chooseActivity(client, facts)
    const isShown = place !== null || activity.shown !== undefined || (showsFirst && i === 0)
    if (spot === undefined || !isShown) return []
    const wording = describeActivity(activity, frame)
    return {
      id: client.id,
      box: boxAround(spot, spot),
      accessibleName: describeForScreenReader(activity, place),
      ...fitWording(wording, spot, layout),
      isStale: activity.staleRead !== null,
      tether: placeTether(client.id, findTetheredServer(activity, place, frame), layout),
    }
  })
}

/** What there is to show of a client's commands. */
interface ClientActivity {
  readonly id: ClientId
  readonly pending: readonly ClientOperation[]
  /** The command to spell out, unless it has sent none. */
  readonly shown: ClientOperation | undefined
  /** The earlier commands that have had no reply, such as a write to a minority. */
  readonly others: readonly ClientOperation[]
  /** Its last finished command, if that was a stale read. */
  readonly staleRead: ClientOperation | null
}

function chooseActivity({ id, open, done }: ClientViewModel, facts: readonly FactRecord[]): ClientActivity {
  const pending = open.filter(isOwnCommand)
  const finished = done.filter(isOwnCommand).map((operation) => markIfExpired(operation, facts))
  const last = finished.at(-1)
  const staleRead = last !== undefined && isStaleRead(facts, id, last) ? last : null
  return { id, pending, staleRead, ...pickShownOperation(pending, finished) }
}

/** A client opens a session only on behalf of another command, which is the one to show. */
export const isOwnCommand = ({ command }: ClientOperation): boolean => command.kind !== 'OpenSession'

/** Gives an operation the reply that made its client give up, which the client does not keep. */
const markIfExpired = (operation: ClientOperation, facts: readonly FactRecord[]): ClientOperation =>
  wasSessionExpired(facts, operation) ? { ...operation, result: { kind: 'SessionExpired' } } : operation

/** Picks the command to show, normally the latest, and lists the others that have had no reply. */
export function pickShownOperation(open: ClientViewModel['open'], done: ClientViewModel['done']) {
  if (open.length > MAX_LISTED_COMMANDS) return { shown: open.at(-1), others: [] }
  const shown = greatest([...open, ...done], ({ serial }) => serial)
  return { shown, others: open.filter((other) => other !== shown) }
}

/** With more commands pending than this, a client only counts them. */
const MAX_LISTED_COMMANDS = 3

interface StatusLine {
  readonly texts: readonly string[]
  readonly color?: Label['color']
}

/** What a client could say. Each list goes from the longest form to the shortest. */
interface ClientWording {
  readonly name: string
  readonly inside: readonly Label[]
  /** For a box that has room for only the name. */
  readonly beside: readonly Label[]
}

function describeActivity(activity: ClientActivity, frame: Frame): ClientWording {
  const { id, pending, shown, others, staleRead } = activity
  const name = formatNodeName(id)
  if (shown === undefined) return { name, inside: [{ rows: [[words(formatTitle(name))]] }], beside: [] }
  const status = describeOperation(markIfStranded(shown, frame), pending.length, shown === staleRead)
  // A status beside the box would be in the way of the client's messages, which say the same.
  const isTalking = frame.inFlightMessages.some(({ message }) => message.from === id || message.to === id)
  return {
    name,
    inside: [
      ...listBoxLabels(name, status, others, frame),
      ...listOneLineLabels(name, status, others, frame),
    ],
    beside: isTalking ? [] : listOverflowLabels(status, others, frame),
  }
}

const formatTitle = (client: string): string => t('Client {client}', { client })

/** Returns what a client's box could say, from the longest form to the shortest. Each form accounts for `others`. */
function listBoxLabels(
  name: string,
  status: StatusLine,
  others: readonly ClientOperation[],
  frame: Frame,
): Label[] {
  const latest = toParts(status)
  const [other] = others
  if (other === undefined) return latest.map((part) => ({ rows: [[words(formatTitle(name))], [part]] }))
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

/** Returns what a box that is only one line high could say, from the longest form to the shortest. */
function listOneLineLabels(
  name: string,
  status: StatusLine,
  others: readonly ClientOperation[],
  frame: Frame,
): Label[] {
  const gap = words(' ')
  const more = others.length === 0 ? [] : [gap, ...toParts(countOthers(others, frame)).slice(-1)]
  return toParts(status).map((part) => ({ rows: [[words(name), gap, part, ...more]] }))
}

/** Returns the status as a pill, above the shortest count of `others` or, for a low pane, beside it. */
function listOverflowLabels(
  { texts, color }: StatusLine,
  others: readonly ClientOperation[],
  frame: Frame,
): Label[] {
  const more = others.length === 0 ? [] : [toParts(countOthers(others, frame)).slice(-1)]
  const style = color === undefined ? {} : { color }
  const stacked = texts.map((text) => [[pill(text)], ...more])
  const inOneLine = more.length === 0 ? [] : stacked.map((rows) => [rows.flat()])
  return [...stacked, ...inOneLine].map((rows) => ({ ...style, rows }))
}

const toParts = ({ texts, color }: StatusLine): LabelPart[] =>
  texts.map((text) => ({ kind: 'text', text, isStrong: true, color }))

/** Sums up the earlier commands. Even the shortest form must not let them pass for answered. */
function countOthers(others: readonly ClientOperation[], frame: Frame): StatusLine {
  const count = others.length
  if (others.every(isLost))
    return { texts: [t('{count} earlier: lost', { count }), t('{count} lost', { count })], color: 'refused' }
  if (others.every((operation) => isWriteStranded(operation, frame)))
    return {
      texts: [t('{count} earlier: no reply', { count }), t('{count} unanswered', { count })],
      color: 'warning',
    }
  return { texts: [t('{count} more waiting', { count }), t('+{count} waiting', { count })], color: 'warning' }
}

/** A stranded write is described like one that its client has given up on, since no reply is coming. */
export const markIfStranded = (operation: ClientOperation, frame: Frame): ClientOperation =>
  isWriteStranded(operation, frame) ? { ...operation, state: 'given up' } : operation

const isLost = ({ lostIn }: ClientOperation): boolean => lostIn !== undefined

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

function describeForScreenReader(
  { id, pending, staleRead }: ClientActivity,
  place: ClientPlace | null,
): string {
  const client = formatNodeName(id)
  return joinPhrases(
    place === null
      ? formatTitle(client)
      : t('Client {client} {place}', { client, place: describeClientPlace(place) }),
    t('{count, plural, one {# command} other {# commands}} pending', { count: pending.length }),
    staleRead !== null && t('its last reply was stale'),
  )
}

/** Picks the longest form that fits in the box. If none does, the status goes beside it. */
function fitWording(
  { name, inside, beside }: ClientWording,
  box: Size,
  { fontSize }: RingLayout,
): Pick<SceneClient, 'label' | 'overflow'> {
  const label = inside.find((form) => {
    const { width, height } = layOutLabel(form, fontSize)
    return width <= box.width && height <= box.height
  })
  return label === undefined
    ? { label: { rows: [[words(name)]] }, overflow: beside }
    : { label, overflow: [] }
}

function findTetheredServer(
  { shown, pending }: ClientActivity,
  place: ClientPlace | null,
  frame: Frame,
): number | null {
  const expectsReply =
    shown !== undefined && pending.includes(shown) && !isLost(shown) && !isWriteStranded(shown, frame)
  if (expectsReply) return shown.server
  if (place?.kind === 'server') return place.server
  return frame.servers.length === 1 ? 1 : null
}

/** A tether runs where a message of no size would. */
function placeTether(client: ClientId, server: number | null, layout: RingLayout): MessagePath | null {
  if (server === null) return null
  const track = getTrack(layout, { from: client, to: server, crowned: [] }, { width: 0, height: 0 })
  return slicePath(track.path, track.first, track.last)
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
