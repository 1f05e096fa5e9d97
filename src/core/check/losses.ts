import type { ServerId } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'
import { logSliceHasEntry } from './same-entry.ts'
import { countUnchangedEntries, type ObservedServerState } from './seen.ts'

/** What a disk had of a log, and how much of that it kept. */
interface DiskLoss extends Readonly<ObservedServerState['written']> {
  readonly server: ServerId
  readonly kept: number
}

/** The entries that disks have lost: outside Raft's assumptions, so who lacks them for that has broken no promise. */
export class DiskLossHistory {
  private readonly all: DiskLoss[] = []

  /** A disk has failed. */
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
