// Each kind of intervention is declared once, as a row of `INTERVENTION_SCHEMAS`, from which its type, its validation
// and its encoding in links are derived. For example, `Crash: [1, { server: 'server' }]` has the tag 1 in links, and
// the type `{ kind: 'Crash', server: ServerId }`.

import type { ClientId, LogIndex, Micros, ServerId } from '../../base/ids.ts'
import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type { EditableVariable, EditedEntry, MessageField } from './edit.ts'
import type { NetworkLinkSettings, Settings } from './settings.ts'
import type { ClientPlace, SiteLayout } from './topology.ts'

/** Identifies a message by its sender, its recipient and its sequence number between those two. */
export interface MessageId {
  readonly from: number
  readonly to: number
  /** The 1-based sequence number on the directed link. */
  readonly n: number
  /** 0 for the message itself, then 1, 2 … for its duplicates. */
  readonly copy: number
}

/** Maps the field type names used in `INTERVENTION_SCHEMAS` to their value types. */
export interface InterventionFieldTypes {
  readonly server: ServerId
  /** The server that receives a client command, or `null` to let the client choose. */
  readonly anyServer: ServerId | null
  readonly servers: readonly ServerId[]
  /** The servers that remain after a forced reconfiguration. Never empty. */
  readonly survivors: readonly ServerId[]
  readonly groups: readonly (readonly ServerId[])[]
  readonly client: ClientId
  /** The 1-based sequence number of a client's command. */
  readonly serial: number
  readonly command: KeyValueCommand
  readonly message: MessageId
  readonly time: Micros
  /** Clock speed in thousandths: 1000 is normal speed. */
  readonly clockRate: number
  /** How long one server's disk writes take, or `null` to restore the cluster-wide latency. */
  readonly diskLatency: Micros | null
  readonly storage: 'vote' | 'disk'
  /** A number of log entries, at least 1. */
  readonly entryCount: number
  /** How long a disk stalls, up to a minute. */
  readonly stallDuration: Micros
  readonly settings: Partial<Settings>
  /** The network settings of one link, or `null` to restore the cluster-wide ones. */
  readonly linkSettings: NetworkLinkSettings | null
  /** The name of a site. */
  readonly site: string
  readonly sites: SiteLayout['sites']
  readonly siteLatency: Micros
  readonly siteLatencies: SiteLayout['latencies']
  /** A client's place in the network, or `null` for none. */
  readonly clientPlace: ClientPlace | null
  readonly variable: EditableVariable
  /** A term, an index, or for votedFor a server ID or `null`. */
  readonly variableValue: number | null
  /** The index of a log entry, at least 1. */
  readonly index: LogIndex
  readonly entries: readonly EditedEntry[]
  /** The time left on an election timer, up to a minute. */
  readonly timeout: Micros
  readonly messageField: MessageField
  readonly messageValue: number | boolean
}

/** The schemas of the interventions that overwrite part of the state. See `INTERVENTION_SCHEMAS`. */
export const EDIT_SCHEMAS = {
  /** Sets a variable of Figure 2. nextIndex and matchIndex also need the field `peer`. */
  SetVariable: [140, { server: 'server', name: 'variable', value: 'variableValue' }],
  /** Replaces a server's log from index `from` on. */
  SetLog: [141, { server: 'server', from: 'index', entries: 'entries' }],
  /** Makes the election timer expire after `remaining` µs of simulated time, unless it is reset first. */
  SetTimer: [142, { server: 'server', remaining: 'timeout' }],
  SetMessageField: [143, { message: 'message', field: 'messageField', value: 'messageValue' }],
  /** Replaces the entries of an AppendEntries in flight. */
  SetMessageEntries: [144, { message: 'message', entries: 'entries' }],
} as const

/**
 * The numeric tag and the fields of each kind of intervention.
 * Share URLs depend on the tags and the field order, so never change them. Tags 15 to 18, 32 to 94 and 113
 * are reserved.
 */
