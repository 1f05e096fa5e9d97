// Where the messages in flight are drawn, and how much of its label each has room for.

import type { MessageKind } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { listRepairs } from '../../logs/scene/repairs.ts'
import { SceneTiming } from '../../logs/scene/timing.ts'
import type { Point, Size } from '../../scene/geometry.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  clamp,
  distanceBetween,
  distanceToBox,
  inflate,
  lerp,
  smoothstep,
} from '../../scene/geometry.ts'
import { memoizeByObject } from '../../scene/memoize.ts'
import type { Subject } from '../../scene/subject.ts'
import { isSameMessageId, listUndelivered, messageProgressFraction } from '../../selectors/messages.ts'
import {
  fractionOnTrack,
  getTrack,
  type MessagePath,
  pointOnPath,
  slicePath,
  type Track,
} from '../layout/message-paths.ts'
import { isRoomy } from '../layout/ring-layout.ts'
import { findWallCrossing, type Wall } from '../layout/wall.ts'
import { type Label, layOutLabel } from './label.ts'
import { LABEL_GAP_PX, type LabelSpace } from './label-space.ts'
import { listMessageLabels, listRoutineLabels, type MessageContext } from './message-labels.ts'

/** A message on the ring. */
export interface SceneMessage {
  readonly flight: InFlightMessage
  readonly box: Box
  /** What it shows, or `null` if it is only a dot. */
  readonly label: Label | null
  /** Whether it is a dot or the shortest form of its label. These may pass under other things. */
  readonly isShape: boolean
  /** Whether it is the plain shape of a vote or a refusal, which passes over the labels of other messages. */
  readonly isRaised: boolean
  /** Whether it is a heartbeat or a reply that changes nothing, and so is drawn faintly. */
  readonly isRoutine: boolean
  /** Below 1 while it emerges from the event that sent it. */
  readonly opacity: number
  /** Below 1 while its plain shape passes under a label or another shape. Its trail does not fade with it. */
  readonly prominence: number
  /** The parts of its path that lie behind and ahead of it, up to a cut that will stop it. `null` for a dot. */
  readonly trail: { readonly behind: MessagePath; readonly ahead: MessagePath } | null
}

interface Options {
  readonly space: LabelSpace
  readonly wall: Wall | null
  /** The servers that wear a crown, which a message must not cover. */
  readonly crowned: readonly number[]
  readonly subject: Subject
  readonly isAtRest: boolean
  /** The selected server. */
  readonly selected: number | null
  readonly reducedMotion: boolean
}

/** With more messages than this in flight, only the subject's and those of an election are more than dots. */
const HEAVY_LOAD_MESSAGES = 32
/** Where a message stands on its arrow with reduced motion. The two directions of a link then do not collide. */
const STILL_PROGRESS = 0.35
/**
 * Requests that leave a server together start this far along their way, where they have fanned out enough for their
 * labels. The lead is gone by the middle, where a cut stops them.
 */
const HEAD_START = 0.22
const BROADCAST_KINDS: ReadonlySet<MessageKind> = new Set(['RequestVote', 'PreVote', 'AppendEntries'])
const VOTE_KINDS: ReadonlySet<MessageKind> = new Set(['RequestVoteReply', 'PreVoteReply'])
/** How far short of the wall or bar the way ahead ends on a cut link, as a fraction of the link. */
const CUT_SETBACK = 0.02
/** A label must fit for a whole stretch of its way, so that it changes size only a few times. */
const STRETCHES = 5
/** How far the subject may be drawn from where it is at rest, as fractions of its way, the nearest first. */
const SHIFTS = [0, -0.15, 0.15, -0.3, 0.3, -0.5, 0.5]
const MIN_PROMINENCE = 0.15

