// The inputs of a simulation: a seed, settings, the servers' initial state and a script.

import type { LogIndex, Micros, ServerId, Term } from '../../base/ids.ts'
import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type {
  EDIT_SCHEMAS,
  INTERVENTION_SCHEMAS,
  InterventionFieldTypes,
  MessageId,
} from './intervention-schemas.ts'
import type { Settings } from './settings.ts'

export type { MessageId }

/** Compares two message IDs by value. A duplicate has a different ID from its original. */
export const isSameMessageId = (a: MessageId, b: MessageId): boolean =>
  a.from === b.from && a.to === b.to && a.n === b.n && a.copy === b.copy

type Interventions = typeof INTERVENTION_SCHEMAS
/** Replaces the type names in a schema's fields with the types that they name. */
type FieldsOf<Fields> = {
  readonly [Name in keyof Fields]: InterventionFieldTypes[Fields[Name] & keyof InterventionFieldTypes]
}

/** An external action on the cluster, such as a crash, a partition or a client command. */
export type Intervention = {
  [Kind in keyof Interventions]: { readonly kind: Kind } & FieldsOf<Interventions[Kind][1]> &
    (Kind extends keyof OptionalFields ? OptionalFields[Kind] : unknown)
}[keyof Interventions]

/** The fields that some kinds of intervention may have in addition to those in their schema. */
interface OptionalFields {
  readonly Command: CommandOptions
  /** `peer` is the follower whose nextIndex or matchIndex is set. */
  readonly SetVariable: { readonly peer?: ServerId }
}

/** An intervention that overwrites a variable, a log, a timer or part of a message in flight. */
export type Edit = Extract<Intervention, { kind: keyof typeof EDIT_SCHEMAS }>

interface CommandOptions {
  /**
   * Keeps the client from resending the command when no reply comes. It waits for `clientPatience` instead, and
   * then gives up without knowing the outcome. It still follows a redirect, because a rejected request has no effect.
   */
  readonly once?: true
}

/** Returns the servers that an intervention asks to add to the cluster, whether or not they exist yet. */
export function listServersAddedBy(intervention: Intervention): readonly ServerId[] {
  if (intervention.kind === 'AddLearner') return [intervention.server]
  return intervention.kind === 'ChangeMembers' ? intervention.add : []
}

/** An intervention and its scheduled time. */
export interface ScriptItem {
  readonly at: Micros
  /** How many other events in the same microsecond run first. */
  readonly skip: number
  readonly act: Intervention
}

/** A server's persistent state at the start of a scenario. */
export interface InitialServerState {
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
  readonly log: readonly { readonly term: Term; readonly command: KeyValueCommand }[]
  /** The commitIndex that the server starts with, instead of 0. It applies those entries at once. */
  readonly commitIndex?: LogIndex
  /** Makes the server start as the leader of `currentTerm`, with nextIndex and matchIndex as after an election. */
  readonly isLeader?: true
  /** Makes the server start out crashed. */
  readonly isDown?: true
  /** The name to show instead of `S1`, `S2` and so on. It has no effect on the run. */
  readonly name?: string
}

/** All inputs of a simulation. Equal configs always produce identical runs. */
export interface SimulationConfig {
  /** The random seed, an unsigned 32-bit integer. */
  readonly seed: number
  /** The initial number of servers, from 1 to 9. */
  readonly servers: number
  readonly settings: Settings
  /** The initial state of each server in ID order, or `null` to start with empty disks. */
  readonly initial: readonly InitialServerState[] | null
  /** The scheduled interventions, sorted by time. */
  readonly script: readonly ScriptItem[]
}

/** Whether a script item changes settings at time 0, which makes them initial conditions. */
export const isInitialSettingsChange = (
  item: ScriptItem,
): item is ScriptItem & { readonly act: { readonly kind: 'Change' } } =>
  item.at === 0 && item.act.kind === 'Change'

/** Returns the settings that a script changes at time 0. They apply from the start, even to the first timers. */
export const getInitialSettingsChanges = (script: readonly ScriptItem[]): Partial<Settings> =>
  Object.assign({}, ...script.filter(isInitialSettingsChange).map(({ act }) => act.settings))

/** Returns the names of the sites that must exist for an intervention to have an effect. */
export function listReferencedSites(intervention: Intervention): readonly string[] {
  if (intervention.kind === 'SetSiteLatency') return [intervention.site, intervention.other]
  if (intervention.kind === 'PlaceClient')
    return intervention.place?.kind === 'site' ? [intervention.place.site] : []
  return 'site' in intervention ? [intervention.site] : []
}
