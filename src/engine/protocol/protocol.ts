// The requests that the main thread sends to a simulation or trace worker, and the frames that it gets back.

import type { ClusterQuestion, ClusterQuestionAnswer } from '../../analysis/ask/ask.ts'
import type { ElectionForecast } from '../../analysis/ask/elections.ts'
import type { RunDifferences } from '../../analysis/compare/run-diff.ts'
import type { NarratedEvent } from '../../content/counterexample/captions.ts'
import type { ClientId, LogIndex, Micros, ServerId, Term } from '../../core/base/ids.ts'
import type {
  NonFatalCheckerFinding,
  SafetyPropertyId,
  SafetyViolation,
} from '../../core/check/properties.ts'
import type { LogEntry } from '../../core/raft/model/log.ts'
import type { Role } from '../../core/raft/model/server.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'
import type { ClientOperation } from '../../core/simulation/clients.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { InFlightMessage } from '../../core/simulation/network.ts'
import type { ExecutedEvent, SeekableEventKind } from '../../core/simulation/notable-events.ts'
import type { RunPosition } from '../../core/simulation/position.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from '../../core/simulation/records.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { LinkSettings, Settings } from '../../core/simulation/settings.ts'

export type { RunPosition as Position, SeekableEventKind as Landmark }

/**
 * The worker API for playing back a simulation or a recorded trace. Each method is one kind of request.
 * `event` is a zero-based event index; `events` is a count of processed events.
 */
export interface FrameSource {
  /** Returns the cluster's state at `position`. `lastDelta` is the last `RunRecordsDelta.number` received. */
  frame(request: { position: RunPosition; window: LogWindow; lastDelta: number }): Frame
  /**
   * Finds the next or previous event of kind `what`. Returns the event count just after it, or `null` if
   * there is none up to time `searchedTo`.
   */
  find(request: { what: SeekableEventKind; from: number; direction: 1 | -1 }): {
    events: number | null
    searchedTo: Micros
  }
  /**
   * Returns the index of the event in which `server` got its log entry at `index`, looking back from event
   * count `events`. Returns −1 for an entry of the initial state.
   */
  origin(request: { events: number; server: ServerId; index: LogIndex }): { event: number }
  /** Returns the events that led to the violation at `event`, oldest first, as captions and as tour steps. */
  causes(request: { event: number }): { links: readonly NarratedEvent[]; stops: readonly TourStep[] }
}

/** The worker API for a simulated run, adding edits and what-if queries. `load` must be the first request. */
export interface SimulationWorkerApi extends FrameSource {
  /** Replaces the scenario, reusing unchanged history. Later frames carry the revision number `epoch`. */
  load(request: { scenario: Scenario; epoch: number }): { epoch: number }
  /**
   * Returns the hash of the simulation state at `position`, or `later` if the request must be repeated to
   * finish.
   */
  hash(request: { position: RunPosition }): { hash: number | 'later' }
  /** Predicts, for each server, whether it would win an election started at `position`. */
  winners(request: { position: RunPosition }): { candidacies: readonly ElectionForecast[] }
  /** Answers a question about the cluster by simulating possible continuations from `position`. */
  futures(request: { position: RunPosition; asked: ClusterQuestion }): ClusterQuestionAnswer
  /** Returns the times, up to `until`, at which the loaded run differs from a run of `from`. */
  differences(request: { from: SimulationConfig; until: Micros }): RunDifferences
}

/** The worker API for a trace file recorded by another Raft implementation. */
export interface TraceWorkerApi extends FrameSource {
  /** Returns the trace file's line for event `events` (1-based), with `around` lines on either side. */
  lines(request: { events: number; around: number }): Promise<{ lines: readonly TraceSourceLine[] }>
  /** Converts the trace's faults and commands to a scenario if possible. `isWhole` is false if truncated. */
  scenario(request: object): { scenario: Scenario | null; isWhole: boolean; changesMembers: boolean }
}

/** The revision number (`Frame.epoch`) of a recorded trace, which cannot be edited. */
export const RECORDED_TRACE_EPOCH = 0

type Methods = SimulationWorkerApi & TraceWorkerApi

/** Maps each kind of worker request to its parameters. */
export type WorkerRequestParams = { [Kind in keyof Methods]: Parameters<Methods[Kind]>[0] }

