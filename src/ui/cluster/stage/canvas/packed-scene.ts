import type { InFlightMessage } from '#core/simulation/network.ts'
import type { MessageRecord } from '#core/simulation/records.ts'
import type { Settings } from '#core/simulation/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { encodeMessageGlyphData, getMessageGlyphKind, MESSAGE_GLYPH_KINDS } from './message-glyphs.ts'

/**
 * The stage's animated content, packed into typed arrays that transfer to the render worker without copying.
 */
export interface PackedStageScene {
  readonly flights: Float64Array<ArrayBuffer>
  /** Index of the selected message, or −1. */
  readonly selected: number
  readonly timers: Float64Array<ArrayBuffer>
  readonly losses: Float64Array<ArrayBuffer>
  /** Duration of the animation for a lost message, in simulated µs. */
  readonly burstDuration: number
}

/**
 * How many array elements one in-flight message takes up. In order: sender, receiver, glyph kind, the
 * `legAt`, `legFrom` and `arrivesAt` of `InFlightMessage`, and the result of `encodeMessageGlyphData`.
 */
export const PACKED_MESSAGE_STRIDE = 7
/**
 * How many array elements one timer takes up: kind, server, paused (0 or 1), term, start time and deadline.
 */
export const PACKED_TIMER_STRIDE = 6
/** The timers drawn on a server: election timeout, leader lease, CheckQuorum and disk write. */
export const STAGE_TIMER_KINDS = ['election', 'lease', 'quorum', 'write'] as const
/**
 * How many array elements one lost message takes up: sender, receiver, how far it got (in millionths of its
 * path) and when it was lost.
 */
export const PACKED_LOST_MESSAGE_STRIDE = 4

/** Packs messages into a typed array with `PACKED_MESSAGE_STRIDE` numbers each. */
export function packInFlightMessages(flights: readonly InFlightMessage[]): PackedStageScene['flights'] {
  const packed = new Float64Array(flights.length * PACKED_MESSAGE_STRIDE)
  let i = 0
  for (const flight of flights) {
    const { message, legAt, legFrom, arrivesAt } = flight
    packed[i++] = message.from
    packed[i++] = message.to
    packed[i++] = MESSAGE_GLYPH_KINDS.indexOf(getMessageGlyphKind(flight))
    packed[i++] = legAt
    packed[i++] = legFrom
    packed[i++] = arrivesAt
    packed[i++] = encodeMessageGlyphData(message)
  }
  return packed
}

/** Packs the servers' active timers into a typed array with `PACKED_TIMER_STRIDE` numbers each. */
export function packServerTimers(
  servers: readonly ServerViewModel[],
  settings: Settings,
): PackedStageScene['timers'] {
  const numbers: number[] = []
  for (const server of servers) {
    const { id, state, currentTerm, electionSetAt, electionDue, clockRate, leaderState, writing } = server
    if (state === 'down') continue
    const put = (kind: (typeof STAGE_TIMER_KINDS)[number], from: number, to: number) => {
      if (to < Infinity && to > from)
        numbers.push(STAGE_TIMER_KINDS.indexOf(kind), id, state === 'paused' ? 1 : 0, currentTerm, from, to)
    }
    put('election', electionSetAt, electionDue)
    const timeout = (settings.electionTimeoutMin * 1000) / clockRate
    if (leaderState?.leaseUntil != null)
      put('lease', leaderState.leaseUntil - timeout, leaderState.leaseUntil)
    if (leaderState !== null) put('quorum', leaderState.quorumDue - timeout, leaderState.quorumDue)
    const latency = server.diskLatency ?? settings.diskLatency
    if (writing !== null) put('write', writing.until - latency, writing.until)
  }
  return Float64Array.from(numbers)
}

/** Packs lost messages into a typed array with `PACKED_LOST_MESSAGE_STRIDE` numbers each. */
export function packLostMessages(lost: readonly MessageRecord[]): PackedStageScene['losses'] {
  return Float64Array.from(lost.flatMap(({ from, to, place, endsAt }) => [from, to, place, endsAt]))
}
