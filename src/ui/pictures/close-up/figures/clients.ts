// Builds the clients in Figure 1 of the Raft paper. Each is a box with the status of its latest command, an arrow to
// the server that it sent the command to, and the requests and replies in flight. Sizes are in pixels unless their name
// says ems.

import { formatNodeName } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { ClientViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { isStaleRead, messageProgressFraction } from '../../../components/selectors/messages.ts'
import type { Point } from '../../common/geometry.ts'
import { type Box, boxAround, centerOf, estimateLabelWidth, rightOf } from '../../common/geometry.ts'
import { fitText, labelShape, textShape } from '../../logs/scene/shapes.ts'
import { JUST_LEFT as FADE_FRACTION } from '../../logs/scene/timing.ts'
import {
  describeOperation,
  isOwnCommand,
  markIfStranded,
  pickShownOperation,
} from '../../ring/scene/clients.ts'
import { describeReplyToClient, formatCommand } from '../../ring/scene/message-labels.ts'
import { combineScenes, smallFontSize } from '../scene/scene.ts'
import { type FigureOptions, type FigureScene, listFacts, progressOf } from './figure.ts'
import {
  type FigureShape,
  fade,
  LINE_HEIGHT_EM,
  lineShape,
  panelShape,
  pointAlong,
  sampleCurve,
  stackText,
  wrapText,
} from './figure-shapes.ts'

/** The height of a client's box, and the distance between the centers of two boxes. */
const BOX_EM = { height: 4.4, pitch: 5.2 } as const

/** The space left and right of a box's text, taken together. */
const TEXT_PADDING_EM = 0.4
/** An arrow to a server: its thickness, the gap at its tip, and how far its curve is pulled out of the client's box. */
const ARROW_EM = { width: 0.11, tipGap: 0.15, pull: 1.5 } as const
/** The gap between a redirect's hint, such as “ask S2”, and the server's row. */
const HINT_GAP_EM = 0.3
const REQUEST_HEIGHT_EM = 2.2

/** The text style of a refusal or a redirect. */
const REFUSAL_STYLE = 'loss'
/** The text style for each outcome of a command. */
const OUTCOME_STYLES = { granted: 'granted', warning: 'warning', refused: REFUSAL_STYLE } as const
const MAX_STATUS_LINES = 2

/** Where the clients are: `x` is their left edge and `y` their middle. */
interface ClientsLayout extends Point {
  readonly width: number
  readonly fontSize: number
  /** The point at which requests reach each server's row, indexed by server ID − 1. */
  readonly arrivalPoints: readonly Point[]
}

/** Lists the clients that have sent a command. If none has, lists the first client. */
function listShownClients({ moment }: FigureOptions): ClientViewModel[] {
  const all = moment.frame.clients
  const active = all.filter(({ pending, done }) => pending.length + done.length > 0)
  return active.length > 0 ? active : all.slice(0, 1)
}

/** Returns the height that the clients need, in ems. */
export const measureClients = (options: FigureOptions): number =>
  (listShownClients(options).length - 1) * BOX_EM.pitch + BOX_EM.height

/** Builds the clients, one above the other. */
export function buildClients(options: FigureOptions, layout: ClientsLayout): FigureScene {
  const { x, y, width, fontSize } = layout
  const clients = listShownClients(options)
  const parts = clients.map((client, i) => {
    const center = { x: x + width / 2, y: y + (i - (clients.length - 1) / 2) * BOX_EM.pitch * fontSize }
    const box = boxAround(center, { width, height: BOX_EM.height * fontSize })
    const title =
      clients.length === 1 ? t('Client') : t('Client {client}', { client: formatNodeName(client.id) })
    return buildClient(options, layout, { client, box, title })
  })
  return combineScenes(...parts)
}

interface PlacedClient {
  readonly client: ClientViewModel
  readonly box: Box
  readonly title: string
}

/** Builds one client's box, with its title and status, and its arrows and messages. */
function buildClient(options: FigureOptions, layout: ClientsLayout, placed: PlacedClient) {
  const { moment, minFontSize } = options
  const { client, box, title } = placed
  const { fontSize } = layout
  // `isOwnCommand` leaves out the requests that only open a session.
  const open = client.pending.filter(isOwnCommand)
  const { shown: operation } = pickShownOperation(open, client.done.filter(isOwnCommand))
  // `markIfStranded` makes a write that is unlikely to be answered read “no reply”.
  const status =
    operation &&
    describeOperation(
      markIfStranded(operation, moment.frame),
      open.length,
      isStaleRead(moment.facts, client.id, operation),
    )
  const smallSize = smallFontSize(options, fontSize)
  const maxWidth = box.width - TEXT_PADDING_EM * fontSize
  const fits = (lines: string[]) =>
    lines.length <= MAX_STATUS_LINES && lines.every((line) => estimateLabelWidth(line, smallSize) <= maxWidth)
  // The status comes in several wordings, longest first. Use the first that fits.
  const lines = status?.texts.map((text) => wrapText(text, smallSize, maxWidth)).find(fits) ?? []
  const { x, y } = centerOf(box)
  const top = y - (lines.length * LINE_HEIGHT_EM * smallSize) / 2
  // The color of a finished command's status names its outcome. A pending command has no color.
  const outcome = status?.color
  const style = typeof outcome === 'string' ? OUTCOME_STYLES[outcome] : 'note'
  const shapes = [
    ...(operation === undefined ? [] : buildRoutes(options, layout, placed, operation)),
    panelShape('box', box),
    ...fitText([title], { x, y: top }, { fontSize, minFontSize, maxWidth, style: 'strong' }),
    ...stackText(
      lines,
      { x, y: top + (LINE_HEIGHT_EM * (fontSize + smallSize)) / 2 },
      { fontSize: smallSize, style },
      'down',
    ),
    ...buildMessages(options, layout, placed),
  ]
  return { shapes, description: [joinPhrases(title, status?.texts[0] ?? false)] }
}

/** Returns points along the curve from a client's box to a server. */
function getRoute({ arrivalPoints, fontSize }: ClientsLayout, box: Box, server: number): Point[] {
  const start = { x: rightOf(box), y: centerOf(box).y }
  const arrival = arrivalPoints[server - 1] ?? start
  const end = { ...arrival, x: arrival.x - ARROW_EM.tipGap * fontSize }
  // These Bézier control points make an S that is horizontal at both ends.
  const startControl = { ...start, x: start.x + ARROW_EM.pull * fontSize }
  const endControl = { ...end, x: start.x }
  return sampleCurve(start, startControl, endControl, end)
}

/**
 * Builds the arrow to the server that has a client's command. When the client turns to another server, the old arrow
 * fades out as the new one fades in. If a follower redirected the client, a dashed arrow to that follower stays.
 */
function buildRoutes(
  options: FigureOptions,
  layout: ClientsLayout,
  { client, box }: PlacedClient,
  operation: ClientOperation,
): FigureShape[] {
  const { fontSize, arrivalPoints } = layout
  const facts = listFacts(options.moment, ['ClientSent', 'ClientRedirected'], operation.issuedIn).filter(
    ({ fact }) => fact.client === client.id,
  )
  const sends = facts.filter(({ fact }) => fact.kind === 'ClientSent')
  const previousSend = sends.at(-2)
  const latestSend = sends.at(-1)
  const arrow = (server: number, { isDashed = false } = {}) =>
    lineShape(getRoute(layout, box, server), ARROW_EM.width * fontSize, {
      style: isDashed ? 'plain' : 'strong',
      isDashed,
    })
  const isRetryToSameServer = previousSend?.fact.server === operation.server
  const newArrowOpacity = isRetryToSameServer ? 1 : progressOf(options, latestSend)
  const shapes = [
    ...fade(previousSend === undefined ? [] : [arrow(previousSend.fact.server)], 1 - newArrowOpacity),
    ...fade([arrow(operation.server)], newArrowOpacity),
  ]
  const redirect = facts.findLast(({ fact }) => fact.kind === 'ClientRedirected')
  if (redirect?.fact.kind !== 'ClientRedirected' || redirect.fact.server === operation.server) return shapes
  const { server, leader } = redirect.fact
  const arrival = arrivalPoints[server - 1] ?? { x: box.x, y: box.y }
  const smallSize = smallFontSize(options, fontSize)
  // The hint goes below the tip of an arrow that comes from above, and vice versa, so that the two do not overlap.
  const side = arrival.y > centerOf(box).y ? 1 : -1
  const hint = textShape(
    t('ask {server}', { server: formatServerName(leader) }),
    { x: arrival.x - HINT_GAP_EM * fontSize, y: arrival.y + side * smallSize, align: 'right' },
    { fontSize: smallSize, style: REFUSAL_STYLE },
  )
  return [...fade([arrow(server, { isDashed: true }), hint], progressOf(options, redirect)), ...shapes]
}

/** Builds the requests and replies that are in flight between a client and the servers. */
function buildMessages(
  options: FigureOptions,
  layout: ClientsLayout,
  { client, box }: PlacedClient,
): FigureShape[] {
  const { frame, now } = options.moment
  const fontSize = smallFontSize(options, layout.fontSize)
  return frame.inFlightMessages.flatMap((flight) => {
    const { message } = flight
    const progress = messageProgressFraction(flight, now)
    if (message.from !== client.id && message.to !== client.id) return []
    // With animations off, a message is hidden while it would be fading in.
    if (options.isStill && progress < FADE_FRACTION) return []
    // A message fades in over the first `FADE_FRACTION` of its path. A reply also fades out over the last.
    const remaining = message.kind === 'ClientReply' ? 1 - progress : 1
    const opacity = options.isStill ? 1 : Math.min(1, progress / FADE_FRACTION, remaining / FADE_FRACTION)
    if (message.kind === 'ClientRequest') {
      const label = formatCommand(message.command)
      const size = {
        width: estimateLabelWidth(label, fontSize) + fontSize,
        height: REQUEST_HEIGHT_EM * fontSize,
      }
      const at = pointAlong(getRoute(layout, box, message.to), progress)
      // A request looks like a log entry. It is in no log yet, so its index and term are placeholders.
      return fade(
        [{ kind: 'entry', look: 'command', index: 0, term: 0, label, box: boxAround(at, size), opacity: 1 }],
        opacity,
      )
    }
    if (message.kind !== 'ClientReply') return []
    const { text, tone } = describeReplyToClient(message)
    const at = pointAlong(getRoute(layout, box, message.from), 1 - progress)
    return fade([labelShape(text, at, { fontSize, tone })], opacity)
  })
}
