// The simulated clients (§8). A client sends each command to the server that it believes is the leader, and retries
// until it gets a result or its `clientPatience` runs out. It follows a redirect, backs off if no leader is ready, and
// tries another server after a timeout.

import {
  type ClientId,
  type LogIndex,
  type Micros,
  NEVER,
  type ServerId,
  serverId,
  type Term,
} from '../../base/ids.ts'
import { RandomPurpose, randomIntBetween, randomUint32 } from '../../base/random.ts'
import {
  type ClientCommand,
  type CommandResult,
  isKeyValueCommand,
  isRetryOf,
  type KeyValueCommand,
} from '../../raft/model/commands.ts'
import type { ClientReply, ClientRequest } from '../../raft/model/messages.ts'
import type { ClientSideFact } from '../model/facts.ts'
import type { Settings } from '../model/settings.ts'
import type { StaleReadDetector } from './stale-reads.ts'

/** The maximum number of unanswered commands that the automatic workload client may have. */
const MAX_OPEN_OPERATIONS = 10
/** Number of finished operations that each client retains for display. */
const MAX_FINISHED_OPERATIONS = 12
/**
 * How many times a client may send a command to one server before it must try all the others, which completes a
 * *round*. The second attempt makes up for a lost message.
 */
const MAX_ATTEMPTS_PER_ROUND = 2
/**
 * How long a client keeps retrying a busy leader before it tries other servers, as a multiple of the client
 * timeout.
 */
const BUSY_LEADER_GRACE_TIMEOUTS = 4

/** The state of one client command, from its first attempt to its result. Immutable. */
export interface ClientOperation {
  /** The command's number among those of its client, starting at 1. Retries keep it. */
  readonly serial: number
  readonly command: ClientCommand
  /** The ID of the client session in which the command is sent (Thesis §6.3), or `null` if it has none. */
  readonly session: LogIndex | null
  /** The index of the event in which the command was issued. */
  readonly issuedIn: number
  readonly issuedAt: Micros
  /** The number of times that the command has been sent. */
  readonly attempt: number
  /** When the latest attempt was sent. */
  readonly sentAt: Micros
  /** The recipient of the latest attempt. */
  readonly server: ServerId
  /** The servers to which the client has sent this command, one per attempt. Cleared once it has tried them all. */
  readonly tried: readonly ServerId[]
  /**
   * A `waiting` command awaits a reply, one that is `backing off` was refused and will be sent again, and one with
   * `no session` waits for a session to open (Thesis §6.3). The other states are final.
   */
  readonly state: 'waiting' | 'backing off' | 'no session' | 'answered' | 'given up'
  /** When the client will retry or abandon the command. In a final state, when the operation finished. */
  readonly dueAt: Micros
  readonly result: CommandResult | null
  /** The server that answered a follower read. Absent if a leader answered. */
  readonly follower?: ServerId
  /** The index of the event that caused the current state. */
  readonly cause: number
  /**
   * Marks a *send-once* command, which the client does not resend when no reply comes. It is still resent after a
   * refusal, such as a redirect. The three fields below exist only for send-once commands.
   */
  readonly once?: true
  /** The entry that a leader appended for a send-once command. Only the simulator knows this, not the client. */
  readonly entry?: { readonly index: LogIndex; readonly term: Term }
  /** Further entries that leaders appended for a send-once command, because the network duplicated its request. */
  readonly duplicateEntries?: readonly NonNullable<ClientOperation['entry']>[]
  /**
   * The index of the event in which a send-once command was lost: no server has its entry, and it can no longer be
   * committed. The client does not know this either, so `state` is unaffected.
   */
  readonly lostIn?: number
}

/** A command for a client to send. */
interface CommandToSend {
  readonly command: ClientCommand
  /** The recipient, or `null` for the server that the client believes is the leader, or else a random one. */
  readonly server: ServerId | null
  readonly once?: true
}

