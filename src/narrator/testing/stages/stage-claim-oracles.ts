import { dequal } from 'dequal'
import type { BeatClaimId } from '#content/narration/facts/beat-claims.ts'
import type { ClaimValues } from '#content/narration/facts/claim.ts'
import { logIndex, serverId } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import { findTermAt } from '#core/raft/model/log.ts'
import type { AppendEntries, AppendEntriesReply } from '#core/raft/model/messages.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { applyEntry } from '#core/raft/model/state-machine.ts'
import { isMajority } from '../evidence.ts'
import type { StateEvidence } from '../state-evidence.ts'
import { ELECTION_ORACLES } from './election-oracles.ts'
import { findEntry, type WatchedEvent, type WatchedServer } from './stage-oracle.ts'

/** What an oracle sees. */
export interface StageEvidence {
  /** The events that the caption is about, in order. */
  readonly told: readonly WatchedEvent[]
  /** All events up to the rest. */
  readonly past: readonly WatchedEvent[]
  /** The run at the rest, with its faults. */
  readonly run: StateEvidence
}

type Values = Required<ClaimValues>
/** Returns whether a sentence with these values is true. */
export type StageOracle = (values: Values, evidence: StageEvidence) => boolean

/** Returns the told event in which a server received a message, with its states around that event. */
function findTurn(id: number, { told }: StageEvidence) {
  const event = told.find(({ received }) => received?.to === id) ?? (told[0] as WatchedEvent)
  const [old, now] = [event.before[id - 1], event.after[id - 1]] as [WatchedServer, WatchedServer]
  return { ...event, old, now, request: event.received as AppendEntries }
}

const getLatest = (id: number, { past }: StageEvidence) => past.at(-1)?.after[id - 1] as WatchedServer

const hasContents = (
  entries: readonly LogEntry[],
  { contents: { first, last, commands } }: Values,
): boolean => {
  const found = entries.filter(({ index }) => index >= first && index <= last).map(({ command }) => command)
  return found.length === last - first + 1 && (commands.length === 0 || dequal(found, commands))
}

const countAcknowledged = (leader: WatchedServer, index: number): number =>
  currentConfiguration(leader).voters.filter((voter) =>
    voter === leader.id
      ? leader.durableIndex >= index
      : leader.peers.some(({ id, matchIndex }) => id === voter && matchIndex >= index),
  ).length

const asksToStore: StageOracle = (values, { told }) =>
  values.servers.every((id) => {
    const requests = told
      .flatMap(({ sent }) => sent)
      .filter(({ from, to }) => from === values.leader && to === id)
    return requests.some(
      (request) => request.kind === 'AppendEntries' && hasContents(request.entries, values),
    )
  })

function stores(id: number, values: Values, evidence: StageEvidence): boolean {
  const { old, now, request } = findTurn(id, evidence)
  const { first } = values.contents
  const isNew = findEntry(old, first)?.term !== findEntry(now, first)?.term
  return isNew && request.from === values.leader && hasContents(now.entries, values)
}

/**
 * Lists the entries that a server's state machine went through, each with its fate, by replaying them on a copy.
 * Throws unless that leads to the server's real store.
 */
function replayApplying(id: number, evidence: StageEvidence) {
  const { old, now } = findTurn(id, evidence)
  const machine = { store: new Map(old.store), sessions: new Map(old.sessions) }
  const findFate = (entry: LogEntry): Fate => {
    const { skipped, result } = applyEntry(machine, entry)
    if (skipped === null) return isKeyValueCommand(entry.command) ? 'executed' : 'noCommand'
    if (skipped === 'SessionExpired') return 'expired'
    return result === null ? 'closed' : 'repeated'
  }
  const entries = now.entries
    .filter(({ index }) => index > old.lastApplied && index <= now.lastApplied)
    .map((entry) => ({ ...entry, fate: findFate(entry) }))
  if (!dequal(machine.store, now.store)) throw new Error(`The replay does not lead to the store of S${id}.`)
  return entries
}

type Fate = 'executed' | 'noCommand' | 'repeated' | 'closed' | 'expired'

const listCommands = (fate: Fate, id: number, evidence: StageEvidence) =>
  replayApplying(id, evidence).flatMap((entry) => (entry.fate === fate ? entry.command : []))