/** Places the messages in flight and those queued at paused servers, the most important first. */
export function placeMessages(moment: PlaybackMoment, options: Options): SceneMessage[] {
  const { frame, facts, factCount, transition } = moment
  const flights = listUndelivered(frame)
  const context = { eventCount: frame.eventCount, factCount, servers: frame.servers, facts }
  const { subject } = options
  const ranked = flights
    .map((flight) => {
      if (isNamedBy(subject, flight, frame)) {
        const labels = getLabels(flight, context)
        return {
          flight,
          rank: SUBJECT_RANK,
          labels: labels.length > 0 ? labels : listRoutineLabels(flight),
          isRoutine: false,
        }
      }
      const isSequel = subject.isOutcome && flight.cause === frame.eventCount - 1
      if (isSequel || (subject.isExclusive && !isPartOf(subject, flight)))
        return { flight, rank: ROUTINE_RANK, labels: [], isRoutine: true }
      const rank = rankMessage(flight, moment)
      const mayHaveLabel = flights.length <= HEAVY_LOAD_MESSAGES || rank <= ELECTION_RANK
      const labels = mayHaveLabel ? getLabels(flight, context) : []
      return { flight, rank, labels, isRoutine: mayHaveLabel ? labels.length === 0 : rank === ROUTINE_RANK }
    })
    .sort((a, b) => a.rank - b.rank || a.flight.serial - b.flight.serial)
  // While the logs follow one repair, the leader's exchanges with the other followers recede.
  const [repair] = ranked.some(({ rank, labels }) => rank > CLIENT_RANK && labels.length > 1)
    ? listRepairs(frame, new SceneTiming(moment, { reducedMotion: options.reducedMotion }), options.selected)
    : []
  const recedes = ({ message: { from, to } }: InFlightMessage, rank: number) =>
    repair !== undefined && rank > CLIENT_RANK && from !== repair.server && to !== repair.server
  const traffic = new Traffic(moment, options)
  const placed = ranked.map(({ flight, rank, labels: all }) => {
    const labels = recedes(flight, rank) ? all.slice(-1) : all
    return options.isAtRest
      ? traffic.addAtRest(flight, labels, rank === SUBJECT_RANK)
      : traffic.add(flight, labels)
  })
  // A shape gives way to the labels that it does not pass over, and to the more important shapes.
  const listCovering = (index: number, isRaised: boolean) =>
    placed
      .filter(({ label, isShape }, i) => label !== null && (isShape ? i < index : !isRaised))
      .map(({ box }) => box)
      .concat(options.space.listTaken())
  return ranked.map(({ flight, isRoutine }, i) => {
    const { box, label, isShape, trail } = placed[i] as Placement
    const opacity = flight.cause === frame.eventCount - 1 ? Math.min(1, 0.2 + 1.5 * transition) : 1
    const isRaised = isShape && label !== null && VOTE_KINDS.has(flight.message.kind)
    const prominence = isShape && label !== null ? getProminence(box, listCovering(i, isRaised)) : 1
    return { flight, box, label, isShape, isRaised, isRoutine, opacity, prominence, trail }
  })
}

/** Whether the subject is this very message, or the exchange in which it has just been sent as the reply. */
const isNamedBy = (
  { messages, exchange }: Subject,
  { name, cause }: InFlightMessage,
  frame: Frame,
): boolean =>
  messages.some((id) => isSameMessageId(id, name)) ||
  (name.from === exchange?.server && name.to === exchange.sender && cause === frame.eventCount - 1)

/** Whether a message has to do with a subject that does not name it. If that names others, it does not. */
function isPartOf(subject: Subject, flight: InFlightMessage): boolean {
  const { servers, entries, links, messages, exchange } = subject
  if (messages.length > 0 || exchange !== null) return false
  const { message } = flight
  const isEnd = (server: number) => server === message.from || server === message.to
  const carries = (index: number) =>
    message.kind === 'AppendEntries' &&
    index > message.prevLogIndex &&
    index <= message.prevLogIndex + message.entries.length
  return (
    servers.some(isEnd) ||
    links.some(({ from, to }) => isEnd(from) && isEnd(to)) ||
    entries.some(({ index }) => carries(index) || message.kind === 'ClientReply')
  )
}

