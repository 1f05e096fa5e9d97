import { assert } from '../base/assert.ts'
import { logIndex, type ServerId, serverId, type Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import type { Host } from '../simulation/cluster/host.ts'
import { hasUnsafeEdit } from '../simulation/interventions/intervention-traits.ts'
import type { World } from '../simulation/world.ts'
import { CommittedLog, type CommittedLogCheckpoint } from './committed-log.ts'
import { CommitDurabilityChecker } from './durability-checker.ts'
import { LeaderChecker } from './leader-checker.ts'
import { LogMatchingChecker } from './log-matching-checker.ts'
import {
  areEntriesEqual,
  countUnchangedLogEntries,
  createObservedServerState,
  getDurableState,
  isHostUnchangedSinceLastCheck,
  listCommandsIfSameTerm,
  type ObservedServerState,
  updateObservedServerState,
} from './observed-state.ts'
import {
  NON_FATAL_SAFETY_PROPERTIES,
  type SafetyViolation,
  type SafetyViolationDetails,
  type ViolationReporter,
} from './properties.ts'
import { KeyValueStoreChecker } from './store-checker.ts'

/** The part of a `World` that `SafetyChecker` reads. An imported trace can provide it too. */
export interface SafetyCheckerInput extends Readonly<Pick<World, 'now' | 'event' | 'eventCount'>> {
  readonly hosts: readonly Host[]
  readonly setup: { readonly servers: number }
}

/** The saved state of a `SafetyChecker`, for rolling back with `restore`. */
export interface SafetyCheckerCheckpoint {
  readonly eventCount: number
  readonly entryCount: number
  readonly voteCount: number
  readonly leaderCount: number
  readonly lossCount: number
  readonly committedLog: CommittedLogCheckpoint
}

/**
 * Checks Raft's safety properties (Figure 3) and supporting invariants after every event. It reads only
 * server state, never facts or messages, and compares it with everything seen since the start of the run. The
 * cost is proportional to what the event changed.
 */
export class SafetyChecker {
  /** A violation in the initial state, or `null`. `afterEvent` also returns it for the first event. */
  readonly initialViolation: SafetyViolation | null
  private readonly initialEventCount: number
  private readonly entries: LogMatchingChecker
  private readonly votes = new VoteHistory()
  readonly committedLog = new CommittedLog()
  private readonly leaders: LeaderChecker
  private readonly durability: CommitDurabilityChecker
  private readonly stores: KeyValueStoreChecker
  private seen: ObservedServerState[]
  private world: SafetyCheckerInput
  private found: SafetyViolation | null = null
  /** The non-fatal violations of the last event. Each kind is reported only once per run. */
  notes: readonly SafetyViolation[] = NONE
  /** For each kind of non-fatal violation, the number of the event in which it first occurred. */
  private readonly firstViolatedAt = new Map<string, number>()

  constructor(world: SafetyCheckerInput) {
    this.world = world
    const voters = Array.from({ length: world.setup.servers }, (_, i) => serverId(i + 1))
    const report: ViolationReporter = (servers, details) => this.report(servers, details)
    this.entries = new LogMatchingChecker(report)
    this.leaders = new LeaderChecker(this.committedLog, report)
    this.durability = new CommitDurabilityChecker(this.committedLog, { voters, next: null }, report)
    this.stores = new KeyValueStoreChecker(this.committedLog, report)
    this.initialEventCount = world.eventCount
    this.seen = world.hosts.map(createObservedServerState)
    this.initialViolation = this.checkAllHosts(world)
  }

  /**
   * Checks the event just executed. Returns the first fatal violation, or `null`. Non-fatal ones go in
   * `notes`.
   */
  afterEvent(world: SafetyCheckerInput): SafetyViolation | null {
    const found = this.checkAllHosts(world)
    if (this.initialViolation !== null && world.eventCount === this.initialEventCount + 1)
      return this.initialViolation
    return found
  }

  /** Saves the checker's state for `restore`. Call it whenever the world is snapshotted. */
  checkpoint(): SafetyCheckerCheckpoint {
    const { entries, votes, leaders, committedLog, durability } = this
    return {
      eventCount: this.world.eventCount,
      entryCount: entries.history.checkpoint(),
      voteCount: votes.checkpoint(),
      leaderCount: leaders.history.checkpoint(),
      lossCount: durability.losses.checkpoint(),
      committedLog: committedLog.checkpoint(),
    }
  }

  /** Rolls back to a checkpoint. `world` must already be restored to the same position. */
  restore(checkpoint: SafetyCheckerCheckpoint, world: SafetyCheckerInput): void {
    assert(world.eventCount === checkpoint.eventCount, 'the world is where the checkpoint was made')
    this.world = world
    this.entries.history.restore(checkpoint.entryCount)
    this.votes.restore(checkpoint.voteCount)
    this.leaders.history.restore(checkpoint.leaderCount)
    this.durability.losses.restore(checkpoint.lossCount)
    this.committedLog.restore(checkpoint.committedLog)
    this.notes = NONE
    for (const [key, event] of this.firstViolatedAt)
      if (event >= checkpoint.eventCount) this.firstViolatedAt.delete(key)
    this.seen = world.hosts.map((host) => {
      const seen = createObservedServerState()
      updateObservedServerState(seen, host)
      seen.configurations = configurationsIn(host.server)
      return seen
    })
  }

  private checkAllHosts(world: SafetyCheckerInput): SafetyViolation | null {
    this.world = world
    this.found = null
    this.notes = NONE
    const { hosts } = world
    for (let i = 0; i < hosts.length; i++) {
      const host = hosts[i] as Host
      let seen = this.seen[i]
      if (seen === undefined) {
        // A membership change has added this server.
        seen = createObservedServerState()
        this.seen.push(seen)
      }
      if (isHostUnchangedSinceLastCheck(host, seen)) continue
      this.checkHost(host, seen)
      updateObservedServerState(seen, host)
    }
    return this.found
  }

  private checkHost(host: Host, seen: ObservedServerState): void {
    const { server } = host
    const { hosts } = this.world
    this.durability.checkDisk(host, seen, hosts)
    // A disk failure is outside Raft's failure model, so check only its consequences, not the loss itself.
    if (host.diskFailureCount !== seen.diskFailureCount) Object.assign(seen, createObservedServerState())
    const unchanged = countUnchangedLogEntries(server.log, seen)
    const configuration = seen.configurations.at(-1) ?? 0
    // An edit may lower a variable or change a vote. As with a disk failure, only its effects are checked.
    const isEdit = host.unsafeEditCount !== seen.unsafeEditCount
    if (!isEdit) this.checkTermAndVote(host, seen)
    this.leaders.check(server, seen, unchanged)
    while ((seen.configurations.at(-1) ?? 0) > unchanged) seen.configurations.pop()
    this.entries.check(server, unchanged, seen.configurations, hosts)
    if (!isEdit) this.checkIndexes(host, seen)
    this.durability.checkCommitted(server, seen.configurations, configuration, hosts)
    this.checkStateMachineSafety(host, seen, unchanged)
    this.leaders.checkCommitted(server, Math.min(unchanged, seen.commitIndex), this.durability.counted)
    if (server.lastApplied > seen.lastApplied) this.stores.check(server, seen.lastApplied)
  }

  /**
   * Records a violation. Keeps only the first fatal one per event and the first non-fatal one of each kind
   * per run.
   */
  private report(servers: readonly ServerId[], details: SafetyViolationDetails): void {
    const { now, event } = this.world
    // Servers that disagree about the log have different stores, which is not a separate finding.
    if (details.kind === 'StoreFollowsLog' && this.firstViolatedAt.has('StateMachineSafety')) return
    if (this.isFatal(details)) {
      this.found ??= { at: now, event, servers, ...details }
      return
    }
    const key = deduplicationKey(details)
    if (!this.firstViolatedAt.has(key)) {
      this.firstViolatedAt.set(key, event)
      this.notes = [...this.notes, { at: now, event, servers, ...details }]
    }
  }

  /** Whether a violation ends the run. After a lost log tail or an unsafe edit, the run continues to show what clients see. */
  private isFatal({ kind }: SafetyViolationDetails): boolean {
    if (hasUnsafeEdit(this.world)) return kind === 'ElectionSafety'
    if (kind === 'LeaderCompleteness' || kind === 'StateMachineSafety')
      return !this.world.hosts.some(({ hasLostLogTail }) => hasLostLogTail)
    return !NON_FATAL_SAFETY_PROPERTIES.includes(kind)
  }

  /**
   * Checks that a server's term never decreases and its vote in a term never changes (§5.1, §5.2). A crash
   * may lose only what had not reached the disk.
   */
  private checkTermAndVote(host: Host, seen: ObservedServerState): void {
    const { server, up } = host
    const { id, currentTerm, votedFor } = server
    const crashed = seen.up && !up
    const minTerm = crashed ? seen.durableTerm : seen.currentTerm
    const was = crashed ? seen.durableVote : seen.votedFor
    if (currentTerm < minTerm) this.report([id], { kind: 'TermsRise', was: minTerm, term: currentTerm })
    // The server may be reentering a term in which it has already voted, or an edit may have cleared its vote.
    const votesAfterEdit = host.unsafeEditCount > 0 && was === null && votedFor !== null
    const given = currentTerm === minTerm && !votesAfterEdit ? was : this.votes.of(host, currentTerm)
    if (given !== null && votedFor !== given)
      this.report([id], { kind: 'OneVote', term: currentTerm, was: given, votedFor })
    const { currentTerm: term, votedFor: vote } = getDurableState(host)
    if (vote !== null && (vote !== seen.durableVote || term !== seen.durableTerm))
      this.votes.add(host, term, vote)
  }

  private checkIndexes(host: Host, seen: ObservedServerState): void {
    const { id, commitIndex, lastApplied, log } = host.server
    // Both indexes are volatile (Figure 2), so a crash may reset them.
    if (host.up && commitIndex < seen.commitIndex)
      this.report([id], {
        kind: 'CommitRises',
        variable: 'commitIndex',
        was: seen.commitIndex,
        index: commitIndex,
      })
    if (host.up && lastApplied < seen.lastApplied)
      this.report([id], {
        kind: 'CommitRises',
        variable: 'lastApplied',
        was: seen.lastApplied,
        index: lastApplied,
      })
    // An edit or a decrease of commitIndex may have left lastApplied ahead, although nothing was applied early.
    const isLeftAhead = host.unsafeEditCount > 0 || commitIndex < seen.commitIndex
    const appliesEarly = lastApplied > commitIndex && (!isLeftAhead || lastApplied > seen.lastApplied)
    if (!appliesEarly && commitIndex <= log.length) return
    const lastLogIndex = logIndex(log.length)
    this.report([id], { kind: 'IndexOrder', lastApplied, commitIndex, lastLogIndex })
  }

  /**
   * Records the entries that a server has newly committed or applied, and checks that they match those of
   * other servers.
   */
  private checkStateMachineSafety(host: Host, seen: ObservedServerState, unchanged: number): void {
    const { server } = host
    const { id, currentTerm, commitIndex, lastApplied, log } = server
    const last = Math.min(log.length, Math.max(commitIndex, lastApplied))
    // An edit can commit entries that the server applies only later, or never.
    const isEdited = host.unsafeEditCount > 0
    const known = Math.min(unchanged, Math.max(isEdited ? 0 : seen.commitIndex, seen.lastApplied))
    this.checkSnapshotBoundary(server)
    for (let index = Math.max(known, log.base) + 1; index <= last; index++) {
      const entry = log.buffer[index - 1 - log.base] as LogEntry
      const slot = this.committedLog.at(index)
      if (slot === undefined) {
        const { counted: members } = this.durability
        const committed = index <= commitIndex ? { server: id, term: currentTerm, members } : null
        const first = this.committedLog.add({ entry, server: id, event: this.world.event, committed })
        if (first !== null) this.stores.reportDuplicate(id, entry, first)
      } else if (!areEntriesEqual(slot.entry, entry) && (!isEdited || index <= lastApplied)) {
        this.report([id, slot.server], {
          kind: 'StateMachineSafety',
          index: logIndex(index),
          mine: entry.term,
          theirs: slot.entry.term,
          ...listCommandsIfSameTerm(entry, slot.entry),
        })
      }
    }
  }

  /**
   * Checks that the last entry covered by a server's snapshot has the same term as the committed entry, and
   * that the log does not continue with an earlier term (§7).
   */
  private checkSnapshotBoundary({ id, snapshot, log, currentTerm }: Server): void {
    if (snapshot === null) return
    const next = log.length > log.base ? log.buffer[0] : undefined
    if (next !== undefined && next.term < log.baseTerm)
      this.report([id], {
        kind: 'LogTermsRise',
        index: next.index,
        term: next.term,
        before: log.baseTerm,
        currentTerm,
      })
    const { lastIncludedIndex: index, lastIncludedTerm: mine } = snapshot
    const slot = this.committedLog.at(index)
    if (slot === undefined || slot.entry.term === mine) return
    this.report([id, slot.server], { kind: 'StateMachineSafety', index, mine, theirs: slot.entry.term })
  }
}

const NONE: readonly SafetyViolation[] = []

/** Returns the indexes of the configuration entries in a server's log. */
function configurationsIn({ log }: Server): number[] {
  const found: number[] = []
  for (let i = 0; i < log.length - log.base; i++)
    if (log.buffer[i]?.command.kind === 'Configuration') found.push(log.base + i + 1)
  return found
}

/** Returns the key that identifies repeats of a non-fatal violation, so that it is reported only once. */
function deduplicationKey(details: SafetyViolationDetails): string {
  switch (details.kind) {
    case 'ExactlyOnce':
      return `${details.kind} ${details.promised}`
    case 'CommittedStays':
      return `${details.kind} ${details.outside}`
    default:
      return details.kind
  }
}

/**
 * Every vote that has reached a disk, and so must survive a crash. Stored in parallel arrays of numbers,
 * because a leaderless run accumulates many votes.
 */
class VoteHistory {
  /** The voter of each recorded vote, in the order the votes were cast. */
  private readonly voters: number[] = []
  private readonly terms: Term[] = []
  private readonly votes: ServerId[] = []
  /** The highest term in which each server has voted. Lets most lookups skip scanning the votes. */
  private latest = new Map<number, Term>()

  /** Records a vote, unless the server has already voted in that term. */
  add(host: Host, term: Term, votedFor: ServerId): void {
    if (this.of(host, term) !== null) return
    this.voters.push(voterKey(host))
    this.terms.push(term)
    this.votes.push(votedFor)
    this.noteLatest(this.votes.length - 1)
  }

  /** Returns the server's vote in `term`, or `null` if it cast none. */
  of(host: Host, term: Term): ServerId | null {
    const voter = voterKey(host)
    if (term > (this.latest.get(voter) ?? 0)) return null
    for (let i = this.votes.length - 1; i >= 0; i--)
      if (this.terms[i] === term && this.voters[i] === voter) return this.votes[i] as ServerId
    return null
  }

  checkpoint(): number {
    return this.votes.length
  }

  restore(checkpoint: number): void {
    for (const list of [this.voters, this.terms, this.votes]) list.length = checkpoint
    this.latest = new Map()
    for (let i = 0; i < checkpoint; i++) this.noteLatest(i)
  }

  private noteLatest(i: number): void {
    const voter = this.voters[i] as number
    const term = this.terms[i] as Term
    if (term > (this.latest.get(voter) ?? 0)) this.latest.set(voter, term)
  }
}

/**
 * Returns the key under which a server's votes are recorded. The key changes after a disk failure, because
 * the server has then forgotten its votes.
 */
const voterKey = ({ id, diskFailureCount }: Host): number => 16 * diskFailureCount + id
