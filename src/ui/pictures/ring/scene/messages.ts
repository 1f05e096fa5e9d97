// Places the messages in flight on the ring. A message has several labels, from the longest down to its *plain shape*,
// which has no words: "Vote for S1?", "Vote?", and a colored circle.
//
// The most important message goes first, and each gets the longest label that covers nothing placed before it.
// If no words fit, it gets its plain shape, which may pass under other things and fades there. A message without
// any labels is a small dot.

import { least } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { isServer } from '#core/base/ids.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { TimedBeat } from '#engine/client/schedule/telling.ts'
import { messageProgressFraction } from '../../../components/selectors/messages.ts'
import type { Point, Size } from '../../common/geometry.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  distanceBetween,
  distanceToBox,
  inflate,
  lerp,
  smoothstep,
} from '../../common/geometry.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { NO_SUBJECT, type PictureSubject } from '../../common/subject.ts'
import { SceneTiming } from '../../logs/scene/timing.ts'
import { listTransfers } from '../../logs/scene/transfers.ts'
import {
  fractionOnTrack,
  getTrack,
  type MessagePath,
  pointOnPath,
  slicePath,
  type Track,
} from '../layout/message-paths.ts'
import { isRoomy } from '../layout/ring-layout.ts'
import { countCrossings } from '../layout/spots.ts'
import { type Label, layOutLabel } from './label.ts'
import { LABEL_GAP_PX, type LabelSpace } from './label-space.ts'
import {
  listHandledRequestLabels,
  listMessageLabels,
  listRoutineLabels,
  type MessageContext,
} from './message-labels.ts'
import { MESSAGE_RANK, type RankedMessage, rankMessages, wasJustSent } from './message-ranks.ts'
import { isMessageHeld } from './recent-facts.ts'

/** A message on the ring. */
export interface SceneMessage {
  readonly flight: InFlightMessage
  readonly box: Box
  /** What it shows, or `null` if it is only a dot. */
  readonly label: Label | null
  /** True if no space was reserved for it, so that it may pass under other things. */
  readonly mayBeCovered: boolean
  /** Whether it is the plain shape of a held message or of an answer to a vote request. It is drawn over others' words. */
  readonly isRaised: boolean
  /** Whether it is a ballot that the caption names. It then fades under nothing. */
  readonly isNamed: boolean
  /** Whether it is drawn faintly, because it changes nothing or would distract from the subject. */
  readonly isRoutine: boolean
  /** Whether it wears the badge of a message that the user or a script has delayed. */
  readonly isHeld: boolean
  /** Below 1 while it emerges from the event that sent it. */
  readonly opacity: number
  /** The opacity of its plain shape alone, without its trail. Below 1 while it passes under something else. */
  readonly prominence: number
  /** The parts of its path that lie behind and ahead of it, up to a cut that will stop it. `null` for a dot. */
  readonly trail: { readonly behind: MessagePath; readonly ahead: MessagePath } | null
}

interface Options {
  readonly space: LabelSpace
  /** The servers that wear a crown, which a message must not cover. */
  readonly crowned: readonly number[]
  readonly subject: PictureSubject
  /** The beat that the picture is about, if any. */
  readonly beat: TimedBeat | null
  /** Whether playback has stopped at a lesson's step, or at a rest. */
  readonly isAtRest: boolean
  /** The selected server. */
  readonly selected: number | null
  readonly reducedMotion: boolean
}

/**
 * With reduced motion, a message stays at this fraction of its path. It is off center, so that messages in
 * opposite directions do not collide.
 */
const STILL_PROGRESS = 0.35
/**
 * Requests that leave a server together are drawn starting at this fraction of their paths, where they have
 * fanned out enough for their labels. See `addHeadStart`.
 */
