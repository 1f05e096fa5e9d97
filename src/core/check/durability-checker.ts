import type { ServerId } from '../base/ids.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import { getStoredLog, type Host } from '../simulation/cluster/host.ts'
import type { CommittedLog, VoterSets } from './committed-log.ts'
import {
  countUnchangedLogEntries,
  findEntryIn,
  logSliceHasEntry,
  type ObservedServerState,
} from './observed-state.ts'
import type { ViolationReporter } from './properties.ts'

/**
 * Checks that committed entries are on a majority of disks and stay there (§5.3, §5.4.2). An entry in a page cache
 * counts until a crash erases it.
 */
export class CommitDurabilityChecker {
  /** The voters against which the most recent commit was checked for a majority. */
  counted: VoterSets
  readonly losses = new DiskLossHistory()
  private readonly committedLog: CommittedLog
  private readonly initialMembers: VoterSets
  private readonly report: ViolationReporter

  constructor(committedLog: CommittedLog, first: VoterSets, report: ViolationReporter) {
    this.committedLog = committedLog
    this.initialMembers = first
    this.counted = first
    this.report = report
  }

  /**
   * Checks that the entries that a server has just committed are on a majority of disks. One event can both
   * commit and change membership, so a majority of any configuration in effect during the event is enough.
   * @param configurations The indexes of the configuration entries in the server's log.
   * @param before The index of the configuration in effect before the event.
   */
  checkCommitted(
    { id, log, commitIndex }: Server,
    configurations: readonly number[],
    before: number,
    hosts: readonly Host[],
  ): void {
    const last = Math.min(log.length, commitIndex)
    if (last <= this.committedLog.committed) return
    if (last <= log.base) {
      this.counted = this.membersAt(log, last)
      return
    }
    const entry = log.buffer[last - 1 - log.base] as LogEntry
    let lacking: readonly ServerId[] | null = null
    for (const index of candidateConfigurations(configurations, before)) {
      this.counted = this.membersAt(log, index)
      lacking = findSetLackingMajority(this.counted, entry, hosts)
      if (lacking === null) return
    }
    for (let index = this.committedLog.committed + 1; index <= last; index++) {
      const newEntry = log.buffer[index - 1 - log.base]
      const lackingSet = newEntry === undefined ? null : findSetLackingMajority(this.counted, newEntry, hosts)
      if (newEntry !== undefined && lackingSet !== null)
        return this.reportMinority(id, newEntry, lackingSet, hosts)
    }
  }

  /**
   * Checks that a disk write or failure has left every committed entry on a majority of disks. Entries before
   * the last committed membership change are skipped.
   */
  checkDisk(host: Host, { logOnDisk, diskFailureCount }: ObservedServerState, hosts: readonly Host[]): void {
    const log = getStoredLog(host)
    if (host.diskFailureCount !== diskFailureCount) this.losses.add(host.id, logOnDisk, log)
    if (
      log.length >= logOnDisk.length &&
      log.buffer === logOnDisk.buffer &&
      host.diskFailureCount === diskFailureCount
    )
      return
    const { committed: lastCommitted } = this.committedLog
    const unchanged = countUnchangedLogEntries(log, logOnDisk)
    const last = Math.min(logOnDisk.length, lastCommitted)
    // A server with the latest membership change also has every entry before it.
    const from = Math.max(unchanged + 1, this.committedLog.lastConfigurationUpTo(lastCommitted))
    for (let index = from; index <= last; index++) {
      const slot = this.committedLog.at(index)
      if (slot === undefined) continue
      const { entry, committed } = slot
      const members = voterSetsOfEntry(entry) ?? committed?.members ?? this.initialMembers
      const lacking = findSetLackingMajority(members, entry, hosts)
      if (lacking !== null) return this.reportMinority(host.id, entry, lacking, hosts)
    }
  }

  /**
   * Returns the voters of the configuration entry at a log index. Without such an entry, uses the
   * configuration in the snapshot, or else the initial one.
   */
  private membersAt(log: Server['log'], index: number): VoterSets {
    const own = index > log.base ? log.buffer[index - 1 - log.base] : undefined
    const settled = this.committedLog.at(this.committedLog.lastConfigurationUpTo(Math.max(index, log.base)))
    const entry = own ?? settled?.entry
    return (entry === undefined ? null : voterSetsOfEntry(entry)) ?? this.initialMembers
  }

  private reportMinority(
    server: ServerId,
    entry: LogEntry,
    voters: readonly ServerId[],
    hosts: readonly Host[],
  ): void {
    const { index, term } = entry
    const holders = voters.filter((id) => hasEntryOnDisk(hosts[id - 1], entry))
    const outside = voters.some((id) => !holders.includes(id) && this.losses.has(id, entry))
    const isAmbiguous = hosts.some(
      (host) =>
        voters.includes(host.id) &&
        !holders.includes(host.id) &&
        findEntryIn(getStoredLog(host), index)?.term === term,
    )
    const command = isAmbiguous && { command: entry.command }
    this.report([server], { kind: 'CommittedStays', index, term, voters, holders, outside, ...command })
  }
}

const INITIAL_CONFIGURATION: readonly number[] = [0]

/**
 * Returns the log indexes of the configurations that a server may have used during one event. Index 0 stands
 * for the initial configuration.
 */
function candidateConfigurations(configurations: readonly number[], before: number): readonly number[] {
  if (configurations.length === 0) return INITIAL_CONFIGURATION
  const since = configurations.filter((index) => index >= before)
  if (before === 0 || since.length === 0)
    since.unshift(configurations.findLast((index) => index < before) ?? 0)
  return since
}

/** Returns the voters of a configuration entry, or `null` for any other entry. */
function voterSetsOfEntry({ command }: LogEntry): VoterSets | null {
  return command.kind === 'Configuration' ? command.configuration : null
}

/**
 * Checks that a majority of both the old and the new voters has the entry on disk. Returns the set that falls
 * short, or `null`.
 */
function findSetLackingMajority(
  { voters, next }: VoterSets,
  entry: LogEntry,
  hosts: readonly Host[],
): readonly ServerId[] | null {
  if (!isMajority(voters, entry, hosts)) return voters
  return next === null || isMajority(next, entry, hosts) ? null : next
}

function isMajority(voters: readonly ServerId[], entry: LogEntry, hosts: readonly Host[]): boolean {
  let count = 0
  for (const id of voters) if (hasEntryOnDisk(hosts[id - 1], entry)) count++
  return 2 * count > voters.length
}

const hasEntryOnDisk = (host: Host | undefined, entry: LogEntry): boolean =>
  host !== undefined && logSliceHasEntry(getStoredLog(host), entry)

/** The log on a disk before it failed, and the number of entries that survived. */
interface DiskLoss extends Readonly<ObservedServerState['logOnDisk']> {
  readonly server: ServerId
  readonly kept: number
}

/** Tracks the entries lost to disk failures, which are outside Raft's failure model. */
class DiskLossHistory {
  private readonly all: DiskLoss[] = []

  /** Records a disk failure, given the log before and after it. */
  add(
    server: ServerId,
    previous: ObservedServerState['logOnDisk'],
    log: Parameters<typeof countUnchangedLogEntries>[0],
  ): void {
    const kept = countUnchangedLogEntries(log, previous)
    if (kept < previous.length) this.all.push({ server, kept, ...previous })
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
