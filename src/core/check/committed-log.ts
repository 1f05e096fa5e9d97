import type { ClientId, LogIndex, ServerId, Term } from '../base/ids.ts'
import { isKeyValueCommand, isKeyValueWrite } from '../raft/model/commands.ts'
import type { Configuration } from '../raft/model/configuration.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { RepeatedWrite } from './properties.ts'
import { ReferenceKeyValueStore } from './reference-store.ts'

/**
 * The voting servers of a configuration. During joint consensus there are two sets, the old and the new (§6).
 */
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
  /** The index of the event in which it did so. */
  readonly event: number
  /**
   * Which server committed the entry and in which term, or `null` if it was applied without being committed.
   */
  committed: CommitRecord | null
}

/** The saved state of a `CommittedLog`, for rolling back with `restore`. */
export interface CommittedLogCheckpoint {
  readonly slotCount: number
  readonly committed: number
  readonly changeCount: number
}

/**
 * The checker's record of every entry that any server has committed or applied, and the resulting key-value
 * store.
 */
export class CommittedLog {
  readonly store = new ReferenceKeyValueStore()
  /** The committed or applied entries, in log order. An imported trace may leave gaps. */
  private readonly slots: (CommittedEntryRecord | undefined)[] = []
  private readonly applications = new AppliedCommands()
  /** The indexes of the configuration entries. */
  private readonly configurations: number[] = []
  private lastCommitted = 0
  /** The previous values that `commit` replaced, kept so that the checker can roll back. */
  private readonly changes: { readonly slot: CommittedEntryRecord; readonly was: CommitRecord | null }[] = []

  /** The highest index that any server has committed. */
  get committed(): number {
    return this.lastCommitted
  }

  /** Returns the slot at a log index, or `undefined` if nothing has been committed or applied there. */
  at(index: number): CommittedEntryRecord | undefined {
    return this.slots[index - 1]
  }

  /**
   * Records an entry and applies it. If it repeats a client's write, returns the original's index; otherwise
   * `null`.
   */
  add(slot: CommittedEntryRecord): LogIndex | null {
    const { entry } = slot
    this.slots[entry.index - 1] = slot
    if (slot.committed !== null) this.lastCommitted = Math.max(this.lastCommitted, entry.index)
    if (entry.command.kind === 'Configuration') this.configurations.push(entry.index)
    return this.store.apply(entry) ? this.applications.add(entry) : null
  }

  /** Returns the earlier index at which this entry's command was applied, or `null`. */
  findEarlierApplication(entry: LogEntry): LogIndex | null {
    const first = this.applications.firstOf(entry)
    return first === null || first >= entry.index ? null : first
  }

  /** Lists the writes to `key` that were applied again in event `since` or later, in log order. */
  listRepeatedWrites(key: string, since: number): RepeatedWrite[] {
    return this.slots.flatMap((slot) => {
      if (slot === undefined || slot.event < since) return []
      const { index, command, request } = slot.entry
      if (request?.session !== null || !isKeyValueCommand(command) || command.key !== key) return []
      const first = this.findEarlierApplication(slot.entry)
      return first === null ? [] : { client: request.client, serial: request.serial, command, first, index }
    })
  }

  /** Returns the index of the last configuration entry at or before `index`, or 0 if there is none. */
  lastConfigurationUpTo(index: number): number {
    return this.configurations.findLast((other) => other <= index) ?? 0
  }

  /** Records which server committed an entry and in which term, replacing any previous record. */
  commit(slot: CommittedEntryRecord, commitment: CommitRecord): void {
    this.changes.push({ slot, was: slot.committed })
    slot.committed = commitment
    this.lastCommitted = Math.max(this.lastCommitted, slot.entry.index)
  }

  /** Returns the highest log index committed before the given term, or 0 if there is none. */
  lastCommittedBefore(term: Term): number {
    let index = this.lastCommitted
    while (index > 0 && !isCommittedBeforeTerm(this.at(index)?.committed ?? null, term)) index--
    return index
  }

  checkpoint(): CommittedLogCheckpoint {
    return { slotCount: this.slots.length, committed: this.lastCommitted, changeCount: this.changes.length }
  }

  restore(checkpoint: CommittedLogCheckpoint): void {
    for (const { slot, was } of this.changes.splice(checkpoint.changeCount).reverse()) slot.committed = was
    this.lastCommitted = checkpoint.committed
    while (this.slots.length > checkpoint.slotCount) {
      const entry = this.slots.pop()?.entry
      if (entry === undefined) continue
      this.store.undo(entry)
      this.applications.undo(entry)
      if (entry.command.kind === 'Configuration') this.configurations.pop()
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
  private readonly first = new Map<ClientId, Map<number, LogIndex>>()

  /** Records an applied entry. Returns the index at which its command was applied before, or `null`. */
  add(entry: LogEntry): LogIndex | null {
    const { request, index } = entry
    if (request === null || !isKeyValueWrite(entry.command)) return null
    const ofClient = this.forClient(request.client)
    const before = ofClient.get(request.serial)
    if (before === undefined) ofClient.set(request.serial, index)
    return before ?? null
  }

  firstOf({ request }: LogEntry): LogIndex | null {
    return request === null ? null : (this.first.get(request.client)?.get(request.serial) ?? null)
  }

  undo(entry: LogEntry): void {
    const { request, index } = entry
    if (request !== null && this.firstOf(entry) === index)
      this.forClient(request.client).delete(request.serial)
  }

  private forClient(client: ClientId): Map<number, LogIndex> {
    const found = this.first.get(client)
    if (found !== undefined) return found
    const fresh = new Map<number, LogIndex>()
    this.first.set(client, fresh)
    return fresh
  }
}
