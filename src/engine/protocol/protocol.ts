import type { ClusterAnswer, ClusterQuestion } from '../../analysis/ask/ask.ts'
import type { ElectionForecast } from '../../analysis/ask/elections.ts'
import type { RunDifferences } from '../../analysis/compare/run-diff.ts'
import type { NarratedEvent } from '../../content/counterexample/captions.ts'
import type { ClientId, LogIndex, Micros, ServerId, Term } from '../../core/base/ids.ts'
import type { CheckerNote, SafetyPropertyId, SafetyViolation } from '../../core/check/properties.ts'
import type { LogEntry } from '../../core/raft/log.ts'
import type { Role } from '../../core/raft/server.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'
import type { ClientOperation } from '../../core/simulation/clients.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from '../../core/simulation/columns.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { InFlightMessage } from '../../core/simulation/flight.ts'
import type { ExecutedEvent, LandmarkKind } from '../../core/simulation/past.ts'
import type { RunPosition } from '../../core/simulation/position.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { LinkSettings, Settings } from '../../core/simulation/settings.ts'

export type { LandmarkKind as Landmark, RunPosition as Position }

/**
 * What playback needs from a history, simulated or recorded. It runs in a worker, and each method is one kind of request.
 * `event` is a zero-based index; `events` is the number of events that have been processed.
 */
export interface FrameSource {
  /** The state at a position. `have` is the `News.number` that the page received last. */
  frame(request: { position: RunPosition; window: LogWindow; have: number }): Frame
  /** The position just after the next or previous landmark; `null` if there is none up to `searchedTo`. */
  find(request: { what: LandmarkKind; from: number; direction: 1 | -1 }): {
    events: number | null
    searchedTo: Micros
  }
  /** The event that gave a server the entry it has at `index` after `events` events; −1 if it had it from the start. */
  origin(request: { events: number; server: ServerId; index: LogIndex }): { event: number }
  /** The causal chain of the violation in an event, oldest first; empty if it is unknown. */
  causes(request: { event: number }): { links: readonly NarratedEvent[]; stops: readonly TourStep[] }
}

/** A history that is computed from a scenario, so it can be edited and forked. `load` must be the first request. */
export interface SimulationSource extends FrameSource {
  /** Replaces the scenario, reusing the unchanged part of the history. Later frames carry `epoch`. */
  load(request: { scenario: Scenario; epoch: number }): { epoch: number }
  /** The state hash at a position. On `later`, repeat the request to continue the computation. */
  hash(request: { position: RunPosition }): { hash: number | 'later' }
  /** Who could win an election at a position: each server starts one in a fork of its own. */
  winners(request: { position: RunPosition }): { candidacies: readonly ElectionForecast[] }
  /** Answers a question by simulating forks of a position. */
  futures(request: { position: RunPosition; asked: ClusterQuestion }): ClusterAnswer
  /** Where this history differs from that of another setup, up to a time. */
  differences(request: { from: SimulationConfig; until: Micros }): RunDifferences
}

/** A history that another program wrote to a file. */
export interface RecordedSource extends FrameSource {
  /** The line of the last processed event, with `around` lines on either side. */
  lines(request: { events: number; around: number }): Promise<{ lines: readonly TraceSourceLine[] }>
  /** The same faults and commands as a scenario, or `null` if impossible. `isWhole` is false if it was truncated. */
  scenario(request: object): { scenario: Scenario | null; isWhole: boolean; changesMembers: boolean }
}

/** The epoch of all frames of a recording, which is never edited. */
export const RECORDED_EPOCH = 0

type Methods = SimulationSource & RecordedSource

/** The parameters of each kind of request. */
export type WorkerRequestParams = { [Kind in keyof Methods]: Parameters<Methods[Kind]>[0] }

/** A request: the name of a method of the source, and its parameters. */
export type WorkerRequest = {
  [Kind in keyof Methods]: { readonly kind: Kind } & WorkerRequestParams[Kind]
}[keyof Methods]

/** The result of each kind of request. */
export type WorkerResponseMap = { [Kind in keyof Methods]: Awaited<ReturnType<Methods[Kind]>> }

/** A line of a trace, and who wrote it. `events` events are over behind it. Both are `null` if it says nothing about a server. */
export interface TraceSourceLine {
  readonly line: number
  readonly text: string
  readonly server: ServerId | null
  readonly events: number | null
}

export interface RequestEnvelope {
  readonly id: number
  readonly question: WorkerRequest
}
export type ResponseEnvelope =
  | {
      readonly id: number
      readonly kind: 'answer'
      readonly answer: WorkerResponseMap[keyof WorkerResponseMap]
    }
  /** The request is for the other kind of source. The worker remains usable. */
  | { readonly id: number; readonly kind: 'unsupported' }
  /** The worker met a fault of its own: what it says is for the person, and for a report. */
  | { readonly id: number; readonly kind: 'failure'; readonly message: string }