/** A request to a simulation or trace worker: the method name as `kind`, plus that method's parameters. */
export type WorkerRequest = {
  [Kind in keyof Methods]: { readonly kind: Kind } & WorkerRequestParams[Kind]
}[keyof Methods]

/** Maps each kind of worker request to its result. */
export type WorkerResponseMap = { [Kind in keyof Methods]: Awaited<ReturnType<Methods[Kind]>> }

/**
 * A line of a trace file, with the server that logged it and the event count after it. Both are `null` if the
 * line is not about a server.
 */
export interface TraceSourceLine {
  readonly line: number
  readonly text: string
  readonly server: ServerId | null
  readonly events: number | null
}

/** A worker request with the id that its response will carry. */
export interface RequestEnvelope {
  readonly id: number
  readonly request: WorkerRequest
}
/** The worker's result or error for the request with the same `id`. */
export type ResponseEnvelope =
  | {
      readonly id: number
      readonly kind: 'response'
      readonly response: WorkerResponseMap[keyof WorkerResponseMap]
    }
  /** The worker does not implement this request, such as `load` for a recorded trace. It remains usable. */
  | { readonly id: number; readonly kind: 'unsupported' }
  /** The worker threw an exception. `message` is shown to the user. */
  | { readonly id: number; readonly kind: 'failure'; readonly message: string }

/**
 * The range of log entries to include in a frame: `columns` entries starting at `first`. `'head'` follows the
 * end of the longest log.
 */
export interface LogWindow {
  readonly first: LogIndex | 'head'
  readonly columns: number
}

/** Everything the UI needs to draw the cluster at one position in a run. */
export interface Frame {
  readonly epoch: number
  /** The number of events processed. */
  readonly events: number
  /** The requested time, or the time simulated so far if `reached` is false. */
  readonly time: Micros
  /** Whether this is the requested position or the end of the run. If false, repeat the request to continue. */
  readonly reached: boolean
  /** The time of the next event, up to which this frame stays valid; Infinity if there is none. */
  readonly until: Micros
  /** How many of the processed events have the same timestamp as the last one, including it. */
  readonly eventsNow: number
  /** The highest commitIndex that any server has had. */
  readonly committed: LogIndex
  /** The time of the last event. */
  readonly at: Micros
  /** The number of scripted interventions applied so far. */
  readonly scriptDone: number
  readonly servers: readonly ServerFrame[]
  /** In-flight messages, ordered by time of arrival or loss. Truncated if there are very many. */
  readonly flights: readonly InFlightMessage[]
  /** The total number of in-flight messages. */
  readonly flightCount: number
  /** Directed links that are cut. */
  readonly cuts: readonly (readonly [ServerId, ServerId])[]
  readonly links: readonly LinkFrame[]
  readonly clients: readonly ClientFrameState[]
  readonly settings: Settings
  readonly firstLogIndex: LogIndex
  /** The last processed event, or `null`. Its trigger, `what`, is missing in recorded traces. */
  readonly happened: (Omit<ExecutedEvent, 'what'> & Partial<ExecutedEvent>) | null
  readonly upcoming: readonly UpcomingEvent[]
  /** When and why the run ended, or `null` if it can continue past this frame. */
  readonly end: EndFrame | null
  /** The violation first detected in the last event, if any. */
  readonly violation: SafetyViolation | null
  readonly safety: SafetyCheckSummary
  readonly recordDelta: RunRecordsDelta
}

/** The results of the safety checks up to a frame. */
export interface SafetyCheckSummary {
  /** How many of the five safety properties in Figure 3 of the Raft paper have not been violated. */
  readonly held: number
  /** Violations and inconclusive checks, in event order. */
  readonly notes: readonly NonFatalCheckerFinding[]
  /** The violated properties, counting only those that the configuration guarantees. */
  readonly broken: readonly SafetyPropertyId[]
  /** The event index of each violation in `broken`. Playback pauses after each. */
  readonly stops: readonly number[]
  /** Servers that have lost persistent state. */
  readonly faulty: readonly ServerId[]
}

/** When and why a run ended. */
interface EndFrame {
  readonly event: number
  readonly at: Micros
  readonly fact: Fact | null
  readonly violation: SafetyViolation | null
}

/** The network settings of a directed link that overrides the cluster's. */
interface LinkFrame {
  readonly from: ServerId
  readonly to: ServerId
  readonly settings: LinkSettings
}

