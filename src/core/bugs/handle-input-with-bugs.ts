// Runs the Raft core with the deliberate bugs that the user has turned on.
//
// Each bug or unsafe setting is a patch that replaces some procedures. This file builds the patched table, and
// intercepts the core's facts and rule reports so that the patches can correct them.

import { handleInput, type ServerInput } from '../raft/handle-input.ts'
import type { RaftContext, RaftEffects } from '../raft/model/effects.ts'
import type { RuleId, RuleReporter, RuleValues } from '../raft/model/rules.ts'
import type { Server } from '../raft/model/server.ts'
import type { RaftSettings } from '../raft/model/settings.ts'
import { CORRECT_PROCEDURES, type RaftProcedures } from '../raft/procedures.ts'
import type { AmendedFact } from './amended-facts.ts'
import { BUG_IDS, type BugId, type BugSettings, type ServerFact } from './bugs.ts'
import { BUG_DEFINITIONS } from './definitions.ts'
import type { BugReporter, Patch } from './patch.ts'
import { UNSAFE_SETTING_PATCHES } from './unsafe-settings.ts'

/** The environment of a server whose settings may turn on bugs. */
export interface ContextWithBugs extends RaftContext {
  /** Never change this object: it is the key under which the table of procedures is cached. */
  readonly settings: RaftSettings & BugSettings
  readonly out: RaftEffects & { fact(fact: ServerFact): void }
}

/**
 * Like `handleInput`, but with the bugs and unsafe values in `context.settings` in effect. Without any, it is
 * `handleInput`.
 */
export function handleInputWithBugs(server: Server, input: ServerInput, context: ContextWithBugs): void {
  const algorithm = algorithmFor(context.settings)
  if (algorithm.patches.length === 0) handleInput(server, input, context)
  else handleInputWithPatches(server, input, algorithm, context)
}

function handleInputWithPatches(
  server: Server,
  input: ServerInput,
  { procedures, patches }: Algorithm,
  context: ContextWithBugs,
): void {
  const tracker = new BugTracker(server, patches, context)
  const patched: PatchedContext = {
    now: context.now,
    settings: context.settings,
    wasStateEdited: context.wasStateEdited ?? false,
    electionTimeout: () => context.electionTimeout(),
    procedures,
    out: { ...context.out, fact: (fact) => tracker.emit(fact) },
    // If the caller collects rule reports, the tracker takes its reporter's place, and passes the reports on later.
    rules: context.rules && tracker,
    tracker,
  }
  try {
    handleInput(server, input, patched)
  } finally {
    tracker.flushReports()
  }
}

/** Returns the procedures that servers with these settings use. */
export const getProcedures = (settings: ContextWithBugs['settings']): RaftProcedures =>
  algorithmFor(settings).procedures

/** A patch, with the key of the setting that turns it on. */
interface NamedPatch {
  readonly key: string
  readonly patch: Patch
}

/** The patches that some settings turn on, and the procedures that result. */
interface Algorithm {
  readonly patches: readonly NamedPatch[]
  readonly procedures: RaftProcedures
}

/** A cache, keyed by the identity of the settings object. */
const algorithms = new WeakMap<object, Algorithm>()

function algorithmFor(settings: ContextWithBugs['settings']): Algorithm {
  let algorithm = algorithms.get(settings)
  if (algorithm === undefined) {
    algorithm = composeAlgorithm(settings)
    algorithms.set(settings, algorithm)
  }
  return algorithm
}

function composeAlgorithm(settings: ContextWithBugs['settings']): Algorithm {
  const unsafeSettings = UNSAFE_SETTING_PATCHES.filter(({ isOn }) => isOn(settings))
  const bugIds = BUG_IDS.filter((id) => settings[id])
  const patches: NamedPatch[] = [
    ...unsafeSettings.map((patch) => ({ key: patch.key, patch })),
    ...bugIds.map((id) => ({ key: id, patch: BUG_DEFINITIONS[id] })),
  ]
  // Each patch wraps the procedures so far. Applying them in reverse makes the first patch the outermost.
  let procedures: RaftProcedures = CORRECT_PROCEDURES
  for (const { key, patch } of patches.toReversed())
    procedures = { ...procedures, ...patch.override(procedures, createReporter(key)) }
  return { procedures, patches }
}

