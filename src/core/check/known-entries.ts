import type { ServerId, Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'

/** An entry that some log has, or had. */
export interface KnownEntry {
  readonly entry: LogEntry
  /** The term of the entry before it. */
  readonly before: Term
  /** Whose log it was first seen in. */
  readonly server: ServerId
}

interface EntryNode extends KnownEntry {
  readonly earlier: EntryNode | null
}

/**
 * Every entry ever seen, by index and term. If each (index, term) always has the same command after an entry of the
 * same term, then by induction two logs that share one entry share all before it: that is Log Matching.
 */
export class LogEntryHistory {
  /** At place i the latest of index i, which leads on to the others. */
  private readonly byIndex: (EntryNode | null)[] = [null]
  /** The indexes in the order in which entries were added. */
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
