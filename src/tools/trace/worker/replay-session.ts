import type { SafetyCheckSummary } from '#analysis/queries/safety.ts'
import {
  type LogIndex,
  logIndex,
  type Micros,
  NEVER,
  type ServerId,
  type Term,
  term,
} from '#core/base/ids.ts'
import { emptyLog, entriesBetween, lastIndex, lastTerm } from '#core/raft/model/log.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { VariableChange } from '#core/simulation/history/variables.ts'
import { isNewCommit } from '#core/simulation/model/facts.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { FLAT_TOPOLOGY } from '#core/simulation/model/topology.ts'
import {
  type Frame,
  type LogWindow,
  RECORDED_TRACE_EPOCH,
  type ServerViewModel,
  type TraceFileLine,
  type TraceWorkerApi,
  type WorkerRequestParams,
  type WorkerResponseMap,
} from '#engine/protocol/protocol.ts'
import { getTermsOfLastLogEntries } from '#engine/worker/frame.ts'
import { RunRecordsBatcher } from '#engine/worker/record-sync.ts'
import type { TraceServerState } from '../model/events/event.ts'
import { listLinesAround } from '../model/parsing/parser.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import { nodeIndexToServerId, type TraceReplay } from '../model/replay/replay.ts'
import { shortenServerNames } from '../model/replay/server-names.ts'
import { findTraceCausalChain, findTraceViolationCauses } from './causes.ts'
import type { TraceLinePosition, TraceMetadata } from './protocol.ts'
import { InFlightMessageIndex, TraceTimelineCache } from './replay-records.ts'
import type { TraceLineStore } from './trace-file.ts'

/** The wall-clock time that one frame request may spend on converting trace events to timeline records. */
const TIME_BUDGET_MS = 15
const MAX_MESSAGES_PER_FRAME = 600
/** The event index with which a response says that there is no such event. */
const NO_EVENT = -1
/** The rate of an accurate clock, in thousandths. */
const NORMAL_CLOCK_RATE = 1000

/** Plays back a recorded trace in the worker, answering the UI's requests as a simulation would. */
export class TraceReplaySession implements TraceWorkerApi {
  private readonly replay: TraceReplay
  private readonly inFlightIndex: InFlightMessageIndex
  private readonly batcher = new RunRecordsBatcher()
  private readonly clock: () => number
  private timelineCache: TraceTimelineCache
  private readonly lineStore: TraceLineStore

  constructor(replay: TraceReplay, lineStore: TraceLineStore, clock = () => performance.now()) {
    this.replay = replay
    this.lineStore = lineStore
    this.inFlightIndex = new InFlightMessageIndex(replay)
    this.timelineCache = new TraceTimelineCache(replay, 0)
    this.clock = clock
  }

  get metadata(): TraceMetadata {
    const { recording, timeline, medianLatency, length } = this.replay
    return {
      names: shortenServerNames(recording.names),
      numbering: recording.conventions,
      files: recording.files,
      eventCount: length,
      latencyMicros: medianLatency,
      hasClock: timeline.hasClock,
      hasUnloggedEntries: timeline.events.some(({ after }) => hasGapBeforeLog(after)),
    }
  }

  /** Returns the playback position just after a line's event, and the server that wrote the line. */
  positionOf(line: number): TraceLinePosition {
    const eventCount = this.replay.countEventsThroughLine(line)
    const server = nodeIndexToServerId(this.replay.timeline.events[eventCount - 1]?.node ?? 0)
    return { eventCount, at: this.replay.timeOf(eventCount - 1), server }
  }

  /** Returns the chain of causes of an event, or the fuller explanation of a violation at that event. */
  causes({ event, topic }: WorkerRequestParams['causes']): WorkerResponseMap['causes'] {
    const find = topic === 'event' ? findTraceCausalChain : findTraceViolationCauses
    return { links: find(this.replay, event) }
  }

