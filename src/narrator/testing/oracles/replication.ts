import { isKeyValueCommand, isSamePayload } from '#core/raft/model/commands.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'
import { commandIn, type Evidence, isMajority, type Oracles, peerOf, range, serverIn } from '../evidence.ts'

/** Oracles for a leader that appends entries, sends them and handles the replies. */
export const LEADER_ORACLES = {
  appendedNoOp: (e) => listAppended(e).map(({ index, command }) => command.kind === 'NoOp' && { index }),
  appendedCommand(e) {
    const request = e.got('ClientRequest')
    if (request === undefined) return false
    const { from: client, command } = request
    // An imported trace has only the text of a command.
    const forms = isKeyValueCommand(command) ? [command, formatCommandAsInLog(command)] : [command]
    return listAppended(e)
      .filter((entry) => entry.request?.serial === request.serial)
      .flatMap(({ index, term }) => forms.map((form) => ({ client, command: form, index, term })))
  },

  sentHeartbeats: (e) =>
    !holdsHeartbeat(e) &&
    listHeartbeatRounds(e).filter(({ laggingFollowers }) => laggingFollowers.length === 0),
  sentHeartbeatsWithEntries: (e) =>
    !holdsHeartbeat(e) &&
    listHeartbeatRounds(e).filter(({ laggingFollowers }) => laggingFollowers.length > 0),
  sentOtherHeartbeats: (e) => listHeartbeatRounds(e),
  queuedHeartbeats: (e) =>
    listTails(e.held('AppendEntries')).map((round) => ({ followers: round.map(({ to }) => to) })),
  queuedEntries: (e) => e.held('AppendEntries').map(describeEntries),
  sentNewEntries: (e) =>
    e
      .sent('AppendEntries')
      .map((request) => request.entries.at(-1)?.index === e.is.log.length && describeEntries(request)),
  sentEntriesToLaggard: (e) =>
    e.sent('AppendEntries').map(
      (request) =>
        // Only an edit can put nextIndex behind a matchIndex that covers the whole log.
        ((peerOf(e.is, request.to)?.matchIndex ?? 0) < e.is.log.length || e.followsUnsafeEdit) &&
        describeEntries(request),
    ),
  sentEntriesAfterRejection: (e) =>
    e.got('AppendEntriesReply')?.success === false && e.sent('AppendEntries').map(describeEntries),
  sentEntriesAfterSnapshot: (e) =>
    e.got('InstallSnapshotReply')?.done && e.sent('AppendEntries').map(describeEntries),
  resentEntries: (e) =>
    e.sent('AppendEntries').map((request) => isRetryDue(e, request.to) && describeEntries(request)),
  noReplyYet: (e) => e.made().some(({ to }) => isRetryDue(e, to)),
  messageHeld: (e) => e.held().length > 0,

  matchAdvanced(e) {
    const step = matchAdvanced(e)
    return step && e.agreeUpTo(e.is, serverIn(e.now, step.follower), step.to) && step
  },
  matchAdvancedOnTrust: matchAdvanced,
  matchAdvancedOverLostEntry: (e) =>
    wasAcknowledgmentLost(e) && isCurrentAcknowledgment(e) && matchAdvanced(e),
  matchAdvancedOverMissingEntry: (e) => wasAcknowledgmentLost(e) && matchAdvanced(e),
  backtracked: (e) => findBacktrack(e) !== undefined,
  movedNextIndexBack: findBacktrack,
  resetNextIndex: findNextIndexAfterRejection,
  backtrackedByOne(e) {
    const step = findBacktrack(e)
    return step && step.to === step.from - 1 && step
  },
  backtrackedToMatch(e) {
    const step = findBacktrack(e)
    return step && step.to - 1 === peerOf(e.is, step.follower)?.matchIndex && step
  },
  followerIsNotMember: findNonMember,
  followerWasRemoved(e) {
    const found = findNonMember(e)
    return (
      found &&
      e.is.configurations.some(({ configuration }) => listMembers(configuration).includes(found.follower)) &&
      found
    )
  },
  backtrackedToLogEnd(e) {
    const step = findBacktrack(e)
    return step?.conflict.conflictTerm === null && step.to === step.conflict.conflictIndex && step
  },
  backtrackedPastTerm(e) {
    const step = findBacktrack(e)
    return step && step.term > 0 && step.to === step.conflict.conflictIndex && step
  },
  backtrackedToOwnEntry(e) {
    const step = findBacktrack(e)
    return step && e.termIn(e.is, step.to - 1) === step.term && e.termIn(e.is, step.to) !== step.term && step
  },
  backtrackedToLostEntries(e) {
    const step = findBacktrack(e)
    return step && findLostMatchIndex(e, e.is, serverIn(e.now, step.follower)) === step.to - 1 && step
  },
  ignoredRejection: (e) => e.got('AppendEntriesReply')?.success === false && ignoredReply(e),
  ignoredAcknowledgment: (e) => e.got('AppendEntriesReply')?.success && ignoredReply(e),
  replyHadNothingNew: (e) =>
    e.got('AppendEntriesReply')?.success && e.is.role === 'leader' && ignoredReply(e),
  ownMatchCountsLostEntries(e) {
    const follower = e.got('AppendEntriesReply')?.from
    const index = follower && findLostMatchIndex(e, e.is, serverIn(e.now, follower))
    return follower && index !== undefined && { follower, index }
  },
  rejectionContradictsMatch(e) {
    const reply = e.got('AppendEntriesReply')
    return reply && reply.prevLogIndex <= (peerOf(e.was, reply.from)?.matchIndex ?? -1)
  },
  rejectionIsOutdated(e) {
    const reply = e.got('AppendEntriesReply')
    const peer = peerOf(e.was, reply?.from)
    return reply && peer && reply.prevLogIndex !== peer.nextIndex - 1
  },
  snapshotIsUnderWay: (e) => peerOf(e.was, e.got()?.from)?.mode === 'snapshot',
} satisfies Oracles

