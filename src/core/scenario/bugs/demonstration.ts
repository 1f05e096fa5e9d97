import type { SafetyPropertyId } from '../../check/properties.ts'
import type { InitialServerState, Intervention } from '../../simulation/model/script.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  cutLink,
} from '../../simulation/model/script-builders.ts'
import type { Settings } from '../../simulation/model/settings.ts'

/**
 * A short scripted run that shows what happens without one rule, when the user asks to see a bug's harm. Every message
 * takes 10 ms, so a server that times out at 1 ms leads from 21 ms, and a command sent at t is appended at t + 10 and
 * committed at t + 30. The steps that tell it are in content/algorithm/demonstrations/stories.ts.
 */
export interface Demonstration {
  /** The number of servers. Defaults to the length of `initial`, or to 3. */
  readonly servers?: number
  /** The settings that differ from basic Raft, apart from those that turn the bug on. */
  readonly settings?: Partial<Settings>
  /** The term, vote and log that each server starts with. By default, the disks are empty. */
  readonly initial?: readonly InitialServerState[]
  /** The interventions, in rows of `[time in milliseconds, ...interventions]`. */
  readonly script: readonly (readonly [ms: number, ...interventions: Intervention[]])[]
  readonly outcome: DemonstrationOutcome
}

/** The kinds of progress that a stalled cluster fails to make: electing a leader, or committing an entry. */
type ProgressFactKind = 'BecameLeader' | 'Committed'

/** What a demonstration has shown by `atMs`. With the rule intact, the same script shows no harm. */
export type DemonstrationOutcome = { readonly atMs: number } & (
  | { readonly kind: 'violation'; readonly property: SafetyPropertyId }
  /** The `missing` kind of progress does not occur from `fromMs` on. */
  | { readonly kind: 'stall'; readonly missing: ProgressFactKind; readonly fromMs: number }
  /** An election starts after `fromMs`, although nothing has failed. */
  | { readonly kind: 'disruption'; readonly fromMs: number }
  /** The bug takes effect, and a client's command succeeds anyway. */
  | { readonly kind: 'harmless' }
)

/** Builds an intervention in which the client asks a server to write `value` to `key`. */
export const put = (server: number, key: string, value: string): Intervention =>
  clientRequest(server, buildPutCommand(key, value))

/** Builds an intervention in which the client asks a server for the value of `key`. */
export const get = (server: number, key: string): Intervention => clientRequest(server, buildGetCommand(key))

/** Builds the interventions that cut the link between two servers in both directions. */
export const disconnect = (a: number, b: number): Intervention[] => [cutLink(a, b), cutLink(b, a)]

/** Builds the outcome in which, by `atMs`, a read has returned a value older than the last completed write. */
export const staleReadAt = (atMs: number): DemonstrationOutcome => ({
  kind: 'violation',
  property: 'Linearizability',
  atMs,
})