  /** Returns the lines of the file around the latest event played, or around the first if none has been. */
  async lines({ eventCount }: WorkerRequestParams['lines']): Promise<WorkerResponseMap['lines']> {
    const { replay } = this
    const { line } = replay.timeline.events[Math.max(0, eventCount - 1)] ?? { line: 1 }
    const texts = this.lineStore.readLines(replay.recording, listLinesAround(replay.recording, line))
    const lines = [...texts].map(([nearbyLine, text]): TraceFileLine => {
      const lineEventCount = replay.countEventsThroughLine(nearbyLine)
      const event = replay.timeline.events[lineEventCount - 1]
      return event === undefined
        ? { line: nearbyLine, text, server: null, eventCount: null }
        : { line: nearbyLine, text, server: nodeIndexToServerId(event.node), eventCount: lineEventCount }
    })
    return { lines }
  }

  /** Returns the frame at a position. What a trace does not record, such as cut links and clients, is left empty. */
  frame({ position, window, lastDelta }: WorkerRequestParams['frame']): Frame {
    const { replay } = this
    const eventCount = this.eventCountAt(position)
    const traceEndsAt = replay.timeOf(replay.length - 1)
    const lastEventAt = eventCount === 0 ? ZERO : replay.timeOf(eventCount - 1)
    const nextEventAt = eventCount < replay.length ? replay.timeOf(eventCount) : Number.POSITIVE_INFINITY
    // A requested time can lie between two events, but not past the end of the trace.
    const requestedTime = position.kind === 'time' ? Math.min(position.at, traceEndsAt) : lastEventAt
    const displayedTime = Math.max(lastEventAt, requestedTime) as Micros
    const timelineBatch = this.nextTimelineBatch(eventCount, lastDelta, traceEndsAt)
    const { flights, until: flightsChangeAt } = this.inFlightIndex.at(eventCount, displayedTime)
    const firstLogIndex = firstVisibleIndex(replay, eventCount, window)
    const eventsAtLastEventTime = eventCount === 0 ? 0 : eventCount - countEventsBefore(replay, lastEventAt)
    return {
      // A trace has no scenario, so the scenario's revision number and its count of executed actions are constant.
      epoch: RECORDED_TRACE_EPOCH,
      interventionCount: 0,
      // A seek in a trace always reaches its target in one request.
      isSeekDone: true,
      eventCount,
      eventCountAtTime: eventsAtLastEventTime,
      lastEventAt,
      time: displayedTime,
      // The frame stays valid until the next event, or until a message appears or vanishes without one.
      nextEventAt: Math.min(nextEventAt, Math.ceil(flightsChangeAt)) as Micros,
      highestCommitIndex: replay.committedBy(eventCount),
      servers: replay.ids.map((_, node) =>
        buildRecordedServerFrame(replay, node, eventCount, firstLogIndex, window.columns),
      ),
      inFlightMessages: flights.slice(0, MAX_MESSAGES_PER_FRAME),
      inFlightCount: flights.length,
      cuts: [],
      linkOverrides: [],
      topology: FLAT_TOPOLOGY,
      clients: [],
      settings: BASIC_CLUSTER_SETTINGS,
      firstLogIndex,
      lastEvent: describeLastEvent(replay, eventCount),
      changes: listRecordedChanges(replay, eventCount - 1),
      end: null,
      violation: null,
      safety: NO_SAFETY_SUMMARY,
      recordDelta: timelineBatch,
    }
  }

  /**
   * Returns the next batch of the messages and facts that the timeline draws around a position.
   * @param lastBatchNumber The number of the last batch that the page received.
   */
  private nextTimelineBatch(
    eventCount: number,
    lastBatchNumber: number,
    traceEndsAt: Micros,
  ): Frame['recordDelta'] {
    if (!this.timelineCache.canServe(eventCount))
      this.timelineCache = new TraceTimelineCache(this.replay, eventCount)
    const deadline = this.clock() + TIME_BUDGET_MS
    const isFilled = this.timelineCache.fillAround(eventCount, () => this.clock() >= deadline)
    const batch = this.batcher.next(this.timelineCache, lastBatchNumber)
    const hasUnsentEvents = batch.endEvent < this.timelineCache.end
    // Unlike a simulation, a trace is known to its end from the start. If `unfinished`, the page asks for more.
    return {
      ...batch,
      isLast: batch.endEvent >= this.replay.length,
      reachedEventCount: this.replay.length,
      simulatedTo: traceEndsAt,
      unfinished: !isFilled || hasUnsentEvents,
    }
  }

