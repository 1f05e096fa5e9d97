import { logIndex, type ServerId, type Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import {
  type CommitRecord,
  type CommittedEntryRecord,
  type CommittedLog,
  isCommittedBeforeTerm,
  type VoterSets,
} from './committed-log.ts'
import type { LogSlice } from './observed-state.ts'
import {
  areEntriesEqual,
  findEntryIn,
  listCommandsIfSameTerm,
  logSliceHasEntry,
  type ObservedServerState,
} from './observed-state.ts'
import type { ViolationReporter } from './properties.ts'

/** Checks Election Safety, Leader Append-Only and Leader Completeness (Figure 3). */
export class LeaderChecker {
  readonly history = new LeaderHistory()
  private readonly committedLog: CommittedLog
  private readonly report: ViolationReporter

  constructor(committedLog: CommittedLog, report: ViolationReporter) {
    this.committedLog = committedLog
    this.report = report
  }

  /**
   * Checks Election Safety, Leader Append-Only and Leader Completeness, if the server is a leader.
   * @param unchanged How many entries at the start of its log the event left intact.
   */
  check(server: Server, seen: ObservedServerState, unchanged: number): void {
    if (server.role !== 'leader') return
    const { id, currentTerm: term, log } = server
    if (seen.role === 'leader' && seen.currentTerm === term) {
      if (unchanged < seen.length)
        this.report([id], { kind: 'LeaderAppendOnly', term, index: logIndex(unchanged + 1) })
      return
    }
    const other = this.history.of(term)
    if (other !== undefined && other.server !== id) {
      this.report([id, other.server], { kind: 'ElectionSafety', term })
      return
    }
    const leader: ElectedLeader = { term, server: id, buffer: log.buffer, length: log.length, base: log.base }
    this.history.add(leader)
    this.checkNewLeader(leader)
  }

  /**
   * Checks Leader Completeness for a new leader. By Log Matching, having the last committed entry is enough.
   */
  private checkNewLeader(leader: ElectedLeader): void {
    const last = this.committedLog.lastCommittedBefore(leader.term)
    const slot = this.committedLog.at(last)
    if (slot === undefined || logSliceHasEntry(leader, slot.entry)) return
    for (let index = 1; index <= last; index++) {
      const missing = this.committedLog.at(index)
      if (missing !== undefined && isMissing(leader, missing))
        return this.reportIncomplete(leader, missing.entry, missing.committed)
    }
  }

  private reportIncomplete(leader: ElectedLeader, entry: LogEntry, by: CommitRecord): void {
    const { index, term: entryTerm } = entry
    const actual = findEntryIn(leader, index)
    const found = actual === undefined ? null : actual.term
    const { term } = leader
    const committedIn = by.term
    this.report([leader.server, by.server], {
      kind: 'LeaderCompleteness',
      term,
      index,
      entryTerm,
      committedIn,
      found,
      ...listCommandsIfSameTerm(actual, entry),
    })
  }

  /**
   * Records a server's newly committed entries, and checks that the leaders of later terms have them.
   * @param known The last log index that has already been checked.
   * @param counted The configuration that committed the entries.
   */
  checkCommitted({ id, currentTerm, commitIndex, log }: Server, known: number, counted: VoterSets): void {
    const last = Math.min(log.length, commitIndex)
    for (let index = known + 1; index <= last; index++) {
      const slot = this.committedLog.at(index)
      // Compacted entries are checked when the snapshot is loaded.
      const entry = index <= log.base ? slot?.entry : log.buffer[index - 1 - log.base]
      if (slot === undefined || entry === undefined || !areEntriesEqual(slot.entry, entry)) continue
      if (slot.committed === null || currentTerm < slot.committed.term) {
        const members = slot.committed?.members ?? counted
        this.committedLog.commit(slot, { server: id, term: currentTerm, members })
      }
      if (currentTerm < this.history.latestTerm()) this.checkLaterLeaders(slot)
    }
  }

  private checkLaterLeaders(slot: CommittedEntryRecord): void {
    for (const leader of this.history.all())
      if (isMissing(leader, slot)) this.reportIncomplete(leader, slot.entry, slot.committed)
  }
}

/** Whether the leader lacks an entry that was committed in an earlier term. */
const isMissing = (
  leader: ElectedLeader,
  slot: CommittedEntryRecord,
): slot is CommittedEntryRecord & { committed: CommitRecord } =>
  isCommittedBeforeTerm(slot.committed, leader.term) && !logSliceHasEntry(leader, slot.entry)

/** A leader and an immutable view of its log at the time of its election. */
interface ElectedLeader extends LogSlice {
  readonly term: Term
  readonly server: ServerId
}

/** Every leader elected during a run. */
class LeaderHistory {
  private readonly byTerm = new Map<Term, ElectedLeader>()
  /** The elected leaders in election order, which may differ from term order. */
  private readonly inOrder: ElectedLeader[] = []
  /**
   * For each election so far, the highest term that had a leader by then. Kept as a list to allow rollback.
   */
  private readonly latest: number[] = [0]

  /** Returns the highest term that has had a leader. */
  latestTerm(): number {
    return this.latest[this.inOrder.length] as number
  }

  /** Returns the first leader elected in `term`. */
  of(term: Term): ElectedLeader | undefined {
    return this.byTerm.get(term)
  }

  all(): readonly ElectedLeader[] {
    return this.inOrder
  }

  add(leader: ElectedLeader): void {
    this.latest.push(Math.max(this.latestTerm(), leader.term))
    if (!this.byTerm.has(leader.term)) this.byTerm.set(leader.term, leader)
    this.inOrder.push(leader)
  }

  checkpoint(): number {
    return this.inOrder.length
  }

  restore(checkpoint: number): void {
    for (const leader of this.inOrder.splice(checkpoint))
      if (this.byTerm.get(leader.term) === leader) this.byTerm.delete(leader.term)
    this.latest.length = checkpoint + 1
  }
}