/**
 * The context that the core hands back to a replaced procedure. `tracker` is `null` in the copy that `report.silence`
 * returns, which a patch uses to try out a check without its being reported.
 */
interface PatchedContext extends RaftContext {
  readonly tracker: BugTracker | null
}

/** Creates the `report` object of the patch `key`. It serves every input, so it finds the tracker in the context. */
const createReporter = (key: string): BugReporter => ({
  breaksLast(context) {
    getTracker(context)?.markLastReportBroken(key)
    return true
  },
  breaksNext(rule, context, values) {
    getTracker(context)?.markNextReportBroken(key, rule, values)
    return true
  },
  silence: (context): PatchedContext => ({ ...context, rules: undefined, tracker: null }),
})

const getTracker = (context: RaftContext): BugTracker | null => (context as PatchedContext).tracker

/** One evaluation of a rule, as the core reported it. */
interface BufferedReport {
  readonly rule: RuleId
  readonly tookEffect: boolean
  readonly values: RuleValues[RuleId]
  /** The key of the patch that broke the rule, if any. */
  brokenBy: string | undefined
}

/** A patch's request to mark the next report of a rule as broken, and to replace some of that report's values. */
interface PendingMark {
  readonly key: string
  readonly values: object | undefined
}

/**
 * Tracks the patches that are triggered while a server handles one input. It buffers the rule reports until the input
 * has been handled, because a patch may mark a rule as broken after the core has reported it.
 */
class BugTracker implements RuleReporter {
  private readonly triggeredKeys = new Set<string>()
  private readonly reports: BufferedReport[] = []
  private readonly pendingMarks = new Map<RuleId, PendingMark>()
  private readonly server: Server
  private readonly patches: readonly NamedPatch[]
  private readonly context: ContextWithBugs

  constructor(server: Server, patches: readonly NamedPatch[], context: ContextWithBugs) {
    this.server = server
    this.patches = patches
    this.context = context
  }

  /** Lets each patch correct a fact, and passes the result on. */
  emit(fact: AmendedFact): void {
    let amended = fact
    for (const { key, patch } of this.patches)
      amended = patch.amendFact?.(amended, this.triggeredKeys.has(key), this.server) ?? amended
    this.context.out.fact(amended)
  }

  report(rule: RuleId, tookEffect: boolean, values: RuleValues[RuleId]): void {
    const mark = this.pendingMarks.get(rule)
    this.pendingMarks.delete(rule)
    this.reports.push({ rule, tookEffect, values: { ...values, ...mark?.values }, brokenBy: mark?.key })
  }

  markLastReportBroken(key: string): void {
    this.recordTrigger(key)
    const last = this.reports.at(-1)
    if (last !== undefined) last.brokenBy = key
  }

  /**
   * If two patches mark the same rule, the report names the later one. The earlier one's values win, because it saw the
   * server's state before either patch changed it.
   */
  markNextReportBroken(key: string, rule: RuleId, values: object | undefined): void {
    this.recordTrigger(key)
    const earlierValues = this.pendingMarks.get(rule)?.values
    this.pendingMarks.set(rule, { key, values: { ...values, ...earlierValues } })
  }

  flushReports(): void {
    for (const { rule, tookEffect, values, brokenBy } of this.reports)
      this.context.rules?.report(rule, tookEffect, values, brokenBy)
  }

  /**
   * Records that a patch has been triggered, and emits a `BugTriggered` fact if the patch is a bug. An unsafe setting
   * gets no such fact, because it is a mode that the user chose.
   */
  private recordTrigger(key: string): void {
    this.triggeredKeys.add(key)
    if (!(key in BUG_DEFINITIONS)) return
    const bug = key as BugId
    this.context.out.fact({
      kind: 'BugTriggered',
      server: this.server.id,
      rule: BUG_DEFINITIONS[bug].section,
      bug,
    })
  }
}
