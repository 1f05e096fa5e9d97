import type { LogIndex, Micros, Term } from '../base/ids.ts'
import type { Client } from './clients.ts'
import type { Host } from './host.ts'
import type { Network } from './network.ts'
import type { Settings } from './settings.ts'
import type { RunHalt } from './trace.ts'

/** A snapshot of a `World` from which the run can resume deterministically. `World` documents the fields. */
export interface WorldState {
  readonly now: Micros
  readonly events: number
  readonly eventsNow: number
  readonly committed: LogIndex
  /** The first committed entry of each term, in log order. Snapshots erase this from the logs. */
  readonly committedTerms: readonly { readonly index: LogIndex; readonly term: Term }[]
  readonly scriptDone: number
  readonly entries: number
  readonly terms: number
  readonly seed: number
  readonly settings: Settings
  readonly hosts: readonly Host[]
  readonly clients: readonly Client[]
  readonly network: Network
  readonly halted: RunHalt | null
  readonly acked: ReadonlyMap<string, LogIndex>
}