/** Oracles for a server that handles AppendEntries. */
export const FOLLOWER_ORACLES = {
  erasedEntryWasOnMajority: (e) =>
    range(e.was.log.lastCompactedIndex + 1, e.was.log.length).map((index) => {
      const term = e.termIn(e.was, index)
      const wasCommitted = index <= e.event.committedBefore && e.event.committedTerms[index - 1] === term
      const wasOnMajority = [...e.event.earlier, e.event].some(({ before: { hosts } }) => {
        const holders = hosts.filter(({ server }) => e.termIn(server, index) === term).map(({ id }) => id)
        return hosts.some(({ server }) => isMajority(server, (id) => holders.includes(id)))
      })
      return e.termIn(e.is, index) !== term && wasOnMajority && !wasCommitted && { index }
    }),
  gotHeartbeat(e) {
    const request = findAccepted(e)
    return request?.entries.length === 0 && { leader: request.from }
  },
  heartbeatShowedMatch(e) {
    const request = findAccepted(e)
    return (
      request &&
      e.agreeUpTo(e.is, serverIn(e.now, request.from), request.prevLogIndex) && {
        index: request.prevLogIndex,
      }
    )
  },
  appendedEntries(e) {
    const request = findAccepted(e)
    const first = request?.entries.find(
      ({ index, term }) => index >= e.was.log.lastCompactedIndex && e.termIn(e.was, index) !== term,
    )
    return (
      request && first && { leader: request.from, entries: { first: first.index, last: e.is.log.length } }
    )
  },
  hadEntries,
  skippedEntries: (e) => e.is.log.length <= e.was.log.length && hadTerms(e),
  appendedEntriesAgain: (e) =>
    e.is.log.length === e.was.log.length + (findAccepted(e)?.entries.length ?? 0) && hadTerms(e),
  hadEntriesAndKeptLog: (e) => e.is.log.length === e.was.log.length && hadEntries(e),
  deletedEntries(e) {
    const first = findFirstDeleted(e)
    return first !== undefined && { entries: { first, last: e.was.log.length } }
  },
  entryConflicted(e) {
    const request = findAccepted(e)
    const entry = request?.entries.find(({ index }) => index === findFirstDeleted(e))
    return (
      request &&
      entry && {
        leader: request.from,
        index: entry.index,
        term: e.termIn(e.was, entry.index),
        leaderTerm: entry.term,
      }
    )
  },
  requestEndsEarlier(e) {
    const [request, index] = [findAccepted(e), findFirstDeleted(e) ?? 0]
    return request && request.prevLogIndex + request.entries.length < index && { leader: request.from, index }
  },
  rejectedAppend: (e) =>
    e
      .made('AppendEntriesReply')
      .map(({ success, to, prevLogIndex }) => !success && { leader: to, index: prevLogIndex }),
  isMissingEntries: (e) =>
    e.current.log.length < (e.got('AppendEntries')?.prevLogIndex ?? 0) && { index: e.is.log.length },
  logDiffers(e) {
    const request = e.got('AppendEntries')
    const own = request ? e.termIn(e.current, request.prevLogIndex) : -1
    return request && own !== -1 && own !== request.prevLogTerm && { leader: request.from }
  },
  previousEntryDiffers(e) {
    const request = e.got('AppendEntries')
    if (request === undefined) return false
    const { prevLogIndex: index, prevLogTerm: leaderTerm } = request
    return e.termIn(e.was, index) !== leaderTerm && { index, term: e.termIn(e.was, index), leaderTerm }
  },
  leaderCountsMissingEntries: findOvercountingLeader,
  leaderCountsLostEntries: (e) =>
    (e.hostNow.diskFailureCount > 0 || e.hostNow.hasLostLogTail) && findOvercountingLeader(e),
  replyHeld: (e) => e.held().some(({ to }) => to === e.got()?.from),
} satisfies Oracles

