import type { ServerId } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'
import { logSliceHasEntry } from './same-entry.ts'
import { countUnchangedEntries, type ObservedServerState } from './seen.ts'

/** The log on a disk before it failed, and the number of entries that survived. */
interface DiskLoss extends Readonly<ObservedServerState['written']> {
  readonly server: ServerId
  readonly kept: number
}

/** Tracks the entries lost to disk failures, which are outside Raft's failure model. */
export class DiskLossHistory {
  private readonly all: DiskLoss[] = []

  /** Records a disk failure, given the log before and after it. */
  add(
    server: ServerId,
    had: ObservedServerState['written'],
    log: Parameters<typeof countUnchangedEntries>[0],
  ): void {
    const kept = countUnchangedEntries(log, had)
    if (kept < had.length) this.all.push({ server, kept, ...had })
  }

  /** Whether the server's disk lost this entry. */
  has(server: ServerId, entry: LogEntry): boolean {
    const { index } = entry
    return this.all.some(
      (lost) =>
        lost.server === server && index > lost.kept && index <= lost.length && logSliceHasEntry(lost, entry),
    )
  }

  checkpoint(): number {
    return this.all.length
  }

  restore(checkpoint: number): void {
    this.all.length = checkpoint
  }
}
