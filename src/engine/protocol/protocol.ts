// The requests that the page sends to a simulation or trace worker, and the responses that it gets back. All times are
// in simulated µs.

import type { ClusterQuestion, ClusterQuestionAnswer } from '#analysis/ask/ask.ts'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { CausalEvent } from '#analysis/causes/causal-events.ts'
import type { ElectionDiagnosis } from '#analysis/causes/election-obstacles.ts'
import type { ViolationCause } from '#analysis/causes/violation-causes.ts'
import type { RunDifferences } from '#analysis/compare/run-diff.ts'
import type { ClusterSummary } from '#analysis/queries/cluster.ts'
import type { SafetyCheckSummary } from '#analysis/queries/safety.ts'
import type { ClientId, LogIndex, Micros, ServerId, Term } from '#core/base/ids.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import type { EntryId, LogEntry } from '#core/raft/model/log.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { PendingFollowerRead, PendingRead, Role } from '#core/raft/model/server.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Client, ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { SimulationEndInfo } from '#core/simulation/history/history.ts'
import type { ExecutedEvent, SeekableEventKind } from '#core/simulation/history/notable-events.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { VariableChange } from '#core/simulation/history/variables.ts'
import type { ForcedConfigurationPreview } from '#core/simulation/interventions/forced-configuration.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Topology } from '#core/simulation/model/topology.ts'

/** A kind of event that playback can jump to, such as an election win or a commit. */
export type { SeekableEventKind as Landmark }

/**
 * The requests that a worker must answer so that the UI can play back its simulation or recorded trace.
 * In all of them, `event` is a zero-based index and `eventCount` is a number of processed events.
 */
export interface FrameSource {
  /**
   * Returns the frame at a position.
   * @param request.lastDelta The sequence number of the last `RunRecordsDelta` that the caller received.
   * @param request.breakpoints Stops short of the position, at the first event since the event count `from`
   * in which one of the rules takes effect.
   * @param request.isLookingAhead Whether the frame will not be shown, so that its position does not count as reached.
   */
  frame(request: {
    position: RunPosition
    window: LogWindow
    lastDelta: number
    breakpoints?: { rules: readonly RuleId[]; from: number } | undefined
    isLookingAhead?: boolean | undefined
  }): Frame
  /**
   * Finds the next or previous event of a given kind, or in which a given rule of Raft takes effect.
   * @param request.from The event count to search from, forward (`direction` 1) or backward (−1).
   * @returns `eventCount`, the position just after the match (`null` if none), and how far the search looked.
   * `eventCount` is `'later'` if the worker ran out of time; repeat the request to continue.
   */
  find(request: { target: SeekableEventKind | RuleId; from: number; direction: 1 | -1 }): {
    eventCount: number | null | 'later'
    searchedTo: Micros
  }
  /**
   * Returns the index of the event that added an entry to a server's log, or −1 if the entry is missing or
   * was there from the start.
   */
  origin(request: { eventCount: number; server: ServerId; index: LogIndex }): { event: number }
  /**
   * Returns the events that explain something at `event`. Each of the `links` is one event in the chain of causes.
   * @param request.topic What to explain. It defaults to `'violation'`.
   */
  causes(request: { event: number; topic?: CauseTopic }): { links: readonly CausalEvent[] }
}

