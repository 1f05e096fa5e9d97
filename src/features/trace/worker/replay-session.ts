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
import { findTraceCausalChain, findTraceEventCauses } from './causes.ts'
import type { TraceLinePosition, TraceMetadata } from './protocol.ts'
import { InFlightMessageIndex, TraceTimelineCache } from './replay-records.ts'
import type { TraceLineStore } from './trace-file.ts'

/** The wall-clock time that one frame request may spend on converting trace events to timeline records. */
const TIME_BUDGET_MS = 15
const MAX_MESSAGES_PER_FRAME = 600

/** Plays back a recorded trace in the worker, answering the UI's requests as a simulation would. */
export class TraceReplaySession implements TraceWorkerApi {
  private readonly replay: TraceReplay
  private readonly flights: InFlightMessageIndex
  private readonly sync = new RunRecordsBatcher()
  private readonly clock: () => number
  private records: TraceTimelineCache
  private readonly file: TraceLineStore

  constructor(replay: TraceReplay, file: TraceLineStore, clock = () => performance.now()) {
    this.replay = replay
    this.file = file
    this.flights = new InFlightMessageIndex(replay)
    this.records = new TraceTimelineCache(replay, 0)
    this.clock = clock
  }

  get summary(): TraceMetadata {
    const { recording, timeline, medianLatency, length } = this.replay
    return {
      names: shortenServerNames(recording.names),
      numbering: recording.conventions,
      files: recording.files,
      eventCount: length,
      latencyMicros: medianLatency,
      hasClock: timeline.hasClock,
      hasUnloggedEntries: timeline.events.some(({ after }) => (after.log?.base ?? 0) > (after.snapshot ?? 0)),
    }
  }

  positionOf(line: number): TraceLinePosition {
    const eventCount = this.replay.stepsThroughLine(line)
    const server = nodeIndexToServerId(this.replay.timeline.events[eventCount - 1]?.node ?? 0)
    return { eventCount, at: this.replay.timeOf(eventCount - 1), server }
  }

  causes({ event, of }: WorkerRequestParams['causes']): WorkerResponseMap['causes'] {
    const find = of === 'event' ? findTraceCausalChain : findTraceEventCauses
    return { links: find(this.replay, event) }
  }

  async lines({ eventCount }: WorkerRequestParams['lines']): Promise<WorkerResponseMap['lines']> {
    const { replay } = this
    const { line } = replay.timeline.events[Math.max(0, eventCount - 1)] ?? { line: 1 }
    const texts = this.file.readLines(replay.recording, listLinesAround(replay.recording, line))
    const lines = [...texts].map(([near, text]): TraceFileLine => {
      const eventCount = replay.stepsThroughLine(near)
      const event = replay.timeline.events[eventCount - 1]
      return event === undefined
        ? { line: near, text, server: null, eventCount: null }
        : { line: near, text, server: nodeIndexToServerId(event.node), eventCount }
    })
    return { lines }
  }

  frame({ position, window, lastDelta }: WorkerRequestParams['frame']): Frame {
    const { replay } = this
    const { times } = replay.timeline
    const eventCount = this.stepsAt(position)
    const end = replay.timeOf(times.length - 1)
    const at = eventCount === 0 ? (0 as Micros) : replay.timeOf(eventCount - 1)
    const time = position.kind === 'time' ? (Math.max(at, Math.min(position.at, end)) as Micros) : at
    if (!this.records.isNear(eventCount)) this.records = new TraceTimelineCache(replay, eventCount)
    const deadline = this.clock() + TIME_BUDGET_MS
    const isFilled = this.records.fillAround(eventCount, () => this.clock() >= deadline)
    const delta = this.sync.next(this.records, lastDelta)
    const { flights, until } = this.flights.at(eventCount, time)
    const first = firstVisibleIndex(replay, eventCount, window)
    const next = eventCount < times.length ? replay.timeOf(eventCount) : Number.POSITIVE_INFINITY
    const facts = eventCount === 0 ? [] : deriveReplayFacts(replay, eventCount - 1)
    return {
      epoch: RECORDED_TRACE_EPOCH,
      eventCount,
      time,
      reached: true,
      until: Math.min(next, Math.ceil(until)) as Micros,
      eventCountNow: eventCount === 0 ? 0 : eventCount - replay.stepsBy(at - 1),
      committed: replay.committedBy(eventCount),
      at,
      scriptDone: 0,
      servers: replay.ids.map((_, node) =>
        buildRecordedServerFrame(replay, node, eventCount, first, window.columns),
      ),
      inFlightMessages: flights.slice(0, MAX_MESSAGES_PER_FRAME),
      inFlightCount: flights.length,
      cuts: [],
      links: [],
      topology: FLAT_TOPOLOGY,
      clients: [],
      settings: BASIC_CLUSTER_SETTINGS,
      firstLogIndex: first,
      lastEvent:
        facts.length === 0
          ? null
          : {
              event: eventCount - 1,
              at,
              cause: replay.timeline.senders[eventCount - 1] ?? -1,
              facts,
            },
      changes: listRecordedChanges(replay, eventCount - 1),
      end: null,
      violation: null,
      safety: NO_SAFETY_SUMMARY,
      recordDelta: { ...delta, knownTo: end, unfinished: !isFilled || delta.upTo < this.records.end },
    }
  }

