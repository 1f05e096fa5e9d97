// A message's latency, and whether it is lost or duplicated, are drawn when it is sent. Each draw depends on the seed,
// the link and the message's number on that link, `n`, so traffic on one link never changes the draws of another.

import type { Hasher } from '../../base/hash.ts'
import { MinHeap, type ScheduledHeapItem } from '../../base/heap.ts'
import { type Micros, NEVER, type NodeId } from '../../base/ids.ts'
import { RandomPurpose, randomChance, randomIntBetween } from '../../base/random.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { MessageId } from '../model/script.ts'
import {
  MAX_REORDER_LATENCIES,
  NETWORK_LINK_SETTING_KEYS,
  type NetworkLinkSettings,
} from '../model/settings.ts'
import {
  CLIENT_IDS,
  FLAT_TOPOLOGY,
  getLinkEndpoint,
  getSiteLatency,
  isClientLinkCut,
  type Topology,
  toLatencyRange,
} from '../model/topology.ts'
import {
  HOLD_DELAY,
  MESSAGE_PROGRESS_AT_ARRIVAL,
  MESSAGE_PROGRESS_AT_LINK_CUT,
  messageProgressAt,
} from './message-progress.ts'

/** Per-link state is kept in a square matrix of this size, which exceeds every node ID. Random draws depend on it. */
const LINK_MATRIX_SIZE = 17
const linkIndex = (from: number, to: number): number => from * LINK_MATRIX_SIZE + to

/** A randomly lost message disappears somewhere in the middle half of its link. */
const MIN_LOSS_PROGRESS = 250_000
const MAX_LOSS_PROGRESS = 750_000
/** The `lossPlace` of a message that is not randomly lost. State hashes depend on this value. */
export const NO_LOSS_PLACE = 0

/** For the latency of a duplicate that the user makes, copy `c` of message `n` uses draw `n * 16 + c`. */
const COPY_DRAW_STRIDE = 16

/** A message in flight, and its copy if the network duplicated it. */
export interface NetworkSendResult {
  readonly flight: InFlightMessage
  readonly duplicate: InFlightMessage | null
}

/**
 * The simulated network. It holds the in-flight messages and applies latency, loss, duplication and cuts per link. A
 * link is one direction between two nodes.
 */
export class Network {
  /** The messages in flight, ordered by the time at which each arrives or is lost. */
  readonly inFlight: MinHeap<InFlightMessage>
  /** Where the servers and clients are. Call `setCuts` after changing it, to update the clients' links. */
  topology: Topology
  private readonly seed: number
  /** How many messages each link has carried. */
  private readonly sent: Uint32Array
  /** For each link, the arrival time of its latest in-order message, which the next one must not overtake. */
  private readonly lastArrival: Float64Array
  /** For each link, 1 if it is cut and 0 if it works. */
  private readonly cuts: Uint8Array
  /**
   * Each link's own settings, or `null` to use the cluster's. Shared between copies of the network, so never
   * mutated.
   */
  private linkOverrides: readonly (NetworkLinkSettings | null)[]
  /** The next tie-breaker for `inFlight`. Messages that are due at the same time keep the order of their scheduling. */
  private seq = 0
  /** The next message's serial number. Unlike `seq`, a serial number stays the same when a message is redelivered. */
  private serial = 0

  /** Creates an empty network, or a copy of `from`. */
  constructor(seed: number, from: Network | null = null) {
    const links = LINK_MATRIX_SIZE * LINK_MATRIX_SIZE
    this.seed = seed
    this.topology = from?.topology ?? FLAT_TOPOLOGY
    this.inFlight = from?.inFlight.copy() ?? new MinHeap()
    this.sent = from?.sent.slice() ?? new Uint32Array(links)
    this.lastArrival = from?.lastArrival.slice() ?? new Float64Array(links)
    this.cuts = from?.cuts.slice() ?? new Uint8Array(links)
    this.linkOverrides = from?.linkOverrides ?? new Array<null>(links).fill(null)
    this.seq = from?.seq ?? 0
    this.serial = from?.serial ?? 0
  }

  copy(): Network {
    return new Network(this.seed, this)
  }

  /** Adds the link state to `hash`. In-flight messages and the topology are hashed separately. */
  hashInto(hash: Hasher): void {
    hash.number(this.seq).number(this.serial)
    for (let link = 0; link < this.sent.length; link++) {
      const override = this.linkOverrides[link] ?? null
      const isUnused = this.sent[link] === 0 && this.cuts[link] === 0 && override === null
      if (isUnused) continue
      hash
        .number(link)
        .number(this.sent[link] as number)
        .number(this.lastArrival[link] as number)
      hash.number(this.cuts[link] as number)
      if (override !== null) for (const key of NETWORK_LINK_SETTING_KEYS) hash.number(override[key])
    }
  }

