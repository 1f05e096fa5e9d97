import type { ClientId, Micros, ServerId, Term } from '../base/ids.ts'
import type { KeyValueCommand } from '../raft/commands.ts'
import type { LinkSettings, Settings } from './settings.ts'

/** Names a message the same way whatever else happens: the nth that `from` sent to `to`, and which copy of it. */
export interface MessageId {
  readonly from: number
  readonly to: number
  /** Counts from 1 on each directed link. */
  readonly n: number
  /** 0 for the message itself, then 1, 2 … for its duplicates. */
  readonly copy: number
}

/** What a field of an intervention can hold. `src/core/scenario/intervention-codec.ts` says how each is checked and written. */
export interface InterventionFieldTypes {
  readonly server: ServerId
  /** `null` for whichever the client chooses. */
  readonly anyServer: ServerId | null
  readonly servers: readonly ServerId[]
  readonly groups: readonly (readonly ServerId[])[]
  readonly client: ClientId
  /** Counts a client's commands from 1. */
  readonly serial: number
  readonly command: KeyValueCommand
  readonly message: MessageId
  readonly time: Micros
  /** In thousandths of true speed. */
  readonly clockRate: number
  /** `null` for the cluster's. */
  readonly diskLatency: Micros | null
  readonly storage: 'vote' | 'disk'
  readonly settings: Partial<Settings>
  /** `null` for the cluster's. */
  readonly linkSettings: LinkSettings | null
}

/**
 * Everything that can be done to the cluster from outside: each kind with its number and its fields. Links hold the
 * number and the fields in this order, so neither ever changes. Numbers 15 to 18 and 32 to 94 are taken.
 */
export const INTERVENTION_SCHEMAS = {
  Crash: [1, { server: 'server' }],
  Restart: [2, { server: 'server' }],
  /** It starts without its vote, or with an empty disk: a storage fault, outside Raft's assumptions. */
  RestartWithout: [26, { server: 'server', loses: 'storage' }],
  Pause: [3, { server: 'server' }],
  Resume: [4, { server: 'server' }],
  /** Its election timer runs out now. */
  TimeOut: [5, { server: 'server' }],
  /** The leader sends its heartbeats now. */
  Heartbeat: [6, { server: 'server' }],
  /** The server repeats an unanswered RPC now. */
  Retry: [7, { server: 'server', peer: 'server' }],
  /** The leader hands leadership over (D 3.10). */
  Transfer: [27, { server: 'server', to: 'server' }],
  SetClock: [8, { server: 'server', rate: 'clockRate' }],
  SetDisk: [28, { server: 'server', latency: 'diskLatency' }],
  /** A client asks the leader for other members; servers that do not exist yet start, empty (§6). */
  ChangeMembers: [29, { add: 'servers', remove: 'servers' }],
  /** Cuts every link between servers of different groups. Servers in no group form one more. */
  Partition: [9, { groups: 'groups' }],
  Isolate: [10, { server: 'server' }],
  /** Cuts one direction of one link. */
  Cut: [11, { from: 'server', to: 'server' }],
  Mend: [12, { from: 'server', to: 'server' }],
  /** Mends every link. */
  Heal: [13, {}],
  /** A client sends a command. */
  Command: [14, { server: 'anyServer', command: 'command' }],
  /** A client stops waiting for an answer now. */
  ClientTimeOut: [19, { client: 'client', serial: 'serial' }],
  Drop: [22, { message: 'message' }],
  Delay: [23, { message: 'message', by: 'time' }],
  Duplicate: [24, { message: 'message' }],
  /** The message arrives now. */
  Deliver: [25, { message: 'message' }],
  /** Changes settings of the whole cluster. */
  Change: [20, { settings: 'settings' }],
  /** Gives one direction of one link settings of its own. */
  SetLink: [21, { from: 'server', to: 'server', settings: 'linkSettings' }],
} as const satisfies Readonly<
  Record<string, readonly [number: number, fields: Readonly<Record<string, keyof InterventionFieldTypes>>]>
>

type Interventions = typeof INTERVENTION_SCHEMAS
type FieldsOf<Fields> = {
  readonly [Name in keyof Fields]: InterventionFieldTypes[Fields[Name] & keyof InterventionFieldTypes]
}

/** One thing done to the cluster from outside: its kind, and the fields of that kind. */
export type Intervention = {
  [Kind in keyof Interventions]: { readonly kind: Kind } & FieldsOf<Interventions[Kind][1]>
}[keyof Interventions]

/**
 * One line of a scenario's script. Several events can share a microsecond: `skip` says how many of those at `at` come
 * first, so an intervention made between two of them stays there.
 */
export interface ScriptItem {
  readonly at: Micros
  readonly skip: number
  readonly act: Intervention
}

/** A server's disk as a scenario starts. */
export interface InitialServerState {
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
  readonly log: readonly { readonly term: Term; readonly command: KeyValueCommand }[]
}

/** All that decides a history. */
export interface SimulationConfig {
  /** 0 to 2³² − 1. */
  readonly seed: number
  /** How many servers, 1 to 9. */
  readonly servers: number
  readonly settings: Settings
  /** What is on the disks at the start; `null` for empty ones. */
  readonly initial: readonly InitialServerState[] | null
  /** In the order of `at`. */
  readonly script: readonly ScriptItem[]
}
