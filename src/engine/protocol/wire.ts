import { dequal } from 'dequal'
import { klona } from 'klona'
import type { Answers, ClientFrame, Frame, Reply, ServerFrame, Upcoming } from './protocol.ts'
import { Delivered, type Delivery, type Ticket, Tickets } from './sent-once.ts'

/** With tickets in place of some of its parts, or of the items in them. */
type Ticketed<T, Keys> = {
  readonly [Key in keyof T]: Key extends Keys ? TicketsFor<T[Key]> : T[Key]
}
type TicketsFor<Part> = Part extends readonly (infer Item)[] ? readonly Ticket<Item>[] : Ticket<Part>

type SentServer = Partial<Ticketed<ServerFrame, 'entries' | 'waiting'>>
type SentUpcoming = Ticketed<Upcoming, 'flight' | 'operation'>
/** The parts of a frame that most events leave as they are. */
interface Lasting extends Pick<Frame, 'settings' | 'cuts' | 'links'> {
  readonly clients: readonly Ticketed<ClientFrame, 'open' | 'done'>[]
}
type SentFrame = Omit<Ticketed<Frame, 'flights'>, 'servers' | 'upcoming' | keyof Lasting> &
  Partial<Lasting> & {
    readonly servers: readonly SentServer[]
    readonly upcoming: readonly SentUpcoming[]
    readonly delivery: Delivery
  }

type SentAnswer = Exclude<Answers[keyof Answers], Frame> | SentFrame

/** A reply as it crosses from the worker to the page. */
export type SentReply =
  | Exclude<Reply, { kind: 'answer' }>
  | { readonly id: number; readonly kind: 'answer'; readonly answer: SentAnswer }

export const isFrame = (answer: Answers[keyof Answers]): answer is Frame => 'flights' in answer
const isSentFrame = (answer: SentAnswer): answer is SentFrame => 'flights' in answer

/**
 * The worker's end. It sends only what the page does not have: each message, entry and command once, and of servers what
 * has changed. The page has less to read then, and what has not changed stays the same object there.
 */
export class Sender {
  private readonly tickets = new Tickets()
  private servers: SentServer[] = []
  private readonly lasting: Partial<Lasting> = {}

  pack(reply: Reply): SentReply {
    if (reply.kind !== 'answer') return reply
    const { answer } = reply
    return { ...reply, answer: isFrame(answer) ? this.packFrame(answer) : answer }
  }

  private packFrame({ settings, clients, cuts, links, ...frame }: Frame): SentFrame {
    const { of } = this.tickets
    const sentClients = clients.map((it) => ({ ...it, open: it.open.map(of), done: it.done.map(of) }))
    this.servers = frame.servers.map((_, i) => this.servers[i] ?? {})
    return {
      ...frame,
      ...changesOf({ settings, clients: sentClients, cuts, links }, this.lasting),
      flights: frame.flights.map(of),
      servers: frame.servers.map((it, i) =>
        changesOf({ ...it, entries: it.entries.map(of), waiting: it.waiting.map(of) }, this.servers[i] ?? {}),
      ),
      upcoming: frame.upcoming.map((it) => {
        if ('flight' in it) return { ...it, flight: of(it.flight) }
        return 'operation' in it ? { ...it, operation: of(it.operation) } : it
      }),
      delivery: this.tickets.deliver(),
    }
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

/** The page's end. */
export class Receiver {
  private readonly delivered = new Delivered()
  private last: Frame | null = null

  unpack(reply: SentReply): Reply {
    if (reply.kind !== 'answer') return reply
    const { answer } = reply
    return { ...reply, answer: isSentFrame(answer) ? this.unpackFrame(answer) : answer }
  }

  private unpackFrame({ delivery, clients, ...frame }: SentFrame): Frame {
    const { last, delivered } = this
    const { get } = delivered
    delivered.take(delivery)
    // The first frame is sent whole, and so is each new server.
    this.last = {
      ...last,
      ...frame,
      clients:
        clients?.map((it) => ({ ...it, open: it.open.map(get), done: it.done.map(get) })) ?? last?.clients,
      flights: frame.flights.map(get),
      servers: frame.servers.map((changes, i) => this.changed(last?.servers[i], changes)),
      upcoming: frame.upcoming.map((it) => {
        if ('flight' in it) return { ...it, flight: get(it.flight) }
        return 'operation' in it ? { ...it, operation: get(it.operation) } : it
      }),
    } as Frame
    return this.last
  }

  private changed(before: ServerFrame | undefined, changes: SentServer) {
    if (Object.keys(changes).length === 0) return before
    const { get } = this.delivered
    const entries = changes.entries?.map(get) ?? before?.entries
    return { ...before, ...changes, entries, waiting: changes.waiting?.map(get) ?? before?.waiting }
  }
}