const HEAD_START = 0.22
/** A held message waits within these fractions of its path, because nearer to either end, a status could hide it. */
const HELD_PROGRESS = [0.3, 0.7] as const
const BROADCAST_KINDS: ReadonlySet<MessageKind> = new Set(['RequestVote', 'PreVote', 'AppendEntries'])
const VOTE_KINDS: ReadonlySet<MessageKind> = new Set(['RequestVoteReply', 'PreVoteReply'])
/** The trail ahead of a message ends this fraction of the link before the wall or bar of a cut. */
const CUT_SETBACK = 0.02
/**
 * A flight is divided into this many stretches. A label must fit along its whole current stretch, so that it
 * changes size only a few times.
 */
const STRETCHES = 5
/** At rest, the subject's message may be moved by these fractions of its path to fit, the smallest first. */
const SHIFTS = [0, -0.15, 0.15, -0.3, 0.3, -0.5, 0.5]
/** The same for a message that has arrived. */
const RECIPIENT_SHIFTS = [0, -0.15, -0.3, -0.5]
const ARROW_ROOM_EM = 1.1
/** The opacity of a plain shape at its faintest. */
const MIN_PROMINENCE = 0.15
/** A plain shape is faintest once it is this deep under something else, as a share of its height. */
const FULL_FADE_DEPTH = 0.4
/** A new message's opacity starts at `from`, and rises `speed` times as fast as its event's animation advances. */
const FADE_IN = { from: 0.2, speed: 1.5 } as const
/** The most messages with labels at once, on a large ring and on a small one. */
const MAX_LABELS = { roomy: 6, cramped: 4 } as const
const DOT_SIZE_EM = 0.6

/** Places the messages in flight and those queued at paused servers, the most important first. */
export function placeMessages(moment: PlaybackMoment, options: Options): SceneMessage[] {
  const ranked = rankMessages(moment, options.subject, options.beat)
  const labeled = labelMessages(ranked, moment)
  const focused = focusOnTransfer(labeled, moment, options)
  const placed = placeInOrder(focused, moment, options)
  return fadeCoveredShapes(placed, options.space)
}

/**
 * Places the request whose effects are being shown, as near to its recipient as it fits, and reserves its box. Call it
 * before placing anything that changes from stage to stage, so that the request stays where it is.
 */
export function placeHandledRequest(moment: PlaybackMoment, options: Options): SceneMessage | null {
  const { request: flight } = moment
  if (flight === null) return null
  const placer = new MessagePlacer(moment, options)
  // A rejection stands at the recipient too, and the request gives way to it.
  for (const reply of labelMessages(rankMessages(moment, options.subject, options.beat), moment))
    if (reply.labels.length > 0) placer.addAtRest(reply.flight, reply.labels, MESSAGE_RANK.ordinary)
  const placement = placer.addAtRecipient(flight, listHandledRequestLabels(flight.message))
  if (!placement.mayBeCovered) options.space.take(placement.box)
  return {
    ...placement,
    flight,
    isRaised: false,
    isNamed: false,
    isRoutine: false,
    isHeld: false,
    opacity: 1,
    prominence: 1,
  }
}

interface LabeledMessage extends Pick<RankedMessage, 'flight' | 'rank'> {
  /** From the longest to the plain shape. A dot has none. */
  readonly labels: readonly Label[]
  readonly isRoutine: boolean
}

/** Drops the labels that have words. The plain shape is always the last label. */
const onlyPlainShape = (labels: readonly Label[]): readonly Label[] => labels.slice(-1)

/** Lists what each message could say. The subject and a held message have words even if they are only heartbeats. */
function labelMessages(
  messages: readonly RankedMessage[],
  { frame, facts }: PlaybackMoment,
): LabeledMessage[] {
  const context = { eventCount: frame.eventCount, servers: frame.servers, facts }
  return messages.map(({ flight, rank, mayHaveLabel }) => {
    if (!mayHaveLabel) return { flight, rank, labels: [], isRoutine: rank === MESSAGE_RANK.routine }
    const usualLabels = getLabels(flight, context)
    const needsWords = rank === MESSAGE_RANK.subject || rank === MESSAGE_RANK.held
    const labels = usualLabels.length === 0 && needsWords ? listRoutineLabels(flight) : usualLabels
    return { flight, rank, labels, isRoutine: labels.length === 0 }
  })
}

