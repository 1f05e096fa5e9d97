// The clients on the ring. Each is a box with its name and the status of its latest command, such as "waits for x←1" or
// "x←1: done". The status is worded in several forms, and the longest one that fits in the box is used.

import { greatest } from 'd3-array'
import { isWriteStranded, listUnansweredCommands } from '#analysis/queries/clients.ts'
import { describeClientPlace } from '#content/narration/sites.ts'
import { type ClientId, formatNodeName } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueWrite, isRetryOf } from '#core/raft/model/commands.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { ClientViewModel, Frame } from '#engine/protocol/protocol.ts'
import { isStaleRead, wasSessionExpired } from '../../../components/selectors/messages.ts'
import { type Box, boxAround, type Size, smoothstep } from '../../common/geometry.ts'
import { getTrack, type MessagePath, slicePath } from '../layout/message-paths.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { type Label, type LabelPart, layOutLabel, pill, strong, words } from './label.ts'
import type { LabelSpace } from './label-space.ts'
import { formatCommand, formatResult, isSuccess, shorten } from './message-labels.ts'

/** A client on the ring. It is drawn if it has sent a command or has a place. */
export interface SceneClient {
  readonly id: ClientId
  readonly box: Box
  readonly accessibleName: string
  /** What is written in the box. */
  readonly label: Label
  /** The forms of a status that does not fit in the box, longest first. One of them may be drawn beside the box. */
  readonly overflow: readonly Label[]
  /** Whether its last finished command was a read that returned an outdated value. */
  readonly hasStaleRead: boolean
  /** Below 1 while it appears. See `getClientOpacity`. */
  readonly opacity?: number
  /** The line from the client to a server, or `null` if there is none. See `findTetheredServer`. */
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
    const centerAndSize = layout.clients[i]
    const place = layout.clientPlaces[i] ?? null
    const activity = chooseActivity(client, facts, frame)
    const isShown = place !== null || activity.shown !== undefined || (showsFirst && i === 0)
    if (centerAndSize === undefined || !isShown) return []
    const labels = describeActivity(activity, frame)
    return {
      id: client.id,
      box: boxAround(centerAndSize, centerAndSize),
      accessibleName: describeForScreenReader(activity, place),
      ...chooseLabel(labels, centerAndSize, layout),
      hasStaleRead: activity.staleRead !== null,
      tether: placeTether(client.id, findTetheredServer(activity, place, frame), layout),
    }
  })
}

/** The space for a button beside the user's client, and the label that fits in it. */
export interface ClientButton {
  readonly text: string
  readonly box: Box
}

const BUTTON_GAP_EM = 0.3

/**
 * Takes space at an edge of a client's box for a button, with the longest of `texts` that fits. Returns `null` if none
 * does. Below the box there is a wall during a partition, so the button then goes to its left or right.
 */
export function placeClientButton(
  client: Box,
  texts: readonly string[],
  space: LabelSpace,
): ClientButton | null {
  const { fontSize, walls } = space.layout
  const gap = BUTTON_GAP_EM * fontSize
  const choices = texts.flatMap((text) => {
    const { width, height } = layOutLabel({ rows: [[strong(text)]], isFramed: true }, fontSize)
    const y = client.y + (client.height - height) / 2
    const below = { x: client.x, y: client.y + client.height + gap }
    const beside = [client.x - gap - width, client.x + client.width + gap].map((x) => ({ x, y }))
    return (walls.length > 0 ? beside : [below, ...beside]).map((at) => ({
      text,
      box: { ...at, width, height },
    }))
  })
  const chosen = choices.find(({ box }) => space.isFree(box)) ?? null
  if (chosen !== null) space.take(chosen.box)
  return chosen
}

/** What there is to show of a client's commands. */
interface ClientActivity {
  readonly id: ClientId
  /** The unanswered commands, without a first attempt that a retry has replaced. */
  readonly pending: readonly ClientOperation[]
  /** The command to spell out, or `undefined` if the client has sent none. */
  readonly shown: ClientOperation | undefined
  /** The unanswered commands other than `shown`, such as a write that went to the minority of a partition. */
  readonly others: readonly ClientOperation[]
  /** Its latest acknowledged write. */
  readonly acknowledged: ClientOperation | undefined
  /** Its last finished command, if that was a stale read. */
  readonly staleRead: ClientOperation | null
}

