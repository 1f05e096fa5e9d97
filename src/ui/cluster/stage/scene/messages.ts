// Where the messages in flight are drawn, and how much of its label each has room for.

import type { MessageKind } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import type { MessageId } from '#core/simulation/script.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { type Box, boxesOverlap, lerp } from '../../scene/geometry.ts'
import { isSameMessageId, messageProgressFraction } from '../../selectors/messages.ts'
import {
  boxAround,
  centerOfBox,
  distanceToBox,
  growBox,
  type Size,
  type StagePoint,
} from '../layout/glyph-metrics.ts'
import {
  fractionOnTrack,
  getTrack,
  type MessagePath,
  pointOnPath,
  slicePath,
  type Track,
} from '../layout/message-paths.ts'
import { distanceBetween } from '../layout/polygon.ts'
import type { StageLayout } from '../layout/stage-layout.ts'
import { type Label, layOutLabel } from './label.ts'
import { LABEL_GAP_PX, type LabelSpace } from './label-space.ts'
import { listMessageLabels } from './message-labels.ts'

/** A message on the ring. */
export interface SceneMessage {
  readonly flight: InFlightMessage
  readonly box: Box
  /** What it shows, or `null` if it is only a dot. */
  readonly label: Label | null
  /** Whether it is a dot or the shortest form of its label. These may pass under other things. */
  readonly isShape: boolean
  /** Whether it is a heartbeat or a reply that changes nothing, and so is drawn faintly. */
  readonly isRoutine: boolean
  /** Below 1 while it emerges from the event that sent it. */
  readonly opacity: number
  /** The parts of its path that lie behind and ahead of it. `null` for a dot. */
  readonly trail: { readonly behind: MessagePath; readonly ahead: MessagePath } | null
}

interface Options {
  readonly layout: StageLayout
  readonly space: LabelSpace
  /** The servers that wear a crown, which a message must not cover. */
  readonly crowned: readonly number[]
  /** The selected and highlighted messages, which get their labels first. */
  readonly focus: readonly MessageId[]
  readonly reducedMotion: boolean
}

/** How many messages may have a label at once. The rest are plain shapes. */
const MAX_LABELED_MESSAGES = 6
/** With more messages than this in flight, only those in focus and those of an election are more than dots. */
const HEAVY_LOAD_MESSAGES = 32
/** Where a message stands on its arrow with reduced motion. The two directions of a link then do not collide. */
const STILL_PROGRESS = 0.35
/**
 * Requests that leave a server together start this far along their way, where they have fanned out enough for their
 * labels. The lead is gone by the middle, where a cut stops them.
 */
const HEAD_START = 0.22
const BROADCAST_KINDS: ReadonlySet<MessageKind> = new Set(['RequestVote', 'PreVote', 'AppendEntries'])
/** A label must fit for a whole stretch of its way, so that it changes size only a few times. */
const STRETCHES = 5

/** A message with the size at which it is drawn. */
interface Mover {
  readonly flight: InFlightMessage
  readonly track: Track
  readonly size: Size
}

