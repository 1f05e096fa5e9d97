// Which facts report that a run has left Raft's model. An intervention whose traits do not say `assumptions: 'kept'`
// emits one of them whenever it breaks an assumption, so that a later violation can be blamed on it.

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
  // A server reports a bug itself, when it acts on it.
  SettingsChanged: null,
  LinkChanged: null,
}
