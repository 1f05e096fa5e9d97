import { dequal } from 'dequal'
import { klona } from 'klona'
import type { Flight } from '../simulation/flight.ts'
import type { Answers, Frame, Reply, ServerFrame, Upcoming } from './protocol.ts'

/** A message on its way, or just its serial, if it is the very one that was sent with the frame before. */
type Sent = Flight | number
type WithFlight = Extract<Upcoming, { flight: Flight }>
type SentUpcoming = Exclude<Upcoming, WithFlight> | (Omit<WithFlight, 'flight'> & { readonly flight: Sent })
type PackedServer = Omit<ServerFrame, 'waiting'> & { readonly waiting: readonly Sent[] }
/** The parts of a frame that most events leave as they are. */
type Lasting = Pick<Frame, 'settings' | 'clients' | 'cuts' | 'links'>
type SentFrame = Omit<Frame, 'flights' | 'servers' | 'upcoming' | keyof Lasting> &
  Partial<Lasting> & {
    readonly flights: readonly Sent[]
    readonly servers: readonly Partial<PackedServer>[]
    readonly upcoming: readonly SentUpcoming[]
  }

type SentAnswer = Exclude<Answers[keyof Answers], Frame> | SentFrame

/** A reply as it crosses from the worker to the page. */
export type SentReply =
  | Exclude<Reply, { kind: 'answer' }>
  | { readonly id: number; readonly kind: 'answer'; readonly answer: SentAnswer }

const isFrame = (answer: Answers[keyof Answers]): answer is Frame => 'flights' in answer
const isSentFrame = (answer: SentAnswer): answer is SentFrame => 'flights' in answer

/**
 * The worker's end. It sends only what the page does not have: each flight once, and of servers what has changed. The page
 * has less to read then, and what has not changed stays the same object there.
 */
export class Sender {
  private sent = new Map<number, Flight>()
  private servers: Partial<PackedServer>[] = []
  private readonly lasting: Partial<Lasting> = {}

  pack(reply: Reply): SentReply {
    if (reply.kind !== 'answer') return reply
    const { answer: frame } = reply
    if (!isFrame(frame)) return { ...reply, answer: frame }
    const next = new Map<number, Flight>()
    const pack = (flight: Flight): Sent => {
      next.set(flight.serial, flight)
      return this.sent.get(flight.serial) === flight ? flight.serial : flight
    }
    const { settings, clients, cuts, links, ...rest } = frame
    this.servers = frame.servers.map((_, i) => this.servers[i] ?? {})
    const packed: SentFrame = {
      ...rest,
      ...changesOf({ settings, clients, cuts, links }, this.lasting),
      flights: frame.flights.map(pack),
      servers: frame.servers.map(({ waiting, ...server }, i) => ({
        ...changesOf(server, this.servers[i] ?? {}),
        ...(waiting.length > 0 && { waiting: waiting.map(pack) }),
      })),
      upcoming: frame.upcoming.map((it) => ('flight' in it ? { ...it, flight: pack(it.flight) } : it)),
    }
    this.sent = next
    return { ...reply, answer: packed }
  }
}

/** What differs from `known`, which is brought up to date. It keeps copies: the simulation changes its own in place. */
function changesOf<T extends object>(now: T, known: Partial<T>): Partial<T> {
  const changes: Partial<T> = {}
  for (const key in now) {
    const value = now[key]
    if (dequal(value, known[key])) continue
    changes[key] = value
    // Each `structuredClone` would leave a buffer behind that the browser frees only minutes later.
    known[key] = klona(value)
  }
  return changes
}

const NONE: readonly Flight[] = []

/** The page's end. */
export class Receiver {
  private received = new Map<number, Flight>()
  private last: Frame | null = null

  unpack(reply: SentReply): Reply {
    if (reply.kind !== 'answer') return reply
    const { answer: frame } = reply
    if (!isSentFrame(frame)) return { ...reply, answer: frame }
    const next = new Map<number, Flight>()
    const unpack = (sent: Sent): Flight => {
      const flight = typeof sent === 'number' ? this.received.get(sent) : sent
      if (flight === undefined) throw new Error('a message is not known here')
      next.set(flight.serial, flight)
      return flight
    }
    const { last } = this
    const serverOf = (changes: Partial<PackedServer>, i: number) => {
      const before = last?.servers[i]
      const waiting = changes.waiting?.map(unpack) ?? NONE
      const isSame = waiting === before?.waiting && Object.keys(changes).length === 0
      return isSame ? before : { ...before, ...changes, waiting }
    }
    // The first frame is sent whole, and so is each new server.
    const answer = {
      ...last,
      ...frame,
      flights: frame.flights.map(unpack),
      servers: frame.servers.map(serverOf),
      upcoming: frame.upcoming.map((it) => ('flight' in it ? { ...it, flight: unpack(it.flight) } : it)),
    } as Frame
    this.received = next
    this.last = answer
    return { ...reply, answer }
  }
}
