// The environment in which a Raft server runs inside the simulator. It passes on the server's messages, disk writes and
// facts.
//
// A server reports only what it believes. Most of this file compares a fact with the true state of the cluster, and
// adds annotations such as "the follower has since lost this entry". Each `note…` function returns the annotations for
// one such check, or `null` if there is nothing to add.

import {
  type LogIndex,
  logIndex,
  MANUAL_CLIENT_ID,
  type Micros,
  type ServerId,
  WORKLOAD_CLIENT_ID,
} from '../base/ids.ts'
import { RandomPurpose, randomIntBetween } from '../base/random.ts'
import { isBugEffectActive, type ServerFact } from '../bugs/bugs.ts'
import type { ContextWithBugs } from '../bugs/handle-input-with-bugs.ts'
import { isKeyValueCommand, isSamePayload } from '../raft/model/commands.ts'
import { entriesBetween, entryAt, type Log, lastIndex, termAt } from '../raft/model/log.ts'
import type { RuleReporter } from '../raft/model/rules.ts'
import { findPeer, type Server } from '../raft/model/server.ts'
import { CORRECT_PROCEDURES } from '../raft/procedures.ts'
import type { SimulationEventContext } from './cluster/event-context.ts'
import { type Host, persistServerState, simulationTimeToHostClock } from './cluster/host.ts'
import { lastCommittedIndexIn } from './cluster/world-state.ts'
import { hasUnsafeEdit } from './interventions/intervention-traits.ts'
import type { Fact, FactAnnotations, FactOfKind } from './model/facts.ts'
import type { Settings } from './model/settings.ts'
import { noteCatchUp } from './observations/log-gaps.ts'

/** Connects the Raft core to the simulated network, disk and clock. One instance is reused for all servers. */
export class SimulatedRaftContext implements ContextWithBugs {
  now = 0 as Micros
  settings: Settings
  readonly procedures = CORRECT_PROCEDURES
  readonly out: ContextWithBugs['out']
  rules: RuleReporter | undefined = undefined
  private readonly world: SimulationEventContext
  private host: Host | null = null

  constructor(world: SimulationEventContext) {
    this.world = world
    this.settings = world.settings
    this.out = {
      send: (message) => world.send(message),
      persist: (server) => {
        const host = world.hosts[server.id - 1] as Host
        const isSynced = persistServerState(host, server, world.settings, world.now, world.event)
        if (isSynced) return
        // With the `replyBeforeFsync` setting, the change has reached only the page cache. Report that the server has
        // carried out Figure 2's rule on persistence, but that this setting broke it.
        const values = { term: server.currentTerm, lastIndex: lastIndex(server.log), isSynced }
        const tookEffect = true
        const brokenBy = 'replyBeforeFsync'
        this.rules?.report('server.persist', tookEffect, values, brokenBy)
      },
      fact: (fact: ServerFact) => world.observer?.fact?.(annotateFact(fact, world)),
    }
  }

  /** Whether the user has overwritten any state in a way that Raft does not tolerate. */
  get wasStateEdited(): boolean {
    return hasUnsafeEdit(this.world)
  }

  /** Points this context at the server that is about to handle an input, and sets `now` from that server's clock. */
  forHost(host: Host, rules?: RuleReporter): this {
    this.rules = rules
    this.host = host
    this.now = simulationTimeToHostClock(host.clock, this.world.now)
    this.settings = this.world.settings
    return this
  }

  /** Draws the current server's next random election timeout (§5.2). */
  electionTimeout(): Micros {
    const { electionTimeoutMin, electionTimeoutMax } = this.settings
    const host = this.host as Host
    const drawNumber = host.timeoutDrawCount++
    const { seed } = this.world
    return randomIntBetween(
      seed,
      RandomPurpose.ElectionTimeout,
      host.id,
      drawNumber,
      electionTimeoutMin,
      Math.max(electionTimeoutMin, electionTimeoutMax),
    ) as Micros
  }
}