const applies = (id: number, values: Values, evidence: StageEvidence): boolean =>
  hasContents(replayApplying(id, evidence), values) &&
  listCommands('executed', id, evidence).length === values.length

const skips =
  (fate: Fate): StageOracle =>
  ({ servers, length }, evidence) =>
    servers.every((id) => listCommands(fate, id, evidence).length === length)

/** Lists what was lost between two servers from the leader's previous request with entries up to the told event. */
function listLostAttempt(leader: number, follower: number, { told, past }: StageEvidence) {
  const earlier = past.slice(0, past.indexOf(told[0] as WatchedEvent))
  const attempt = earlier.findLastIndex(({ sent }) =>
    sent.some(
      (one) =>
        one.kind === 'AppendEntries' && one.from === leader && one.to === follower && one.entries.length > 0,
    ),
  )
  return earlier
    .slice(attempt)
    .flatMap(({ lost }) => lost)
    .filter(({ from, to }) => [from, to].every((id) => id === leader || id === follower))
}

const commitsByCount: StageOracle = ({ leader, index, copyCount, total }, evidence) => {
  const { old, now } = findTurn(leader, evidence)
  const isCounted =
    countAcknowledged(now, index) === copyCount && currentConfiguration(now).voters.length === total
  return (
    isCounted &&
    old.commitIndex < index &&
    now.commitIndex === index &&
    findEntry(now, index)?.term === now.currentTerm
  )
}

const neverCommitted: StageOracle = ({ server, index }, evidence) => {
  const { term } = findEntry(findTurn(server, evidence).old, index) as LogEntry
  return !evidence.past.some(({ after }) =>
    after.some((other) => other.commitIndex >= index && findEntry(other, index)?.term === term),
  )
}

const isOnDisk = (id: number, { contents }: Values, evidence: StageEvidence) =>
  getLatest(id, evidence).durableIndex >= contents.last

const comesFromLeader: StageOracle = ({ server, leader, term }, evidence) => {
  const { request } = findTurn(server, evidence)
  const hasLed = evidence.past.some(
    ({ after }) => after[leader - 1]?.role === 'leader' && after[leader - 1]?.currentTerm === term,
  )
  return hasLed && request.from === leader && request.to === server && request.term === term
}

const getHint = ({ leader }: Values, evidence: StageEvidence) =>
  (findTurn(leader, evidence).received as AppendEntriesReply).conflict