function chooseActivity(
  { id, pending: operations, done }: ClientViewModel,
  facts: readonly FactRecord[],
  frame: Frame,
): ClientActivity {
  const open = operations.filter(isOwnCommand)
  const finished = done.filter(isOwnCommand).map((operation) => markIfExpired(operation, facts))
  const isSuperseded = (write: ClientOperation) =>
    write.once &&
    !expectsReply(write, open, frame) &&
    [...open, ...finished].some((later) => isRetryOf(later, write))
  const pending = open.filter((write) => !isSuperseded(write))
  const last = finished.at(-1)
  const staleRead = last !== undefined && isStaleRead(facts, id, last) ? last : null
  const acknowledged = finished.findLast(
    ({ command, result }) => isKeyValueWrite(command) && result !== null && isSuccess(result),
  )
  const { shown, others } = pickShownOperation(pending, finished)
  // The status of a command that is still under way counts all the pending ones, if they are many.
  if (pending.length > MAX_LISTED_COMMANDS && expectsReply(shown, pending, frame))
    return { id, pending, acknowledged, staleRead, shown, others: [] }
  // The client lists the failed commands that Retry offers, so that the two agree.
  const failed = finished.some(({ once, result }) => once && result === null)
    ? listUnansweredCommands([{ pending: open, done: finished }]).filter(
        (write) => write !== shown && write.once && finished.includes(write),
      )
    : []
  return { id, pending, acknowledged, staleRead, shown, others: [...failed, ...others] }
}

const expectsReply = (
  operation: ClientOperation | undefined,
  pending: readonly ClientOperation[],
  frame: Frame,
): operation is ClientOperation =>
  operation !== undefined &&
  pending.includes(operation) &&
  !isLost(operation) &&
  !isWriteStranded(operation, frame)

/** True for every operation but an OpenSession, which only prepares for the client's actual command. */
export const isOwnCommand = ({ command }: ClientOperation): boolean => command.kind !== 'OpenSession'

/** If a client gave up because its session had expired, restores that result, which the client does not keep. */
const markIfExpired = (operation: ClientOperation, facts: readonly FactRecord[]): ClientOperation =>
  wasSessionExpired(facts, operation) ? { ...operation, result: { kind: 'SessionExpired' } } : operation

/** Picks the command to spell out, which is the latest of the `pending` and `done` ones, and lists the other open ones. */
export function pickShownOperation(pending: ClientViewModel['pending'], done: ClientViewModel['done']) {
  const shown = greatest([...pending, ...done], ({ serial }) => serial)
  return { shown, others: pending.filter((other) => other !== shown) }
}

/** With more commands pending than this, a client only counts them. */
const MAX_LISTED_COMMANDS = 3

/** One status in several forms, from the longest to the shortest. */
interface StatusLine {
  readonly texts: readonly string[]
  readonly color?: Label['color']
}

/** The labels that a client could have. Each list goes from the longest form to the shortest. */
interface ClientLabels {
  readonly name: string
  /** The labels to draw in the box, with both the name and the status. */
  readonly inside: readonly Label[]
  /** The labels to draw beside the box, if it has space for only the name. */
  readonly beside: readonly Label[]
}

function describeActivity(activity: ClientActivity, frame: Frame): ClientLabels {
  const { id, pending, shown, others, acknowledged, staleRead } = activity
  const name = formatNodeName(id)
  if (shown === undefined) return { name, inside: [{ rows: [[words(formatTitle(name))]] }], beside: [] }
  const latest = markIfStranded(shown, frame)
  const status = describeOperation(latest, pending.length, shown === staleRead)
  // A write without a reply can stay in the box for good. Alone, it would seem to be all that the client has written.
  const hasNoReply = latest.state === 'given up' && latest.result === null
  const showsAcknowledged = hasNoReply && acknowledged !== undefined && others.length === 0
  // While the client has messages in flight, it gets no status beside its box. That status would block the
  // messages' path, and they say the same thing.
  const hasMessagesInFlight = frame.inFlightMessages.some(
    (flight) => (flight.id.from === id || flight.id.to === id) && !isHeld(flight),
  )
  return {
    name,
    inside: [
      ...(showsAcknowledged ? spellOutBoth(name, acknowledged, status) : []),
      ...listBoxLabels(name, status, others, frame),
      ...listOneLineLabels(name, status, others, frame),
    ],
    beside: hasMessagesInFlight ? [] : listOverflowLabels(status, others, frame),
  }
}

const formatTitle = (client: string): string => t('Client {client}', { client })

