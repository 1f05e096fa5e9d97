import type { ServerId } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'
import type { Host } from '../simulation/host.ts'
import { logSliceHasEntry } from './same-entry.ts'

/** The sets of servers of each of which a majority has to have what is committed: in joint consensus two (§6). */
export interface VoterSets {
  readonly voters: readonly ServerId[]
  readonly next: readonly ServerId[] | null
}

/** The members that an entry names; it changes them as soon as it is in a log, not when it is committed (§6). */
export function voterSetsOfEntry({ command }: LogEntry): VoterSets | null {
  return command.kind === 'Configuration' ? command.configuration : null
}

/** The set that has an entry on too few of its disks; `null` if each has it on a majority. */
export function findSetLackingMajority(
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

export const hasEntryOnDisk = (host: Host | undefined, entry: LogEntry): boolean =>
  host !== undefined && logSliceHasEntry(host.disk.log, entry)
