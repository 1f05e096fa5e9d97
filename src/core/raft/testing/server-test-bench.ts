import { clientId, logIndex, type Micros, micros, serverId, term } from '../../base/ids.ts'
import { NO_BUGS, type ServerFact } from '../../bugs/bugs.ts'
import { type ContextWithBugs, handleInputWithBugs } from '../../bugs/handle-input-with-bugs.ts'
import type { ServerInput } from '../handle-input.ts'
import type { ClientCommand, KeyValueCommand } from '../model/commands.ts'
import { type ConfigurationWithLogIndex, majoritySize } from '../model/configuration.ts'
import {
  appendToLog,
  compactLogTo,
  emptyLog,
  entriesBetween,
  type Log,
  type LogEntry,
  lastIndex,
} from '../model/log.ts'
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientRequest,
  Message,
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
  ServerMessage,
  TimeoutNow,
} from '../model/messages.ts'
import { currentConfiguration, initialConfiguration, type Server, startServer } from '../model/server.ts'
import { BASIC_RAFT_SETTINGS } from '../model/settings.ts'
import type { Snapshot } from '../model/state-machine.ts'
import { CORRECT_PROCEDURES } from '../procedures.ts'

type BenchSettings = ContextWithBugs['settings']

/** Recursively replaces branded numbers in `T` with `number`, so that tests can use plain literals. */
export type Unbranded<T> = T extends number
  ? number
  : T extends string | boolean | null | undefined
    ? T
    : { readonly [K in keyof T]: Unbranded<T[K]> }

/** A side effect of the server under test: a sent message, an emitted fact or a disk write. */
export type RecordedServerEffect =
  | { readonly kind: 'sent'; readonly message: Message }
  | { readonly kind: 'emitted'; readonly fact: ServerFact }
  | { readonly kind: 'stored'; readonly term: number; readonly votedFor: number | null; readonly log: string }

/** The initial state of a server under test. `log` has one digit per entry, giving its term, such as `'1123'`. */
export interface TestServerOptions {
  readonly id?: number
  readonly servers?: number
  readonly term?: number
  readonly votedFor?: number | null
  readonly log?: string
  /** The number of leading log entries that are compacted into a snapshot. */
  readonly base?: number
  /** The initial voters. Defaults to all servers; pass `[]` for a new server without a configuration. */
  readonly voters?: readonly number[]
  /** Overrides for `BASIC_RAFT_SETTINGS`. */
  readonly settings?: Partial<Unbranded<BenchSettings>>
}

/** Runs a single server in isolation. The test supplies its inputs, and the bench records its side effects. */
export class ServerTestBench {
  readonly server: Server
  settings: BenchSettings
  effects: RecordedServerEffect[] = []
  now: Micros = micros(1_000_000)
  /** The fixed election timeout, in microseconds. */
  timeout = 200_000
  /** If set, a disk write completes only when the test sends a `Written` input. */
  slowDisk = false

  constructor({
    id = 1,
    servers = 3,
    term: currentTerm = 1,
    votedFor = null,
    log: terms = '',
    base = 0,
    voters = Array.from({ length: servers }, (_, i) => i + 1),
    settings,
  }: TestServerOptions = {}) {
    const first = initialConfiguration(voters.map(serverId))
    const voted = votedFor === null ? null : serverId(votedFor)
    const log = logFromTerms(terms)
    if (base > 0) compactLogTo(log, logIndex(base))
    const snapshot = base > 0 ? snapshotFromTerms(terms.slice(0, base), first) : null
    const disk = { currentTerm: term(currentTerm), votedFor: voted, log, snapshot }
    this.server = startServer(serverId(id), first, disk)
    this.settings = { ...BASIC_RAFT_SETTINGS, ...NO_BUGS, ...(settings as Partial<BenchSettings>) }
    this.handle({ kind: 'Started' })
    this.clearEffects()
  }

  handle(input: ServerInput): this {
    handleInputWithBugs(this.server, input, this.context)
    return this
  }

  /** Advances the clock by `time` microseconds and sends one `Tick`. */
  wait(time: number): this {
    this.now = micros(this.now + time)
    return this.handle({ kind: 'Tick' })
  }

  receive(...messages: readonly ServerMessage[]): this {
    for (const message of messages) this.handle({ kind: 'Message', message })
    return this
  }

  /** Changes settings without sending a `SettingsChanged` input. */
  change(settings: Partial<Unbranded<BenchSettings>>): this {
    this.settings = { ...this.settings, ...(settings as Partial<BenchSettings>) }
    return this
  }

  clearEffects(): this {
    this.effects = []
    return this
  }