/** The state of a simulated client, which finds the leader and retries its commands (§8). */
export interface Client {
  readonly id: ClientId
  /** The server that the client believes to be the leader, or `null` if it knows none. */
  leader: ServerId | null
  /** The client's session ID, which is the log index of the entry that opened it (Thesis §6.3), or `null`. */
  session: LogIndex | null
  /** The serial number of the latest command, or 0 before the first. */
  lastSerial: number
  /** The operations that have not finished, oldest first. */
  pending: ClientOperation[]
  /** The most recent finished operations, oldest first. */
  done: ClientOperation[]
  /** When the client sends its next automatic random command, or `NEVER`. */
  nextAt: Micros
  /** How many automatic commands have come due, including skipped ones. It selects the next random command. */
  tickCount: number
}

/** The environment of a simulated client: clock, settings, network and fact reporting. */
export interface ClientContext {
  readonly now: Micros
  /** The index of the current event. */
  readonly event: number
  readonly seed: number
  /** The number of servers. Their IDs start at 1. */
  readonly servers: number
  readonly settings: Settings
  readonly staleReads: StaleReadDetector
  send(request: ClientRequest): void
  fact(fact: ClientSideFact): void
  /** Records that the write to `key` at log index `index` was acknowledged to a client. */
  acknowledge(key: string, index: LogIndex): void
}

/** Creates an idle client with no session and no known leader. */
export function createClient(id: ClientId): Client {
  return {
    id,
    leader: null,
    session: null,
    lastSerial: 0,
    pending: [],
    done: [],
    nextAt: NEVER,
    tickCount: 0,
  }
}

/** Returns an independent copy of a client. Operations are immutable and so are shared. */
export function copyClient(client: Client): Client {
  return { ...client, pending: client.pending.slice(), done: client.done.slice() }
}

/** Returns when the client's next retry or workload command is due, or `NEVER`. */
export function nextClientDeadline(client: Client): Micros {
  let due = client.nextAt
  for (const operation of client.pending) if (operation.dueAt < due) due = operation.dueAt
  return due
}

/** Starts, stops or reschedules the automatic workload after `clientRate` has changed. */
export function rescheduleClientWorkload(client: Client, context: ClientContext): void {
  const interval = commandInterval(context)
  client.nextAt = interval === NEVER ? NEVER : (Math.min(client.nextAt, context.now + interval) as Micros)
}

/** Returns the time between automatic commands in µs, or `NEVER` if the workload is off. */
const commandInterval = ({ settings }: ClientContext): Micros =>
  settings.clientRate > 0 ? (Math.max(1, Math.floor(1_000_000 / settings.clientRate)) as Micros) : NEVER

/** Makes a client send a new command, after opening a session if one is needed. */
export function issueClientCommand(
  client: Client,
  { command, server: to, once }: CommandToSend,
  context: ClientContext,
): void {
  const serial = ++client.lastSerial
  const { now, settings } = context
  const server = to ?? client.leader ?? randomServer(client, serial, context)
  if (isKeyValueCommand(command)) context.staleReads.onRequest(command)
  const operation: ClientOperation = {
    serial,
    command,
    session: null,
    issuedIn: context.event,
    issuedAt: now,
    attempt: 0,
    sentAt: now,
    server,
    tried: [],
    result: null,
    state: 'waiting',
    dueAt: now,
    cause: context.event,
    ...(once && { once }),
  }
  client.pending.push(operation)
  if (needsSession(command, settings) && client.session === null) {
    const dueAt = (now + settings.clientPatience) as Micros
    replace(client, operation, { ...operation, state: 'no session', dueAt })
    context.fact({ kind: 'ClientNeedsSession', client: client.id, command })
    requestSession(client, server, context)
    return
  }
  transmit(client, operation, server, context)
  context.fact({ kind: 'ClientSent', client: client.id, command, server, attempt: 1 })
}