  /** Returns the number of events that have been played at a position. */
  private eventCountAt(position: RunPosition): number {
    const { replay } = this
    if (position.kind === 'events') return Math.max(0, Math.min(replay.length, position.eventCount))
    const { at, eventCountAtTime } = position
    if (eventCountAtTime === undefined) return replay.countEventsUpTo(at)
    // Count all events before that time, and at most `eventCountAtTime` of those at exactly that time.
    return Math.min(replay.countEventsUpTo(at), countEventsBefore(replay, at) + eventCountAtTime)
  }

  /** Returns the position just after the next or previous event of a kind, searching from the event count `from`. */
  find({ target, from, direction }: WorkerRequestParams['find']): WorkerResponseMap['find'] {
    const { replay } = this
    const searchedTo = replay.timeOf(replay.length - 1)
    // Going backward, skip the event at `from - 1`, which would lead to the current position again.
    const start = direction === 1 ? from : from - 2
    for (let eventIndex = start; eventIndex >= 0 && eventIndex < replay.length; eventIndex += direction)
      if (this.isLandmark(target, eventIndex)) return { eventCount: eventIndex + 1, searchedTo }
    return { eventCount: null, searchedTo }
  }

  /** Whether an event is of the kind to jump to. `act` stands for an intervention. */
  private isLandmark(what: WorkerRequestParams['find']['target'], eventIndex: number): boolean {
    const facts = deriveReplayFacts(this.replay, eventIndex)
    switch (what) {
      case 'notable':
        return facts.some((fact) => factImportance(fact) === 'notable')
      case 'election':
        return facts.some(({ kind }) => kind === 'BecameLeader')
      case 'commit':
        return facts.some(isNewCommit)
      case 'act':
        return facts.some(({ kind }) => kind === 'ServerCrashed' || kind === 'ServerRestarted')
      default:
        // Any other value names a rule of Raft. A trace does not record which rules the program evaluated.
        return false
    }
  }

  /** Finds the event that put an entry into a server's log: the last one that changed the term stored at `index`. */
  origin({ eventCount, server, index }: WorkerRequestParams['origin']): WorkerResponseMap['origin'] {
    const node = server - 1
    const entryTermIn = ({ log }: TraceServerState) =>
      log === null || index > log.length ? undefined : log.buffer[index - 1 - log.lastCompactedIndex]?.term
    const entryTerm = entryTermIn(this.replay.serverAt(node, eventCount).state)
    for (let eventIndex = eventCount - 1; eventIndex >= 0; eventIndex--) {
      const event = this.replay.timeline.events[eventIndex]
      if (event?.node === node && entryTermIn(event.before) !== entryTerm) return { event: eventIndex }
    }
    return { event: NO_EVENT }
  }
}

const NONE: readonly never[] = []
/** The page takes a trace's safety status from the checker's report, so frames carry an empty summary. */
const NO_SAFETY_SUMMARY: SafetyCheckSummary = {
  heldPropertyCount: 0,
  findings: NONE,
  violatedProperties: NONE,
  pauseEvents: NONE,
  serversWithDataLoss: NONE,
  brokenAssumption: null,
  hasUnsafeEdit: false,
  hasHadUnsafeSetting: false,
}
const STATE_FIELDS = ['term', 'vote', 'role', 'commit', 'log'] as const
const ZERO = 0 as Micros

/** Whether a server's log begins after entries that neither the trace nor a recorded snapshot accounts for. */
function hasGapBeforeLog({ log, snapshot }: TraceServerState): boolean {
  const lastOmittedIndex = log?.lastCompactedIndex ?? 0
  const lastSnapshotIndex = snapshot ?? 0
  return lastOmittedIndex > lastSnapshotIndex
}

/** Counts the events strictly before the time `at`, which is a whole number of microseconds. */
const countEventsBefore = (replay: TraceReplay, at: Micros): number => replay.countEventsUpTo(at - 1)