type Placement = Pick<SceneMessage, 'box' | 'label' | 'isShape' | 'trail'>

/** Fades a plain shape by how deep it is inside any of the `covering` boxes. */
function getProminence(box: Box, covering: readonly Box[]): number {
  let depth = 0
  for (const other of covering) {
    const across = Math.min(box.x + box.width - other.x, other.x + other.width - box.x)
    const down = Math.min(box.y + box.height - other.y, other.y + other.height - box.y)
    depth = Math.max(depth, Math.min(across, down))
  }
  return lerp(1, MIN_PROMINENCE, smoothstep((depth - LABEL_GAP_PX) / (0.4 * box.height)))
}

const getLabels = memoizeByObject<
  InFlightMessage,
  Label[],
  MessageContext & { eventCount: number; factCount: number }
>(listMessageLabels)

/** A message with the label that it is drawn with, or `null` for a dot. */
interface Mover {
  readonly flight: InFlightMessage
  readonly label: Label | null
  readonly size: Size
  readonly track: Track
  /** How far it is drawn ahead of where it is, as a fraction of its way. */
  readonly shift: number
}

/** Gives each message the longest label that stays clear of everything placed before it. */
class Traffic {
  private readonly moment: PlaybackMoment
  private readonly options: Options
  private readonly labeled: Mover[] = []

  constructor(moment: PlaybackMoment, options: Options) {
    this.moment = moment
    this.options = options
  }

  /** @param labels From the longest to the plain shape, which may pass under anything rather than come and go. */
  add(flight: InFlightMessage, labels: readonly Label[]): Placement {
    const { now } = this.moment
    const times = [now, ...listStretchTimes(flight, now)]
    for (const label of this.isFull() ? [] : labels.slice(0, -1)) {
      const mover = this.createMover(flight, label)
      if (times.every((time) => this.fits(mover, time))) return this.placeLabel(mover)
    }
    return this.place(this.createMover(flight, labels.at(-1) ?? null), true)
  }

  /**
   * Adds a message to a picture that will not change, in which nothing may lie under anything else.
   * @param mayShift Whether it may stand at another point of its way to get a longer label.
   */
  addAtRest(flight: InFlightMessage, labels: readonly Label[], mayShift: boolean): Placement {
    const shifts = mayShift ? SHIFTS : [0]
    for (const label of this.isFull() ? labels.slice(-1) : labels)
      for (const shift of shifts) {
        const mover = { ...this.createMover(flight, label), shift }
        if (this.fits(mover, this.moment.now)) return this.placeLabel(mover)
      }
    return this.place(this.createMover(flight, null), true)
  }

  private isFull(): boolean {
    return this.labeled.length >= (isRoomy(this.options.space.layout) ? 6 : 4)
  }

  private placeLabel(mover: Mover): Placement {
    this.labeled.push(mover)
    return this.place(mover, false)
  }

  private place(mover: Mover, isShape: boolean): Placement {
    const trail = mover.label && this.getTrail(mover)
    return { box: this.boxAt(mover, this.moment.now), label: mover.label, isShape, trail }
  }

  private fits(mover: Mover, time: number): boolean {
    if (mover.track.first > mover.track.last) return false
    const box = this.boxAt(mover, time)
    const padded = inflate(box, LABEL_GAP_PX)
    const isInTheWay = (other: Mover) =>
      (time === this.moment.now || (other.flight.sentAt <= time && time <= other.flight.at)) &&
      boxesOverlap(padded, this.boxAt(other, time))
    return this.options.space.isFree(box) && !this.labeled.some(isInTheWay)
  }

