import type { MessageRecord } from '../../../core/simulation/columns.ts'
import type { InFlightMessage } from '../../../core/simulation/flight.ts'
import type { Settings } from '../../../core/simulation/settings.ts'
import type { ServerFrame } from '../../../engine/protocol/protocol.ts'
import { encodeGlyphData } from './cells.ts'
import { getMessageGlyphKind, MESSAGE_GLYPH_KINDS } from './flights.ts'

/** All that moves on the stage, as numbers: they reach the painter's thread in no time. */
export interface PackedStageScene {
  readonly flights: Float64Array<ArrayBuffer>
  /** Which of the flights is selected; −1 if none is. */
  readonly selected: number
  readonly timers: Float64Array<ArrayBuffer>
  readonly losses: Float64Array<ArrayBuffer>
  /** How long a lost message bursts, in µs. */
  readonly burstDuration: number
}

/** How many numbers there are to a flight: from, to, look, legAt, legFrom, arrivesAt, cells. */
export const PACKED_MESSAGE_STRIDE = 7
/** To a timer: which, server, whether it is paused, its term, when it was set, when it is due. */
export const PACKED_TIMER_STRIDE = 6
/** An election timer, a leader's lease, a leader's look whether it hears a majority, a write to a disk. */
export const STAGE_TIMER_KINDS = ['election', 'lease', 'quorum', 'write'] as const
/** To a lost message: from, to, the place where it is lost, when. */
export const PACKED_LOSS_STRIDE = 4

/** Packs the messages on their way, those that wait for a server to resume among them. */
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
    packed[i++] = encodeGlyphData(message)
  }
  return packed
}

/** Packs the timers that run. */
export function packServerTimers(
  servers: readonly ServerFrame[],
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

/** Packs where messages were lost. */
export function packLostMessages(lost: readonly MessageRecord[]): PackedStageScene['losses'] {
  return Float64Array.from(lost.flatMap(({ from, to, place, endsAt }) => [from, to, place, endsAt]))
}