/**
 * Returns the two-line labels for a client's box, longest first. The usual one is "Client C1" above the
 * `status` of the latest command. If `others` are unanswered, each label mentions them too.
 */
function listBoxLabels(
  name: string,
  status: StatusLine,
  others: readonly ClientOperation[],
  frame: Frame,
): Label[] {
  const latestForms = toParts(status)
  const [earlier] = others
  if (earlier === undefined)
    return latestForms.map((part) => ({ rows: [[words(formatTitle(name))], [part]] }))
  const spelledOut = others.length === 1 ? spellOutBoth(name, markIfStranded(earlier, frame), status) : []
  // The shorter labels only count the earlier commands, below one of the two longest forms of the latest.
  const counted = stackForms(name, latestForms.slice(0, 2), toParts(countOthers(others, frame)))
  return [...spelledOut, ...counted]
}

/**
 * Spells out an earlier command above the latest. Both need their longest forms, which name the command, or else
 * one command's outcome could be read as the other's.
 */
function spellOutBoth(name: string, earlier: ClientOperation, latest: StatusLine): Label[] {
  const pendingCount = 1
  const hasStaleRead = false
  const earlierStatus = describeOperation(earlier, pendingCount, hasStaleRead)
  return stackForms(name, toParts(earlierStatus).slice(0, 1), toParts(latest).slice(0, 1))
}

/** Returns a label for each pair of forms, with the name and one form above the other. */
function stackForms(
  name: string,
  topForms: readonly LabelPart[],
  bottomForms: readonly LabelPart[],
): Label[] {
  // An empty part doubles the usual gap after the name.
  const gap = words('')
  return topForms.flatMap((top) =>
    bottomForms.map((bottom) => ({ rows: [[words(name), gap, top], [bottom]] })),
  )
}

/** Returns what a box that is only one line high could say, from the longest form to the shortest. */
function listOneLineLabels(
  name: string,
  status: StatusLine,
  others: readonly ClientOperation[],
  frame: Frame,
): Label[] {
  // A space as a part of its own widens the usual gap between two parts.
  const gap = words(' ')
  const othersSuffix = others.length === 0 ? [] : [gap, ...toParts(countOthers(others, frame)).slice(-1)]
  return toParts(status).map((part) => ({ rows: [[words(name), gap, part, ...othersSuffix]] }))
}

/**
 * Returns the labels that can go beside the box: the status in a pill, with the shortest count of `others`
 * below it. The last forms put both on one line, for a ring with little height.
 */
function listOverflowLabels(
  { texts, color }: StatusLine,
  others: readonly ClientOperation[],
  frame: Frame,
): Label[] {
  // Either no rows, or one row such as "+2 waiting".
  const rowsBelow = others.length === 0 ? [] : [toParts(countOthers(others, frame)).slice(-1)]
  const style = color === undefined ? {} : { color }
  const stacked = texts.map((text) => {
    const statusRow = [pill(text)]
    return [statusRow, ...rowsBelow]
  })
  const inOneLine = rowsBelow.length === 0 ? [] : stacked.map((rows) => [rows.flat()])
  return [...stacked, ...inOneLine].map((rows) => ({ ...style, rows }))
}

const toParts = ({ texts, color }: StatusLine): LabelPart[] =>
  texts.map((text) => ({ kind: 'text', text, isStrong: true, color }))

/** Counts the earlier commands. Even the shortest form says that they have not been answered. */
function countOthers(others: readonly ClientOperation[], frame: Frame): StatusLine {
  // A client remembers only its latest finished commands, so there may be more of the kind.
  const mayBeMore = frame.clients.some(
    (client) => others.includes(client.done[0] as ClientOperation) && hasForgottenCommands(client),
  )
  const count = mayBeMore ? `${others.length}+` : others.length
  // Without a plus sign, the shortest form would read as a total that includes the latest command.
  const shortCount = mayBeMore ? count : `+${count}`
  if (others.every((operation) => markIfStranded(operation, frame).state === 'given up'))
    return {
      texts: [t('{count} earlier: no reply', { count }), t('{count} unanswered', { count: shortCount })],
      color: 'warning',
    }
  return {
    texts: [t('{count} more waiting', { count }), t('+{count} waiting', { count: others.length })],
    color: 'warning',
  }
}

/** Serial numbers count a client's operations from 1. */
const hasForgottenCommands = ({ pending, done }: ClientViewModel): boolean =>
  [...pending, ...done].some(({ serial }) => serial > pending.length + done.length)