/** Issues an OpenSession command, unless the client is already waiting for the result of one. */
function requestSession(client: Client, server: ServerId, context: ClientContext): void {
  const isRequested = client.pending.some(({ command }) => command.kind === 'OpenSession')
  if (!isRequested) issueClientCommand(client, { command: { kind: 'OpenSession' }, server }, context)
}

/** Whether a command needs a client session (Thesis §6.3). A Get that may bypass the log does not. */
const needsSession = (command: ClientCommand, { sessions, reads, followerReads }: Settings): boolean =>
  sessions &&
  isKeyValueCommand(command) &&
  (command.kind !== 'Get' || (reads === 'log' && followerReads === 'off'))

function randomServer(client: Client, serial: number, { seed, servers }: ClientContext): ServerId {
  return serverId(randomIntBetween(seed, RandomPurpose.ClientChoice, client.id, serial, 1, servers))
}

/**
 * Chooses the server that a client tries next: the presumed leader, or else the next server by ID (§8).
 * A server that was tried twice is skipped until all the others have been tried. Otherwise, a minority could
 * redirect the client to its deposed leader forever.
 */
function nextServer({ server, tried }: ClientOperation, leader: ServerId | null, servers: number): ServerId {
  const after = (id: ServerId) => serverId((id % servers) + 1)
  const preferred = leader ?? after(server)
  if (tried.filter((id) => id === preferred).length < MAX_ATTEMPTS_PER_ROUND) return preferred
  // A complete round is cleared in `transmit`, so an untried server exists.
  let next = after(server)
  while (tried.includes(next)) next = after(next)
  return next
}

/** Sends the next attempt of an operation to `server`, and sets the time at which that attempt times out. */
function transmit(client: Client, old: ClientOperation, server: ServerId, context: ClientContext): void {
  const { now, settings, event } = context
  const dueAt = (now + (old.once ? settings.clientPatience : settings.clientTimeout)) as Micros
  const attempt = old.attempt + 1
  const { serial, command, issuedIn, issuedAt } = old
  // A command joins the client's session on its first attempt, and its retries stay in that session.
  const joinsSession = old.attempt === 0 && needsSession(command, settings)
  const session = joinsSession ? client.session : old.session
  const tried = [...old.tried, server]
  const isRoundComplete = tried.length >= context.servers && new Set(tried).size >= context.servers
  // The fields are listed explicitly because spreading `old` was the simulation's top hot spot.
  const sent: ClientOperation = {
    serial,
    command,
    session,
    issuedIn,
    issuedAt,
    attempt,
    sentAt: now,
    server,
    tried: isRoundComplete ? [] : tried,
    result: null,
    state: 'waiting',
    dueAt,
    cause: event,
  }
  // Only a send-once command has optional fields to carry over.
  const updated = old.once ? { ...old, ...sent } : sent
  replace(client, old, updated)
  const oldestOpenSerial = Math.min(...client.pending.map((open) => open.serial))
  context.send({
    kind: 'ClientRequest',
    from: client.id,
    to: server,
    leader: client.leader,
    serial,
    session,
    firstOpen: oldestOpenSerial,
    command,
  })
}

/**
 * Handles a server's reply: completes the operation, follows a redirect or backs off (§8). A reply without a result is
 * a refusal. `reply.leader` is the leader that the sender knows: itself if it leads, or `null` if it knows none.
 */
export function onClientReply(client: Client, reply: ClientReply, context: ClientContext): void {
  const { from: server, leader, result } = reply
  const operation = client.pending.find((open) => open.serial === reply.serial)
  if (operation === undefined) return ignoreReply(client, reply, context)
  // Accept a result even if it answers an earlier attempt. Heed a refusal only from the server that was tried last.
  if (result !== null) return finishAnswered(client, operation, reply, result, context)
  const isAwaited = operation.server === server && operation.state === 'waiting'
  if (!isAwaited) return ignoreReply(client, reply, context)
  const isRedirect = leader !== null && leader !== server
  if (isRedirect) followRedirect(client, operation, server, leader, context)
  else backOff(client, operation, server, leader, context)
}

