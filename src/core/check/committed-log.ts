import type { ClientId, LogIndex, ServerId, Term } from '../base/ids.ts'
import { isKeyValueCommand, isKeyValueWrite } from '../raft/model/commands.ts'
import type { Configuration } from '../raft/model/configuration.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { RepeatedWrite } from './properties.ts'
import { ReferenceKeyValueStore } from './reference-store.ts'

/** The voting servers of a configuration. During joint consensus there are two sets, the old and the new (§6). */
export type VoterSets = Pick<Configuration, 'voters' | 'next'>

/** Which server committed an entry, and in which term. If several did, the earliest term is kept. */
export interface CommitRecord {
  readonly server: ServerId
  readonly term: Term
  /** The voters among which the entry reached a majority. */
  readonly members: VoterSets
}

/** The entry that was first committed or applied at a log index, and the server that did so. */
export interface CommittedEntryRecord {
  readonly entry: LogEntry
  readonly server: ServerId
  /** The index of the simulation event in which that server did so. */
  readonly event: number
  /** Which server committed the entry and in which term, or `null` if it was applied without being committed. */
  commitRecord: CommitRecord | null
}

/** An undo record: the value that `record.commitRecord` had before it was replaced. */
interface CommitChange {
  readonly record: CommittedEntryRecord
  readonly previous: CommitRecord | null
}

/** The saved state of a `CommittedLog`, for rolling back with `restore` when a run is rewound. */
export interface CommittedLogCheckpoint {
  readonly recordCount: number
  readonly lastCommitted: number
  readonly changeCount: number
}

/**
 * The checker's record of every entry that any server has committed or applied, and the resulting key-value store. The
 * first server to commit or apply an entry at an index defines that index, and every other server is compared with it.
 */
export class CommittedLog {
  readonly store = new ReferenceKeyValueStore()
  /** The committed or applied entries, in log order. */
  private readonly records: (CommittedEntryRecord | undefined)[] = []
  private readonly appliedCommands = new AppliedCommands()
  /** The indexes of the configuration entries. */
  private readonly configurationIndexes: number[] = []
  private lastCommitted = 0
  /** The previous values that `commit` replaced, kept so that the checker can roll back. */
  private readonly changes: CommitChange[] = []

  /** The highest index that any server has committed. */
  get highestCommitIndex(): number {
    return this.lastCommitted
  }

  /** Returns the record at a log index, or `undefined` if nothing has been committed or applied there. */
  at(index: number): CommittedEntryRecord | undefined {
    return this.records[index - 1]
  }

  /**
   * Records an entry and applies it to `store`. If that executes a client's write for a second time, returns the index
   * at which it was first applied. Otherwise, returns `null`.
   */
  add(record: CommittedEntryRecord): LogIndex | null {
    const { entry } = record
    this.records[entry.index - 1] = record
    if (record.commitRecord !== null) this.lastCommitted = Math.max(this.lastCommitted, entry.index)
    if (entry.command.kind === 'Configuration') this.configurationIndexes.push(entry.index)
    const isExecuted = this.store.apply(entry)
    return isExecuted ? this.appliedCommands.add(entry) : null
  }

  /** Returns the earlier index at which this entry's command was applied, or `null`. */
  findEarlierApplication(entry: LogEntry): LogIndex | null {
    const first = this.appliedCommands.firstOf(entry)
    return first === null || first >= entry.index ? null : first
  }

  /** Lists the writes to `key` without a session that were applied again in `sinceEvent` or later, in log order. */
  listRepeatedWrites(key: string, sinceEvent: number): RepeatedWrite[] {
    return this.records.flatMap((record) => {
      if (record === undefined || record.event < sinceEvent) return []
      const { index, command, request } = record.entry
      if (request === null || request.session !== null) return []
      if (!isKeyValueCommand(command) || command.key !== key) return []
      const first = this.findEarlierApplication(record.entry)
      return first === null ? [] : { client: request.client, serial: request.serial, command, first, index }
    })
  }

  /** Returns the index of the last configuration entry at or before `index`, or 0 if there is none. */
  lastConfigurationUpTo(index: number): number {
    return this.configurationIndexes.findLast((other) => other <= index) ?? 0
  }

  /** Records which server committed an entry and in which term, replacing any previous record. */
  commit(record: CommittedEntryRecord, commitment: CommitRecord): void {
    this.changes.push({ record, previous: record.commitRecord })
    record.commitRecord = commitment
    this.lastCommitted = Math.max(this.lastCommitted, record.entry.index)
  }

  /** Returns the highest log index committed before the given term, or 0 if there is none. */
  lastCommittedBefore(term: Term): number {
    let index = this.lastCommitted
    while (index > 0 && !isCommittedBeforeTerm(this.at(index)?.commitRecord ?? null, term)) index--
    return index
  }

  checkpoint(): CommittedLogCheckpoint {
    return {
      recordCount: this.records.length,
      lastCommitted: this.lastCommitted,
      changeCount: this.changes.length,
    }
  }

  restore(checkpoint: CommittedLogCheckpoint): void {
    const undoneChanges = this.changes.splice(checkpoint.changeCount)
    for (const { record, previous } of undoneChanges.reverse()) record.commitRecord = previous
    this.lastCommitted = checkpoint.lastCommitted
    while (this.records.length > checkpoint.recordCount) {
      const entry = this.records.pop()?.entry
      if (entry === undefined) continue
      this.store.undo(entry)
      this.appliedCommands.undo(entry)
      if (entry.command.kind === 'Configuration') this.configurationIndexes.pop()
    }
  }
}

/** Whether an entry was committed before the given term. */
export function isCommittedBeforeTerm(committed: CommitRecord | null, term: Term): committed is CommitRecord {
  return committed !== null && committed.term < term
}

/** Tracks the log index at which each client write was first applied, to detect duplicates (§8). */
class AppliedCommands {
  /** The log index at which each write was first applied, keyed by client and then by serial number. */
  private readonly firstIndexes = new Map<ClientId, Map<number, LogIndex>>()

  /** Records an applied entry. Returns the index at which its command was applied before, or `null`. */
  add(entry: LogEntry): LogIndex | null {
    const { request, index } = entry
    if (request === null || !isKeyValueWrite(entry.command)) return null
    const indexBySerial = this.forClient(request.client)
    const earlierIndex = indexBySerial.get(request.serial)
    if (earlierIndex === undefined) indexBySerial.set(request.serial, index)
    return earlierIndex ?? null
  }

  /** Returns the index at which the entry's client request was first applied, or `null` if it has not been. */
  firstOf({ request }: LogEntry): LogIndex | null {
    return request === null ? null : (this.firstIndexes.get(request.client)?.get(request.serial) ?? null)
  }

  undo(entry: LogEntry): void {
    const { request, index } = entry
    if (request !== null && this.firstOf(entry) === index)
      this.forClient(request.client).delete(request.serial)
  }

  private forClient(client: ClientId): Map<number, LogIndex> {
    const existing = this.firstIndexes.get(client)
    if (existing !== undefined) return existing
    const created = new Map<number, LogIndex>()
    this.firstIndexes.set(client, created)
    return created
  }
}
