import type { ServerId, Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'

/** An entry that has appeared in some server's log. */
export interface KnownEntry {
  readonly entry: LogEntry
  /** The term of the preceding entry. */
  readonly before: Term
  /** The first server on which the entry was seen. */
  readonly server: ServerId
}

interface EntryNode extends KnownEntry {
  readonly earlier: EntryNode | null
}

/**
 * Every entry ever seen, by index and term. If each (index, term) always has the same command and the same
 * preceding term, Log Matching follows by induction (§5.3).
 */
export class LogEntryHistory {
  /** For each log index, a linked list of the entries seen there, newest first. */
  private readonly byIndex: (EntryNode | null)[] = [null]
  /** The log indexes in insertion order, for rollback. */
  private readonly added: number[] = []

  find(entry: LogEntry): KnownEntry | null {
    let known = this.byIndex[entry.index] ?? null
    while (known !== null && known.entry.term !== entry.term) known = known.earlier
    return known
  }

  add({ entry, before, server }: KnownEntry): void {
    const { index } = entry
    while (this.byIndex.length <= index) this.byIndex.push(null)
    this.byIndex[index] = { entry, before, server, earlier: this.byIndex[index] ?? null }
    this.added.push(index)
  }

  checkpoint(): number {
    return this.added.length
  }

  restore(checkpoint: number): void {
    while (this.added.length > checkpoint) {
      const index = this.added.pop() as number
      this.byIndex[index] = this.byIndex[index]?.earlier ?? null
    }
  }
}