/**
 * The state of one server in a frame. All times are in global simulation time, not on the server's own clock.
 */
export interface ServerFrame {
  readonly id: ServerId
  readonly state: 'up' | 'down' | 'paused'
  readonly role: Role
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
  readonly leaderId: ServerId | null
  readonly commitIndex: LogIndex
  readonly lastApplied: LogIndex
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  /** When the election timer fires; Infinity if it is not running. */
  readonly electionDue: Micros
  readonly electionSetAt: Micros
  readonly clockRate: number
  readonly peers: readonly PeerFrameState[]
  readonly store: readonly (readonly [string, string])[]
  /** The entries in the requested `LogWindow`. */
  readonly entries: readonly LogEntry[]
  /** The terms of the last few entries, for the miniature log drawn under the server. */
  readonly tail: readonly Term[]
  /** The first entry that an in-flight AppendEntries will delete, if any. */
  readonly pendingTruncationIndex: LogIndex | null
  /** Messages queued while the server is paused. May be truncated; `waitingCount` is the total. */
  readonly waiting: readonly InFlightMessage[]
  readonly waitingCount: number
  /** The snapshot that replaces the start of the log (§7). */
  readonly snapshot: SnapshotFrameState | null
  /** The progress of a snapshot being received, in bytes. */
  readonly incoming: {
    readonly lastIncludedIndex: LogIndex
    readonly received: number
    readonly bytes: number
  } | null
  /** The latest configuration in this server's log (§6). */
  readonly members: MembershipFrameState
  /** Client sessions, oldest first (Thesis §6.3). */
  readonly sessions: readonly ClientSessionFrameState[]
  /**
   * When the server last heard from a leader. It may refuse votes for an election timeout afterward (Thesis
   * §4.2.3, §9.6).
   */
  readonly heardAt: Micros
  /** The server's own disk latency, or `null` if it uses the cluster-wide setting. */
  readonly diskLatency: Micros | null
  /** The disk write in progress; `null` if all state is durable (Thesis §10.2.1). */
  readonly writing: DiskWriteFrameState | null
  /** The leader-only state, such as pending reads; `null` unless the server is a leader. */
  readonly leaderState: LeaderFrameState | null
}

/** A server's log compaction snapshot, summarized for display (§7). */
export interface SnapshotFrameState {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  readonly bytes: number
  readonly store: readonly (readonly [string, string])[]
  readonly sessions: number
  readonly voters: readonly ServerId[]
}

/**
 * A cluster configuration (§6). During joint consensus, `next` holds the new voters and decisions need a
 * majority of both sets.
 */
export interface MembershipFrameState {
  /** The index of the configuration entry; 0 for the initial configuration. */
  readonly index: LogIndex
  readonly voters: readonly ServerId[]
  readonly next: readonly ServerId[] | null
  readonly committed: boolean
}

/** A client session in a server's state machine, used to detect duplicate commands (Thesis §6.3). */
export interface ClientSessionFrameState {
  readonly session: LogIndex
  readonly client: ClientId
  readonly usedAt: LogIndex
  /** The serial numbers of the commands whose responses are cached. */
  readonly answers: readonly number[]
}

/** A server's disk write in progress, and the state that is already durable. */
export interface DiskWriteFrameState {
  /** When the write completes; Infinity if the server is down or paused. */
  readonly until: Micros
  /** The last log index on disk. */
  readonly durableIndex: LogIndex
  readonly durableTerm: Term
  /** The number of outgoing messages waiting for the write. */
  readonly held: number
}

/**
 * A leader's state apart from replication: leadership transfer, membership change, pending reads and timers.
 */
export interface LeaderFrameState {
  /** The leadership transfer in progress (Thesis §3.10). `told` is true once TimeoutNow has been sent. */
  readonly transfer: { readonly to: ServerId; readonly due: Micros; readonly told: boolean } | null
  /** The membership change whose new servers are catching up (Thesis §4.2.1). */
  readonly change: {
    readonly target: readonly ServerId[]
    readonly learners: readonly ServerId[]
    readonly round: number
    readonly upTo: LogIndex
    readonly due: Micros
  } | null
  /**
   * Pending reads. `index` is the readIndex, or `null` until an entry of the current term commits (Thesis
   * §6.4).
   */
  readonly reads: readonly {
    readonly client: ClientId
    readonly serial: number
    readonly key: string
    readonly index: LogIndex | null
  }[]
  /** When the read lease expires (Thesis §6.4.1); `null` unless lease reads are enabled. */
  readonly leaseUntil: Micros | null
  /** When the next quorum check is due (Thesis §6.2); Infinity without CheckQuorum. */
  readonly quorumDue: Micros
  /** When the pending batch is sent (Thesis §10.2.2); Infinity if there is none. */
  readonly batchDue: Micros
  /** The first log index of the pending batch. */
  readonly batchFrom: LogIndex
}