  /**
   * Sends a message, and draws its latency, loss and duplication. A duplicate is never randomly lost.
   * @param base The cluster's settings, for links that have none of their own.
   * @param sentIn The index of the current event.
   */
  send(message: Message, base: NetworkLinkSettings, now: Micros, sentIn: number): NetworkSendResult {
    const { from, to } = message
    const link = linkIndex(from, to)
    const settings = this.effectiveSettings(from, to, base)
    const n = ((this.sent[link] as number) + 1) | 0 // `| 0` keeps it a 32-bit integer.
    this.sent[link] = n
    const arrivesAt = this.drawArrivalTime(link, n, settings, now)
    const lost = randomChance(this.seed, RandomPurpose.Loss, link, n, settings.loss)
    const lossPlace = lost
      ? randomIntBetween(this.seed, RandomPurpose.LossPlace, link, n, MIN_LOSS_PROGRESS, MAX_LOSS_PROGRESS)
      : NO_LOSS_PLACE
    const copies = randomChance(this.seed, RandomPurpose.Duplicate, link, n, settings.duplicate) ? 1 : 0
    const name = { from, to, n, copy: 0 }
    const flight = this.launch(name, copies, message, now, sentIn, arrivesAt, lossPlace)
    if (copies === 0) return { flight, duplicate: null }
    const duplicateLatency = this.latency(RandomPurpose.DuplicateLatency, link, n, settings)
    const copyArrivesAt = (now + duplicateLatency) as Micros
    const copyName = { from, to, n, copy: 1 }
    const duplicate = this.launch(copyName, copies, message, now, sentIn, copyArrivesAt, NO_LOSS_PLACE)
    return { flight, duplicate }
  }

  /** Schedules immediate delivery of a message that was queued at a paused server. */
  redeliver(flight: InFlightMessage, now: Micros): void {
    this.inFlight.push({ ...flight, endsAt: now, seq: this.seq++, arrivesAt: now, lossReason: null })
  }

  /** Returns how many messages have been sent on a directed link, without duplicates. */
  countSent(from: NodeId, to: NodeId): number {
    return this.sent[linkIndex(from, to)] as number
  }

  isCut(from: number, to: number): boolean {
    return this.cuts[linkIndex(from, to)] === 1
  }

  /**
   * Cuts or restores each link between servers, as `isCut` decides. A client's links follow from where the
   * topology places it. Messages already in flight are affected too.
   */
  setCuts(isCut: (from: NodeId, to: NodeId) => boolean, servers: readonly NodeId[], now: Micros): void {
    for (const from of servers)
      for (const to of servers) this.cuts[linkIndex(from, to)] = from !== to && isCut(from, to) ? 1 : 0
    if (this.topology !== FLAT_TOPOLOGY) this.updateClientCuts(servers)
    this.inFlight.rewrite((flight) =>
      scheduleMessageArrivalOrLoss(flight, this.isCut(flight.id.from, flight.id.to), now),
    )
  }

  private updateClientCuts(servers: readonly NodeId[]): void {
    const update = (from: NodeId, to: NodeId) => {
      this.cuts[linkIndex(from, to)] = Number(
        isClientLinkCut(this.topology, from, to, (a, b) => this.isCut(a, b)),
      )
    }
    for (const client of CLIENT_IDS)
      for (const server of servers) {
        update(client, server)
        update(server, client)
      }
  }

  /** Gives a link its own settings, or removes them if `settings` is `null`. */
  setLink(from: NodeId, to: NodeId, settings: NetworkLinkSettings | null): void {
    this.linkOverrides = this.linkOverrides.map((old, link) =>
      link === linkIndex(from, to) ? settings : old,
    )
  }

  /** Returns a link's own settings, or `null` if it has none. */
  settingsOf(from: NodeId, to: NodeId): NetworkLinkSettings | null {
    return this.linkOverrides[linkIndex(from, to)] ?? null
  }