/** Caches `listMessageLabels` per message. `eventCount` is passed so that comparing the contexts is quick. */
const getLabels = memoizeByObject<InFlightMessage, Label[], MessageContext & { eventCount: number }>(
  listMessageLabels,
)

/**
 * While the picture of the logs shows a snapshot on its way to a follower, shrinks the messages that are not to
 * or from that follower to plain shapes. Client messages and more important ones, such as votes, keep their words.
 */
function focusOnTransfer(
  messages: readonly LabeledMessage[],
  moment: PlaybackMoment,
  { reducedMotion, selected, subject: { caption } }: Options,
): readonly LabeledMessage[] {
  // A greater rank means a less important message.
  const canShrink = ({ rank, labels }: LabeledMessage) => rank > MESSAGE_RANK.client && labels.length > 1
  // Searching for transfers is skipped if nothing could shrink, as in most animation frames.
  if (!messages.some(canShrink)) return messages
  const timing = new SceneTiming(moment, { reducedMotion, subject: { ...NO_SUBJECT, caption } })
  const [transfer] = listTransfers(moment.frame, timing, selected)
  if (transfer === undefined) return messages
  return messages.map((message) => {
    const { from, to } = message.flight.message
    const isElsewhere = from !== transfer.server && to !== transfer.server
    return isElsewhere && canShrink(message)
      ? { ...message, labels: onlyPlainShape(message.labels) }
      : message
  })
}

/** Places each message in the space that the earlier ones have left. */
function placeInOrder(
  messages: readonly LabeledMessage[],
  moment: PlaybackMoment,
  options: Options,
): SceneMessage[] {
  const placer = new MessagePlacer(moment, options)
  const newOpacity = Math.min(1, FADE_IN.from + FADE_IN.speed * moment.transition)
  for (const { flight, rank, labels } of messages)
    if (rank === MESSAGE_RANK.namedBallot) placer.expect(flight, labels)
  return messages.map(({ flight, rank, labels, isRoutine }) => {
    const { box, label, mayBeCovered, trail } =
      options.isAtRest || moment.request !== null
        ? placer.addAtRest(flight, labels, rank)
        : placer.add(flight, labels)
    const isRaised = mayBeCovered && label !== null && (VOTE_KINDS.has(flight.message.kind) || isHeld(flight))
    const opacity = wasJustSent(flight, moment.frame) ? newOpacity : 1
    return {
      flight,
      box,
      label,
      mayBeCovered,
      isRaised,
      isNamed: rank === MESSAGE_RANK.namedBallot,
      isRoutine,
      isHeld: !isRoutine && isMessageHeld(flight, moment),
      opacity,
      prominence: 1,
      trail: moment.request === null ? trail : null,
    }
  })
}

/** Fades each plain shape that lies under another message, or under a box taken in `space`, such as a status. */
function fadeCoveredShapes(messages: readonly SceneMessage[], space: LabelSpace): SceneMessage[] {
  return messages.map((message, index) => {
    if (!message.mayBeCovered || message.label === null || message.isNamed || isHeld(message.flight))
      return message
    const covering = messages
      .filter((other, otherIndex) => {
        if (other.label === null) return false
        // Of two plain shapes, the less important one fades.
        if (other.mayBeCovered) return otherIndex < index
        // The other message has its space reserved. Only a raised shape is drawn over it.
        return !message.isRaised
      })
      .map(({ box }) => box)
      .concat(space.listTaken())
    return { ...message, prominence: getProminence(message.box, covering) }
  })
}

/** Returns a plain shape's opacity, which falls the deeper the shape is inside any of the `covering` boxes. */
function getProminence(box: Box, covering: readonly Box[]): number {
  let depth = 0
  for (const other of covering) {
    const overlapX = Math.min(box.x + box.width - other.x, other.x + other.width - box.x)
    const overlapY = Math.min(box.y + box.height - other.y, other.y + other.height - box.y)
    depth = Math.max(depth, Math.min(overlapX, overlapY))
  }
  return lerp(1, MIN_PROMINENCE, smoothstep((depth - LABEL_GAP_PX) / (FULL_FADE_DEPTH * box.height)))
}