  private stepsAt(position: RunPosition): number {
    const { replay } = this
    if (position.kind === 'events') return Math.max(0, Math.min(replay.length, position.eventCount))
    const { at, eventCountAtTime } = position
    if (eventCountAtTime === undefined) return replay.stepsBy(at)
    return Math.min(replay.stepsBy(at), replay.stepsBy(at - 1) + eventCountAtTime)
  }

  find({ what, from, direction }: WorkerRequestParams['find']): WorkerResponseMap['find'] {
    const { replay } = this
    const searchedTo = replay.timeOf(replay.length - 1)
    for (let step = direction === 1 ? from : from - 2; step >= 0 && step < replay.length; step += direction)
      if (this.isLandmark(what, step)) return { eventCount: step + 1, searchedTo }
    return { eventCount: null, searchedTo }
  }

  private isLandmark(what: WorkerRequestParams['find']['what'], step: number): boolean {
    const facts = deriveReplayFacts(this.replay, step)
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
        // A trace does not record which rules the program evaluated.
        return false
    }
  }

  origin({ eventCount, server, index }: WorkerRequestParams['origin']): WorkerResponseMap['origin'] {
    const node = server - 1
    const entryIn = ({ log }: TraceServerState) =>
      log === null || index > log.length ? undefined : log.buffer[index - 1 - log.base]?.term
    const entry = entryIn(this.replay.serverAt(node, eventCount).state)
    for (let step = eventCount - 1; step >= 0; step--) {
      const event = this.replay.timeline.events[step]
      if (event?.node === node && entryIn(event.before) !== entry) return { event: step }
    }
    return { event: -1 }
  }
}

const NONE: readonly never[] = []
/** The page takes a trace's safety status from the checker's report, so frames make no claim. */
const NO_SAFETY_SUMMARY: SafetyCheckSummary = {
  heldPropertyCount: 0,
  notes: NONE,
  violatedProperties: NONE,
  pauseEvents: NONE,
  serversWithDataLoss: NONE,
  brokenAssumption: null,
  hasUnsafeEdit: false,
  hasHadUnsafeSetting: false,
}
const STATE_FIELDS = ['term', 'vote', 'role', 'commit', 'log'] as const
const ZERO = 0 as Micros

/** Returns the log index of the leftmost column in the log view. */
function firstVisibleIndex(replay: TraceReplay, eventCount: number, { first, columns }: LogWindow): LogIndex {
  if (first !== 'head') return first
  const lengths = replay.ids.map((_, node) => replay.serverAt(node, eventCount).state.log?.length ?? 0)
  return logIndex(Math.max(1, ...lengths.map((length) => length + 2 - columns)))
}

/** Lists the variables that a trace event changed. A value that was or is unknown does not count as changed. */
function listRecordedChanges(replay: TraceReplay, step: number): VariableChange[] {
  const event = replay.timeline.events[step]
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
    unknown: STATE_FIELDS.filter((field) => state[field] === null),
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
    clockRate: 1000,
    peers: NONE,
    store: NONE,
    entries: entriesBetween(log, first, logIndex(first + columns - 1)),
    tail: getTermsOfLastLogEntries(log),
    pendingTruncationIndex: null,
    waiting: NONE,
    waitingCount: 0,
    snapshot: log.base === 0 ? null : snapshotUpTo(log.base, log.baseTerm, voters),
    incoming: null,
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