/**
 * Marks a *stranded* write as given up, so that it is described as having no reply. A write is stranded if
 * its client is still waiting but a reply is unlikely, for example because its server no longer leads. That
 * includes a lost write: its client cannot know of the loss, and "lost" would suggest a broken promise.
 */
export const markIfStranded = (operation: ClientOperation, frame: Frame): ClientOperation =>
  isLost(operation) || isWriteStranded(operation, frame) ? { ...operation, state: 'given up' } : operation

/** Whether the simulator knows that a command can no longer be committed. */
const isLost = ({ lostIn }: ClientOperation): boolean => lostIn !== undefined

/**
 * Describes a command's outcome, or says that the client is waiting for it, from the longest form to the
 * shortest.
 * @param pendingCount How many commands the client has pending in all.
 * @param hasStaleRead Whether the command is a read that returned an outdated value.
 */
export function describeOperation(
  operation: ClientOperation,
  pendingCount: number,
  hasStaleRead: boolean,
): StatusLine {
  const { result, state } = operation
  const command = formatCommand(operation.command)
  const readKey = operation.command.kind === 'Get' ? shorten(operation.command.key) : null
  const ended = (outcome: string, color: Label['color']) => ({
    texts: [t('{command}: {outcome}', { command, outcome }), outcome],
    color,
  })
  if (result?.kind === 'Found' && readKey !== null) {
    const value = `${readKey} ${formatResult(result)}`
    return hasStaleRead
      ? {
          texts: [t('{command}: {outcome}', { command: value, outcome: t('stale') }), t('stale')],
          color: 'refused',
        }
      : { texts: [value, t('done')], color: 'granted' }
  }
  if (hasStaleRead && result !== null) return ended(t('stale'), 'refused')
  // A command without a "done" was promised nothing, so it gets only a warning, whatever has become of it.
  if (result !== null) return ended(formatResult(result), isSuccess(result) ? 'granted' : 'warning')
  if (state === 'given up') return ended(t('no reply'), 'warning')
  const countText = t('{count} pending', { count: pendingCount })
  const waiting =
    readKey === null ? t('waits for {command}', { command }) : t('waits to read {key}', { key: readKey })
  return { texts: pendingCount > MAX_LISTED_COMMANDS ? [countText] : [waiting, command, countText] }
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
function chooseLabel(
  { name, inside, beside }: ClientLabels,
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

/**
 * Returns the server to draw a client's line to: the one whose reply it expects, or else the one that it is
 * placed next to, or else the cluster's only server. Returns `null` if none of these applies.
 */
function findTetheredServer(
  { shown, pending }: ClientActivity,
  place: ClientPlace | null,
  frame: Frame,
): number | null {
  if (expectsReply(shown, pending, frame)) return shown.server
  if (place?.kind === 'server') return place.server
  const [firstServer] = frame.servers
  return firstServer !== undefined && frame.servers.length === 1 ? firstServer.id : null
}

/** Returns the line from a client's edge to a server's edge. It follows the path of the messages between them. */
function placeTether(client: ClientId, server: number | null, layout: RingLayout): MessagePath | null {
  if (server === null) return null
  // Find where a message of no size would leave the client and reach the server, ignoring leaders' crowns.
  const pointSize = { width: 0, height: 0 }
  const track = getTrack(layout, { from: client, to: server, crowned: [] }, pointSize)
  return slicePath(track.path, track.startFraction, track.endFraction)
}

/** A new client is opaque after two thirds of its event's animation. */
const FADE_IN_SPEED = 1.5

/**
 * Fades a client in during the event that gives it its first command. A client with a place in the network is always
 * opaque.
 */
export function getClientOpacity(id: ClientId, { frame, transition }: PlaybackMoment): number {
  if (transition === 1 || frame.topology.clients[id] !== undefined) return 1
  const { pending = [], done = [] } = frame.clients.find((client) => client.id === id) ?? {}
  const startsCommand = (fact: Fact) =>
    (fact.kind === 'ClientNeedsSession' || (fact.kind === 'ClientSent' && fact.attempt === 1)) &&
    fact.client === id
  const justStartedCount = frame.lastEvent?.facts.filter(startsCommand).length ?? 0
  // The client is new if it has finished nothing, and all of its open commands began in this event.
  const isNew = done.length === 0 && justStartedCount >= pending.length
  return isNew ? smoothstep(FADE_IN_SPEED * transition) : 1
}