export const INTERVENTION_SCHEMAS = {
  Crash: [1, { server: 'server' }],
  Restart: [2, { server: 'server' }],
  /** Restarts a server without its vote or with an empty disk, a storage fault that Raft does not tolerate. */
  RestartWithout: [26, { server: 'server', loses: 'storage' }],
  /** Restarts a server without the last `count` entries on its disk. Its term, vote and snapshot survive. */
  RestartWithoutTail: [111, { server: 'server', count: 'entryCount' }],
  Pause: [3, { server: 'server' }],
  Resume: [4, { server: 'server' }],
  /** Fires the server's election timer. */
  TimeOut: [5, { server: 'server' }],
  /** Makes the leader send its heartbeats immediately. */
  Heartbeat: [6, { server: 'server' }],
  /** Makes the server resend its unanswered RPC to `peer` immediately. */
  Retry: [7, { server: 'server', peer: 'server' }],
  /** Makes the leader transfer leadership to server `to` (Thesis §3.10). */
  Transfer: [27, { server: 'server', to: 'server' }],
  SetClock: [8, { server: 'server', rate: 'clockRate' }],
  SetDisk: [28, { server: 'server', latency: 'diskLatency' }],
  /** Keeps a disk from finishing any write for `duration`. Replaces a stall in progress, so 0 ends one. */
  StallDisk: [112, { server: 'server', duration: 'stallDuration' }],
  /** Requests a membership change (§6). Servers that do not exist yet start with an empty disk. */
  ChangeMembers: [29, { add: 'servers', remove: 'servers' }],
  /** Requests that a server join as a permanent learner. If it does not exist yet, it starts with an empty disk. */
  AddLearner: [103, { server: 'server' }],
  /** Requests that a learner become a voter. The leader refuses while the learner is behind. */
  PromoteLearner: [104, { server: 'server' }],
  /** Makes running servers the whole configuration without a quorum's consent, which can lose committed entries. */
  ForceConfiguration: [105, { survivors: 'survivors' }],
  /** Cuts every link between servers in different groups. Unlisted servers form one additional group. */
  Partition: [9, { groups: 'groups' }],
  Isolate: [10, { server: 'server' }],
  /** Cuts one direction of one link. */
  Cut: [11, { from: 'server', to: 'server' }],
  /** Restores one direction of one link. The UI calls this "restore", but saved files store the name `Mend`. */
  Mend: [12, { from: 'server', to: 'server' }],
  /** Restores every cut link. */
  Heal: [13, {}],
  /** Makes client C1 send a key-value command. */
  Command: [14, { server: 'anyServer', command: 'command' }],
  /** Times out a client's pending command immediately, so that the client retries or gives up. */
  ClientTimeOut: [19, { client: 'client', serial: 'serial' }],
  Drop: [22, { message: 'message' }],
  /** Makes an in-flight message arrive `by` µs later. With `HOLD_DELAY`, it waits for a `Deliver` or a `Drop`. */
  Delay: [23, { message: 'message', by: 'time' }],
  /** Makes an in-flight message arrive `by` µs sooner, but not in the past. */
  Expedite: [145, { message: 'message', by: 'time' }],
  Duplicate: [24, { message: 'message' }],
  /** Delivers an in-flight message immediately. */
  Deliver: [25, { message: 'message' }],
  /** Changes settings of the whole cluster. */
  Change: [20, { settings: 'settings' }],
  /** Overrides the network settings for one direction of a link. */
  SetLink: [21, { from: 'server', to: 'server', settings: 'linkSettings' }],
  /** Replaces the sites. Servers that no site lists go to the smallest sites. An empty list removes the sites. */
  SetSites: [132, { sites: 'sites', latencies: 'siteLatencies' }],
  MoveServer: [133, { server: 'server', site: 'site' }],
  /** Sets the latency between two sites in both directions, or within a site if they are the same. */
  SetSiteLatency: [134, { site: 'site', other: 'site', latency: 'siteLatency' }],
  CrashSite: [135, { site: 'site' }],
  RestartSite: [136, { site: 'site' }],
  /** Cuts every link between the site and the other sites, until `ReconnectSite`, `Heal` or `Partition`. */
  DisconnectSite: [137, { site: 'site' }],
  ReconnectSite: [138, { site: 'site' }],
  /** Gives a client a place in the network, which determines its latencies and the servers it can reach. */
  PlaceClient: [139, { client: 'client', place: 'clientPlace' }],
  ...EDIT_SCHEMAS,
} as const satisfies Readonly<
  Record<string, readonly [tag: number, fields: Readonly<Record<string, keyof InterventionFieldTypes>>]>
>

/** Whether interventions of this kind are edits. */
export const isEditKind = (kind: keyof typeof INTERVENTION_SCHEMAS): kind is keyof typeof EDIT_SCHEMAS =>
  kind in EDIT_SCHEMAS