  /**
   * Returns the settings that a message sent now would get. A link's own settings take priority over the latency
   * between sites, which takes priority over `base`, the cluster's settings.
   */
  effectiveSettings(from: NodeId, to: NodeId, base: NetworkLinkSettings): NetworkLinkSettings {
    const { topology } = this
    if (topology === FLAT_TOPOLOGY) return this.linkOverrides[linkIndex(from, to)] ?? base
    // A client that is placed next to a server uses that server's links.
    const override = this.settingsOf(getLinkEndpoint(topology, from), getLinkEndpoint(topology, to))
    if (override !== null) return override
    const latency = getSiteLatency(topology, from, to)
    if (latency === null) return base
    const { latencyMin, latencyMax } = toLatencyRange(latency)
    return { latencyMin, latencyMax, loss: base.loss, duplicate: base.duplicate, reorder: base.reorder }
  }

  find(name: MessageId): InFlightMessage | undefined {
    return this.inFlight.all().find((flight) => hasMessageId(flight, name))
  }

  remove(flight: InFlightMessage): void {
    this.inFlight.rewrite((other) => (other === flight ? null : other))
  }

  /**
   * Postpones a message's arrival by the given duration. The message travels the rest of the way more slowly.
   * A negative duration speeds it up, and must not move its arrival before `now`. `HOLD_DELAY` stops it.
   */
  delay(flight: InFlightMessage, by: Micros, now: Micros): void {
    const legStartProgress = getStartOfNewLeg(flight, now)
    const arrivesAt = by === HOLD_DELAY ? NEVER : ((flight.arrivesAt + by) as Micros)
    const later = { ...flight, legStartsAt: now, legStartProgress, arrivesAt }
    this.replace(flight, scheduleMessageArrivalOrLoss(later, this.isCut(flight.id.from, flight.id.to), now))
  }

  /** Adds and returns a duplicate of a message. It starts where the original is now, and trails it by one latency. */
  duplicate(
    flight: InFlightMessage,
    base: NetworkLinkSettings,
    now: Micros,
    sentIn: number,
  ): InFlightMessage {
    const { from, to, n } = flight.id
    const copy = flight.copies + 1
    const link = linkIndex(from, to)
    const extraLatency = this.latency(
      RandomPurpose.DuplicateLatency,
      link,
      n * COPY_DRAW_STRIDE + copy,
      this.effectiveSettings(flight.message.from, flight.message.to, base),
    )
    const arrivesAt = (Math.max(flight.arrivesAt, now) + extraLatency) as Micros
    const legStartProgress = getStartOfNewLeg(flight, now)
    const duplicate = {
      ...flight,
      id: { from, to, n, copy },
      copies: copy,
      sentIn,
      serial: this.serial++,
      seq: this.seq++,
      legStartsAt: now,
      legStartProgress,
      arrivesAt,
      lossPlace: NO_LOSS_PLACE,
    }
    const scheduled = scheduleMessageArrivalOrLoss(duplicate, this.isCut(from, to), now)
    this.inFlight.rewrite((other) => withMessageDuplicateCount(other, scheduled))
    this.inFlight.push(scheduled)
    return scheduled
  }

  /** Puts a new message in flight, and returns it. */
  private launch(
    id: MessageId,
    copies: number,
    message: Message,
    now: Micros,
    sentIn: number,
    arrivesAt: Micros,
    lossPlace: number,
  ): InFlightMessage {
    const flight: InFlightMessage = {
      endsAt: arrivesAt,
      seq: this.seq++,
      id,
      message,
      sentAt: now,
      sentIn,
      serial: this.serial++,
      copies,
      legStartsAt: now,
      legStartProgress: 0,
      arrivesAt,
      lossPlace,
      lossReason: null,
    }
    const cut = this.isCut(id.from, id.to)
    const ready = cut || lossPlace !== NO_LOSS_PLACE ? scheduleMessageArrivalOrLoss(flight, cut, now) : flight
    this.inFlight.push(ready)
    return ready
  }

  /** Draws the arrival time of a link's `n`th message. Unless it is reordered, it waits its turn on the link. */
  private drawArrivalTime(link: number, n: number, settings: NetworkLinkSettings, now: Micros): Micros {
    const earliest = now + this.latency(RandomPurpose.Latency, link, n, settings)
    if (randomChance(this.seed, RandomPurpose.Reorder, link, n, settings.reorder)) {
      const maxDelay = MAX_REORDER_LATENCIES * settings.latencyMax
      const minDelay = maxDelay >> 2 // A quarter, rounded down.
      const delay = randomIntBetween(this.seed, RandomPurpose.ReorderDelay, link, n, minDelay, maxDelay)
      return (earliest + delay) as Micros
    }
    // Arrive at least 1 µs after the link's previous in-order message.
    const inOrder = Math.max(earliest, (this.lastArrival[link] as number) + 1)
    this.lastArrival[link] = inOrder
    return inOrder as Micros
  }

