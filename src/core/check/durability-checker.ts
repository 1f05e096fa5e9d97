import type { ServerId } from '../base/ids.ts'
import type { Log, LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import { getStoredLog, type Host } from '../simulation/cluster/host.ts'
import type { CommittedLog, VoterSets } from './committed-log.ts'
import {
  countUnchangedLogEntries,
  findEntryIn,
  type LogSlice,
  logSliceHasEntry,
  type ObservedServerState,
} from './observed-state.ts'
import type { ViolationReporter } from './properties.ts'

/**
 * Checks that committed entries are on a majority of disks and stay there (§5.3, §5.4.2), and reports `CommittedStays`
 * otherwise. With an unsafe setting, a server stores entries only in the operating system's page cache at first. They
 * count as on disk until a crash.
 *
 * A configuration is identified by the log index of its entry, and index 0 stands for the initial configuration.
 */
export class CommitDurabilityChecker {
  /** The voters against which the most recent commit was checked for a majority. */
  lastCommitVoters: VoterSets
  readonly losses = new DiskLossHistory()
  private readonly committedLog: CommittedLog
  private readonly initialMembers: VoterSets
  private readonly report: ViolationReporter

  constructor(committedLog: CommittedLog, initialMembers: VoterSets, report: ViolationReporter) {
    this.committedLog = committedLog
    this.initialMembers = initialMembers
    this.lastCommitVoters = initialMembers
    this.report = report
  }

  /**
   * Checks that the entries that a server has just committed are on a majority of disks. One event can both
   * commit and change membership, so a majority of any configuration in effect during the event is enough.
   * @param configurations The indexes of the configuration entries in the server's log.
   * @param previousConfiguration The index of the configuration in effect before the event.
   */
  checkCommitted(
    { id, log, commitIndex }: Server,
    configurations: readonly number[],
    previousConfiguration: number,
    hosts: readonly Host[],
  ): void {
    const last = Math.min(log.length, commitIndex)
    const previousHighestCommit = this.committedLog.highestCommitIndex
    if (last <= previousHighestCommit) return
    if (last <= log.lastCompactedIndex) {
      // The newly committed entries are already compacted, so there is no entry to look for. Use the snapshot's voters.
      this.lastCommitVoters = this.votersOfConfiguration(log, last)
      return
    }
    // By Log Matching, a disk that has the last entry also has the ones before it.
    const lastEntry = findEntryIn(log, last) as LogEntry
    for (const index of candidateConfigurations(configurations, previousConfiguration)) {
      this.lastCommitVoters = this.votersOfConfiguration(log, index)
      if (findSetLackingMajority(this.lastCommitVoters, lastEntry, hosts) === null) return
    }
    // No configuration has a majority. Use the newest one, which the loop tried last, and report the first newly
    // committed entry that too few of its voters have.
    const newestVoters = this.lastCommitVoters
    for (let index = previousHighestCommit + 1; index <= last; index++) {
      const entry = findEntryIn(log, index)
      if (entry === undefined) continue
      const lackingSet = findSetLackingMajority(newestVoters, entry, hosts)
      if (lackingSet !== null) return this.reportMinority(id, entry, lackingSet, hosts)
    }
  }

  /**
   * Checks that a disk write or failure has left every committed entry on a majority of disks. Entries before
   * the last committed membership change are skipped.
   * @param observed The server's state before the event.
   */
  checkDisk(host: Host, observed: ObservedServerState, hosts: readonly Host[]): void {
    const log = getStoredLog(host)
    const previousLog = observed.storedLog
    const hasDiskFailed = host.diskFailureCount !== observed.diskFailureCount
    if (hasDiskFailed) this.losses.add(host.id, previousLog, log)
    // `buffer` is the log's array of entries, and is replaced by a copy whenever an entry is overwritten. So a log
    // that has the same array and has not shrunk still has all of its entries.
    const keepsAllEntries = log.length >= previousLog.length && log.buffer === previousLog.buffer
    if (keepsAllEntries && !hasDiskFailed) return
    const { highestCommitIndex } = this.committedLog
    const unchangedCount = countUnchangedLogEntries(log, previousLog)
    const last = Math.min(previousLog.length, highestCommitIndex)
    // Start at the last committed membership change. By Log Matching, a disk that has that entry also has every entry
    // before it.
    const from = Math.max(unchangedCount + 1, this.committedLog.lastConfigurationUpTo(highestCommitIndex))
    for (let index = from; index <= last; index++) {
      const record = this.committedLog.at(index)
      if (record === undefined) continue
      const { entry, commitRecord } = record
      // A configuration entry needs a majority of its own voters, and any other entry of the voters that committed it.
      const members = voterSetsOfEntry(entry) ?? commitRecord?.members ?? this.initialMembers
      const lacking = findSetLackingMajority(members, entry, hosts)
      if (lacking !== null) return this.reportMinority(host.id, entry, lacking, hosts)
    }
  }

  /**
   * Returns the voters of the configuration entry at `index`. For index 0 or any compacted index, returns the voters
   * as of the log's snapshot, or the initial ones if they had not changed by then.
   */
  private votersOfConfiguration(log: Log, index: number): VoterSets {
    const entryInLog =
      index > log.lastCompactedIndex ? log.buffer[index - 1 - log.lastCompactedIndex] : undefined
    // The server no longer has a compacted entry, so look it up in the checker's own record.
    const committedIndex = this.committedLog.lastConfigurationUpTo(Math.max(index, log.lastCompactedIndex))
    const entry = entryInLog ?? this.committedLog.at(committedIndex)?.entry
    if (entry === undefined) return this.initialMembers
    return voterSetsOfEntry(entry) ?? this.initialMembers
  }

  private reportMinority(
    server: ServerId,
    entry: LogEntry,
    voters: readonly ServerId[],
    hosts: readonly Host[],
  ): void {
    const { index, term } = entry
    const holders = voters.filter((id) => hasEntryOnDisk(hosts[id - 1], entry))
    // A violation is outside Raft's failure model if a voter lost the entry in a disk failure.
    const isOutsideFailureModel = voters.some((id) => !holders.includes(id) && this.losses.has(id, entry))
    // If a voter has a different entry with the same index and term, only the command tells the two apart.
    const isAmbiguous = hosts.some(
      (host) =>
        voters.includes(host.id) &&
        !holders.includes(host.id) &&
        findEntryIn(getStoredLog(host), index)?.term === term,
    )
    this.report([server], {
      kind: 'CommittedStays',
      index,
      term,
      voters,
      holders,
      isDataLoss: isOutsideFailureModel,
      ...(isAmbiguous && { command: entry.command }),
    })
  }
}

const INITIAL_CONFIGURATION: readonly number[] = [0]

/**
 * Returns the log indexes of the configurations that a server may have used during one event.
 * @param configurations The indexes of the configuration entries in its log after the event.
 * @param previous The index of the configuration in effect before the event.
 */
function candidateConfigurations(configurations: readonly number[], previous: number): readonly number[] {
  if (configurations.length === 0) return INITIAL_CONFIGURATION
  const candidates = configurations.filter((index) => index >= previous)
  // The initial configuration has no entry in the log, so add it if it was in effect. If the event deleted the previous
  // configuration's entry and added none, the server has fallen back to the configuration before that.
  if (previous === 0 || candidates.length === 0)
    candidates.unshift(configurations.findLast((index) => index < previous) ?? 0)
  return candidates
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
interface DiskLoss extends LogSlice {
  readonly server: ServerId
  readonly keptCount: number
}

/** Tracks the entries lost to disk failures, which are outside Raft's failure model. */
class DiskLossHistory {
  private readonly all: DiskLoss[] = []

  /** Records a disk failure, given the log before and after it. */
  add(server: ServerId, previous: LogSlice, log: Log): void {
    const keptCount = countUnchangedLogEntries(log, previous)
    if (keptCount < previous.length) this.all.push({ server, keptCount, ...previous })
  }

  /** Whether the server's disk lost this entry. */
  has(server: ServerId, entry: LogEntry): boolean {
    const { index } = entry
    return this.all.some(
      (lost) =>
        lost.server === server &&
        index > lost.keptCount &&
        index <= lost.length &&
        logSliceHasEntry(lost, entry),
    )
  }

  /** Returns a value that `restore` can roll back to, when the run is rewound. */
  checkpoint(): number {
    return this.all.length
  }

  restore(checkpoint: number): void {
    this.all.length = checkpoint
  }
}
