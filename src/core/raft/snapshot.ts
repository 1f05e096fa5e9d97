import type { LogIndex, Term } from '../base/ids.ts'
import type { IndexedConfiguration } from './configuration.ts'
import { entriesBetween, firstIndex, type Log, lastIndex } from './log.ts'
import type { ClientSession } from './sessions.ts'

/** An immutable copy of the state machine that replaces the log entries through `lastIncludedIndex` (§7). */
export interface Snapshot {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  readonly store: ReadonlyMap<string, string>
  readonly sessions: ReadonlyMap<LogIndex, ClientSession>
  /** The latest configuration among the entries it replaces. */
  readonly configuration: IndexedConfiguration
  /** The simulated size in bytes. */
  readonly bytes: number
}

/**
 * Returns the snapshot's configuration (or `first` without a snapshot), followed by those in the log, oldest
 * first.
 */
export function listStoredConfigurations(
  first: IndexedConfiguration,
  { snapshot, log }: { readonly snapshot: Snapshot | null; readonly log: Log },
): IndexedConfiguration[] {
  const found: IndexedConfiguration[] = [snapshot?.configuration ?? first]
  for (const { index, command } of entriesBetween(log, firstIndex(log), lastIndex(log)))
    if (command.kind === 'Configuration') found.push({ index, configuration: command.configuration })
  return found
}