/** Places the messages in flight and those queued at paused servers, the most important first. */
export function placeMessages(moment: PlaybackMoment, options: Options): SceneMessage[] {
  const { frame, now, facts } = moment
  const { layout, space, crowned, focus, reducedMotion } = options
  const flights = [...frame.inFlightMessages, ...frame.servers.flatMap(({ waiting }) => waiting)]
  const fractionAt = ({ flight, track, size }: Mover, time: number) => {
    if (reducedMotion && flight.arrivesAt > frame.at) return fractionOnTrack(track, STILL_PROGRESS)
    const progress = messageProgressFraction(flight, time)
    const headStart = BROADCAST_KINDS.has(flight.message.kind) && size.width > dotSize.width ? HEAD_START : 0
    return fractionOnTrack(track, progress + headStart * (1 - progress) * (1 - 2 * progress))
  }
  const boxAt = (mover: Mover, time: number) =>
    boxAround(pointOnPath(mover.track.path, fractionAt(mover, time)), mover.size)
  const toMover = (flight: InFlightMessage, { width, height }: Size): Mover => {
    const size = { width, height }
    return { flight, size, track: getTrack(layout, { ...flight.name, crowned }, size) }
  }
  const labeled: Mover[] = []
  const fits = (mover: Mover, time: number) => {
    const box = boxAt(mover, time)
    const padded = growBox(box, LABEL_GAP_PX)
    const isPresent = ({ flight }: Mover) => time === now || (flight.sentAt <= time && time <= flight.at)
    return (
      space.isFree(box) &&
      !labeled.some((other) => isPresent(other) && boxesOverlap(padded, boxAt(other, time)))
    )
  }
  const dotSize = { width: 0.6 * layout.fontSize, height: 0.6 * layout.fontSize }
  const rankOf = (flight: InFlightMessage) =>
    focus.some((name) => isSameMessageId(name, flight.name)) ? 0 : rankMessage(flight, moment)
  return flights
    .map((flight) => ({ flight, rank: rankOf(flight) }))
    .sort((a, b) => a.rank - b.rank || a.flight.serial - b.flight.serial)
    .map(({ flight, rank }): SceneMessage => {
      const opacity = flight.cause === frame.events - 1 ? Math.min(1, 0.2 + 1.5 * moment.transition) : 1
      const mayHaveLabel = flights.length <= HEAVY_LOAD_MESSAGES || rank <= ELECTION_RANK
      const labels = mayHaveLabel ? listMessageLabels(flight, { servers: frame.servers, facts }) : []
      for (const label of labeled.length < MAX_LABELED_MESSAGES ? labels : labels.slice(-1)) {
        const mover = toMover(flight, layOutLabel(label, layout.fontSize))
        // A plain shape may pass under anything, which is calmer than if it came and went.
        const isShape = label === labels.at(-1)
        const times = [now, ...listStretchTimes(flight, now)]
        const { path, first, last } = mover.track
        if (!isShape && (first > last || !times.every((time) => fits(mover, time)))) continue
        if (!isShape) labeled.push(mover)
        const [whole, fraction] = [toMover(flight, dotSize).track, fractionAt(mover, now)]
        const trail = {
          behind: slicePath(path, whole.first, fraction),
          ahead: slicePath(path, fraction, whole.last),
        }
        return { flight, box: boxAt(mover, now), label, isShape, isRoutine: false, opacity, trail }
      }
      const isRoutine = mayHaveLabel || rank === ROUTINE_RANK
      return {
        flight,
        box: boxAt(toMover(flight, dotSize), now),
        label: null,
        isShape: true,
        isRoutine,
        opacity,
        trail: null,
      }
    })
}

/** Returns the start, middle and end of the stretch of its way that a message is on, in µs. */
function listStretchTimes({ legAt, at }: InFlightMessage, now: number): number[] {
  if (now >= at) return [lerp(legAt, at, 1 - 1 / STRETCHES)]
  const stretch = Math.floor((STRETCHES * Math.max(0, now - legAt)) / (at - legAt))
  return [0, 0.5, 1].map((part) => lerp(legAt, at, (stretch + part) / STRETCHES))
}

const ELECTION_RANK = 2
const ROUTINE_RANK = 7

/** Orders the messages by their claim to a label. A lower rank comes first. */
function rankMessage({ message, lost }: InFlightMessage, { frame }: PlaybackMoment): number {
  if (message.kind === 'AppendEntries' && message.entries.length === 0) return ROUTINE_RANK
  if (lost === 'Cut' || frame.servers[message.to - 1]?.state === 'down') return 6
  switch (message.kind) {
    case 'RequestVoteReply':
    case 'PreVoteReply':
    case 'TimeoutNow':
      return 1
    case 'RequestVote':
    case 'PreVote':
      return ELECTION_RANK
    case 'ClientRequest':
    case 'ClientReply':
      return 3
    case 'AppendEntriesReply':
      return message.success && message.lastVouchedIndex === message.prevLogIndex ? ROUTINE_RANK : 5
    default:
      return 4
  }
}

/** Returns the message drawn at a point, or the nearest one within `hitRadius` CSS pixels of its center. */
export function findMessageAtPoint(
  messages: readonly SceneMessage[],
  point: StagePoint,
  hitRadius: number,
): InFlightMessage | null {
  const covering = messages.find(({ box, isShape }) => !isShape && distanceToBox(point, box) === 0)
  const distanceOf = ({ box }: SceneMessage) => distanceBetween(point, centerOfBox(box))
  const near = messages.filter((message) => distanceOf(message) < hitRadius)
  return (covering ?? near.sort((a, b) => distanceOf(a) - distanceOf(b))[0])?.flight ?? null
}