  /** Returns the messages of the given kind sent since the last `clearEffects`. */
  sent<Kind extends Message['kind']>(kind: Kind): (Message & { kind: Kind })[] {
    return this.effects.flatMap((effect) =>
      effect.kind === 'sent' && isOf(effect.message, kind) ? [effect.message] : [],
    )
  }

  /** Returns the facts of the given kind emitted since the last `clearEffects`. */
  factsOfKind<Kind extends ServerFact['kind']>(kind: Kind): (ServerFact & { kind: Kind })[] {
    return this.effects.flatMap((effect) =>
      effect.kind === 'emitted' && isOf(effect.fact, kind) ? [effect.fact] : [],
    )
  }

  /** The terms of the uncompacted log entries, such as `'1123'`. */
  get log(): string {
    return formatLogTerms(this.server.log)
  }

  peer(id: number) {
    const peer = this.server.peers.find((other) => other.id === id)
    if (peer === undefined) throw new Error(`no S${id}`)
    return peer
  }

  get context(): ContextWithBugs {
    return {
      now: this.now,
      settings: this.settings,
      procedures: CORRECT_PROCEDURES,
      out: {
        send: (message) => this.effects.push({ kind: 'sent', message }),
        fact: (fact: ServerFact) => this.effects.push({ kind: 'emitted', fact }),
        persist: (server) => {
          const { currentTerm, votedFor, log } = server
          if (!this.slowDisk) {
            server.durableIndex = lastIndex(log)
            server.durableTerm = currentTerm
          }
          this.effects.push({ kind: 'stored', term: currentTerm, votedFor, log: formatLogTerms(log) })
        },
      },
      electionTimeout: () => micros(this.timeout),
    }
  }
}

function isOf<T extends { kind: string }, Kind extends T['kind']>(
  item: T,
  kind: Kind,
): item is T & { kind: Kind } {
  return item.kind === kind
}

/** Creates a test bench for a follower. By default it is S1, in term 1, in a cluster of three. */
export const createFollowerBench = (start: TestServerOptions = {}): ServerTestBench =>
  new ServerTestBench(start)

/** Creates a test bench whose server is a candidate in `start.term`, which must be at least 1. */
export function createCandidateBench(start: TestServerOptions = {}): ServerTestBench {
  const bench = new ServerTestBench({ ...start, term: (start.term ?? 1) - 1 })
  const { preVote, reads } = bench.settings
  bench.change({ preVote: false, reads: 'log' }).handle({ kind: 'ElectionTimeout' })
  return bench.change({ preVote, reads }).clearEffects()
}

/** Creates a test bench whose server is in `start.term` and has just started a pre-vote. */
export function createPreCandidateBench(start: TestServerOptions = {}): ServerTestBench {
  const bench = new ServerTestBench({ ...start, settings: { preVote: true, ...start.settings } })
  return bench.handle({ kind: 'ElectionTimeout' }).clearEffects()
}

/** Creates a test bench whose server has just been elected leader with the fewest votes possible. */
export function createLeaderBench(start: TestServerOptions = {}): ServerTestBench {
  const bench = createCandidateBench(start)
  const { server } = bench
  for (const peer of server.peers.slice(0, majoritySize(currentConfiguration(server).voters) - 1)) {
    bench.receive(buildRequestVoteReply({ from: peer.id, to: server.id, term: server.currentTerm }))
  }
  return bench.clearEffects()
}

/** Builds a log with one entry per digit of `terms`, such as `'1123'`. */
export function logFromTerms(terms: string): Log {
  const log = emptyLog()
  for (const entry of entriesFromTerms(terms)) appendToLog(log, entry)
  return log
}

/**
 * Builds one log entry per digit, which gives its term: `'112'` makes three entries. Entries with the same
 * index and term get the same command.
 */
export function entriesFromTerms(terms: string, from = 1): LogEntry[] {
  return [...terms].map((digit, i) => {
    const command: KeyValueCommand = { kind: 'Put', key: 'x', value: `${digit}.${from + i}` }
    return { index: logIndex(from + i), term: term(Number(digit)), command, request: null }
  })
}

/** Builds a 100-byte snapshot of the log that `logFromTerms(terms)` would create. */
export function snapshotFromTerms(
  terms: string,
  configuration: ConfigurationWithLogIndex = initialConfiguration([1, 2, 3].map(serverId)),
): Snapshot {
  const last = entriesFromTerms(terms).at(-1)
  if (last?.command.kind !== 'Put') throw new Error('a snapshot needs entries')
  const { index: lastIncludedIndex, term: lastIncludedTerm, command } = last
  const store = new Map([[command.key, command.value]])
  return { lastIncludedIndex, lastIncludedTerm, store, sessions: new Map(), configuration, bytes: 100 }
}

/** Concatenates the terms of a log's uncompacted entries, such as `'1123'`. */
export const formatLogTerms = (log: Log): string =>
  entriesBetween(log, logIndex(1), logIndex(log.length))
    .map((entry) => entry.term)
    .join('')