/**
 * Adds details that only the simulator knows, such as another server's data loss, to a server's report. This
 * keeps the captions from presenting a server's belief as the truth. Returns the same object if there is
 * nothing to add.
 */
function annotateFact(fact: ServerFact, world: SimulationEventContext): Fact {
  const host = world.hostOf(fact.server)
  if (host === undefined) return fact
  const recipientsAwaitingDisk = listRecipientsAwaitingDisk(fact, host, world)
  let annotations = compareWithCluster(fact, host, world)
  if (FACTS_THAT_TRUST_LOGS.includes(fact.kind) && hasUnsafeEdit(world))
    annotations = { ...annotations, afterEdit: true }
  if (recipientsAwaitingDisk.length > 0) annotations = { ...annotations, heldFor: recipientsAwaitingDisk }
  return annotations === null ? fact : { ...fact, ...annotations }
}

/** The facts whose usual explanation assumes that no log, message or matchIndex has been edited. */
const FACTS_THAT_TRUST_LOGS: readonly ServerFact['kind'][] = [
  'NoOpAppended',
  'HeartbeatAccepted',
  'EntriesKnown',
  'MatchAdvanced',
  'NextBackedUp',
  'Committed',
  'CommitHeld',
  'CommitLearned',
  'TimeoutNowSent',
]

const NOBODY: readonly ServerId[] = []

/** Returns the recipients of the messages reported in a fact that are still waiting for the sender's disk write. */
function listRecipientsAwaitingDisk(
  fact: ServerFact,
  { writing, server }: Host,
  { settings }: SimulationEventContext,
): readonly ServerId[] {
  const isDiskIdle = writing.currentWrite === null
  if (isDiskIdle) return NOBODY
  switch (fact.kind) {
    case 'BecameCandidate':
      return server.peers.map(({ id }) => id)
    case 'VoteRetried':
      // A candidate's RequestVote waits for the disk, but a PreVote does not.
      return server.role === 'candidate' ? [fact.to] : NOBODY
    case 'VoteGranted':
    case 'VoteRefused':
      return [fact.candidate]
    case 'AppendRefused':
    case 'SnapshotRefused':
      return [fact.leader]
    case 'EntriesSent':
      return settings.parallelWrite ? NOBODY : [fact.to]
    case 'HeartbeatsSent': {
      // Only heartbeats that carry entries wait for the disk, and older messages may be waiting too. Each heartbeat
      // took a new RPC ID, so if 4 were sent and the last ID is 20, this round's have the IDs above 16.
      const heartbeatCount = fact.to.length
      const lastRpcIdBeforeRound = server.lastRpcId - heartbeatCount
      const newestHeld = writing.heldMessages.slice(-heartbeatCount)
      return newestHeld.flatMap(({ message }) => {
        if (message.kind !== 'AppendEntries' || message.term !== server.currentTerm) return []
        return message.rpcId > lastRpcIdBeforeRound ? [message.to] : []
      })
    }
    default:
      return NOBODY
  }
}