/** Oracles for batching, pipelining and disk writes. */
export const PERFORMANCE_ORACLES = {
  startedBatch: ({ was, is }) => was.batchDue === Infinity && is.batchDue < Infinity,
  finishedBatch: ({ was, is, clock }) =>
    was.batchDue <= clock &&
    is.batchDue === Infinity && { entries: { first: was.firstBatchIndex, last: was.log.length } },
  pipelineIsFull: ({ is, settings }) =>
    is.peers.map(({ id, mode, inFlight }) => {
      const count = inFlight.filter(({ last }) => last > 0).length
      return count >= (mode === 'replicate' ? settings.pipeline : 1) && { follower: id, count }
    }),
  startedPipelining: (e) =>
    e.was.peers.map(
      ({ id, mode }) => mode !== 'replicate' && peerOf(e.is, id)?.mode !== mode && { follower: id },
    ),
  stoppedPipelining: (e) =>
    e.was.peers.map(
      ({ id, mode }) => mode === 'replicate' && peerOf(e.is, id)?.mode !== mode && { follower: id },
    ),
  logsMatch: (e) => e.got('AppendEntriesReply')?.success,
  wasRejected: (e) => e.got('AppendEntriesReply')?.success === false,
  wasUnanswered: (e) => e.was.peers.some(({ id }) => isRetryDue(e, id)),
  pipeliningIsOff: (e) => e.settings.pipeline === 0,
  finishedWriting: ({ hostBefore, input }) =>
    hostBefore.writing.currentWrite !== null && input?.kind === 'Written',
  logIsOnDisk: ({ hostBefore: { writing } }) =>
    writing.currentWrite && { index: writing.currentWrite.disk.log.length },
} satisfies Oracles

const listAppended = ({ was, is }: Evidence) =>
  is.log.buffer
    .slice(0, is.log.length - is.log.lastCompactedIndex)
    .filter(({ index }) => index > was.log.length)

const describeEntries = ({ to, prevLogIndex, entries }: AppendEntries) =>
  entries.length > 0 && {
    follower: to,
    entries: { first: prevLogIndex + 1, last: prevLogIndex + entries.length },
  }

const listTails = <Item>(items: readonly Item[]) => items.map((_, i) => items.slice(i))

/** Heartbeats are the last messages of an event, but nothing marks the first of them. */
const listHeartbeatRounds = (e: Evidence) =>
  listTails(e.sent('AppendEntries', 'InstallSnapshot')).map((round) => ({
    followers: round.map(({ to }) => to),
    laggingFollowers: round
      .filter((request) => 'entries' in request && request.entries.length > 0)
      .map(({ to }) => to),
  }))

/** Whether a heartbeat began to wait for the disk. A timer can also resend entries to a follower that is due none. */
const holdsHeartbeat = (e: Evidence) =>
  e
    .held('AppendEntries')
    .some(({ to }) => e.input?.kind !== 'Tick' || (peerOf(e.was, to)?.heartbeatDue ?? 0) <= e.clock)

/** Whether the server gave up waiting for a reply from `peer`, by itself or because it was told to. */
function isRetryDue(e: Evidence, peer: number): boolean {
  const due = peerOf(e.was, peer)?.retryDue ?? Infinity
  return due <= e.clock || (due < Infinity && e.act('Retry')?.peer === peer)
}