/** Returns the last term in a string of term digits such as `'1123'`, or 0 if it is empty. */
const lastOf = (terms: string): number => Number(terms.at(-1) ?? 0)

interface EnvelopeOptions {
  readonly from?: number
  readonly to?: number
  readonly term?: number
}

/** Builds a RequestVote from a candidate with the given log, by default from S2 to S1. */
export function buildRequestVote({
  from = 2,
  to = 1,
  term: messageTerm = 2,
  log = '',
}: EnvelopeOptions & { log?: string }): RequestVote {
  return {
    kind: 'RequestVote',
    from: serverId(from),
    to: serverId(to),
    leader: null,
    term: term(messageTerm),
    candidateId: serverId(from),
    lastLogIndex: logIndex(log.length),
    lastLogTerm: term(lastOf(log)),
    transfer: false,
  }
}

type Vote = EnvelopeOptions & { voteGranted?: boolean; requestTerm?: number }

/** Builds a RequestVoteReply, by default a granted vote from S2 to S1. */
export function buildRequestVoteReply({
  from = 2,
  to = 1,
  term: messageTerm = 2,
  voteGranted = true,
  requestTerm = messageTerm,
}: Vote) {
  const reply: RequestVoteReply = {
    kind: 'RequestVoteReply',
    from: serverId(from),
    to: serverId(to),
    leader: null,
    term: term(messageTerm),
    voteGranted,
    requestTerm: term(requestTerm),
  }
  return reply
}

/** Builds a PreVote from a server with the given log. `term` is the proposed election term. */
export function buildPreVote(options: EnvelopeOptions & { log?: string }): PreVote {
  const { transfer: _, ...request } = buildRequestVote(options)
  return { ...request, kind: 'PreVote' }
}

/** Builds a PreVoteReply. `term` is the voter's current term. */
export function buildPreVoteReply({
  term: messageTerm = 1,
  requestTerm = messageTerm + 1,
  ...rest
}: Vote): PreVoteReply {
  return { ...buildRequestVoteReply({ ...rest, term: messageTerm, requestTerm }), kind: 'PreVoteReply' }
}

/** Builds a TimeoutNow, by default from S2 to S1. */
export function buildTimeoutNow({ from = 2, to = 1, term: messageTerm = 1 }: EnvelopeOptions): TimeoutNow {
  const leader = serverId(from)
  return { kind: 'TimeoutNow', from: leader, to: serverId(to), leader, term: term(messageTerm) }
}

type Append = EnvelopeOptions & {
  log?: string
  prev?: number
  count?: number
  leaderCommit?: number
  rpcId?: number
}

/** Builds an AppendEntries request. It carries the leader's whole log, unless the options select a part. */
export function buildAppendEntries(options: Append): AppendEntries {
  const { from = 2, to = 1, term: messageTerm = 2, log = '', prev = 0, leaderCommit = 0, rpcId = 1 } = options
  const { count = log.length - prev } = options
  return {
    kind: 'AppendEntries',
    from: serverId(from),
    to: serverId(to),
    leader: serverId(from),
    term: term(messageTerm),
    leaderId: serverId(from),
    prevLogIndex: logIndex(prev),
    prevLogTerm: term(lastOf(log.slice(0, prev))),
    entries: entriesFromTerms(log.slice(prev, prev + count), prev + 1),
    leaderCommit: logIndex(leaderCommit),
    rpcId,
  }
}

/** Builds the reply to an AppendEntries. It reports success unless `conflict` is given. */
export function buildAppendEntriesReply(
  request: AppendEntries,
  { term: messageTerm = request.term, conflict = null }: Partial<Unbranded<AppendEntriesReply>> = {},
): AppendEntriesReply {
  return {
    kind: 'AppendEntriesReply',
    from: request.to,
    to: request.from,
    leader: request.from,
    term: term(messageTerm),
    success: conflict === null,
    rpcId: request.rpcId,
    requestTerm: request.term,
    prevLogIndex: request.prevLogIndex,
    lastNewEntryIndex: logIndex(request.prevLogIndex + request.entries.length),
    conflict: conflict as AppendEntriesReply['conflict'],
  }
}

/** Builds a request from client C1 to server S1, by default `put x 1`. */
export function buildClientRequest(
  serial = 1,
  command: ClientCommand = { kind: 'Put', key: 'x', value: '1' },
  { session = null, firstOpen = serial }: { session?: number | null; firstOpen?: number } = {},
): ClientRequest {
  return {
    kind: 'ClientRequest',
    from: clientId(11),
    to: serverId(1),
    leader: null,
    serial,
    session: session === null ? null : logIndex(session),
    firstOpen,
    command,
  }
}