/** Which part of the logs is wanted: `columns` entries from `first` on, or up to the end of the longest. */
export interface LogWindow {
  readonly first: LogIndex | 'head'
  readonly columns: number
}

/** Everything that is drawn of one moment. */
export interface Frame {
  readonly epoch: number
  /** How many events are over. */
  readonly events: number
  /** The time asked for, or as far as one answer goes. */
  readonly time: Micros
  /** Whether this is the moment asked for, or the end of the run. If not, ask again: each answer comes nearer. */
  readonly reached: boolean
  /** Nothing changes before this time; Infinity if nothing ever does. */
  readonly until: Micros
  /** How many events at exactly the last event's time are over. */
  readonly eventsNow: number
  /** The highest index that any server ever took for committed. */
  readonly committed: LogIndex
  /** The time of the last event. */
  readonly at: Micros
  /** How many lines of the script are over. */
  readonly scriptDone: number
  readonly servers: readonly ServerFrame[]
  /** The messages whose ways end first, in that order: a crowd is not told whole. */
  readonly flights: readonly InFlightMessage[]
  /** How many messages are on their way altogether. */
  readonly flightCount: number
  /** Directed links that are cut. */
  readonly cuts: readonly (readonly [ServerId, ServerId])[]
  readonly links: readonly LinkFrame[]
  readonly clients: readonly ClientFrame[]
  readonly settings: Settings
  readonly firstLogIndex: LogIndex
  /** The last event. A recording does not say `what` triggered it. */
  readonly happened: (Omit<ExecutedEvent, 'what'> & Partial<ExecutedEvent>) | null
  readonly upcoming: readonly UpcomingEvent[]
  /** Set if the run ends here for good. */
  readonly end: EndFrame | null
  /** The promise that was first broken in the last event; `null` if none was. */
  readonly violation: SafetyViolation | null
  readonly safety: SafetyFrame
  readonly recordDelta: RecordDelta
}

/** What there is to say of all promises up to a moment. */
export interface SafetyFrame {
  /** How many of Figure 3's properties hold. */
  readonly held: number
  /** What was broken or became impossible to tell, in the order of events. */
  readonly notes: readonly CheckerNote[]
  /** Of what was broken, what was promised. */
  readonly broken: readonly SafetyPropertyId[]
  /** The events in which that was: behind each of them play stops. */
  readonly stops: readonly number[]
  /** The servers whose disks have failed them. */
  readonly faulty: readonly ServerId[]
}

export interface EndFrame {
  readonly event: number
  readonly at: Micros
  readonly fact: Fact | null
  readonly violation: SafetyViolation | null
}

export interface LinkFrame {
  readonly from: ServerId
  readonly to: ServerId
  readonly settings: LinkSettings
}

/** One server as it is seen from outside; times are true times. */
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
  /** Infinity where no election timer runs. */
  readonly electionDue: Micros
  readonly electionSetAt: Micros
  readonly clockRate: number
  readonly peers: readonly PeerFrame[]
  readonly store: readonly (readonly [string, string])[]
  /** The entries inside the wanted window. */
  readonly entries: readonly LogEntry[]
  /** The terms of the last entries, for the small log on the stage; the first of them has this index. */
  readonly tail: readonly Term[]
  /** The first entry that an AppendEntries on its way is going to erase; `null` if none is. */
  readonly pendingTruncationIndex: LogIndex | null
  /** The first of the messages that wait for it to resume, and how many wait altogether. */
  readonly waiting: readonly InFlightMessage[]
  readonly waitingCount: number
  /** What its log stands on (§7). */
  readonly snapshot: SnapshotFrame | null
  /** A snapshot that is being received: so many of its bytes are there. */
  readonly incoming: {
    readonly lastIncludedIndex: LogIndex
    readonly received: number
    readonly bytes: number
  } | null
  /** The members as it knows them: what counts for it now (§6). */
  readonly members: MembershipFrame
  /** Client sessions (D 6.3), in the order of opening. */
  readonly sessions: readonly SessionFrame[]
  /** When it last heard from a leader; it refuses to help to depose one for an election timeout (D 4.2.3, 9.6). */
  readonly heardAt: Micros
  /** Its disk's own latency; `null` for the cluster's. */
  readonly diskLatency: Micros | null
  /** What it has in memory and not on its disk; `null` if everything is there (D 10.2.1). */
  readonly writing: DiskWriteFrame | null
  /** Only of a leader. */
  readonly leaderState: LeaderStateFrame | null
}

export interface SnapshotFrame {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  readonly bytes: number
  readonly store: readonly (readonly [string, string])[]
  readonly sessions: number
  readonly voters: readonly ServerId[]
}