const MAY_BE_COVERED = true
const STAYS_UNCOVERED = false

type Placement = Pick<SceneMessage, 'box' | 'label' | 'mayBeCovered' | 'trail'>

/** A message as a box that moves along a path. Its `label` is `null` for a dot. */
interface Sprite {
  readonly flight: InFlightMessage
  readonly label: Label | null
  readonly size: Size
  /** Its path, and the fractions of that path between which it covers neither end. */
  readonly track: Track
  /** How far it is drawn ahead of its true position, as a fraction of its path. */
  readonly shift: number
}

/** Gives each message the longest label that stays clear of everything placed before it. */
class MessagePlacer {
  private readonly moment: PlaybackMoment
  private readonly options: Options
  private readonly labeled: Sprite[] = []
  /** The plain shapes that `expect` has announced, for as long as they have no space of their own. */
  private expected: Sprite[] = []

  constructor(moment: PlaybackMoment, options: Options) {
    this.moment = moment
    this.options = options
  }

  /** Keeps other labels off a message's plain shape, in whatever order they are added. */
  expect(flight: InFlightMessage, labels: readonly Label[]): void {
    this.expected.push(this.createSprite(flight, labels.at(-1) ?? null))
  }

  /**
   * Adds a message to a moving picture. If no label with words fits, the message gets its plain shape even
   * where that is covered, so that it does not vanish and reappear.
   * @param labels From the longest to the plain shape.
   */
  add(flight: InFlightMessage, labels: readonly Label[]): Placement {
    const { now } = this.moment
    const labelsWithWords = this.isFull() ? [] : labels.slice(0, -1)
    for (const label of labelsWithWords) {
      const sprite = this.createSprite(flight, label)
      const times = isHeld(flight) ? [now] : [now, ...listStretchTimes(flight, now)]
      if (times.every((time) => this.fits(sprite, time))) return this.placeLabel(sprite)
    }
    const plainShape = labels.at(-1) ?? null
    return this.place(this.createSprite(flight, plainShape), MAY_BE_COVERED)
  }

  /**
   * Adds a message to a picture at rest. If none of its labels fits, not even the plain shape, it gets a dot. The subject
   * may move along its path to get a longer label. A named ballot moves only if it must, and is never just a dot.
   */
  addAtRest(flight: InFlightMessage, labels: readonly Label[], rank: number): Placement {
    const allowedLabels = this.isFull() ? onlyPlainShape(labels) : labels
    const findSprite = (shifts: readonly number[]) =>
      allowedLabels
        .flatMap((label) => shifts.map((shift) => ({ ...this.createSprite(flight, label), shift })))
        .find((sprite) => this.fits(sprite, this.moment.now))
    const isNamed = rank === MESSAGE_RANK.namedBallot
    const sprite =
      findSprite(rank === MESSAGE_RANK.subject ? SHIFTS : [0]) ?? (isNamed ? findSprite(SHIFTS) : undefined)
    if (sprite !== undefined) return this.placeLabel(sprite)
    return this.add(flight, isNamed ? onlyPlainShape(labels) : [])
  }

  /** Adds a message that has arrived. It is always drawn, and leaves room for the head of its arrow. */
  addAtRecipient(flight: InFlightMessage, labels: readonly Label[]): Placement {
    const sprites = labels.flatMap((label) => {
      const sprite = this.createSprite(flight, label)
      const { path, endFraction } = sprite.track
      const room =
        (ARROW_ROOM_EM * this.options.space.layout.fontSize) / distanceBetween(path.start, path.end)
      const track = { ...sprite.track, endFraction: endFraction - room }
      return RECIPIENT_SHIFTS.map((shift) => ({ ...sprite, track, shift }))
    })
    const sprite = sprites.find((one) => this.fits(one, this.moment.now))
    return sprite
      ? this.placeLabel(sprite)
      : this.place(this.createSprite(flight, labels.at(-1) ?? null), MAY_BE_COVERED)
  }

