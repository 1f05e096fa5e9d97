// A run of a learner's Raft program that can be played, edited and rewound like any other. No rule is checked here, so
// that the learner can play on after a violation and see the harm. The run ends only at an error in the program, or
// when it has grown too long.

import { range } from 'd3-array'
import { logIndex } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import { copyServer } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { type SimulationChecker, SimulationHistory } from '#core/simulation/history/history.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { RaftImplementation, World } from '#core/simulation/world.ts'
import { type CallableProgram, CallJournal, type JournalEntry } from '../cluster/call-journal.ts'
import { ProgramCluster } from '../cluster/program-cluster.ts'
import { MAX_RUN_EVENTS } from '../program-run.ts'
import type { CallInspection } from '../sandbox/handler-call.ts'
import { ProgramError } from '../sandbox/program-error.ts'
import { type CallSummary, summarizeCall } from './call-summary.ts'
import { deriveProgramFacts, updatePeers } from './program-facts.ts'

/** What happened in one event. */
export interface ProgramEvent {
  /** The handler calls. An event has several if a paused server resumes. */
  readonly calls: readonly CallSummary[]
  /** The simulator's note of what it did itself, such as crash a server or lose a message. */
  readonly fact: Fact | null
  /** Whether nothing worth a caption happened, as with a heartbeat that changes no state. */
  readonly isRoutine: boolean
}

/** What the page shows of a learner's program at one position of its run. */
export interface ProgramView {
  /** The latest event. Before the first event, this holds the calls of `onStart`. */
  readonly lastEvent: ProgramEvent
  /** The last event that was not routine. */
  readonly lastNotableEvent: ProgramEvent
  /** For each server, the variables of its instance of the learner's class. A crashed server has an empty list. */
  readonly fields: readonly CallInspection['fields'][]
  /** Whether some leader has set a nextIndex, so that the log view can draw its index markers. */
  readonly hasIndexes: boolean
  /** The error that has ended the run, and the call in which it happened. */
  readonly error: (Pick<ProgramError, 'fault' | 'line'> & Pick<JournalEntry, 'call' | 'inspection'>) | null
}

/**
 * Simulates a program, and keeps track of the calls that each event made. It acts as the history's safety checker only
 * to be notified of each new event (`afterEvent`) and of each edit (`restore`), and never reports a violation.
 */
export class ProgramPlayback implements SimulationChecker<never, never> {
  readonly history: SafetyCheckedSimulationHistory
  readonly initialViolation = null
  endsRun = false
  private readonly journal: CallJournal
  /** The calls that started the servers, before the first event. */
  private readonly boot: ProgramEvent
  private readonly events: ProgramEvent[] = []
  /** Each server's number of calls after the last of `events`. */
  private callCounts: readonly number[] = []

  /** @param sandbox Must be loaded with `isInteractive`, so that it reports the lines and fields of each call. */
  constructor(sandbox: CallableProgram, setup: SimulationConfig) {
    this.journal = new CallJournal(sandbox)
    const cluster = new ProgramCluster(this.journal, setup.seed)
    const raft: RaftImplementation = (server, input, context, host) => {
      if (this.findError(host) !== null) return
      const before = copyServer(server)
      try {
        const call = cluster.handleInput(host, input, context)
        if (call === null) return
        // Only entries that exist can be drawn as committed. The fields still show the program's own value.
        server.commitIndex = logIndex(Math.min(server.commitIndex, server.log.length))
        updatePeers(server, call)
        for (const fact of deriveProgramFacts(before, server, call)) context.out.fact(fact)
      } catch (error) {
        // An error in the program needs no handling here. The journal has recorded it, and `findError` reads it there.
        if (!(error instanceof ProgramError)) throw error
      }
    }
    const getChecker = () => this
    const defaultMemoryLimits = undefined
    this.history = new SimulationHistory<never, never>(setup, getChecker, defaultMemoryLimits, raft)
    this.boot = { calls: this.takeNewCalls(this.history.world.hosts), fact: null, isRoutine: false }
  }

  /** Describes the history's current position. */
  getView(): ProgramView {
    const { hosts, event } = this.history.world
    const inspect = ({ id, up, programCallCount }: Host) =>
      up ? this.journal.get(id, programCallCount - 1)?.inspection : null
    const hasNextIndex = (host: Host) =>
      inspect(host)?.nextIndexes.some((index) => index !== null && index > 0)
    return {
      lastEvent: this.events[event] ?? this.boot,
      lastNotableEvent: this.events.findLast(({ isRoutine }, i) => i <= event && !isRoutine) ?? this.boot,
      fields: hosts.map((host) => inspect(host)?.fields ?? []),
      hasIndexes: hosts.some((host) => host.server.role === 'leader' && hasNextIndex(host)),
      error: hosts.map((host) => this.findError(host)).find(Boolean) ?? null,
    }
  }

  /** Returns the indexes of the simulated events that ran any of the lines. */
  listEventsAtLines(lines: readonly number[]): number[] {
    const ranLine = ({ ran: lineRanges }: CallSummary) =>
      lineRanges.some(({ first, last }) => lines.some((line) => first <= line && line <= last))
    return lines.length === 0 ? [] : this.events.flatMap(({ calls }, i) => (calls.some(ranLine) ? [i] : []))
  }

  afterEvent({ hosts, eventCount }: World): null {
    const { history } = this
    const calls = this.takeNewCalls(hosts)
    const fact = history.lastEvent?.facts.find(isSimulatorFactToShow) ?? null
    const isIntervention = history.lastEvent?.trigger.kind === 'Act'
    const isRoutine =
      !isIntervention && fact?.kind !== 'ClientAnswered' && calls.every((call) => call.isRoutine)
    this.events.push({ calls, fact, isRoutine })
    this.endsRun = eventCount > MAX_RUN_EVENTS || hosts.some((host) => this.findError(host) !== null)
    return null
  }

  checkpoint(): null {
    return null
  }

  restore(_: unknown, { hosts, eventCount }: World): void {
    this.events.length = eventCount
    this.callCounts = hosts.map(({ programCallCount }) => programCallCount)
  }

  /** Summarizes the calls that have been made since this method last ran, leaving out any that ended in an error. */
  private takeNewCalls(hosts: readonly Host[]): CallSummary[] {
    const calls: CallSummary[] = []
    for (const [i, { id, programCallCount }] of hosts.entries()) {
      for (const index of range(this.callCounts[i] ?? 0, programCallCount)) {
        const entry = this.journal.get(id, index)
        if (entry === undefined) continue
        const summary = summarizeCall(entry, this.journal.get(id, index - 1))
        const endedInError = summary === null
        if (!endedInError) calls.push(summary)
      }
    }
    this.callCounts = hosts.map(({ programCallCount }) => programCallCount)
    return calls
  }

  /** Returns the error in which a server's latest call ended, or `null` if that call succeeded. */
  private findError({ id, programCallCount }: Host): ProgramView['error'] {
    const entry = this.journal.get(id, programCallCount - 1)
    return entry?.result instanceof ProgramError
      ? { fault: entry.result.fault, line: entry.result.line, call: entry.call, inspection: entry.inspection }
      : null
  }
}

/** Whether a fact comes from the simulator, and is not about a duplicated message. A server's facts cite a `rule`. */
const isSimulatorFactToShow = (fact: Fact): boolean => !('rule' in fact) && fact.kind !== 'MessageDuplicated'