function ignoreReply(client: Client, { serial, from: server }: ClientReply, context: ClientContext): void {
  context.fact({ kind: 'ClientReplyIgnored', client: client.id, serial, server })
}

/** Finishes an operation with its result, and reports whether the value in the result is known to be stale. */
function finishAnswered(
  client: Client,
  operation: ClientOperation,
  { from: server, leader, upTo: appliedIndex }: ClientReply,
  result: CommandResult,
  context: ClientContext,
): void {
  const isFollower = leader !== server
  if (!isFollower) client.leader = server
  const { command, session, issuedAt, issuedIn } = operation
  if (result.kind === 'SessionExpired') return onSessionExpired(client, operation, server, context)
  const answered: ClientOperation = {
    ...operation,
    state: 'answered',
    result,
    dueAt: context.now,
    cause: context.event,
  }
  finish(client, isFollower ? { ...answered, follower: server } : answered)
  const took = (context.now - issuedAt) as Micros
  const staleEvidence = isKeyValueCommand(command)
    ? context.staleReads.onResult(command, result, issuedIn, context.event)
    : null
  const stale = staleEvidence !== null
  const fact = { kind: 'ClientAnswered', client: client.id, command, server, result, took, stale } as const
  context.fact(staleEvidence === 'EarlierRead' ? { ...fact, newerValueWasRead: true } : fact)
  if (result.kind === 'Done' && isKeyValueCommand(command)) context.acknowledge(command.key, appliedIndex)
  // An OpenSession command is itself sent outside any session, so its `session` is `null`.
  if (result.kind === 'SessionOpened' && session === null) onSessionOpened(client, result.session, context)
}

/** Stores the client's new session and sends the commands that were waiting for it (Thesis §6.3). */
function onSessionOpened(client: Client, session: LogIndex, context: ClientContext): void {
  client.session = session
  for (const waiting of client.pending.slice()) {
    if (waiting.state !== 'no session') continue
    const { command } = waiting
    const server = waiting.once ? waiting.server : (client.leader ?? waiting.server)
    transmit(client, waiting, server, context)
    context.fact({ kind: 'ClientSent', client: client.id, command, server, attempt: 1 })
  }
}

/** Gives up on an operation whose session has expired, since a retry could apply it twice (Thesis §6.3). */
function onSessionExpired(
  client: Client,
  operation: ClientOperation,
  server: ServerId,
  context: ClientContext,
): void {
  if (client.session === operation.session) client.session = null
  finish(client, { ...operation, state: 'given up', dueAt: context.now, cause: context.event })
  context.fact({ kind: 'ClientLostSession', client: client.id, command: operation.command, server })
}

function followRedirect(
  client: Client,
  operation: ClientOperation,
  server: ServerId,
  leader: ServerId,
  context: ClientContext,
): void {
  const { command } = operation
  const next = nextServer(operation, leader, context.servers)
  if (next === leader) {
    client.leader = leader
    context.fact({ kind: 'ClientRedirected', client: client.id, command, server, leader })
  } else context.fact({ kind: 'ClientIgnoredRedirect', client: client.id, command, server, leader, next })
  transmit(client, operation, next, context)
}

/** Schedules a retry when the server knows no leader, or is the leader but cannot accept the command yet. */
function backOff(
  client: Client,
  operation: ClientOperation,
  server: ServerId,
  leader: ServerId | null,
  context: ClientContext,
): void {
  if (leader === null && client.leader === server) client.leader = null
  const isBusyLeader = leader === server
  if (isBusyLeader) client.leader = server
  const dueAt = (context.now + context.settings.clientBackoff) as Micros
  // During the grace period, forget the earlier attempts, so that `nextServer` keeps choosing the busy leader.
  const graceEnd = operation.issuedAt + BUSY_LEADER_GRACE_TIMEOUTS * context.settings.clientTimeout
  const tried = isBusyLeader && context.now < graceEnd ? [] : operation.tried
  replace(client, operation, { ...operation, tried, state: 'backing off', dueAt, cause: context.event })
  const kind = isBusyLeader ? 'ClientToldToWait' : 'ClientToldNoLeader'
  context.fact({ kind, client: client.id, command: operation.command, server })
}