/** The requests that the simulation worker answers. `load` must be sent first. */
export interface SimulationWorkerApi extends FrameSource {
  /**
   * Replaces the scenario, keeping the simulated events that are still valid. `epoch` is its revision number.
   * Its script follows the first `keptItemCount` items of the previous one, which need not be sent again.
   */
  load(request: { scenario: Scenario; epoch: number; keptItemCount?: number }): { epoch: number }
  /**
   * Computes the hash of the simulation state at a position. Returns `'later'` if it ran out of time; repeat
   * the request to continue.
   */
  hash(request: { position: RunPosition }): { hash: number | 'later' }
  /** Returns an earlier event with the rules that it evaluated, by replaying it. `null` if the run is shorter. */
  event(request: { event: number }): { executed: ExecutedEvent | null }
  /** Predicts, for each server, whether it would win an election started at `position`. */
  winners(request: { position: RunPosition }): { electionForecasts: readonly ElectionForecast[] }
  /** Answers a question about the cluster by simulating possible continuations from `position`. */
  futures(request: { position: RunPosition; asked: ClusterQuestion }): ClusterQuestionAnswer
  /** Works out what forcing a configuration of `survivors` at `position` would lose. */
  previewForce(request: { position: RunPosition; survivors: readonly ServerId[] }): ForcedConfigurationPreview
  /**
   * Simulates the loaded scenario and another one up to the time `until`, and returns the times at which they differ.
   */
  differences(request: { other: SimulationConfig; until: Micros }): RunDifferences
}

/** The further requests that a worker answers when a learner's program takes the place of the built-in Raft. */
export interface ProgramWorkerApi {
  /** Sets the lines of the program, and the indexes of further events, after which playback pauses. */
  pauseAt(request: { lines: readonly number[]; events: readonly number[] }): { isSet: true }
}

/** The worker API for a trace file recorded by another Raft implementation. */
export interface TraceWorkerApi extends FrameSource {
  /** Returns the lines of the trace file that surround the last processed event. */
  lines(request: { eventCount: number }): Promise<{ lines: readonly TraceFileLine[] }>
}

/** The constant scenario revision number that frames of a recorded trace carry, since a trace cannot be edited. */
export const RECORDED_TRACE_EPOCH = 0

type Methods = SimulationWorkerApi & TraceWorkerApi & ProgramWorkerApi

/** Maps each kind of worker request to its parameters. */
export type WorkerRequestParams = { [Kind in keyof Methods]: Parameters<Methods[Kind]>[0] }

/** A request to a simulation or trace worker: the method name as `kind`, plus that method's parameters. */
export type WorkerRequest = {
  [Kind in keyof Methods]: { readonly kind: Kind } & WorkerRequestParams[Kind]
}[keyof Methods]

/** Maps each kind of worker request to its result. */
export type WorkerResponseMap = { [Kind in keyof Methods]: Awaited<ReturnType<Methods[Kind]>> }

/** A line of a trace file, with the server that logged it and its playback position, if it has them. */
export interface TraceFileLine {
  readonly line: number
  readonly text: string
  readonly server: ServerId | null
  readonly eventCount: number | null
}

/** A worker request with the id that its response will carry. */
export interface WorkerRequestEnvelope {
  readonly id: number
  readonly request: WorkerRequest
}
/** The worker's result or error for the request with the same `id`. */
export type WorkerResponseEnvelope =
  | {
      readonly id: number
      readonly kind: 'response'
      readonly response: WorkerResponseMap[keyof WorkerResponseMap]
    }
  /** The worker does not implement this request, such as `load` for a recorded trace. It remains usable. */
  | { readonly id: number; readonly kind: 'unsupported' }
  /** The worker threw an exception. `message` is shown to the user. */
  | { readonly id: number; readonly kind: 'failure'; readonly message: string }

/** The range of log entries to include in a frame. If `first` is `'head'`, the newest entries are included. */
export interface LogWindow {
  readonly first: LogIndex | 'head'
  /** The number of log indexes in the range. */
  readonly columns: number
}

/** The window for a frame whose logs will not be drawn. */
export const SMALLEST_LOG_WINDOW: LogWindow = { first: 'head', columns: 1 }