/** What a candidate or leader tracks about another server: its vote, replication progress and timers. */
export interface PeerFrameState {
  readonly id: ServerId
  readonly nextIndex: LogIndex
  readonly matchIndex: LogIndex
  readonly vote: 'awaited' | 'granted' | 'refused'
  readonly heartbeatDue: Micros
  readonly retryDue: Micros
  /** The leader's replication mode for this peer (Thesis §10.2.2; Raft §7). */
  readonly mode: 'probe' | 'replicate' | 'snapshot'
  /** The number of pipelined AppendEntries that are unacknowledged. */
  readonly inFlight: number
  /** When the leader last heard from this peer in the current term; −1 if never. */
  readonly heardAt: Micros
  /** The progress of the snapshot being sent to this peer. */
  readonly sending: { readonly offset: number; readonly bytes: number } | null
}

/**
 * The display state of one client: the server it believes is leader, its pending and completed operations,
 * and when it sends its next command.
 */
export interface ClientFrameState {
  readonly id: ClientId
  readonly leader: ServerId | null
  readonly open: readonly ClientOperation[]
  readonly done: readonly ClientOperation[]
  readonly nextAt: Micros
}

/** A scheduled simulation event. `cause` is the index of the event that scheduled it, or −1. */
export type UpcomingEvent = {
  readonly at: Micros
  readonly cause: number
  /** Set on a timer whose messages may be held until the sender's disk has finished writing. */
  readonly mayWaitForDisk?: boolean
} & (
  | { readonly kind: 'Arrival'; readonly flight: InFlightMessage }
  | { readonly kind: 'Loss'; readonly flight: InFlightMessage }
  | { readonly kind: 'Election'; readonly server: ServerId }
  | { readonly kind: 'Heartbeat'; readonly server: ServerId; readonly to: readonly ServerId[] }
  | { readonly kind: 'Retry'; readonly server: ServerId; readonly peer: ServerId }
  /** A disk write completes. */
  | { readonly kind: 'Written'; readonly server: ServerId }
  /** The server compacts its log (§7). */
  | { readonly kind: 'Snapshot'; readonly server: ServerId }
  /** The leader checks that it can still reach a majority (Thesis §6.2). */
  | { readonly kind: 'QuorumCheck'; readonly server: ServerId }
  /** The leader sends its pending batch (Thesis §10.2.2). */
  | { readonly kind: 'Batch'; readonly server: ServerId }
  /** A leadership transfer (Thesis §3.10) or the catch-up of new servers (Thesis §4.2.1) times out. */
  | { readonly kind: 'TransferEnd'; readonly server: ServerId; readonly to: ServerId }
  | { readonly kind: 'CatchUpEnd'; readonly server: ServerId; readonly learners: readonly ServerId[] }
  | { readonly kind: 'ClientWait'; readonly client: ClientId; readonly operation: ClientOperation }
  | { readonly kind: 'ClientCommand'; readonly client: ClientId }
  | { readonly kind: 'Act'; readonly index: number }
)

/**
 * An incremental update from the worker to the main thread's `RunRecordsCache`, sent with each frame. For a long
 * run, the worker retains only the latest records or those around the requested position.
 */
export interface RunRecordsDelta {
  /** The sequence number. Pass it as `lastDelta` in the next frame request. */
  readonly number: number
  /** The event index from which this update replaces the receiver's cached records. */
  readonly from: number
  /** The event index (exclusive) up to which the receiver has all records once it applies this update. */
  readonly upTo: number
  readonly messages: readonly MessageRecord[]
  /** Previously sent messages whose outcome has changed. */
  readonly changed: readonly MessageRecord[]
  readonly conditions: readonly ServerStatusChange[]
  readonly facts: readonly FactRecord[]
  /** How far the run has been simulated. */
  readonly knownTo: Micros
  /** Whether the worker has more records to send, which another frame request will fetch. */
  readonly unfinished: boolean
}
