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
import {
  commandsFieldIfSameTerm,
  findEntryIn,
  type LogSlice,
  logSliceHasEntry,
  type ObservedServerState,
} from './observed-state.ts'
import type { ViolationReporter } from './properties.ts'

/**
 * Checks Election Safety, Leader Append-Only and Leader Completeness (Figure 3). It remembers each leader with the log
 * that it had when it was elected, so it also catches a violation between leaders that never led at the same time.
 */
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
   * @param observed The server's state before the event.
   * @param unchangedCount How many entries at the start of its log the event left intact.
   */
  check(server: Server, observed: ObservedServerState, unchangedCount: number): void {
    if (server.role !== 'leader') return
    const { id, currentTerm: term, log } = server
    const wasAlreadyLeader = observed.role === 'leader' && observed.currentTerm === term
    if (wasAlreadyLeader) {
      if (unchangedCount < observed.length)
        this.report([id], { kind: 'LeaderAppendOnly', term, index: logIndex(unchangedCount + 1) })
      return
    }
    const earlierLeader = this.history.of(term)
    if (earlierLeader !== undefined && earlierLeader.server !== id) {
      this.report([id, earlierLeader.server], { kind: 'ElectionSafety', term })
      return
    }
    const leader: ElectedLeader = {
      term,
      server: id,
      buffer: log.buffer,
      length: log.length,
      lastCompactedIndex: log.lastCompactedIndex,
    }
    this.history.add(leader)
    this.checkNewLeader(leader)
  }

  /** Checks Leader Completeness for a new leader. By Log Matching, having the last committed entry is enough. */
  private checkNewLeader(leader: ElectedLeader): void {
    const last = this.committedLog.lastCommittedBefore(leader.term)
    const record = this.committedLog.at(last)
    if (record === undefined || logSliceHasEntry(leader, record.entry)) return
    // The leader is incomplete. Report the first entry that it lacks.
    for (let index = 1; index <= last; index++) {
      const required = this.committedLog.at(index)
      if (required !== undefined && isMissing(leader, required))
        return this.reportIncomplete(leader, required.entry, required.commitRecord)
    }
  }

  private reportIncomplete(leader: ElectedLeader, entry: LogEntry, commit: CommitRecord): void {
    const { index, term: entryTerm } = entry
    const actual = findEntryIn(leader, index)
    const found = actual === undefined ? null : actual.term
    const { term } = leader
    const committedIn = commit.term
    this.report([leader.server, commit.server], {
      kind: 'LeaderCompleteness',
      term,
      index,
      entryTerm,
      committedIn,
      found,
      ...commandsFieldIfSameTerm(actual, entry),
    })
  }

  /**
   * Marks a server's newly committed entries as committed, and checks that the leaders of later terms have them. The
   * check of State Machine Safety must run first, because it adds their records to `committedLog`.
   * @param lastCheckedIndex The last log index that has already been checked.
   * @param voters The configuration that committed the entries.
   */
  checkCommitted(
    { id, currentTerm, commitIndex, log }: Server,
    lastCheckedIndex: number,
    voters: VoterSets,
  ): void {
    const last = Math.min(log.length, commitIndex)
    for (let index = lastCheckedIndex + 1; index <= last; index++) {
      const record = this.committedLog.at(index)
      if (record === undefined) continue
      // An entry that differs from the recorded one is left to the check of State Machine Safety. A compacted entry
      // counts as matching, because snapshots are checked separately.
      if (!logSliceHasEntry(log, record.entry)) continue
      // Keep the earliest term in which the entry was committed, since every leader after that term must have it.
      if (record.commitRecord === null || currentTerm < record.commitRecord.term) {
        // `voters` belongs to the most recent commit, so it must not replace the voters that first committed the entry.
        const members = record.commitRecord?.members ?? voters
        this.committedLog.commit(record, { server: id, term: currentTerm, members })
      }
      // A server can commit an entry after the leader of a later term has been elected.
      if (currentTerm < this.history.highestTerm()) this.checkLaterLeaders(record)
    }
  }

  private checkLaterLeaders(record: CommittedEntryRecord): void {
    for (const leader of this.history.all())
      if (isMissing(leader, record)) this.reportIncomplete(leader, record.entry, record.commitRecord)
  }
}

/** Whether the leader lacks an entry that was committed in an earlier term. */
const isMissing = (
  leader: ElectedLeader,
  record: CommittedEntryRecord,
): record is CommittedEntryRecord & { commitRecord: CommitRecord } =>
  isCommittedBeforeTerm(record.commitRecord, leader.term) && !logSliceHasEntry(leader, record.entry)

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
  /** Element n is the highest term that had a leader after n elections. Kept as a list to allow rollback. */
  private readonly highestTerms: number[] = [0]

  /** Returns the highest term that has had a leader. */
  highestTerm(): number {
    return this.highestTerms[this.inOrder.length] as number
  }

  /** Returns the first leader elected in `term`. */
  of(term: Term): ElectedLeader | undefined {
    return this.byTerm.get(term)
  }

  all(): readonly ElectedLeader[] {
    return this.inOrder
  }

  add(leader: ElectedLeader): void {
    this.highestTerms.push(Math.max(this.highestTerm(), leader.term))
    if (!this.byTerm.has(leader.term)) this.byTerm.set(leader.term, leader)
    this.inOrder.push(leader)
  }

  /** Returns a value that `restore` can roll back to, when the run is rewound. */
  checkpoint(): number {
    return this.inOrder.length
  }

  restore(checkpoint: number): void {
    for (const leader of this.inOrder.splice(checkpoint))
      if (this.byTerm.get(leader.term) === leader) this.byTerm.delete(leader.term)
    this.highestTerms.length = checkpoint + 1
  }
}