/** Everything the UI needs to draw the cluster at one position in a run. */
export interface Frame {
  /** The revision number of the scenario, by which the page recognizes frames from before an edit. */
  readonly epoch: number
  /** The number of events processed. */
  readonly eventCount: number
  /**
   * The time that this frame shows. It lies between the last event and the next. During a long seek,
   * it is earlier than the requested time.
   */
  readonly time: Micros
  /** Whether the seek has finished. If false, repeat the request so that the worker simulates further. */
  readonly isSeekDone: boolean
  /** The time of the last event. */
  readonly lastEventAt: Micros
  /** The time of the next event, up to which this frame stays valid; Infinity if there is none. */
  readonly nextEventAt: Micros
  /** How many of the processed events have the same timestamp as the latest one. */
  readonly eventCountAtTime: number
  /** The highest commitIndex that any server has had. */
  readonly highestCommitIndex: LogIndex
  /** The first committed entry of each of the latest terms that have one. Absent in a recorded trace. */
  readonly committedTerms?: readonly EntryId[]
  /** The number of scripted interventions applied so far. */
  readonly interventionCount: number
  readonly servers: readonly ServerViewModel[]
  /** In-flight messages, ordered by time of arrival or loss. Truncated if there are very many. */
  readonly inFlightMessages: readonly InFlightMessage[]
  /** The total number of in-flight messages. */
  readonly inFlightCount: number
  /** The network links that are down, as [sender, receiver] pairs. */
  readonly cuts: ClusterSummary['cuts']
  /** The directed links with their own network settings. */
  readonly linkOverrides: ClusterSummary['linkOverrides']
  /** The sites that the cluster is spread over, and where the clients are. */
  readonly topology: Topology
  readonly clients: readonly ClientViewModel[]
  readonly settings: Settings
  /** The first index of the requested `LogWindow`, with `'head'` resolved to a number. */
  readonly firstLogIndex: LogIndex
  /** The last processed event, or `null` at the start. Recorded traces lack its `trigger` and its `inputs`. */
  readonly lastEvent: (Omit<ExecutedEvent, 'trigger' | 'inputs'> & Partial<ExecutedEvent>) | null
  /** The rule whose breakpoint stopped this frame at `lastEvent`, if any. */
  readonly breakpoint?: RuleId | null
  /** The variables and store values that the last event changed. */
  readonly changes: readonly VariableChange[]
  /** If the last event delivered a message to a server, that server's leader and timer before it. Absent in a trace. */
  readonly receiverBefore?: Pick<ServerViewModel, 'leaderId' | 'electionSetAt' | 'electionDue'> | null
  /** When and why the run ended, or `null` if it can continue past this frame. */
  readonly end: Omit<SimulationEndInfo<unknown>, 'verdict'> | null
  /** The violation first detected in the last event, if any. */
  readonly violation: SafetyViolation | null
  /** What the violation, or else the invariant that failed in the last event, is blamed on, if that is known. */
  readonly cause?: ViolationCause | null
  readonly safety: SafetyCheckSummary
  /** Why there have been elections lately, if there have. A trace and a learner's program are not diagnosed. */
  readonly diagnosis?: ElectionDiagnosis | null
  /** The records of the run that the page does not have yet. */
  readonly recordDelta: RunRecordsDelta
  /** Set if the servers run a learner's program. Build Raft, the programming exercise, defines its contents. */
  readonly program?: object
}