function matchAdvanced(e: Evidence) {
  const reply = e.got('AppendEntriesReply')
  const from = peerOf(e.was, reply?.from)?.matchIndex ?? Infinity
  return reply?.success && creditedIndex(e) > from && { follower: reply.from, from, to: creditedIndex(e) }
}

/** Returns the matchIndex that a reply led to. A follower that the event removes no longer has one. */
export function creditedIndex(e: Evidence): number {
  const reply = e.got('AppendEntriesReply')
  if (!reply?.success) return 0
  const implied = e.settings.matchOwnLastIndex ? e.was.log.length : reply.lastNewEntryIndex
  return peerOf(e.is, reply.from)?.matchIndex ?? implied
}

function isCurrentAcknowledgment(e: Evidence) {
  const reply = e.got('AppendEntriesReply')
  return reply?.requestTerm === e.was.currentTerm && reply.lastNewEntryIndex === creditedIndex(e)
}

function wasAcknowledgmentLost(e: Evidence) {
  const reply = e.got('AppendEntriesReply')
  return (
    reply &&
    (creditedIndex(e) > e.is.log.length || !e.agree(e.is, serverIn(e.now, reply.from), creditedIndex(e)))
  )
}

/** Returns the nextIndex that a rejection led to, before the leader corrected one that is past its log. */
export function findNextIndexAfterRejection(e: Evidence) {
  const reply = e.got('AppendEntriesReply')
  const [was, is] = [peerOf(e.was, reply?.from), peerOf(e.is, reply?.from)]
  if (!reply?.conflict || was === undefined || is === undefined) return undefined
  const { from: follower, prevLogIndex, conflict } = reply
  const hint = e.settings.backUp === 'one' ? prevLogIndex : conflict.conflictIndex
  const to = is.nextIndex > e.is.log.length ? Math.max(is.nextIndex, hint, is.matchIndex + 1) : is.nextIndex
  return { follower, from: was.nextIndex, to, term: conflict.conflictTerm ?? 0, conflict }
}

function findBacktrack(e: Evidence) {
  const step = findNextIndexAfterRejection(e)
  return step && step.to < step.from ? step : undefined
}

function findNonMember(e: Evidence) {
  const follower = e.got('AppendEntriesReply')?.from
  return follower !== undefined && !listMembers(currentConfiguration(e.is)).includes(follower) && { follower }
}

function ignoredReply(e: Evidence) {
  const follower = e.got('AppendEntriesReply')?.from
  const [was, is] = [peerOf(e.was, follower), peerOf(e.is, follower)]
  // Whatever the reply says, the leader may correct a nextIndex that is past its log.
  const nextIndex = Math.min(was?.nextIndex ?? 0, e.is.log.length + 1)
  const isUnchanged = was?.matchIndex === is?.matchIndex && (is?.nextIndex ?? 0) >= nextIndex
  return follower && (isUnchanged || e.is.role !== 'leader') && { follower }
}

/** Returns the leader's matchIndex for a follower, if the follower does not have that entry. */
function findLostMatchIndex(e: Evidence, leader: Server, follower: Server): number | undefined {
  const index = peerOf(leader, follower.id)?.matchIndex
  return leader.role === 'leader' &&
    index !== undefined &&
    (index > follower.log.length || !e.agree(leader, follower, index))
    ? index
    : undefined
}

function findOvercountingLeader(e: Evidence) {
  const leader = e.got('AppendEntries')?.from
  const index = leader && findLostMatchIndex(e, serverIn(e.now, leader), e.current)
  return leader && index !== undefined && { leader, index }
}

const findAccepted = (e: Evidence) =>
  e.made('AppendEntriesReply')[0]?.success ? e.got('AppendEntries') : undefined

/** Describes an accepted request whose entries, with their commands, were in the server's log. */
function hadEntries(e: Evidence) {
  const isKnown = ({ index, command }: LogEntry) => isSamePayload(commandIn(e.was, index) ?? command, command)
  return findAccepted(e)?.entries.every(isKnown) && hadTerms(e)
}

function hadTerms(e: Evidence) {
  const request = findAccepted(e)
  if (
    !request?.entries.every(
      ({ index, term }) => index < e.was.log.lastCompactedIndex || e.termIn(e.was, index) === term,
    )
  )
    return false
  const described = describeEntries(request)
  return described && { leader: request.from, entries: described.entries }
}

const findFirstDeleted = (e: Evidence) =>
  range(e.was.log.lastCompactedIndex + 1, e.was.log.length).find((index) => !e.agree(e.was, e.is, index))