/** Runs the client's due retries and issues the next workload command if it is due. */
export function fireDueClientTimers(client: Client, context: ClientContext): void {
  for (const operation of client.pending.slice()) {
    if (operation.dueAt <= context.now) retryOrAbandonClientOperation(client, operation, context)
  }
  if (client.nextAt > context.now) return
  client.nextAt = (context.now + commandInterval(context)) as Micros
  client.tickCount++
  if (client.pending.length >= MAX_OPEN_OPERATIONS) return
  const command = randomWorkloadCommand(client, context)
  // When followers may answer reads, spread the reads over all servers.
  const goesToRandomServer = command.kind === 'Get' && context.settings.followerReads !== 'off'
  const server = goesToRandomServer ? randomServer(client, client.lastSerial + 1, context) : null
  issueClientCommand(client, { command, server }, context)
}

/**
 * Retries an operation, usually with another server (§8). Abandons it once `clientPatience` has elapsed, or if it
 * was to be sent once and got no reply.
 */
export function retryOrAbandonClientOperation(
  client: Client,
  operation: ClientOperation,
  context: ClientContext,
): void {
  const { now, settings } = context
  const { command, server } = operation
  const waited = (now - operation.issuedAt) as Micros
  if (waited >= settings.clientPatience || (operation.once && operation.state === 'waiting')) {
    finish(client, { ...operation, state: 'given up', dueAt: now, cause: context.event })
    const wasRetried =
      operation.once && [...client.pending, ...client.done].some((later) => isRetryOf(later, operation))
    context.fact({
      kind: 'ClientGaveUp',
      client: client.id,
      command,
      waited,
      ...(wasRetried && { wasRetried }),
    })
    // The abandoned command may have been the OpenSession that other commands are waiting for.
    if (client.pending.some(({ state }) => state === 'no session')) requestSession(client, server, context)
    return
  }
  if (operation.state === 'no session' && needsSession(command, settings)) {
    // Keep waiting for the session. Recompute the deadline, since `clientPatience` may have changed.
    const dueAt = (operation.issuedAt + settings.clientPatience) as Micros
    replace(client, operation, { ...operation, dueAt })
    return
  }
  if (operation.state === 'waiting') {
    if (client.leader === server) client.leader = null
    const sinceLastAttempt = (now - operation.sentAt) as Micros
    context.fact({ kind: 'ClientTimedOut', client: client.id, command, server, waited: sinceLastAttempt })
  }
  const next = nextServer(operation, client.leader, context.servers)
  transmit(client, operation, next, context)
  context.fact({
    kind: 'ClientSent',
    client: client.id,
    command,
    server: next,
    attempt: operation.attempt + 1,
  })
}

/** Returns a Put (80%) or a Get (20%) for one of three keys. */
function randomWorkloadCommand(client: Client, { seed }: ClientContext): KeyValueCommand {
  // One random number decides the key, the kind of command and the value. The shifts keep the choices unrelated.
  const bits = randomUint32(seed, RandomPurpose.ClientCommand, client.id, client.tickCount)
  const key = 'xyz'[bits % 3] as string
  if ((bits >>> 8) % 5 === 0) return { kind: 'Get', key }
  return { kind: 'Put', key, value: String((bits >>> 16) % 10) }
}

function replace(client: Client, old: ClientOperation, updated: ClientOperation): void {
  client.pending = client.pending.map((operation) => (operation.serial === old.serial ? updated : operation))
}

function finish(client: Client, operation: ClientOperation): void {
  client.pending = client.pending.filter((open) => open.serial !== operation.serial)
  client.done.push(operation)
  if (client.done.length > MAX_FINISHED_OPERATIONS) client.done.shift()
}
