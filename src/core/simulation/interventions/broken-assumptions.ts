// Raft is safe only under certain assumptions, such as that disks keep their data. The user can break them, by erasing
// a disk, forcing a configuration or overwriting a server's state. This file recognizes those actions, so that a later
// safety violation can be blamed on them rather than on Raft.
//
// Every action that breaks an assumption must report it in a fact that is listed here.

import type { Host } from '../cluster/host.ts'
import type { EditFact } from '../model/edit-facts.ts'
import {
  type BrokenAssumption,
  type EnvironmentChangeFact,
  type Fact,
  isLogTailLoss,
} from '../model/facts.ts'

/** Returns the assumption that a fact reports as broken, or `null` if it reports none. */
export function findBrokenAssumption(fact: Fact): BrokenAssumption | null {
  // Some edits of a server's state are harmless, and a crash loses data only if it erases unsynced log entries.
  if ('isTolerated' in fact && fact.isTolerated) return null
  if (fact.kind === 'ServerCrashed') return isLogTailLoss(fact) ? 'DataLoss' : null
  const table: Partial<Record<Fact['kind'], BrokenAssumption | null>> = BROKEN_ASSUMPTIONS
  return table[fact.kind] ?? null
}

/** Returns one of the assumptions that a run has broken so far, or `null` if it has broken none. */
export function findAssumptionBrokenSoFar(hosts: readonly Host[]): BrokenAssumption | null {
  if (hosts.some((host) => host.wasConfigurationForced)) return 'ForcedConfiguration'
  if (hosts.some((host) => host.unsafeEditCount > 0)) return 'UnsafeEdit'
  return hosts.some((host) => host.diskFailureCount > 0 || host.hasLostLogTail) ? 'DataLoss' : null
}

/** The assumption that each kind of fact breaks. Harmless kinds are listed too, so that none can be forgotten. */
const BROKEN_ASSUMPTIONS: Readonly<
  Record<(EnvironmentChangeFact | EditFact)['kind'], BrokenAssumption | null>
> = {
  StorageLost: 'DataLoss',
  LogTailLost: 'DataLoss',
  ConfigurationForced: 'ForcedConfiguration',
  VariableEdited: 'UnsafeEdit',
  LogEdited: 'UnsafeEdit',
  TimerEdited: 'UnsafeEdit',
  MessageEdited: 'UnsafeEdit',
  DiskStalled: null,
  DiskRecovered: null,
  CacheFlushed: null,
  ServerAdded: null,
  DiskChanged: null,
  ClockChanged: null,
  // A setting can turn on a deliberate bug, but the server reports that itself, when the bug takes effect.
  SettingsChanged: null,
  LinkChanged: null,
}