/** A configuration (§6): in joint mode `next` has the new voters, and decisions need a majority of both sets. */
export interface MembershipFrame {
  /** The entry that it came with; 0 for what the cluster was set up as. */
  readonly index: LogIndex
  readonly voters: readonly ServerId[]
  readonly next: readonly ServerId[] | null
  readonly committed: boolean
}

export interface SessionFrame {
  readonly session: LogIndex
  readonly client: ClientId
  readonly usedAt: LogIndex
  /** The serial numbers of the commands whose answers it keeps. */
  readonly answers: readonly number[]
}

export interface DiskWriteFrame {
  /** When the write under way is done; Infinity on a server that is down or paused. */
  readonly until: Micros
  /** Entries up to here are on the disk. */
  readonly durableIndex: LogIndex
  readonly durableTerm: Term
  /** Messages that wait for it. */
  readonly held: number
}

/** What a leader does beside replication. */
export interface LeaderStateFrame {
  /** The handing over of its office (D 3.10). `told`: TimeoutNow is out. */
  readonly transfer: { readonly to: ServerId; readonly due: Micros; readonly told: boolean } | null
  /** New members that are being brought up to date (D 4.2.1). */
  readonly change: {
    readonly target: readonly ServerId[]
    readonly learners: readonly ServerId[]
    readonly round: number
    readonly upTo: LogIndex
    readonly due: Micros
  } | null
  /** Gets that wait: `index` is the readIndex, `null` until an entry of its own term is committed (D 6.4). */
  readonly reads: readonly {
    readonly client: ClientId
    readonly serial: number
    readonly key: string
    readonly index: LogIndex | null
  }[]
  /** Until when it may answer gets by its lease (D 6.4.1), by true time; `null` where reads go another way. */
  readonly leaseUntil: Micros | null
  /** When it next looks whether it hears a majority (D 6.2); Infinity without CheckQuorum. */
  readonly quorumDue: Micros
  /** When it sends the commands that it has collected (D 10.2.2); Infinity if it has none. */
  readonly batchDue: Micros
  /** The first of them. */
  readonly batchFrom: LogIndex
}

export interface PeerFrame {
  readonly id: ServerId
  readonly nextIndex: LogIndex
  readonly matchIndex: LogIndex
  readonly vote: 'awaited' | 'granted' | 'refused'
  readonly heartbeatDue: Micros
  readonly retryDue: Micros
  /** Leaders: what it sends to it (D 10.2.2, §7). */
  readonly mode: 'probe' | 'replicate' | 'snapshot'
  /** AppendEntries with entries on their way to it, where they are told apart. */
  readonly inFlight: number
  /** When the leader last heard from it in this term; −1 if never. */
  readonly heardAt: Micros
  /** The snapshot that is on its way to it. */
  readonly sending: { readonly offset: number; readonly bytes: number } | null
}

export interface ClientFrame {
  readonly id: ClientId
  readonly leader: ServerId | null
  readonly open: readonly ClientOperation[]
  readonly done: readonly ClientOperation[]
  readonly nextAt: Micros
}

/** What comes next, in order; what can be made to happen now names how. */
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
  /** A write that is under way will be on its disk. */
  | { readonly kind: 'Written'; readonly server: ServerId }
  /** It takes a snapshot of a log that has grown long (§7). */
  | { readonly kind: 'Snapshot'; readonly server: ServerId }
  /** A leader looks whether it still hears a majority (D 6.2). */
  | { readonly kind: 'QuorumCheck'; readonly server: ServerId }
  /** A leader sends out the commands that it has collected (D 10.2.2). */
  | { readonly kind: 'Batch'; readonly server: ServerId }
  /** A leader gives up handing its office over (D 3.10), or bringing newcomers up to date (D 4.2.1). */
  | { readonly kind: 'TransferEnd'; readonly server: ServerId; readonly to: ServerId }
  | { readonly kind: 'CatchUpEnd'; readonly server: ServerId; readonly learners: readonly ServerId[] }
  | { readonly kind: 'ClientWait'; readonly client: ClientId; readonly operation: ClientOperation }
  | { readonly kind: 'ClientCommand'; readonly client: ClientId }
  | { readonly kind: 'Act'; readonly index: number }
)

/**
 * What is on record and the page does not have yet. The record of a long run is that of its latest part, or of what is
 * around an earlier moment that was asked for.
 */
export interface RecordDelta {
  /** Tell it with the next question: the news go on from there. */
  readonly number: number
  /** What the page has of this event and of later ones is void. */
  readonly from: number
  /** With this the page has everything up to this event, which is the first that it lacks. */
  readonly upTo: number
  readonly messages: readonly MessageRecord[]
  /** Messages that the page knows already, and that end otherwise than was thought. */
  readonly changed: readonly MessageRecord[]
  readonly conditions: readonly ServerStatusChange[]
  readonly facts: readonly FactRecord[]
  /** Up to where the history is known. */
  readonly knownTo: Micros
  /** There is more to fetch. */
  readonly unfinished: boolean
}
