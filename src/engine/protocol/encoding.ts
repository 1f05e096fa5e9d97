// Shrinks the frames that the worker posts to the page many times a second. Consecutive frames are mostly alike, so the
// encoder uses two techniques, which the decoder reverses:
// - A server's fields, and the frame's rarely changing fields, are left out unless they have changed.
// - Immutable objects (messages, log entries, client operations) are *interned*: sent once, and then named by
//   ID.

import { dequal } from 'dequal'
import { klona } from 'klona'
import type {
  ClientViewModel,
  Frame,
  ServerViewModel,
  WorkerResponseEnvelope,
  WorkerResponseMap,
} from './protocol.ts'

/** `T` with the given fields replaced by numeric IDs, so that repeated objects need not be sent again. */
type WithInternedIds<T, Keys> = {
  readonly [Key in keyof T]: Key extends Keys ? InternedIdsFor<T[Key]> : T[Key]
}
type InternedIdsFor<Part> = Part extends readonly (infer Item)[]
  ? readonly InternedId<Item>[]
  : InternedId<Part>

type EncodedServer = Partial<WithInternedIds<ServerViewModel, 'entries' | 'waiting'>>
/** The fields of a `Frame` that rarely change, and so are sent only when they do. */
interface StableFields extends Pick<Frame, 'settings' | 'cuts' | 'linkOverrides' | 'topology' | 'changes'> {
  readonly clients: readonly WithInternedIds<ClientViewModel, 'pending' | 'done'>[]
}
type EncodedFrame = Omit<WithInternedIds<Frame, 'inFlightMessages'>, 'servers' | keyof StableFields> &
  Partial<StableFields> & {
    readonly servers: readonly EncodedServer[]
    readonly internUpdate: InternTableUpdate
  }

type EncodedResult = Exclude<WorkerResponseMap[keyof WorkerResponseMap], Frame> | EncodedFrame

/** A worker response as sent through `postMessage`, with frames delta-encoded. */
export type EncodedWorkerResponse =
  | Exclude<WorkerResponseEnvelope, { kind: 'response' }>
  | { readonly id: number; readonly kind: 'response'; readonly response: EncodedResult }

const isFrame = (response: WorkerResponseMap[keyof WorkerResponseMap]): response is Frame =>
  'inFlightMessages' in response
const isEncodedFrame = (response: EncodedResult): response is EncodedFrame => 'inFlightMessages' in response

/**
 * Encodes responses in the worker. This cuts the cost of cloning them, and lets unchanged objects keep their
 * identity on the page.
 */
export class WorkerResponseEncoder {
  private readonly interner = new ObjectInterner()
  /** The values that the decoder already has. */
  private sentServers: EncodedServer[] = []
  private readonly sentStableFields: Partial<StableFields> = {}

  encode(reply: WorkerResponseEnvelope): EncodedWorkerResponse {
    if (reply.kind !== 'response') return reply
    const { response } = reply
    return { ...reply, response: isFrame(response) ? this.encodeFrame(response) : response }
  }

  private encodeFrame({
    settings,
    clients,
    cuts,
    linkOverrides,
    topology,
    changes,
    ...frame
  }: Frame): EncodedFrame {
    const { intern } = this.interner
    const encodedClients = clients.map((client) => ({
      ...client,
      pending: client.pending.map(intern),
      done: client.done.map(intern),
    }))
    this.sentServers = frame.servers.map((_, i) => this.sentServers[i] ?? {})
    return {
      ...frame,
      ...diffAndUpdate(
        { settings, clients: encodedClients, cuts, linkOverrides, topology, changes },
        this.sentStableFields,
      ),
      inFlightMessages: frame.inFlightMessages.map(intern),
      servers: frame.servers.map((server, i) =>
        diffAndUpdate(
          { ...server, entries: server.entries.map(intern), waiting: server.waiting.map(intern) },
          this.sentServers[i] ?? {},
        ),
      ),
      internUpdate: this.interner.flush(),
    }
  }
}

/** Returns the fields that differ from their previous values in `known`, and updates `known` with copies of them. */
function diffAndUpdate<T extends object>(current: T, known: Partial<T>): Partial<T> {
  const changes: Partial<T> = {}
  // An optional field that has gone is a change too.
  for (const key of Object.keys({ ...known, ...current }) as (keyof T)[]) {
    const value = current[key]
    if (dequal(value, known[key])) continue
    changes[key] = value
    // Copy with `klona`, because each `structuredClone` would leave a buffer behind that the browser frees
    // only minutes later.
    known[key] = klona(value)
  }
  return changes
}

/** Rebuilds full frames from the output of `WorkerResponseEncoder`. It must see every response, in order. */
export class WorkerResponseDecoder {
  private readonly internTable = new InternTable()
  private lastFrame: Frame | null = null

  decode(reply: EncodedWorkerResponse): WorkerResponseEnvelope {
    if (reply.kind !== 'response') return reply
    const { response } = reply
    return { ...reply, response: isEncodedFrame(response) ? this.decodeFrame(response) : response }
  }

  private decodeFrame({ internUpdate, clients, ...frame }: EncodedFrame): Frame {
    const { lastFrame, internTable } = this
    const { get } = internTable
    internTable.update(internUpdate)
    // The cast is safe: the first frame is sent whole, and so is each new server.
    this.lastFrame = {
      ...lastFrame,
      ...frame,
      clients:
        clients?.map((client) => ({
          ...client,
          pending: client.pending.map(get),
          done: client.done.map(get),
        })) ?? lastFrame?.clients,
      inFlightMessages: frame.inFlightMessages.map(get),
      servers: frame.servers.map((changes, i) => this.decodeServer(lastFrame?.servers[i], changes)),
    } as Frame
    return this.lastFrame
  }

  private decodeServer(before: ServerViewModel | undefined, changes: EncodedServer) {
    if (Object.keys(changes).length === 0) return before
    const { get } = this.internTable
    const entries = changes.entries?.map(get) ?? before?.entries
    return { ...before, ...changes, entries, waiting: changes.waiting?.map(get) ?? before?.waiting }
  }
}

/** An id sent in place of an immutable object, such as a log entry. */
type InternedId<T> = number & { readonly standsFor: T }

/** Changes to the decoder's table of objects by id: the objects new in this frame, and the ids no longer used. */
export interface InternTableUpdate {
  readonly added: readonly (readonly [number, object])[]
  readonly dropped: readonly number[]
}

/** Assigns ids to objects, so that each is sent only once as long as consecutive frames refer to it. */
class ObjectInterner {
  private readonly interned = new Map<object, { readonly id: number; isUsed: boolean }>()
  private added: [number, object][] = []
  private lastId = 0

  readonly intern = <T extends object>(value: T): InternedId<T> => {
    const known = this.interned.get(value)
    if (known !== undefined) {
      known.isUsed = true
      return known.id as InternedId<T>
    }
    const id = ++this.lastId
    this.interned.set(value, { id, isUsed: true })
    this.added.push([id, value])
    return id as InternedId<T>
  }

  /** Forgets the objects that the current frame did not use, and returns the changes to send to the decoder. */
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
