import type { LogIndex, Term } from '../base/ids.ts'
import type { IndexedConfiguration } from './configuration.ts'
import { entriesBetween, firstIndex, type Log, lastIndex } from './log.ts'
import type { ClientSession } from './sessions.ts'

/** §7: the state after the first entries of a log, kept in place of those entries. Never changed. */
export interface Snapshot {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  readonly store: ReadonlyMap<string, string>
  readonly sessions: ReadonlyMap<LogIndex, ClientSession>
  /** The latest configuration among the entries it replaces. */
  readonly configuration: IndexedConfiguration
  /** Its size. */
  readonly bytes: number
}

/** All configurations on a server's disk, oldest first: the snapshot's, then those in the log. */
export function listStoredConfigurations(
  first: IndexedConfiguration,
  { snapshot, log }: { readonly snapshot: Snapshot | null; readonly log: Log },
): IndexedConfiguration[] {
  const found: IndexedConfiguration[] = [snapshot?.configuration ?? first]
  for (const { index, command } of entriesBetween(log, firstIndex(log), lastIndex(log)))
    if (command.kind === 'Configuration') found.push({ index, configuration: command.configuration })
  return found
}