/** Returns what the cluster's true state adds to a server's fact or corrects in it, or `null` if there is nothing. */
function compareWithCluster(
  fact: ServerFact,
  host: Host,
  world: SimulationEventContext,
): FactAnnotations | null {
  const { server } = host
  switch (fact.kind) {
    case 'VoteGranted':
      return noteForgottenVote(host, world)
    case 'AppendRefused':
      return noteStaleMatchIndex(world.hostOf(fact.leader)?.server, server.id, world)
    case 'AppendReplyIgnored':
      return fact.why === 'KnownToMatch' ? noteStaleMatchIndex(server, fact.follower, world) : null
    case 'NextBackedUp': {
      const { to: newNextIndex } = fact
      const stale = noteStaleMatchIndex(server, fact.follower, world)
      // Mention the stale matchIndex only if nextIndex has backed up to the entry right after it.
      return stale?.staleMatchIndex === newNextIndex - 1 ? stale : null
    }
    case 'HeartbeatAccepted':
      return noteDifferingLogs(server, fact.leader, fact.upTo, fact.upTo, world)
    case 'CommitLearned':
      return noteDifferingLogs(server, fact.leader, fact.first, fact.last, world)
    case 'MatchAdvanced': {
      const { to: newMatchIndex } = fact
      return noteLostCopies(server, [fact.follower], newMatchIndex, world)
    }
    case 'EntriesAppended':
      return noteCatchUp(fact, host, (world.hostOf(fact.leader) as Host).server)
    case 'Committed':
      return addUserCommands(noteCommitDetails(fact, host, world), fact, server)
    case 'CommitHeld':
      return (
        noteAlreadyCommitted(server, fact.index, world) ??
        noteLostCopies(server, listCountedFollowers(server, fact.index), fact.index, world)
      )
    case 'NoOpAppended':
      return noteAlreadyCommitted(server, logIndex(fact.index - 1), world)
    case 'ChangeHeld': {
      // The leader is waiting for the previous membership change, whose final configuration may be committed already.
      const latest = server.configurations.at(-1)
      const awaitsFinalConfiguration = fact.why === 'AnotherChange' && latest?.configuration.next === null
      return awaitsFinalConfiguration ? noteAlreadyCommitted(server, latest.index, world) : null
    }
    default:
      return null
  }
}

/** Notes that a voter may have forgotten an earlier vote in this term, due to a disk failure, an edit or a bug. */
function noteForgottenVote(
  { diskFailureCount, unsafeEditCount }: Host,
  world: SimulationEventContext,
): FactAnnotations | null {
  return diskFailureCount + unsafeEditCount > 0 || isBugEffectActive(world.settings, 'losesVote')
    ? { mayHaveVoted: true }
    : null
}

/** Notes that a follower lacks one of the leader's entries from `first` through `last`. */
function noteDifferingLogs(
  follower: Server,
  leaderId: ServerId,
  first: LogIndex,
  last: LogIndex,
  world: SimulationEventContext,
): FactAnnotations | null {
  const leader = (world.hostOf(leaderId) as Host).server
  for (let index = first; index <= last; index++)
    if (lacksEntry(follower, leader, index)) return { logsDiffer: true }
  return null
}

/**
 * Checks a leader's report of a commit. Notes the servers that it counted although they lack the entry, and which of
 * the entries had been committed before.
 */
function noteCommitDetails(
  fact: FactOfKind<'Committed'>,
  { server, diskFailureCount }: Host,
  world: SimulationEventContext,
): FactAnnotations | null {
  const lost = noteLostCopies(server, fact.storedOn, fact.last, world)
  const committedBefore = logIndex(Math.min(fact.last, lastCommittedIndexIn(server.log, world)))
  if (committedBefore < fact.first) return lost
  // An equal index and term may not mean an equal command. A server that has lost its disk can lead the same term
  // again, and put another command at the index of a committed entry.
  const isAmbiguous =
    (diskFailureCount > 0 && termAt(server.log, committedBefore) === server.currentTerm) ||
    world.hosts.some((other) => hasOtherCommand(other.server.log, server.log, committedBefore))
  return { ...lost, committedBefore, ...(isAmbiguous && { logsDiffer: true }) }
}

/**
 * Adds the newly committed commands to the annotations, provided that the user sent at least one of them. Those of
 * the automatic workload client are left out. Those with no client, such as an entry that an edit wrote, are included.
 */
function addUserCommands(
  annotations: FactAnnotations | null,
  { first, last }: FactOfKind<'Committed'>,
  { log }: Server,
): FactAnnotations | null {
  const firstNew =
    annotations?.committedBefore === undefined ? first : logIndex(annotations.committedBefore + 1)
  const entries = entriesBetween(log, firstNew, last)
  if (!entries.some(({ request }) => request?.client === MANUAL_CLIENT_ID)) return annotations
  const commands = entries.flatMap(({ command, request }) =>
    request?.client !== WORKLOAD_CLIENT_ID && isKeyValueCommand(command) ? command : [],
  )
  return commands.length === 0 ? annotations : { ...annotations, commands }
}

