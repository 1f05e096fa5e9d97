import { mode } from 'd3-array'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_RUN_LIMITS } from '#core/simulation/cluster/world-state.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { type RaftImplementation, World } from '#core/simulation/world.ts'
import { TraceWriter } from '../../trace/model/index.ts'
import { createHandlerChecker, type HandlerFinding } from './checks/handler-rules.ts'
import { findViolatedTraceRule, type TracedFinding, type TracedLine } from './checks/trace-rules.ts'
import { CallJournal } from './cluster/call-journal.ts'
import { type HandlerCallRecord, ProgramCluster } from './cluster/program-cluster.ts'
import type { HandlerName } from './sandbox/handler-call.ts'
import { ProgramError, type ProgramFault } from './sandbox/program-error.ts'
import type { ProgramSandbox } from './sandbox/sandbox.ts'

/** Each way in which a cluster can fail to make progress, and the handler that is likeliest to be at fault. */
const HANDLER_BY_STALL = {
  noLeader: 'onRequestVoteReply',
  leaderDeposed: 'onHeartbeatTimeout',
  notAppended: 'onCommand',
  notReplicated: 'onAppendEntriesReply',
  notCommitted: 'onAppendEntriesReply',
  commitNotLearned: 'onAppendEntries',
  notAppliedByLeader: 'onAppendEntriesReply',
  notAppliedByFollower: 'onAppendEntries',
  flood: 'onAppendEntriesReply',
} as const satisfies Record<string, HandlerName>

/** A way in which a learner's cluster fails to make progress, with the server concerned if there is one. */
export interface ProgramStall {
  readonly stall: keyof typeof HANDLER_BY_STALL
  readonly server?: number
}

/**
 * Why a run of a learner's program failed: an `error` in the program, a rule that one `handler` call or the whole
 * `trace` violates, or a `stall`. `line` counts from 1 in the program.
 */
export type ProgramFailure = { readonly line: number } & (
  | { readonly kind: 'error'; readonly fault: ProgramFault }
  | ({ readonly kind: 'handler' } & HandlerFinding)
  | ({ readonly kind: 'trace' } & TracedFinding)
  | ({ readonly kind: 'stall' } & ProgramStall & Pick<HandlerFinding, 'missingHandler'>)
)

/** How far a run and its script had come just after an event. */
export type TestRunPosition = Pick<World, 'eventCount' | 'now' | 'interventionCount'>

/** The most events in a run of a program. A correct one needs a few thousand in the longest test. */
export const MAX_RUN_EVENTS = 20_000

/**
 * The learner is shown a stalled run at most this far past its last progress. A test waits much longer to be sure of
 * a stall, but this is enough to see what keeps happening.
 */
const STALL_WINDOW = { time: millis(600), eventCount: 120 }

/**
 * A simulation of a learner's program, which a test drives with interventions. It stops at the first failure, after
 * which its methods do nothing.
 */
export class ProgramRun {
  readonly world: World
  private readonly sandbox: ProgramSandbox
  private readonly stage: number
  private readonly script: ScriptItem[]
  private readonly writer: TraceWriter
  private readonly traceLines: TracedLine[] = []
  /** Every handler call so far, in order, with the position at which it was made. */
  private readonly positionByCall = new Map<HandlerCallRecord, TestRunPosition>()
  private lastProgress = this.getPosition()
  /** Where a stall would be shown: the latest position within `STALL_WINDOW` of `lastProgress`. */
  private stallPosition = this.getPosition()
  private lastCall: HandlerCallRecord | null = null
  private failure: ProgramFailure | null = null

  /** The run is checked against the rules up to `stage`. Its interventions are added to `setup.script`. */
  constructor(
    sandbox: ProgramSandbox,
    stage: number,
    setup: SimulationConfig & { readonly script: ScriptItem[] },
  ) {
    this.sandbox = sandbox
    this.stage = stage
    this.script = setup.script
    const latestCallByServer = new Map<number, HandlerCallRecord>()
    const checkHandler = createHandlerChecker(stage)
    const cluster = new ProgramCluster(new CallJournal(sandbox), setup.seed)
    // This takes the place of the built-in Raft. It passes a server's input to the program, and checks that call.
    const handleInput: RaftImplementation = (_server, input, context, host) => {
      try {
        const call = this.failure === null ? cluster.handleInput(host, input, context) : null
        if (call === null) return
        latestCallByServer.set(call.server, call)
        this.lastCall = call
        this.positionByCall.set(call, this.getPosition())
        const finding = checkHandler(call)
        if (finding !== null) this.failure = { kind: 'handler', ...finding }
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error
        this.failure = { kind: 'error', fault: error.fault, line: error.line }
      }
    }
    this.world = new World(setup, DEFAULT_RUN_LIMITS, handleInput)
    // Keep each line of the trace with its server's latest call, so that a violation can be blamed on that call.
    this.writer = new TraceWriter(this.world, (output) => {
      const call = latestCallByServer.get(output.node)
      // Stop tracing after an error. A handler that throws leaves its message unhandled, which looks like a violation.
      if (call !== undefined && this.failure?.kind !== 'error') this.traceLines.push({ output, call })
    })
    this.world.observer = this.writer
  }

