import { dequal } from 'dequal'
import { klona } from 'klona'
import type {
  ClientFrame,
  Frame,
  ResponseEnvelope,
  ServerFrame,
  UpcomingEvent,
  WorkerResponseMap,
} from './protocol.ts'

/** `T` with the fields `Keys`, or their array items, replaced by interned ids. */
type WithInternedIds<T, Keys> = {
  readonly [Key in keyof T]: Key extends Keys ? InternedIdsFor<T[Key]> : T[Key]
}
type InternedIdsFor<Part> = Part extends readonly (infer Item)[]
  ? readonly InternedId<Item>[]
  : InternedId<Part>

type EncodedServer = Partial<WithInternedIds<ServerFrame, 'entries' | 'waiting'>>
type EncodedUpcomingEvent = WithInternedIds<UpcomingEvent, 'flight' | 'operation'>
/** The fields of a frame that rarely change. */
interface StableFields extends Pick<Frame, 'settings' | 'cuts' | 'links'> {
  readonly clients: readonly WithInternedIds<ClientFrame, 'open' | 'done'>[]
}
type EncodedFrame = Omit<WithInternedIds<Frame, 'flights'>, 'servers' | 'upcoming' | keyof StableFields> &
  Partial<StableFields> & {
    readonly servers: readonly EncodedServer[]
    readonly upcoming: readonly EncodedUpcomingEvent[]
    readonly delivery: InternTableUpdate
  }

type EncodedResult = Exclude<WorkerResponseMap[keyof WorkerResponseMap], Frame> | EncodedFrame

/** A worker response as sent through `postMessage`, with frames delta-encoded. */
export type EncodedResponse =
  | Exclude<ResponseEnvelope, { kind: 'answer' }>
  | { readonly id: number; readonly kind: 'answer'; readonly answer: EncodedResult }

const isFrame = (answer: WorkerResponseMap[keyof WorkerResponseMap]): answer is Frame => 'flights' in answer
const isEncodedFrame = (answer: EncodedResult): answer is EncodedFrame => 'flights' in answer

/**
 * Delta-encodes frames in the worker. Each message, log entry and command is sent once, and server fields
 * only when they change. This cuts cloning costs and preserves the identity of unchanged objects on the main
 * thread.
 */
export class ResponseEncoder {
  private readonly interner = new ObjectInterner()
  private servers: EncodedServer[] = []
  private readonly stableFields: Partial<StableFields> = {}

  encode(reply: ResponseEnvelope): EncodedResponse {
    if (reply.kind !== 'answer') return reply
    const { answer } = reply
    return { ...reply, answer: isFrame(answer) ? this.encodeFrame(answer) : answer }
  }

  private encodeFrame({ settings, clients, cuts, links, ...frame }: Frame): EncodedFrame {
    const { intern } = this.interner
    const sentClients = clients.map((it) => ({ ...it, open: it.open.map(intern), done: it.done.map(intern) }))
    this.servers = frame.servers.map((_, i) => this.servers[i] ?? {})
    return {
      ...frame,
      ...diffAndUpdate({ settings, clients: sentClients, cuts, links }, this.stableFields),
      flights: frame.flights.map(intern),
      servers: frame.servers.map((it, i) =>
        diffAndUpdate(
          { ...it, entries: it.entries.map(intern), waiting: it.waiting.map(intern) },
          this.servers[i] ?? {},
        ),
      ),
      upcoming: frame.upcoming.map((it) => {
        if ('flight' in it) return { ...it, flight: intern(it.flight) }
        return 'operation' in it ? { ...it, operation: intern(it.operation) } : it
      }),
      delivery: this.interner.flush(),
    }
  }
}

/**
 * Returns the fields that differ from `known`, and updates `known` with copies, since the simulation mutates
 * the originals.
 */
function diffAndUpdate<T extends object>(now: T, known: Partial<T>): Partial<T> {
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

/** Rebuilds full frames from the output of `ResponseEncoder`. It must see every response, in order. */
export class ResponseDecoder {
  private readonly internTable = new InternTable()
  private last: Frame | null = null

  decode(reply: EncodedResponse): ResponseEnvelope {
    if (reply.kind !== 'answer') return reply
    const { answer } = reply
    return { ...reply, answer: isEncodedFrame(answer) ? this.decodeFrame(answer) : answer }
  }

  private decodeFrame({ delivery, clients, ...frame }: EncodedFrame): Frame {
    const { last, internTable } = this
    const { get } = internTable
    internTable.update(delivery)
    // The first frame is sent whole, and so is each new server.
    this.last = {
      ...last,
      ...frame,
      clients:
        clients?.map((it) => ({ ...it, open: it.open.map(get), done: it.done.map(get) })) ?? last?.clients,
      flights: frame.flights.map(get),
      servers: frame.servers.map((changes, i) => this.decodeServer(last?.servers[i], changes)),
      upcoming: frame.upcoming.map((it) => {
        if ('flight' in it) return { ...it, flight: get(it.flight) }
        return 'operation' in it ? { ...it, operation: get(it.operation) } : it
      }),
    } as Frame
    return this.last
  }

  private decodeServer(before: ServerFrame | undefined, changes: EncodedServer) {
    if (Object.keys(changes).length === 0) return before
    const { get } = this.internTable
    const entries = changes.entries?.map(get) ?? before?.entries
    return { ...before, ...changes, entries, waiting: changes.waiting?.map(get) ?? before?.waiting }
  }
}

/** An id sent in place of an immutable object, such as a log entry. */
type InternedId<T> = number & { readonly standsFor: T }

/** The objects that the decoder must add to its intern table for a frame, and the ids that it can drop. */
export interface InternTableUpdate {
  readonly added: readonly (readonly [number, object])[]
  readonly dropped: readonly number[]
}

/** Assigns ids to objects, so that each is sent only once as long as consecutive frames refer to it. */
class ObjectInterner {
  private readonly interned = new Map<object, { readonly id: number; isUsed: boolean }>()
  private added: [number, object][] = []
  private last = 0

  readonly intern = <T extends object>(value: T): InternedId<T> => {
    const known = this.interned.get(value)
    if (known !== undefined) {
      known.isUsed = true
      return known.id as InternedId<T>
    }
    const id = ++this.last
    this.interned.set(value, { id, isUsed: true })
    this.added.push([id, value])
    return id as InternedId<T>
  }

  /** Ends a frame: returns the new objects, and evicts those that the frame did not use. */
  flush(): InternTableUpdate {
    const { added } = this
    const dropped: number[] = []
    this.interned.forEach((known, value) => {
      if (!known.isUsed) {
        dropped.push(known.id)
        this.interned.delete(value)
      }
      known.isUsed = false
    })
    this.added = []
    return { added, dropped }
  }
}

/** Resolves the ids assigned by `ObjectInterner`. */
class InternTable {
  private readonly objects = new Map<number, object>()

  update({ added, dropped }: InternTableUpdate): void {
    for (const [id, value] of added) this.objects.set(id, value)
    for (const id of dropped) this.objects.delete(id)
  }

  readonly get = <T>(id: InternedId<T>): T => {
    const value = this.objects.get(id)
    if (value === undefined) throw new Error('a part of the frame is not known here')
    return value as T
  }
}
