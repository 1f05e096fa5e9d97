import type { Hasher } from '../../base/hash.ts'
import { MinHeap, type ScheduledHeapItem } from '../../base/heap.ts'
import type { Micros, NodeId } from '../../base/ids.ts'
import { RandomPurpose, randomChance, randomIntBetween } from '../../base/random.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { MessageId } from '../model/script.ts'
import type { NetworkLinkSettings } from '../model/settings.ts'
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
  MESSAGE_PROGRESS_AT_ARRIVAL,
  MESSAGE_PROGRESS_AT_LINK_CUT,
  messageProgressAt,
} from './message-progress.ts'

/** Node IDs range from 1 to 16, so per-link state fits in a square matrix of this size. */
const LINK_MATRIX_SIZE = 17
const linkIndex = (from: number, to: number): number => from * LINK_MATRIX_SIZE + to

/** The settings that a single link can override. State hashes depend on their order. */
export const NETWORK_LINK_SETTING_KEYS = ['latencyMin', 'latencyMax', 'loss', 'duplicate', 'reorder'] as const

/** A message in flight, and its copy if the network duplicated it. */
export interface NetworkSendResult {
  readonly flight: InFlightMessage
  readonly duplicate: InFlightMessage | null
}

/**
 * The simulated network. It holds the in-flight messages and applies latency, loss, duplication and cuts per
 * link.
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
  private readonly cuts: Uint8Array
  /**
   * Each link's own settings, or `null` to use the cluster's. Shared between copies of the network, so never
   * mutated.
   */
  private linkOverrides: readonly (NetworkLinkSettings | null)[]
  private seq = 0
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
      const own = this.linkOverrides[link] ?? null
      if (this.sent[link] === 0 && this.cuts[link] === 0 && own === null) continue
      hash
        .number(link)
        .number(this.sent[link] as number)
        .number(this.lastArrival[link] as number)
      hash.number(this.cuts[link] as number)
      if (own !== null) for (const key of NETWORK_LINK_SETTING_KEYS) hash.number(own[key])
    }
  }

  /**
   * Sends a message. The random draws for its latency, loss and duplication do not depend on other links'
   * traffic.
   */
  send(message: Message, base: NetworkLinkSettings, now: Micros, cause: number): NetworkSendResult {
    const { from, to } = message
    const link = linkIndex(from, to)
    const settings = this.effectiveSettings(from, to, base)
    const n = ((this.sent[link] as number) + 1) | 0
    this.sent[link] = n
    const arrivesAt = this.arrival(link, n, settings, now)
    const lost = randomChance(this.seed, RandomPurpose.Loss, link, n, settings.loss)
    const lossPlace = lost
      ? randomIntBetween(this.seed, RandomPurpose.LossPlace, link, n, 250_000, 750_000)
      : 0
    const copies = randomChance(this.seed, RandomPurpose.Duplicate, link, n, settings.duplicate) ? 1 : 0
    const flight = this.launch({ from, to, n, copy: 0 }, copies, message, now, cause, arrivesAt, lossPlace)
    if (copies === 0) return { flight, duplicate: null }
    const duplicateArrivesAt = (now +
      this.latency(RandomPurpose.DuplicateLatency, link, n, settings)) as Micros
    return {
      flight,
      duplicate: this.launch({ from, to, n, copy: 1 }, copies, message, now, cause, duplicateArrivesAt, 0),
    }
  }

  /** Schedules immediate delivery of a message that was queued at a paused server. */
  redeliver(flight: InFlightMessage, now: Micros): void {
    this.inFlight.push({ ...flight, at: now, seq: this.seq++, arrivesAt: now, lost: null })
  }

  /** Returns how many messages have been sent on a directed link, without duplicates. */
  countSent(from: NodeId, to: NodeId): number {
    return this.sent[linkIndex(from, to)] as number
  }

  isCut(from: number, to: number): boolean {
    return this.cuts[linkIndex(from, to)] === 1
  }

  /**
   * Cuts or restores each link between servers, as `isCut` decides. The clients' links follow from their
   * places. Messages already in flight are affected too.
   */
  setCuts(isCut: (from: NodeId, to: NodeId) => boolean, servers: readonly NodeId[], now: Micros): void {
    for (const from of servers)
      for (const to of servers) this.cuts[linkIndex(from, to)] = from !== to && isCut(from, to) ? 1 : 0
    if (this.topology !== FLAT_TOPOLOGY) this.updateClientCuts(servers)
    this.inFlight.rewrite((flight) =>
      scheduleMessageArrivalOrLoss(flight, this.isCut(flight.name.from, flight.name.to), now),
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

  setLink(from: NodeId, to: NodeId, settings: NetworkLinkSettings | null): void {
    this.linkOverrides = this.linkOverrides.map((old, link) =>
      link === linkIndex(from, to) ? settings : old,
    )
  }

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
    const own = this.settingsOf(getLinkEndpoint(topology, from), getLinkEndpoint(topology, to))
    const latency = getSiteLatency(topology, from, to)
    if (own !== null || latency === null) return own ?? base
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
   * A negative duration speeds it up, and must not move its arrival before `now`.
   */
  delay(flight: InFlightMessage, by: Micros, now: Micros): void {
    const legFrom = Math.min(messageProgressAt(flight, now), MESSAGE_PROGRESS_AT_ARRIVAL - 1)
    const arrivesAt = (flight.arrivesAt + by) as Micros
    const later = { ...flight, legAt: now, legFrom, arrivesAt }
    this.replace(
      flight,
      scheduleMessageArrivalOrLoss(later, this.isCut(flight.name.from, flight.name.to), now),
    )
  }

  /** Adds and returns a duplicate of an in-flight message, starting at the original's current progress. */
  duplicate(flight: InFlightMessage, base: NetworkLinkSettings, now: Micros, cause: number): InFlightMessage {
    const { from, to, n } = flight.name
    const copy = flight.copies + 1
    const link = linkIndex(from, to)
    const extraLatency = this.latency(
      RandomPurpose.DuplicateLatency,
      link,
      n * 16 + copy,
      this.effectiveSettings(flight.message.from, flight.message.to, base),
    )
    const arrivesAt = (Math.max(flight.arrivesAt, now) + extraLatency) as Micros
    const legFrom = Math.min(messageProgressAt(flight, now), MESSAGE_PROGRESS_AT_ARRIVAL - 1)
    const clone = { ...flight, name: { from, to, n, copy }, copies: copy, cause }
    const ready = {
      ...clone,
      serial: this.serial++,
      seq: this.seq++,
      legAt: now,
      legFrom,
      arrivesAt,
      lossPlace: 0,
    }
    const scheduled = scheduleMessageArrivalOrLoss(ready, this.isCut(from, to), now)
    this.inFlight.rewrite((other) => withMessageDuplicateCount(other, scheduled))
    this.inFlight.push(scheduled)
    return scheduled
  }

  private launch(
    name: MessageId,
    copies: number,
    message: Message,
    now: Micros,
    cause: number,
    arrivesAt: Micros,
    lossPlace: number,
  ): InFlightMessage {
    const flight: InFlightMessage = {
      at: arrivesAt,
      seq: this.seq++,
      name,
      message,
      sentAt: now,
      cause,
      serial: this.serial++,
      copies,
      legAt: now,
      legFrom: 0,
      arrivesAt,
      lossPlace,
      lost: null,
    }
    const cut = this.isCut(name.from, name.to)
    const ready = cut || lossPlace > 0 ? scheduleMessageArrivalOrLoss(flight, cut, now) : flight
    this.inFlight.push(ready)
    return ready
  }

  private arrival(link: number, n: number, settings: NetworkLinkSettings, now: Micros): Micros {
    const arrives = now + this.latency(RandomPurpose.Latency, link, n, settings)
    if (randomChance(this.seed, RandomPurpose.Reorder, link, n, settings.reorder)) {
      const maxDelay = MAX_REORDER_LATENCIES * settings.latencyMax
      return (arrives +
        randomIntBetween(this.seed, RandomPurpose.ReorderDelay, link, n, maxDelay >> 2, maxDelay)) as Micros
    }
    const inOrder = Math.max(arrives, (this.lastArrival[link] as number) + 1)
    this.lastArrival[link] = inOrder
    return inOrder as Micros
  }

  private latency(purpose: RandomPurpose, link: number, n: number, settings: NetworkLinkSettings): number {
    const low = Math.max(1, settings.latencyMin)
    return randomIntBetween(this.seed, purpose, link, n, low, Math.max(low, settings.latencyMax))
  }

  /** Puts `by` in the place of a message in flight. */
  replace(old: InFlightMessage, by: InFlightMessage): void {
    this.inFlight.rewrite((flight) => (flight === old ? by : flight))
  }
}

/**
 * An immutable message in transit. It moves toward its recipient at a constant speed, which a delay can
 * change. `legAt` is when it began moving at its current speed, and `legFrom` is how far it had traveled by
 * then.
 */
export interface InFlightMessage extends ScheduledHeapItem {
  /** When the message arrives or is lost. */
  readonly at: Micros
  readonly name: MessageId
  readonly message: Message
  readonly sentAt: Micros
  /** The index of the event that sent the message. */
  readonly cause: number
  /** The message's sequence number within the run, in sending order. */
  readonly serial: number
  /** The number of duplicates made so far, by the network or by interventions. */
  readonly copies: number
  readonly legAt: Micros
  readonly legFrom: number
  readonly arrivesAt: Micros
  /** Where along the link the message is randomly lost, in millionths of the distance, or 0 if it is not. */
  readonly lossPlace: number
  /** Why the message is lost at time `at`, or `null` if it arrives. */
  readonly lost: 'Loss' | 'Cut' | null
}

/**
 * Returns when a message will reach a point ahead of it. `progress` is in millionths of the whole distance.
 */
export function timeWhenMessageReachesProgress(flight: InFlightMessage, progress: number): Micros {
  const { legAt, legFrom, arrivesAt } = flight
  if (progress >= MESSAGE_PROGRESS_AT_ARRIVAL) return arrivesAt
  const share = Math.floor(
    ((arrivesAt - legAt) * (progress - legFrom)) / (MESSAGE_PROGRESS_AT_ARRIVAL - legFrom),
  )
  return (legAt + share) as Micros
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
  const loss = flight.lossPlace > 0 ? timeWhenMessageReachesProgress(flight, flight.lossPlace) : Infinity
  if (cutAt < loss) return withNextEvent(flight, cutAt as Micros, 'Cut')
  if (loss < Infinity) return withNextEvent(flight, loss as Micros, 'Loss')
  return withNextEvent(flight, flight.arrivesAt, null)
}

/** Returns the message with a new end time and loss reason, or the same object if neither has changed. */
function withNextEvent(flight: InFlightMessage, at: Micros, lost: InFlightMessage['lost']): InFlightMessage {
  return flight.at === at && flight.lost === lost ? flight : { ...flight, at, lost }
}

/**
 * Updates a message's count of duplicates after a new copy was made. Returns it unchanged if the copy is of
 * another message.
 */
export function withMessageDuplicateCount(flight: InFlightMessage, copy: InFlightMessage): InFlightMessage {
  const { from, to, n } = copy.name
  const isSame = flight.name.from === from && flight.name.to === to && flight.name.n === n
  return isSame ? { ...flight, copies: copy.copies } : flight
}

const hasMessageId = (flight: InFlightMessage, name: MessageId): boolean =>
  flight.name.from === name.from &&
  flight.name.to === name.to &&
  flight.name.n === name.n &&
  flight.name.copy === name.copy

/** A reordered message is delayed by up to this many times the link's highest latency. */
const MAX_REORDER_LATENCIES = 3

/** Returns the longest time that a message can take on a link, in µs. */
export const getLongestLatency = ({ latencyMin, latencyMax, reorder }: NetworkLinkSettings): number =>
  Math.max(latencyMin, latencyMax) + (reorder > 0 ? MAX_REORDER_LATENCIES * latencyMax : 0)