/** Notes that the server's entry at `index` is committed, whether or not the server knows it. */
const noteAlreadyCommitted = (
  { log }: Server,
  index: LogIndex,
  world: SimulationEventContext,
): FactAnnotations | null => (index <= lastCommittedIndexIn(log, world) ? { alreadyCommitted: true } : null)

/** Lists the followers that a leader believes to have its entry at `index`. */
const listCountedFollowers = ({ peers }: Server, index: LogIndex): ServerId[] =>
  peers.filter(({ matchIndex }) => matchIndex >= index).map(({ id }) => id)

/**
 * Notes the leader's matchIndex for a follower if the follower lacks entries that it is counted as having.
 * The leader will not resend them, because matchIndex never decreases within a term (Figure 2).
 */
function noteStaleMatchIndex(
  leader: Server | undefined,
  id: ServerId,
  world: SimulationEventContext,
): FactAnnotations | null {
  const follower = world.hostOf(id)?.server
  if (leader?.role !== 'leader' || follower === undefined || follower.currentTerm > leader.currentTerm)
    return null
  const peer = findPeer(leader, follower.id)
  // A snapshot replaces the follower's log whatever matchIndex says.
  if (peer === undefined || peer.mode === 'snapshot') return null
  if (!lacksEntry(follower, leader, peer.matchIndex)) return null
  return { staleMatchIndex: peer.matchIndex, ...noteMiscount(leader, [id], world) }
}

/** Notes which of the servers that a leader has counted as having its entry at `index` do not have it. */
function noteLostCopies(
  leader: Server,
  counted: readonly ServerId[],
  index: LogIndex,
  world: SimulationEventContext,
): FactAnnotations | null {
  const lostBy = counted.filter((id) => lacksEntry((world.hostOf(id) as Host).server, leader, index))
  return lostBy.length === 0 ? null : { lostBy, ...noteMiscount(leader, lostBy, world) }
}

/**
 * The leader has counted these followers as having an entry that they lack. Either they lost it, or the leader
 * miscounted and they never had it. Notes when a miscount is possible.
 */
function noteMiscount(
  leader: Server,
  followers: readonly ServerId[],
  world: SimulationEventContext,
): FactAnnotations | null {
  // A follower can lose an entry only through a disk fault, or because a later leader overwrites it.
  const couldHaveLostEntry = (id: ServerId) => {
    const { diskFailureCount, hasLostLogTail, server } = world.hostOf(id) as Host
    return diskFailureCount > 0 || hasLostLogTail || server.currentTerm > leader.currentTerm
  }
  const mayMatchIndexBeFalse =
    isBugEffectActive(world.settings, 'overstatesMatchIndex') || hasUnsafeEdit(world)
  if (mayMatchIndexBeFalse) return { isMiscounted: true }
  return followers.every(couldHaveLostEntry) ? null : { isMiscounted: true }
}

/** Whether a follower lacks the leader's entry at `index`. Compacted entries are committed, and so count as equal. */
function lacksEntry({ log }: Server, leader: Server, index: LogIndex): boolean {
  if (index > lastIndex(log) || index > lastIndex(leader.log)) return true
  // A log still knows the term of its last compacted entry, so the terms can be compared there.
  if (index < Math.max(log.lastCompactedIndex, leader.log.lastCompactedIndex)) return false
  return termAt(log, index) !== termAt(leader.log, index) || hasOtherCommand(log, leader.log, index)
}

/** Whether two logs violate Log Matching (§5.3) at `index`: the entries have the same term but different commands. */
function hasOtherCommand(a: Log, b: Log, index: LogIndex): boolean {
  // Unlike its term, the command of the last compacted entry is gone.
  const isInBothLogs =
    index > Math.max(a.lastCompactedIndex, b.lastCompactedIndex) &&
    index <= Math.min(lastIndex(a), lastIndex(b))
  if (!isInBothLogs) return false
  const entryOfA = entryAt(a, index)
  const entryOfB = entryAt(b, index)
  return entryOfA.term === entryOfB.term && !isSamePayload(entryOfA.command, entryOfB.command)
}
