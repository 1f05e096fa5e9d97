import { dequal } from 'dequal'
import type { ClientId } from '#core/base/ids.ts'
import { isKeyValueCommand, isSamePayload } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { applyEntry } from '#core/raft/model/state-machine.ts'
import type { Client, ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { type Evidence, isMajority, type Oracles, peerOf, range, votersOf } from '../evidence.ts'

/** Oracles for a server that handles commands and sessions. */
export const COMMAND_ORACLES = {
  rejectedRequest: (e) =>
    listRejections(e).map(
      ({ to, leader, serial }) => leader === null && { client: to, command: findRejected(e, to, serial) },
    ),
  redirected: (e) =>
    listRejections(e).map(
      ({ to, leader, serial }) =>
        leader !== null && leader !== e.id && { client: to, leader, command: findRejected(e, to, serial) },
    ),
  askedToRetry: (e) => listRejections(e).map(({ to, leader }) => leader === e.id && { client: to }),
  knowsNoLeader: ({ current }) => current.role !== 'leader' && current.leaderId === null,
  answeredCommand: (e) =>
    e.sent('ClientReply').map(({ to: client, upTo, result }) => {
      const command = listApplied(e).find(({ index }) => index === upTo)?.command
      return (
        result && command && isKeyValueCommand(command) && { client, command, result: { command, result } }
      )
    }),
  entryWasApplied: (e) =>
    listApplied(e).map(
      (entry) =>
        findSkipReason(e, entry) === null &&
        e.sent('ClientReply').some(({ upTo }) => upTo === entry.index) && { index: entry.index },
    ),
  skippedEntry: (e) =>
    listApplied(e).map((entry) => findSkipReason(e, entry) !== null && { index: entry.index }),
  commandIsRepeated: (e) =>
    listApplied(e).map(
      (entry) =>
        findSkipReason(e, entry) === 'repeated' &&
        entry.request && { client: entry.request.client, serial: entry.request.serial },
    ),
  commandIsClosed: (e) =>
    listApplied(e).map(
      (entry) =>
        findSkipReason(e, entry) === 'closed' &&
        entry.request && { client: entry.request.client, serial: entry.request.serial },
    ),
  commandHasNoSession: (e) =>
    listApplied(e).map(
      (entry) =>
        findSkipReason(e, entry) === 'expired' &&
        entry.request && { client: entry.request.client, serial: entry.request.serial },
    ),
  openedSession: (e) => listOpenedSessions(e).map(([index, client]) => ({ client, index })),
  endedSession: (e) =>
    [
      ...[...e.was.sessions].map(([session, { client }]) => [session, client] as const),
      ...listOpenedSessions(e),
    ].map(
      ([session, client]) => (!e.is.sessions.has(session) || isReopened(e, session)) && { client, session },
    ),
} satisfies Oracles

/** Whether the entry that opened a session was applied again, because an edit had lowered lastApplied. */
const isReopened = (e: Evidence, session: LogEntry['index']) =>
  e.was.sessions.has(session) && session > e.was.lastApplied && session <= e.is.lastApplied

/** Oracles for a client. */
export const CLIENT_ORACLES = {
  clientSent: (e) => e.sent('ClientRequest').map(({ to, command }) => ({ server: to, command })),
  clientResent: (e) =>
    e.sent('ClientRequest').map(({ to, command, serial }) => {
      const attempts = findOperation(e, e.event.before, serial)?.attempt ?? 0
      return attempts > 0 && { server: to, command, attempt: attempts + 1 }
    }),
  wasRedirected(e) {
    const reply = e.got('ClientReply')
    return reply?.result === null && reply.leader !== null && { server: reply.from, leader: reply.leader }
  },
  ignoredRedirect(e) {
    const leader = e.got('ClientReply')?.leader
    return leader && findAnswered(e)?.tried.filter((id) => id === leader).length === 2 && { server: leader }
  },
  willRetry: (e) => listChanged(e, 'backing off').map(({ command }) => ({ command })),
  serverKnewNoLeader(e) {
    const reply = e.got('ClientReply')
    return reply?.leader === null && { server: reply.from }
  },
  serverWasBusy(e) {
    const reply = e.got('ClientReply')
    return reply?.result === null && reply.leader === reply.from && { server: reply.from }
  },
  needsSession: (e) => listChanged(e, 'no session').map(({ command }) => ({ command })),
  clientTimedOut: (e) =>
    clientIn(e, e.event.before).pending.map(
      ({ state, serial, server, command, sentAt }) =>
        state === 'waiting' &&
        e.sent('ClientRequest').some((request) => request.serial === serial) && {
          server,
          command,
          duration: e.event.after.now - sentAt,
        },
    ),
  clientGaveUp: (e) => listChanged(e, 'given up').map(({ command }) => ({ command })),
  gaveUpEarlierAttempt(e) {
    const { pending, done } = clientIn(e, e.event.after)
    return listChanged(e, 'given up').map(
      ({ serial, command }) =>
        [...pending, ...done].some((later) => later.serial > serial && dequal(later.command, command)) && {
          command,
        },
    )
  },
  committedAgain: listDuplicates,
  duplicateHasSession: (e) => listDuplicates(e).some(({ session }) => session > 0),
  duplicateLacksSession: (e) => listDuplicates(e).some(({ session }) => session === 0),
  commandWasLost(e) {
    const { pending, done } = clientIn(e, e.now)
    const stored = e.now.hosts.flatMap(({ server: { log } }) =>
      log.buffer.slice(0, log.length - log.lastCompactedIndex),
    )
    return [...pending, ...done].map(
      ({ serial, command, result, entry }) =>
        result === null &&
        entry !== undefined &&
        e.event.committedTerms[entry.index - 1] !== entry.term &&
        !stored.some(({ request }) => request?.client === e.subject && request.serial === serial) && {
          command,
          ...entry,
        },
    )
  },
  sessionExpired: (e) => e.got('ClientReply')?.result?.kind === 'SessionExpired',
  ranOutOfPatience: (e) =>
    e.got() === undefined &&
    listChanged(e, 'given up').map(({ issuedAt }) => ({ duration: e.event.after.now - issuedAt })),
  gotReply(e) {
    const [reply, operation] = [e.got('ClientReply'), findAnswered(e)]
    if (!reply?.result || operation === undefined) return false
    const { command, issuedAt } = operation
    return {
      server: reply.from,
      command,
      result: { command, result: reply.result },
      duration: e.event.after.now - issuedAt,
    }
  },
  commandSucceeded(e) {
    const command = findAnswered(e)?.command
    return e.got('ClientReply')?.result?.kind === 'Done' && command && { command }
  },
  changeWasRefused: (e) => e.got('ClientReply')?.result?.kind === 'ChangeRefused',
  readIsStale: (e) => listNewerValues(e).some(({ result }) => result?.kind === 'Done'),
  newerValueWasRead: (e) => listNewerValues(e).some(({ result }) => result?.kind !== 'Done'),
  valueIsStale: (e) => listNewerValues(e).length > 0,
  ignoredLateReply(e) {
    const reply = e.got('ClientReply')
    return (
      reply && findAnswered(e) === findOperation(e, e.event.after, reply.serial) && { server: reply.from }
    )
  },
  sentNoCommand: (e) => e.sent().length === 0 && clientIn(e, e.now).pending.length > 0,
} satisfies Oracles

/** Oracles for reads that bypass the log. */
export const READ_ORACLES = {
  holdsRead: (e) => [...listReads(e), ...e.current.followerReads].map(({ client, key }) => ({ client, key })),
  holdsReadIndexRequest: (e) => listReads(e).map(({ follower }) => follower && { follower }),
  hasNoOwnCommit(e) {
    // After an edit has rolled its commitIndex back, a leader holds a read and commits again within one event.
    const leader = e.followsUnsafeEdit && e.now === e.event.after ? e.was : e.current
    return e.termIn(leader, leader.commitIndex) !== leader.currentTerm && { term: e.is.currentTerm }
  },
  hasNoLease: (e) => findLeaseLeft(e) <= 0 && listReads(e).map(({ client, key }) => ({ client, key })),
  hasLease: (e) => e.settings.reads === 'lease' && findLeaseLeft(e) > 0 && { duration: findLeaseLeft(e) },
  majorityMustConfirm: (e) =>
    !countsMinority(e) && currentConfiguration(e.is).next === null && { index: e.is.commitIndex },
  majoritiesMustConfirm: (e) =>
    !countsMinority(e) && currentConfiguration(e.is).next !== null && { index: e.is.commitIndex },
  minorityMustConfirm: (e) => countsMinority(e) && { index: e.is.commitIndex },
  answeredRead: (e) =>
    e.sent('ClientReply').map(({ to: client, serial, result }) => {
      const key = [...listReads(e), ...e.was.followerReads].find(
        (read) => read.client === client && read.serial === serial,
      )?.key
      if (key === undefined || result?.kind !== 'Found' || result.value !== (e.is.store.get(key) ?? null))
        return false
      return { client, result: { command: { kind: 'Get', key }, result }, index: e.is.lastApplied }
    }),
  needsNoConfirmation: (e) => listConfirmations(e).some(({ length }) => length === 0),
  othersConfirmed: (e) => listConfirmations(e).map((servers) => servers.length > 0 && { servers }),
  confirmedLeadership: (e) =>
    listConfirmations(e).some(
      (servers) => countsMinority(e) || isMajority(e.is, (id) => id === e.id || servers.includes(id)),
    ),
  readWithoutConfirming: (e) =>
    e.is.role === 'leader' &&
    (e.settings.reads === 'local' ||
      (e.got('ClientRequest', 'ReadIndex') !== undefined &&
        (e.settings.reads !== 'lease' || findLeaseLeft(e) <= 0) &&
        listConfirmations(e).some(
          (servers) => !isMajority(e.is, (id) => id === e.id || servers.includes(id)),
        ))),
  readWithoutLeader: (e) => e.settings.followerReads === 'stale' && e.is.role !== 'leader',
  droppedReads: ({ was, is }) => is.reads.length === 0 && { count: was.reads.length },

  askedForReadIndex: (e) => e.sent('ReadIndex').map(({ to, client, key }) => ({ leader: to, client, key })),
  sentReadIndex: (e) =>
    e
      .sent('ReadIndexReply')
      .map(
        ({ to, readIndex }) =>
          readIndex !== null && readIndex <= e.event.committedAfter && { follower: to, index: readIndex },
      ),
  refusedReadIndex: (e) =>
    e.sent('ReadIndexReply').map(({ to, readIndex }) => readIndex === null && { follower: to }),
  ignoredReadIndexReply(e) {
    const reply = e.got('ReadIndexReply')
    const isAwaited = e.was.followerReads.some(
      ({ client, serial, leader, index }) =>
        client === reply?.client && serial === reply.serial && leader === reply.from && index === null,
    )
    return reply && !isAwaited && { leader: reply.from }
  },
  mustApplyReadIndex(e) {
    const index = e.got('ReadIndexReply')?.readIndex ?? 0
    return index > e.current.lastApplied && { index, lastApplied: e.is.lastApplied }
  },
  didNotApplyReadIndex(e) {
    const index = e.got('ReadIndexReply')?.readIndex ?? 0
    return index > e.is.lastApplied && { index }
  },
  appliedReadIndex: (e) =>
    e.was.followerReads.map(({ index, leader }) => {
      const readIndex = index ?? e.got('ReadIndexReply')?.readIndex ?? Infinity
      return readIndex <= e.is.lastApplied && { index: readIndex, leader }
    }),
  failedFollowerRead: (e) =>
    e.was.followerReads.map(
      ({ client, serial, key, leader, index }) =>
        index === null &&
        listRejections(e).some((reply) => reply.to === client && reply.serial === serial) && {
          client,
          key,
          leader,
        },
    ),
} satisfies Oracles

const listRejections = (e: Evidence) => e.sent('ClientReply').filter(({ result }) => result === null)
const listApplied = ({ was, is }: Evidence) =>
  is.log.buffer.filter(({ index }) => index > was.lastApplied && index <= is.lastApplied)
const listOpenedSessions = (e: Evidence) =>
  listApplied(e).flatMap(({ index, command, request }) =>
    command.kind === 'OpenSession' && request ? [[index, request.client] as const] : [],
  )

/** Says why the state machine had to skip an entry that it reached in this event, or returns `null` (Thesis §6.3). */
function findSkipReason(
  e: Evidence,
  { index, command, request }: LogEntry,
): 'repeated' | 'closed' | 'expired' | null {
  if (!isKeyValueCommand(command) || request === null || request.session === null) return null
  // One event can apply many entries, which open and end sessions along the way.
  const state = { store: new Map(), sessions: new Map(e.was.sessions) }
  for (const earlier of listApplied(e)) if (earlier.index < index) applyEntry(state, earlier)
  const session = state.sessions.get(request.session)
  if (session === undefined) return 'expired'
  if (request.serial < session.firstOpen) return 'closed'
  return session.answers.has(request.serial) ? 'repeated' : null
}

const clientIn = (e: Evidence, { clients }: WorldState) =>
  clients.find(({ id }) => id === e.subject) as Client
const findOperation = (e: Evidence, state: WorldState, serial: number | undefined) =>
  clientIn(e, state).pending.find((operation) => operation.serial === serial)
const findAnswered = (e: Evidence) => findOperation(e, e.event.before, e.got('ClientReply')?.serial)

/**
 * Lists the commands that showed another value than the reply does, after the last write of the reply's value was
 * sent and before the command was.
 */
function listNewerValues(e: Evidence) {
  const [read, result] = [findAnswered(e), e.got('ClientReply')?.result]
  if (read === undefined || !('key' in read.command) || !result || !('value' in result)) return []
  const { key } = read.command
  const earlier = e.event.answered.filter(
    ({ command, answeredIn }) => 'key' in command && command.key === key && answeredIn < read.issuedIn,
  )
  const valueShownBy = ({ command, result }: ClientOperation) =>
    result && 'value' in result ? result.value : 'value' in command ? command.value : null
  const write = earlier.findLast(
    (operation) => operation.result?.kind === 'Done' && valueShownBy(operation) === result.value,
  )
  return earlier.filter(
    (operation) => valueShownBy(operation) !== result.value && operation.answeredIn > (write?.issuedIn ?? -1),
  )
}

/** Lists the client's operations that entered a state in this event. */
function listChanged(e: Evidence, state: ClientOperation['state']): ClientOperation[] {
  const [before, after] = [clientIn(e, e.event.before), clientIn(e, e.event.after)]
  const old = [...before.pending, ...before.done]
  return [...after.pending, ...after.done].filter(
    (operation) =>
      operation.state === state &&
      !old.some(({ serial, cause }) => serial === operation.serial && cause === operation.cause),
  )
}

interface Read {
  readonly client: ClientId
  readonly serial: number
  readonly key: string
  readonly follower?: Evidence['id']
}

/** Lists the reads that the leader had, and the one that has just arrived. */
function listReads(e: Evidence): readonly Read[] {
  const request = e.got('ClientRequest', 'ReadIndex')
  if (request?.kind === 'ReadIndex') return [...e.was.reads, { ...request, follower: request.from }]
  if (request?.command.kind !== 'Get') return e.was.reads
  return [...e.was.reads, { client: request.from, serial: request.serial, key: request.command.key }]
}

const countsMinority = (e: Evidence) =>
  e.settings.countMinority && currentConfiguration(e.is).voters.length > 1

/** Lists, for each read that the leader answered, the other voters that had replied since the read began. */
const listConfirmations = (e: Evidence) =>
  listReads(e)
    .filter(
      ({ client, serial, follower }) =>
        !e.is.reads.some(
          (read) => read.client === client && read.serial === serial && read.follower === follower,
        ),
    )
    .map(
      (read) => e.was.reads.find((old) => old === read && old.index !== null)?.afterRpcId ?? e.was.lastRpcId,
    )
    .map((after) =>
      votersOf(currentConfiguration(e.is)).filter((id) => (peerOf(e.is, id)?.ackedRpc ?? 0) > after),
    )

/** Returns how much longer a quorum will refuse to vote, going by the requests that it has answered (Thesis §6.4.1). */
function findLeaseLeft(e: Evidence): number {
  const { is, clock, settings } = e
  const sentAt = (id: number) => (id === e.id ? clock : (peerOf(is, id)?.ackedSentAt ?? 0))
  const { voters, next } = currentConfiguration(is)
  const since = Math.min(
    ...[voters, next ?? voters].map((set) => {
      const quorum = Math.max(1, Math.floor(set.length / 2) + (settings.countMinority ? 0 : 1))
      return set.map(sentAt).sort((a, b) => b - a)[quorum - 1] ?? 0
    }),
  )
  return is.isLeaseDisabled || since <= 0 ? 0 : since + settings.electionTimeoutMin - clock
}

/** Lists the newly committed entries that repeat a request of the client, or a command that it had sent only once. */
function listDuplicates(e: Evidence) {
  const { before, after } = e.event
  const { pending, done } = clientIn(e, after)
  const sentOnce = [...pending, ...done].filter(({ once }) => once).map(({ serial }) => serial)
  return after.hosts.flatMap(({ server: { log, commitIndex } }) => {
    const own = log.buffer.filter(
      ({ index, request }) => index <= commitIndex && request?.client === e.subject,
    )
    return own.flatMap(({ index, command, request }, i) => {
      if (index <= before.highestCommitIndex || !isKeyValueCommand(command)) return []
      const serials = own
        .slice(0, i)
        .filter((other) => isSamePayload(other.command, command))
        .map((other) => other.request?.serial ?? 0)
      const certain = serials.filter((serial) => serial === request?.serial).length
      const possible = serials.filter(
        (serial) => serial === request?.serial || sentOnce.includes(Math.min(serial, request?.serial ?? 0)),
      ).length
      return range(Math.max(1, certain), possible).map((count) => ({
        command,
        index,
        copyCount: count + 1,
        session: request?.session ?? 0,
      }))
    })
  })
}

/** Returns the command of a request that has just arrived, or of one that a deposed leader was holding. */
function findRejected(e: Parameters<typeof listRejections>[0], client: number, serial: number) {
  const operations = e.event.before.clients.flatMap(({ id, pending }) => (id === client ? pending : []))
  const request = e.got('ClientRequest') ?? operations.find((operation) => operation.serial === serial)
  return request?.command ?? 'no such request'
}