  private createMover(flight: InFlightMessage, label: Label | null): Mover {
    const { crowned, space } = this.options
    const { fontSize } = space.layout
    const { width, height } =
      label === null ? { width: 0.6 * fontSize, height: 0.6 * fontSize } : layOutLabel(label, fontSize)
    const { from, to } = flight.name
    const size = { width, height }
    return { flight, label, size, shift: 0, track: getTrack(space.layout, { from, to, crowned }, size) }
  }

  private fractionAt({ flight, label, size, track, shift }: Mover, time: number): number {
    const isQueued = this.moment.frame.servers[flight.name.to - 1]?.waiting.includes(flight) === true
    if (isQueued) return fractionOnTrack(track, 1)
    const progress = clamp(messageProgressFraction(flight, time) + shift, 0, 1)
    const headStart = label !== null && BROADCAST_KINDS.has(flight.message.kind) ? HEAD_START : 0
    const shown = this.options.reducedMotion
      ? STILL_PROGRESS
      : progress + headStart * (1 - progress) * (1 - 2 * progress)
    if (flight.lost !== 'Cut') return fractionOnTrack(track, shown)
    // A cut stops a message halfway in time. It must not cover the wall or the bar, or it would seem to get through.
    const { start, end } = track.path
    const reach = Math.hypot(size.width, size.height) / 2 / distanceBetween(start, end)
    const stop = Math.max(track.first, (findWallCrossing(this.options.wall, track.path) ?? 0.5) - reach)
    return lerp(track.first, stop, Math.min(1, 2 * shown))
  }

  private boxAt(mover: Mover, time: number): Box {
    return boxAround(pointOnPath(mover.track.path, this.fractionAt(mover, time)), mover.size)
  }

  private getTrail(mover: Mover): SceneMessage['trail'] {
    const { path, first, last } = this.createMover(mover.flight, null).track
    const fraction = this.fractionAt(mover, this.moment.now)
    const end =
      mover.flight.lost === 'Cut'
        ? Math.max(fraction, (findWallCrossing(this.options.wall, path) ?? 0.5) - CUT_SETBACK)
        : last
    return { behind: slicePath(path, first, fraction), ahead: slicePath(path, fraction, end) }
  }
}

/** Returns the start, middle and end of the stretch of its way that a message is on, in µs. */
function listStretchTimes({ legAt, at }: InFlightMessage, now: number): number[] {
  if (now >= at) return [lerp(legAt, at, 1 - 1 / STRETCHES)]
  const stretch = Math.floor((STRETCHES * Math.max(0, now - legAt)) / (at - legAt))
  return [0, 0.5, 1].map((part) => lerp(legAt, at, (stretch + part) / STRETCHES))
}

const SUBJECT_RANK = 0
const ELECTION_RANK = 2
const CLIENT_RANK = 3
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
      return CLIENT_RANK
    case 'AppendEntriesReply':
      return message.success && message.lastNewEntryIndex === message.prevLogIndex ? ROUTINE_RANK : 5
    default:
      return 4
  }
}

/** Lists the messages that are drawn over the labels that stand still, the topmost first. */
export const listFrontMessages = (messages: readonly SceneMessage[]): SceneMessage[] => [
  ...messages.filter(({ isRaised }) => isRaised),
  ...messages.filter(({ isShape }) => !isShape),
]

/** Returns the message drawn at a point, or the nearest one within `hitRadius` CSS pixels of its center. */
export function findMessageAtPoint(
  messages: readonly SceneMessage[],
  point: Point,
  hitRadius: number,
): InFlightMessage | null {
  const covering = listFrontMessages(messages).find(({ box }) => distanceToBox(point, box) === 0)
  const distanceOf = ({ box }: SceneMessage) => distanceBetween(point, centerOf(box))
  const near = messages.filter((message) => distanceOf(message) < hitRadius)
  return (covering ?? near.sort((a, b) => distanceOf(a) - distanceOf(b))[0])?.flight ?? null
}
