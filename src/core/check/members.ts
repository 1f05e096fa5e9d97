import type { ServerId } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'
import type { Host } from '../simulation/host.ts'
import { logSliceHasEntry } from './same-entry.ts'

/** The voters of a configuration. In joint consensus, a commit also needs a majority of `next` (§6). */
export interface VoterSets {
  readonly voters: readonly ServerId[]
  readonly next: readonly ServerId[] | null
}

/** Returns the voters of a configuration entry, or `null` for any other entry. */
export function voterSetsOfEntry({ command }: LogEntry): VoterSets | null {
  return command.kind === 'Configuration' ? command.configuration : null
}

/** Returns a voter set in which no majority has the entry on disk, or `null` if there is no such set. */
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