  private isFull(): boolean {
    return this.labeled.length >= (isRoomy(this.options.space.layout) ? MAX_LABELS.roomy : MAX_LABELS.cramped)
  }

  private placeLabel(sprite: Sprite): Placement {
    this.labeled.push(sprite)
    this.expected = this.expected.filter(({ flight }) => flight !== sprite.flight)
    return this.place(sprite, STAYS_UNCOVERED)
  }

  private place(sprite: Sprite, mayBeCovered: boolean): Placement {
    const trail = sprite.label && this.getTrail(sprite)
    return { box: this.boxAt(sprite, this.moment.now), label: sprite.label, mayBeCovered, trail }
  }

  /** Whether a message's label covers nothing at a simulated time, in µs. */
  private fits(sprite: Sprite, time: number): boolean {
    const isTooLargeForLink = sprite.track.startFraction > sprite.track.endFraction
    if (isTooLargeForLink) return false
    const box = this.boxAt(sprite, time)
    const padded = inflate(box, LABEL_GAP_PX)
    const isInTheWay = (other: Sprite) => {
      const { sentAt, endsAt } = other.flight
      const isOnRing = time === this.moment.now || (sentAt <= time && time <= endsAt)
      return isOnRing && boxesOverlap(padded, this.boxAt(other, time))
    }
    const { space } = this.options
    const coversWall = this.isOnCutLink(sprite.flight) && countCrossings(space.layout.walls, box) > 0
    const others = [...this.labeled, ...this.expected.filter(({ flight }) => flight !== sprite.flight)]
    return space.isFree(box) && !coversWall && !others.some(isInTheWay)
  }

  private createSprite(flight: InFlightMessage, label: Label | null): Sprite {
    const { crowned, space } = this.options
    const { fontSize } = space.layout
    const { width, height } =
      label === null
        ? { width: DOT_SIZE_EM * fontSize, height: DOT_SIZE_EM * fontSize }
        : layOutLabel(label, fontSize)
    const { from, to } = flight.id
    const size = { width, height }
    return { flight, label, size, shift: 0, track: getTrack(space.layout, { from, to, crowned }, size) }
  }

  /** Returns the fraction of its path, from 0 to 1, at which a message is drawn at a simulated time. */
  private fractionAt(sprite: Sprite, time: number): number {
    const { flight, label, track, shift } = sprite
    const isQueued = this.moment.frame.servers[flight.id.to - 1]?.waiting.includes(flight) === true
    if (isQueued) return fractionOnTrack(track, 1)
    const trueProgress = messageProgressFraction(flight, time)
    const progress = isHeld(flight) ? clamp(trueProgress, ...HELD_PROGRESS) : trueProgress
    const headStart = label !== null && BROADCAST_KINDS.has(flight.message.kind) ? HEAD_START : 0
    const drawnProgress =
      this.options.reducedMotion && this.moment.request === null
        ? STILL_PROGRESS
        : addHeadStart(clamp(progress + shift, 0, 1), headStart)
    if (!this.isOnCutLink(flight)) return fractionOnTrack(track, drawnProgress)
    // A cut stops a message halfway through its flight. One that was past halfway when its link was cut still
    // arrives, so it is drawn beyond the cut.
    const isBeforeCut = flight.lossReason === 'Cut' || trueProgress < 0.5
    return isBeforeCut ? fractionBeforeCut(sprite, drawnProgress) : fractionBeyondCut(sprite, drawnProgress)
  }

  /**
   * The frame lists only the cut links between servers, so a client's link counts as cut if the message will
   * be lost at a cut.
   */
  private isOnCutLink({ message: { from, to }, lossReason }: InFlightMessage): boolean {
    if (!isServer(from) || !isServer(to)) return lossReason === 'Cut'
    return this.moment.frame.cuts.some(([cutFrom, cutTo]) => cutFrom === from && cutTo === to)
  }

  private boxAt(sprite: Sprite, time: number): Box {
    return boxAround(pointOnPath(sprite.track.path, this.fractionAt(sprite, time)), sprite.size)
  }