/** Returns the log index of the log view's leftmost column. `first` is that index, or `'head'` to show the end. */
function firstVisibleIndex(replay: TraceReplay, eventCount: number, { first, columns }: LogWindow): LogIndex {
  if (first !== 'head') return first
  const lengths = replay.ids.map((_, node) => replay.serverAt(node, eventCount).state.log?.length ?? 0)
  // The view follows the longest log, and leaves one empty column after it.
  const lastVisibleIndex = Math.max(...lengths) + 1
  return logIndex(Math.max(1, lastVisibleIndex - columns + 1))
}

/** Returns the latest of `eventCount` events with its facts, or `null` if there is none or it has no facts. */
function describeLastEvent(replay: TraceReplay, eventCount: number): Frame['lastEvent'] {
  if (eventCount === 0) return null
  const event = eventCount - 1
  const facts = deriveReplayFacts(replay, event)
  if (facts.length === 0) return null
  return { event, at: replay.timeOf(event), cause: replay.timeline.sendEvents[event] ?? NO_EVENT, facts }
}

/** Lists the variables that an event changed. A value that was or is unknown does not count as changed. */
function listRecordedChanges(replay: TraceReplay, eventIndex: number): VariableChange[] {
  const event = replay.timeline.events[eventIndex]
  if (event === undefined) return []
  const { node, before, after } = event
  const server = nodeIndexToServerId(node)
  const differs = (field: 'term' | 'vote' | 'commit') =>
    before[field] !== null && after[field] !== null && before[field] !== after[field]
  const changes: VariableChange[] = []
  if (differs('term')) changes.push({ server, name: 'currentTerm', before: before.term })
  if (differs('vote')) changes.push({ server, name: 'votedFor', before: replay.votedFor(before) })
  if (differs('commit')) changes.push({ server, name: 'commitIndex', before: before.commit })
  return changes
}

/**
 * Builds a server's display state after `eventCount` trace events.
 * Fields that traces do not record, such as timers and disks, get neutral defaults.
 * @param first The index of the first log entry to include.
 * @param columns How many entries to include at most.
 */
function buildRecordedServerFrame(
  replay: TraceReplay,
  node: number,
  eventCount: number,
  first: LogIndex,
  columns: number,
): ServerViewModel {
  const { state, isUp } = replay.serverAt(node, eventCount)
  const voters = replay.configurationOf(state, eventCount - 1)
  const log = state.log ?? emptyLog()
  const currentTerm = state.term ?? term(0)
  const role = state.role ?? 'follower'
  const commitIndex = state.commit ?? logIndex(0)
  const id = nodeIndexToServerId(node)
  return {
    id,
    unrecorded: STATE_FIELDS.filter((field) => state[field] === null),
    state: isUp ? 'up' : 'down',
    role,
    currentTerm,
    votedFor: replay.votedFor(state),
    leaderId: role === 'leader' ? id : null,
    commitIndex,
    lastApplied: commitIndex,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    electionDue: NEVER,
    electionSetAt: ZERO,
    clockRate: NORMAL_CLOCK_RATE,
    peers: NONE,
    store: NONE,
    entries: entriesBetween(log, first, logIndex(first + columns - 1)),
    tailTerms: getTermsOfLastLogEntries(log),
    pendingTruncationIndex: null,
    waiting: NONE,
    waitingCount: 0,
    snapshot:
      log.lastCompactedIndex === 0
        ? null
        : snapshotUpTo(log.lastCompactedIndex, log.lastCompactedTerm, voters),
    incomingSnapshot: null,
    members: { index: logIndex(0), voters, next: null, committed: true },
    sessions: NONE,
    heardAt: ZERO,
    diskLatency: null,
    stalledUntil: null,
    cache: null,
    writing: null,
    leaderState: null,
  }
}

const snapshotUpTo = (lastIncludedIndex: LogIndex, lastIncludedTerm: Term, voters: readonly ServerId[]) => ({
  lastIncludedIndex,
  lastIncludedTerm,
  lastCompactedIndex: lastIncludedIndex,
  bytes: 0,
  store: NONE,
  sessions: 0,
  voters,
})
