import type { LogIndex, ServerId, Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'
import { AppliedCommands } from './applications.ts'
import type { VoterSets } from './members.ts'
import { ReferenceKeyValueStore } from './reference-store.ts'

/** Who took an entry for committed, in the earliest term in which anybody did. */
export interface CommitRecord {
  readonly server: ServerId
  readonly term: Term
  /** The members that it was counted among. */
  readonly members: VoterSets
}

/** What was settled at one index, committed or applied, and by whom first. */
export interface CommittedLogSlot {
  readonly entry: LogEntry
  readonly server: ServerId
  /** `null` while it is merely applied. */
  committed: CommitRecord | null
}

export interface CommittedLogCheckpoint {
  readonly slots: number
  readonly committed: number
  readonly changes: number
}

/** What is settled for good, index by index, and what the store holds after it. */
export class CommittedLog {
  readonly store = new ReferenceKeyValueStore()
  /** A recorded run may not show every entry, so some places can be empty. */
  private readonly slots: (CommittedLogSlot | undefined)[] = []
  private readonly applications = new AppliedCommands()
  /** The indexes of what changed the members. */
  private readonly configurations: number[] = []
  private lastCommitted = 0
  /** Each change of a line, so that it can be taken back. */
  private readonly changes: { readonly slot: CommittedLogSlot; readonly was: CommitRecord | null }[] = []

  /** The last index that anybody has taken for committed. */
  get committed(): number {
    return this.lastCommitted
  }

  /** The line of an index; undefined where nothing is settled yet. */
  at(index: number): CommittedLogSlot | undefined {
    return this.slots[index - 1]
  }

  /** Settles an index. If that applies a client's command once more, where it was applied first. */
  add(slot: CommittedLogSlot): LogIndex | null {
    const { entry } = slot
    this.slots[entry.index - 1] = slot
    if (slot.committed !== null) this.lastCommitted = Math.max(this.lastCommitted, entry.index)
    if (entry.command.kind === 'Configuration') this.configurations.push(entry.index)
    return this.store.apply(entry) ? this.applications.add(entry) : null
  }

  /** Where an entry's command took effect before, if that is what the entry repeats; else `null`. */
  findEarlierApplication(entry: LogEntry): LogIndex | null {
    const first = this.applications.firstOf(entry)
    return first === null || first >= entry.index ? null : first
  }

  /** The index of the last settled change of members up to `index`; 0 if there is none. */
  lastConfigurationUpTo(index: number): number {
    return this.configurations.findLast((other) => other <= index) ?? 0
  }

  /** This line, merely applied until now, is committed, or was so in an earlier term than is known. */
  commit(slot: CommittedLogSlot, commitment: CommitRecord): void {
    this.changes.push({ slot, was: slot.committed })
    slot.committed = commitment
    this.lastCommitted = Math.max(this.lastCommitted, slot.entry.index)
  }

  /** The last index that was committed in an earlier term than this; 0 if none was. */
  lastCommittedBefore(term: Term): number {
    let index = this.lastCommitted
    while (index > 0 && !isCommittedBeforeTerm(this.at(index)?.committed ?? null, term)) index--
    return index
  }

  checkpoint(): CommittedLogCheckpoint {
    return { slots: this.slots.length, committed: this.lastCommitted, changes: this.changes.length }
  }

  restore(checkpoint: CommittedLogCheckpoint): void {
    for (const { slot, was } of this.changes.splice(checkpoint.changes).reverse()) slot.committed = was
    this.lastCommitted = checkpoint.committed
    while (this.slots.length > checkpoint.slots) {
      const entry = this.slots.pop()?.entry
      if (entry === undefined) continue
      this.store.undo(entry)
      this.applications.undo(entry)
      if (entry.command.kind === 'Configuration') this.configurations.pop()
    }
  }
}

/** Whether it was in an earlier term. */
export function isCommittedBeforeTerm(committed: CommitRecord | null, term: Term): committed is CommitRecord {
  return committed !== null && committed.term < term
}