  private getTrail(sprite: Sprite): SceneMessage['trail'] {
    // Use the track of a dot, so that the ends of the trail do not depend on the size of the label.
    const { path, startFraction, endFraction, wallFractions, cutAt } = this.createSprite(
      sprite.flight,
      null,
    ).track
    const fraction = this.fractionAt(sprite, this.moment.now)
    const end = sprite.flight.lossReason === 'Cut' ? Math.max(fraction, cutAt - CUT_SETBACK) : endFraction
    // The trail behind starts at the last wall that the message has passed. A trail through the wall would
    // make the link look open.
    const passedWall = this.isOnCutLink(sprite.flight)
      ? wallFractions.findLast((at) => at < fraction)
      : undefined
    return {
      behind: slicePath(path, passedWall ?? startFraction, fraction),
      ahead: slicePath(path, fraction, end),
    }
  }
}

/**
 * Moves a message ahead by `headStart` at the start of its flight. The lead shrinks to nothing by the middle,
 * where a cut stops messages. The message then lags slightly, and arrives on time.
 */
const addHeadStart = (progress: number, headStart: number): number =>
  progress + headStart * (1 - progress) * (1 - 2 * progress)

/** Maps the first half of a flight onto the path from the sender to just before the cut. */
function fractionBeforeCut(sprite: Sprite, progress: number): number {
  const { startFraction, cutAt } = sprite.track
  const stop = Math.max(startFraction, cutAt - getCutClearance(sprite))
  return lerp(startFraction, stop, Math.min(1, 2 * progress))
}

/** Maps the second half of a flight onto the path from just beyond the cut to the receiver. */
function fractionBeyondCut(sprite: Sprite, progress: number): number {
  const { endFraction, wallFractions, cutAt } = sprite.track
  const cutEndsAt = wallFractions.at(-1) ?? cutAt
  const start = Math.min(endFraction, cutEndsAt + getCutClearance(sprite))
  return lerp(start, endFraction, Math.max(0, 2 * progress - 1))
}

/**
 * Returns how far a message's center stays from a cut, as a fraction of its path: half its diagonal. If it
 * covered the wall or bar that marks the cut, it would seem to get through.
 */
const getCutClearance = ({ size, track: { path } }: Sprite): number =>
  Math.hypot(size.width, size.height) / 2 / distanceBetween(path.start, path.end)

/**
 * Returns the times, in µs, of the start, middle and end of the stretch that a message is on. The stretches
 * divide the time from `legStartsAt`, when the message took on its current speed, to `endsAt`, when it arrives or is
 * lost. Once that time is over, returns only the start of the last stretch.
 */
function listStretchTimes({ legStartsAt, endsAt }: InFlightMessage, now: number): number[] {
  if (now >= endsAt) return [lerp(legStartsAt, endsAt, 1 - 1 / STRETCHES)]
  const stretch = Math.floor((STRETCHES * Math.max(0, now - legStartsAt)) / (endsAt - legStartsAt))
  return [0, 0.5, 1].map((part) => lerp(legStartsAt, endsAt, (stretch + part) / STRETCHES))
}

/** Lists the messages that are drawn over the servers' statuses and decision cards, the topmost first. */
export const listFrontMessages = (messages: readonly SceneMessage[]): SceneMessage[] => [
  ...messages.filter(({ isRaised }) => isRaised),
  ...messages.filter(({ mayBeCovered }) => !mayBeCovered),
]

/** Returns the message drawn at a point, or else the nearest whose center or pause sign is within `hitRadius` CSS px. */
export function findMessageAtPoint(
  messages: readonly SceneMessage[],
  point: Point,
  hitRadius: number,
): InFlightMessage | null {
  const covering = listFrontMessages(messages).find(({ box }) => distanceToBox(point, box) === 0)
  const distanceOf = ({ box, isHeld }: SceneMessage) =>
    Math.min(
      distanceBetween(point, centerOf(box)),
      isHeld ? distanceBetween(point, { x: box.x + box.width, y: box.y }) : Infinity,
    )
  const near = messages.filter((message) => distanceOf(message) < hitRadius)
  return (covering ?? least(near, distanceOf))?.flight ?? null
}