/** The oracle of each sentence about a beat, by claim ID. It checks the servers' states and messages. */
export const STAGE_ORACLES: Readonly<Record<BeatClaimId, StageOracle>> = {
  ...ELECTION_ORACLES,
  asksAllToStore: (values, evidence) =>
    asksToStore(
      { ...values, servers: getLatest(values.leader, evidence).peers.map(({ id }) => id) },
      evidence,
    ),
  asksSomeToStore: asksToStore,
  sentEntryNeedsMajority: ({ leader, contents: { last } }, evidence) => {
    const server = getLatest(leader, evidence)
    const isOfOwnTerm = server.role === 'leader' && findEntry(server, last)?.term === server.currentTerm
    return isOfOwnTerm && server.commitIndex < last && currentConfiguration(server).next === null
  },
  storeAndReply: (values, evidence) =>
    values.servers.every((id) => stores(id, values, evidence) && isOnDisk(id, values, evidence)),
  writeBeforeReplying: (values, evidence) =>
    values.servers.every((id) => stores(id, values, evidence)) &&
    values.servers.some((id) => !isOnDisk(id, values, evidence)),
  leaderCannotHear: ({ leader, peers }, { run }) =>
    peers.every((id) => !run.canSend(serverId(id), serverId(leader))),
  cannotApplyYet: ({ servers, contents }, evidence) =>
    servers.every((id) => {
      const { now } = findTurn(id, evidence)
      const entry = findEntry(now, contents.last)
      return now.commitIndex < contents.last && !(entry && evidence.run.isDoomed(entry))
    }),
  committedByCount: (values, evidence) =>
    commitsByCount(values, evidence) &&
    values.commands.every((command) => {
      const { old, now } = findTurn(values.leader, evidence)
      return now.entries.some(
        (entry) =>
          entry.index > old.commitIndex && entry.index <= now.commitIndex && dequal(entry.command, command),
      )
    }),
  committedByOwnEntry: commitsByCount,
  serversApply: (values, evidence) => values.servers.every((id) => applies(id, values, evidence)),
  applyNamedCommands: ({ servers, commands }, evidence) =>
    servers.every((id) => dequal(listCommands('executed', id, evidence), commands)),
  applyAllCommands: ({ servers }, evidence) =>
    servers.every((id) => {
      const fates = replayApplying(id, evidence).map(({ fate }) => fate)
      return fates.includes('executed') && fates.every((fate) => fate === 'executed' || fate === 'noCommand')
    }),
  skipRepeated: skips('repeated'),
  skipClosed: skips('closed'),
  skipExpired: skips('expired'),
  valueStays: ({ key, value }, { told }) =>
    told.every(({ before, after }) =>
      after.every(
        (now, i) =>
          now.lastApplied === before[i]?.lastApplied ||
          [before[i], now].every((server) => server?.store.get(key) === value),
      ),
    ),
  sendsAgain: (values, { told, past }) => {
    const listRecipients = (events: readonly WatchedEvent[]) =>
      events
        .flatMap(({ sent }) => sent)
        .filter(
          (one) =>
            one.kind === 'AppendEntries' && one.from === values.leader && hasContents(one.entries, values),
        )
        .map(({ to }) => to)
    const earlier = listRecipients(past.slice(0, past.indexOf(told[0] as WatchedEvent)))
    return listRecipients(told).some((id) => earlier.includes(id))
  },
  requestsWereLost: ({ leader, servers }, evidence) =>
    servers.every((id) =>
      listLostAttempt(leader, id, evidence).some(
        (one) => one.kind === 'AppendEntries' && one.entries.length > 0,
      ),
    ),
  repliesWereLost: ({ leader, servers }, evidence) =>
    servers.every((id) =>
      listLostAttempt(leader, id, evidence).some(
        (one) =>
          one.kind === 'AppendEntriesReply' && (!one.success || one.lastNewEntryIndex > one.prevLogIndex),
      ),
    ),
  votersAreCutOff: ({ leader, servers }, { run }) =>
    servers.map(serverId).every((id) => run.canSend(id, id) && !run.areConnected(serverId(leader), id)),
  serversAreStopped: ({ servers, state }, { run }) =>
    servers
      .map((id) => run.host(serverId(id)))
      .every(({ up, paused }) => (state === 'down' ? !up : up && paused)),
  carriesLeaderCommit: ({ leader, contents }, { told }) =>
    told.every(
      ({ received }) =>
        received?.kind === 'AppendEntries' &&
        received.from === leader &&
        received.leaderCommit >= contents.last,
    ),
  appendsWithoutMajority(values, evidence) {
    const leader = getLatest(values.leader, evidence)
    const isNew = evidence.told.some(
      ({ before }) => !findEntry(before[values.leader - 1] as WatchedServer, values.contents.first),
    )
    const isUncommitted = leader.commitIndex < values.contents.first
    return (
      isNew &&
      isUncommitted &&
      hasContents(leader.entries, values) &&
      !evidence.run.hasMajority(serverId(values.leader))
    )
  },
  writeIsStuck: (values, evidence) => {
    const leader = getLatest(values.leader, evidence)
    const { run } = evidence
    return (
      leader.role === 'leader' &&
      !isMajority(leader, (id) => run.areConnected(leader.id, id) && run.host(id).writing.stall === null) &&
      leader.commitIndex < values.contents.first &&
      hasContents(leader.entries, values)
    )
  },
  tooFewCopies: ({ leader, contents, copyCount, needed }, evidence) => {
    const server = getLatest(leader, evidence)
    const majority = Math.floor(currentConfiguration(server).voters.length / 2) + 1
    const counts = [contents.first, contents.last].map((index) => countAcknowledged(server, index))
    return counts.every((count) => count === copyCount) && copyCount < needed && needed === majority
  },

  leaderSendsEntries: (values, evidence) => {
    const { entries } = findTurn(values.server, evidence).request
    return (
      comesFromLeader(values, evidence) && entries.length === values.length && hasContents(entries, values)
    )
  },
  leaderSendsHeartbeat: (values, evidence) =>
    comesFromLeader(values, evidence) && findTurn(values.server, evidence).request.entries.length === 0,
  requestWasInFlight: (values, evidence) =>
    comesFromLeader(values, evidence) &&
    !evidence.run.leaders.some(
      (id) => id === values.leader && evidence.run.server(id).currentTerm === values.term,
    ),
  followsNewerTerm: ({ server, leader, term }, evidence) => {
    const { old, now } = findTurn(server, evidence)
    return old.currentTerm < term && now.currentTerm === term && now.leaderId === leader
  },
  isInLeadersTerm: ({ server, leader, term }, evidence) => {
    const { old, now } = findTurn(server, evidence)
    return old.currentTerm === term && now.role === 'follower' && now.leaderId === leader
  },
  stillLeadsOldTerm: ({ server, term, oldTerm }, evidence) => {
    const { old } = findTurn(server, evidence)
    return old.role === 'leader' && old.currentTerm === oldTerm && oldTerm < term
  },
  failsCheck: ({ server, leader }, evidence) => {
    const { old, now, request } = findTurn(server, evidence)
    return (
      request.from === leader &&
      findEntry(old, request.prevLogIndex)?.term !== request.prevLogTerm &&
      dequal(old.entries, now.entries)
    )
  },
  expectsOtherTerm: ({ server, index, term, leaderTerm }, evidence) => {
    const { old, request } = findTurn(server, evidence)
    return (
      request.prevLogIndex === index &&
      request.prevLogTerm === leaderTerm &&
      (findEntry(old, index)?.term ?? old.log.lastCompactedTerm) === term
    )
  },
  expectsMissingEntry: ({ server, index }, evidence) => {
    const { old, request } = findTurn(server, evidence)
    return request.prevLogIndex === index && old.log.length < index
  },
  lowersNextIndex: ({ leader, server, from, to }, evidence) => {
    const { old, now } = findTurn(leader, evidence)
    return (
      to < from &&
      dequal(
        [old, now].map(({ peers }) => peers.find(({ id }) => id === server)?.nextIndex),
        [from, to],
      )
    )
  },
  skipsConflictingTerm: (values, evidence) => getHint(values, evidence)?.conflictTerm === values.term,
  skipsToLogEnd: (values, evidence) => getLatest(values.server, evidence).log.length === values.index - 1,
  shareEntry: ({ server, leader, index, term }, evidence) =>
    [server, leader].every(
      (id) =>
        findTermAt((findTurn(server, evidence).before[id - 1] as WatchedServer).log, logIndex(index)) ===
        term,
    ),
  passesCheck: ({ server, index }, evidence) => {
    const { now, request } = findTurn(server, evidence)
    return request.entries.some((entry) => dequal(entry, findEntry(now, index + 1)))
  },
  logsAgree: ({ server, leader, index }, evidence) => {
    const theirs = getLatest(leader, evidence)
    const compared = findTurn(server, evidence).old.entries.filter(
      (entry) => entry.index > theirs.log.lastCompactedIndex && entry.index <= index,
    )
    return compared.every((entry) => dequal(entry, findEntry(theirs, entry.index)))
  },
  deletesConflict: ({ server, leader, index, length }, evidence) => {
    const { old, now, request } = findTurn(server, evidence)
    const deleted = old.entries.filter((entry) => entry.term !== findEntry(now, entry.index)?.term)
    const conflicts = request.entries.some(
      (entry) => entry.index === index && entry.term !== deleted[0]?.term,
    )
    return (
      request.from === leader &&
      conflicts &&
      deleted[0]?.index === index &&
      index + length - 1 === old.log.length
    )
  },
  neverCommitted,
  copiesEntries: (values, evidence) => stores(values.server, values, evidence),
  copiesAndCatchesUp: (values, evidence) => {
    const next = findEntry(getLatest(values.leader, evidence), values.contents.last + 1)
    const lacksOldEntry = next !== undefined && next.term < findTurn(values.server, evidence).request.term
    return stores(values.server, values, evidence) && !lacksOldEntry
  },
  learnsOfCommit: (values, evidence) => hasContents(replayApplying(values.server, evidence), values),
  learnsAndApplies: (values, evidence) => applies(values.server, values, evidence),
}