/** The state of one server in a frame. All times are in global simulation time, not on the server's own clock. */
export interface ServerViewModel {
  readonly id: ServerId
  /** The state that a recorded trace does not show. Its fields hold placeholders, which must not be displayed. */
  readonly unrecorded?: readonly ('term' | 'vote' | 'role' | 'commit' | 'log')[]
  readonly state: 'up' | 'down' | 'paused'
  readonly role: Role
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
  /** Set for a candidate that a bug has kept from voting for itself. */
  readonly lacksOwnVote?: true
  readonly leaderId: ServerId | null
  readonly commitIndex: LogIndex
  readonly lastApplied: LogIndex
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  /** When the election timer fires; Infinity if it is not running. */
  readonly electionDue: Micros
  /** When the election timer was last reset. */
  readonly electionSetAt: Micros
  /** Set once the user has edited any election timer. Their arcs then share one scale, so that they can be compared. */
  readonly sharesTimerScale?: true
  /** How fast the server's clock runs, relative to simulation time. */
  readonly clockRate: number
  readonly peers: readonly PeerViewModel[]
  /** The state machine's keys and values. */
  readonly store: readonly (readonly [string, string])[]
  /** The entries in the requested `LogWindow`. */
  readonly entries: readonly LogEntry[]
  /** The terms of the last few entries, for the miniature log drawn under the server. */
  readonly tailTerms: readonly Term[]
  /** The first entry that an in-flight AppendEntries will delete, if any. */
  readonly pendingTruncationIndex: LogIndex | null
  /** Set for a follower that has yet to get entries that it missed, as opposed to one that only lags under load. */
  readonly isCatchingUp?: true
  /** Messages queued while the server is paused. May be truncated; `waitingCount` is the total. */
  readonly waiting: readonly InFlightMessage[]
  readonly waitingCount: number
  /** The snapshot that replaces the start of the log (§7). */
  readonly snapshot: SnapshotViewModel | null
  /** The progress of a snapshot being received, in bytes. */
  readonly incomingSnapshot: {
    readonly lastIncludedIndex: LogIndex
    readonly received: number
    readonly bytes: number
  } | null
  /** The latest configuration in this server's log (§6). */
  readonly members: MembershipViewModel
  /** Client sessions, oldest first (Thesis §6.3). */
  readonly sessions: readonly ClientSessionViewModel[]
  /**
   * When the server last heard from a leader, or a negative time if it never has. It may refuse votes for an
   * election timeout afterward (Thesis §4.2.3, §9.6).
   */
  readonly heardAt: Micros
  /** The server's own disk latency, or `null` if it uses the cluster-wide setting. */
  readonly diskLatency: Micros | null
  /** When the server's disk recovers from a stall, or `null` if it is not stalled. */
  readonly stalledUntil: Micros | null
  /** When the page cache is due to be flushed, and the last log index on disk. `null` if nothing is unsynced. */
  readonly cache: { readonly flushAt: Micros; readonly syncedIndex: LogIndex } | null
  /** The disk write in progress, or `null` if there is none (Thesis §10.2.1). */
  readonly writing: DiskWriteViewModel | null
  /** The follower reads that the server has not answered yet (Thesis §6.4). Absent in a recorded trace. */
  readonly followerReads?: readonly PendingFollowerRead[]
  /** The leader-only state, such as pending reads; `null` unless the server is a leader. */
  readonly leaderState: LeaderViewModel | null
}

/** A server's log compaction snapshot, summarized for display (§7). */
export interface SnapshotViewModel {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  /** The last index that is no longer in the log. The log may retain later entries that the snapshot also covers. */
  readonly lastCompactedIndex: LogIndex
  readonly bytes: number
  readonly store: readonly (readonly [string, string])[]
  /** The number of client sessions. */
  readonly sessions: number
  readonly voters: readonly ServerId[]
}

/**
 * A cluster configuration (§6). During joint consensus, `next` holds the new voters and decisions need a
 * majority of both sets.
 */
export interface MembershipViewModel {
  /** The index of the configuration entry; 0 for the initial configuration. */
  readonly index: LogIndex
  readonly voters: readonly ServerId[]
  readonly next: readonly ServerId[] | null
  /** The permanent learners, which receive the log but do not vote. Absent if there are none. */
  readonly learners?: readonly ServerId[]
  readonly committed: boolean
}

/** A client session in a server's state machine, used to detect duplicate commands (Thesis §6.3). */
export interface ClientSessionViewModel {
  /** The session's ID, which is the index of the entry that registered it. */
  readonly session: LogIndex
  readonly client: ClientId
  /** The index of the last entry that used the session. */
  readonly usedAt: LogIndex
  /** The serial numbers of the commands whose responses are cached. */
  readonly answers: readonly number[]
}

/** A server's disk write in progress, and the state that is already durable. */
export interface DiskWriteViewModel {
  /** When the write completes; Infinity if the server is paused or the disk is stalled. */
  readonly until: Micros
  /** The last log index that the server treats as durable. */
  readonly durableIndex: LogIndex
  readonly durableTerm: Term
  /** The votedFor on disk, which belongs to `durableTerm`. */
  readonly durableVote: ServerId | null
  /** The number of outgoing messages waiting for the write. */
  readonly heldMessageCount: number
}