  private latency(purpose: RandomPurpose, link: number, n: number, settings: NetworkLinkSettings): number {
    const low = Math.max(1, settings.latencyMin)
    return randomIntBetween(this.seed, purpose, link, n, low, Math.max(low, settings.latencyMax))
  }

  /** Replaces a message in flight with an updated version of it. */
  replace(old: InFlightMessage, updated: InFlightMessage): void {
    this.inFlight.rewrite((flight) => (flight === old ? updated : flight))
  }
}

/** An immutable message in transit. */
export interface InFlightMessage extends ScheduledHeapItem {
  /** When the message arrives or is lost. `NEVER` while it is held. */
  readonly endsAt: Micros
  /** The link, the message's number `n` on it, and which `copy` this is: 0 for the original. */
  readonly id: MessageId
  readonly message: Message
  readonly sentAt: Micros
  /** The index of the event that sent the message. */
  readonly sentIn: number
  /** Numbers all of the run's messages in sending order, across links. */
  readonly serial: number
  /** The number of duplicates made so far, by the network or by interventions. */
  readonly copies: number
  /** When the current leg of the trip began. See `MessageMotion`. */
  readonly legStartsAt: Micros
  /** The message's progress when the current leg began. */
  readonly legStartProgress: number
  /** When the message reaches its recipient, unless it is lost before. */
  readonly arrivesAt: Micros
  /** The progress at which the message is randomly lost, or `NO_LOSS_PLACE`. */
  readonly lossPlace: number
  /** Why the message is lost at `endsAt`, or `null` if it arrives. */
  readonly lossReason: 'Loss' | 'Cut' | null
}

/** Returns a message's progress, but short of the recipient, so that a new leg has a distance to cover. */
const getStartOfNewLeg = (flight: InFlightMessage, now: Micros): number =>
  Math.min(messageProgressAt(flight, now), MESSAGE_PROGRESS_AT_ARRIVAL - 1)

/** Returns when a message will reach a point ahead of it. `progress` is in millionths of the whole distance. */
export function timeWhenMessageReachesProgress(flight: InFlightMessage, progress: number): Micros {
  const { legStartsAt, legStartProgress, arrivesAt } = flight
  if (progress >= MESSAGE_PROGRESS_AT_ARRIVAL) return arrivesAt
  const timeIntoLeg = Math.floor(
    ((arrivesAt - legStartsAt) * (progress - legStartProgress)) /
      (MESSAGE_PROGRESS_AT_ARRIVAL - legStartProgress),
  )
  return (legStartsAt + timeIntoLeg) as Micros
}

/**
 * Works out whether and when a message arrives or is lost, and returns the updated message.
 * A cut link drops only messages that are not yet halfway.
 */
export function scheduleMessageArrivalOrLoss(
  flight: InFlightMessage,
  cut: boolean,
  now: Micros,
): InFlightMessage {
  const cutAt =
    cut && messageProgressAt(flight, now) < MESSAGE_PROGRESS_AT_LINK_CUT
      ? timeWhenMessageReachesProgress(flight, MESSAGE_PROGRESS_AT_LINK_CUT)
      : Infinity
  const randomLossAt =
    flight.lossPlace === NO_LOSS_PLACE ? Infinity : timeWhenMessageReachesProgress(flight, flight.lossPlace)
  if (cutAt < randomLossAt) return withNextEvent(flight, cutAt as Micros, 'Cut')
  if (randomLossAt < Infinity) return withNextEvent(flight, randomLossAt as Micros, 'Loss')
  return withNextEvent(flight, flight.arrivesAt, null)
}

/** Returns the message with a new end time and loss reason, or the same object if neither has changed. */
function withNextEvent(
  flight: InFlightMessage,
  endsAt: Micros,
  lossReason: InFlightMessage['lossReason'],
): InFlightMessage {
  return flight.endsAt === endsAt && flight.lossReason === lossReason
    ? flight
    : { ...flight, endsAt, lossReason }
}

/**
 * Updates a message's count of duplicates after a new copy was made. Returns it unchanged if the copy is of
 * another message.
 */
export function withMessageDuplicateCount(flight: InFlightMessage, copy: InFlightMessage): InFlightMessage {
  const { from, to, n } = copy.id
  const isSame = flight.id.from === from && flight.id.to === to && flight.id.n === n
  return isSame ? { ...flight, copies: copy.copies } : flight
}

const hasMessageId = (flight: InFlightMessage, name: MessageId): boolean =>
  flight.id.from === name.from &&
  flight.id.to === name.to &&
  flight.id.n === name.n &&
  flight.id.copy === name.copy