  /** Executes at most the given number of events. Returns false if the run has failed. */
  advance(eventCount: number): boolean {
    const { world } = this
    for (let i = 0; i < eventCount && this.failure === null && world.advance(); i++) {
      if (world.interventionCount > this.lastProgress.interventionCount) this.noteProgress()
      const isSoonAfterProgress =
        world.now - this.lastProgress.now <= STALL_WINDOW.time &&
        world.eventCount - this.lastProgress.eventCount <= STALL_WINDOW.eventCount
      if (isSoonAfterProgress) this.stallPosition = this.getPosition()
      // The simulator halts a run that outgrows its own limits, such as the one on messages in flight.
      if (world.halted !== null || world.eventCount > MAX_RUN_EVENTS) this.fail({ stall: 'flood' })
    }
    return this.failure === null
  }

  /** Like `advance`, but also stops at the given time (µs), or as soon as `isDone`. */
  advanceTo(at: number, eventCount: number, isDone = () => false): boolean {
    for (let i = 0; i < eventCount; i++) {
      if (this.world.nextAt() > at || isDone()) break
      if (!this.advance(1)) break
    }
    return this.failure === null
  }

  /** Runs for at most `ms` of simulated time, until a condition holds. Returns whether it does. */
  wait(ms: number, isDone = () => false): boolean {
    const eventsToDetectFlood = MAX_RUN_EVENTS + 1
    return this.advanceTo(this.world.now + millis(ms), eventsToDetectFlood, isDone) && isDone()
  }

  /** Executes interventions now. The script so far must have been played. */
  intervene(...interventions: readonly Intervention[]): void {
    for (const act of interventions) {
      this.script.push({ ...getWorldPosition(this.world), act })
      this.advance(1)
    }
  }

  /** Records progress, so that a later stall is shown from here on. Every intervention counts as progress too. */
  noteProgress(): void {
    this.lastProgress = this.getPosition()
    this.stallPosition = this.lastProgress
  }

  /**
   * Ends the run for lack of progress, unless it has failed already. A flood of messages is blamed on the line that
   * sent the most requests, and any other stall on the first line of the likeliest handler.
   */
  fail(stall: ProgramStall): void {
    const calls = [...this.positionByCall.keys()]
    const handler = HANDLER_BY_STALL[stall.stall]
    const floodLine = stall.stall === 'flood' ? findBusiestSendingLine(calls) : undefined
    const line = floodLine ?? this.sandbox.lineOf(handler)
    const blamesHandler = floodLine === undefined
    const isMissing = blamesHandler && calls.some((call) => call.handler === handler && call.isMissing)
    this.failure ??= { kind: 'stall', ...stall, line, missingHandler: isMissing ? handler : null }
  }

  /**
   * Ends the run, and returns its first failure, or `null` if it has passed. The trace is checked only now. A violation
   * in it takes precedence, because an error or a stall often follows from an earlier violation. But if one call broke
   * both a handler rule and a trace rule, the handler rule is reported.
   */
  finish(): ProgramFailure | null {
    this.writer.end()
    const violation = findViolatedTraceRule(this.traceLines, this.stage)
    const isSameCall = this.failure?.kind === 'handler' && violation?.call === this.lastCall
    return violation === null || isSameCall ? this.failure : { kind: 'trace', ...violation }
  }

  /** Returns where the failure from `finish` happened. */
  locate(failure: ProgramFailure): TestRunPosition {
    if (failure.kind === 'stall' && failure.stall !== 'flood') return this.stallPosition
    if (failure.kind === 'trace') return this.positionByCall.get(failure.call) ?? this.getPosition()
    return this.getPosition()
  }

  private getPosition(): TestRunPosition {
    // `this.world` is not yet assigned while the fields are initialized, or while its constructor starts the servers.
    const { eventCount = 0, now = millis(0), interventionCount = 0 }: Partial<World> = this.world ?? {}
    return { eventCount, now, interventionCount }
  }
}

/** Returns the line of the program that sent the most requests, or `undefined` if none were sent. */
function findBusiestSendingLine(calls: readonly HandlerCallRecord[]): number | undefined {
  const sends = calls.flatMap((call) => call.sends)
  return mode(sends, (sent) => sent.line)
}