/** A leader's state apart from replication: leadership transfer, membership change, pending reads and timers. */
export interface LeaderViewModel {
  /** The leadership transfer in progress (Thesis §3.10). `told` is true once TimeoutNow has been sent. */
  readonly transfer: { readonly to: ServerId; readonly due: Micros; readonly told: boolean } | null
  /** The membership change that is waiting for its new servers to catch up, if any (Thesis §4.2.1). */
  readonly change: {
    readonly target: readonly ServerId[]
    readonly learners: readonly ServerId[]
    /** The current round of catching up, which ends when the learners have the entries through `upTo`. */
    readonly round: number
    readonly upTo: LogIndex
    readonly due: Micros
  } | null
  /**
   * Pending reads. `index` is the readIndex, or `null` until an entry of the current term commits (Thesis
   * §6.4). `confirmedBy` lists the peers that have replied to a request sent after the read started.
   */
  readonly reads: readonly (PendingRead & { readonly confirmedBy: readonly ServerId[] })[]
  /** Whether the entry at commitIndex is from the leader's own term (Thesis §6.4). */
  readonly hasCommittedInTerm: boolean
  /** When the read lease expires (Thesis §6.4.1); `null` unless lease reads are enabled. */
  readonly leaseUntil: Micros | null
  /** When the next quorum check is due (Thesis §6.2); Infinity without CheckQuorum. */
  readonly quorumDue: Micros
  /** When the leader will send the entries that it is batching (Thesis §10.2.2); Infinity if there are none. */
  readonly batchDue: Micros
  /** The index of the first entry that the leader is holding back to send in a batch. */
  readonly firstBatchIndex: LogIndex
}

/** What a candidate or leader tracks about another server: its vote, replication progress and timers. */
export interface PeerViewModel {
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
  /** When the peer last replied to this leader, or `null` if it has not replied in the current term. */
  readonly heardAt: Micros | null
  /** The progress of the snapshot being sent to this peer. */
  readonly sending: { readonly offset: number; readonly bytes: number } | null
}

/** The display state of one client: the server it believes is leader, and its pending and completed operations. */
export type ClientViewModel = Readonly<
  Pick<Client, 'id' | 'leader'> & Record<'pending' | 'done', readonly ClientOperation[]>
> & {
  /** How many requests it has sent to each server, starting at S1. This determines the `MessageId` of the next one. */
  readonly requestCounts: readonly number[]
}

/**
 * The new messages, facts and status changes that the worker sends with a frame to update `RunRecordsCache`.
 * In a long run, the worker keeps only the latest of these records, or those near the requested position.
 */
export interface RunRecordsDelta {
  /** This update's sequence number. The page sends it back with its next request, as an acknowledgment. */
  readonly number: number
  /**
   * The index of the first event that this update covers. Cached records from there on are replaced, so
   * `-Infinity` replaces them all.
   */
  readonly firstEvent: number
  /** The index of the first event that this update does not cover. */
  readonly endEvent: number
  readonly messages: readonly MessageRecord[]
  /** New versions of messages from earlier updates whose delivery outcome has since changed. */
  readonly changed: readonly MessageRecord[]
  readonly statusChanges: readonly ServerStatusChange[]
  readonly facts: readonly FactRecord[]
  /** Whether the run has no events from `endEvent` on. */
  readonly isLast: boolean
  /** The most events that playback has reached. The records of later ones have only been looked ahead to. */
  readonly reachedEventCount: number
  /** The time of the last of those events. */
  readonly simulatedTo: Micros
  /** Whether the worker has more records to send, which another frame request will fetch. */
  readonly unfinished: boolean
}

/** What a list of causes explains. */
export type CauseTopic =
  /** The safety violation at an event. The list has the events that led to it, oldest first. */
  | 'violation'
  /** An event. The list has the event itself and its chain of causes, newest first. */
  | 'event'
  /** Why a leader or a candidate lacks a quorum after an event. The list has the faults that keep it from one. */
  | 'quorum'
