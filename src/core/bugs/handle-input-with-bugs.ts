import { handleInput, type ServerInput } from '../raft/handle-input.ts'
import type { RaftContext, RaftEffects } from '../raft/model/effects.ts'
import type { RuleId, RuleReporter } from '../raft/model/rules.ts'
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
  /** Never change this object: the table of procedures is cached by it. */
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
  const transition = new Transition(server, patches, context)
  const patched: PatchedContext = {
    now: context.now,
    settings: context.settings,
    wasStateEdited: context.wasStateEdited ?? false,
    electionTimeout: () => context.electionTimeout(),
    procedures,
    out: { ...context.out, fact: (fact) => transition.emit(fact) },
    rules: context.rules && transition,
    transition,
  }
  try {
    handleInput(server, input, patched)
  } finally {
    transition.flushReports()
  }
}

/** Returns the procedures that servers with these settings take. */
export const getProcedures = (settings: ContextWithBugs['settings']): RaftProcedures =>
  algorithmFor(settings).procedures

/** A patch, with the key of the setting that turns it on. */
type NamedPatch = readonly [key: string, patch: Patch]

/** The patches that some settings turn on, and the procedures that result. */
interface Algorithm {
  readonly patches: readonly NamedPatch[]
  readonly procedures: RaftProcedures
}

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
  const patches = [
    ...UNSAFE_SETTING_PATCHES.filter(({ isOn }) => isOn(settings)).map(
      (patch): NamedPatch => [patch.key, patch],
    ),
    ...BUG_IDS.filter((id) => settings[id]).map((id): NamedPatch => [id, BUG_DEFINITIONS[id]]),
  ]
  let procedures: RaftProcedures = CORRECT_PROCEDURES
  for (const [key, { override }] of patches.toReversed())
    procedures = { ...procedures, ...override(procedures, createReporter(key)) }
  return { procedures, patches }
}

/** The context that the core hands back to a replaced procedure. `transition` is `null` while reports are silenced. */
interface PatchedContext extends RaftContext {
  readonly transition: Transition | null
}

const createReporter = (key: string): BugReporter => ({
  breaksLast(context) {
    ;(context as PatchedContext).transition?.breakLast(key)
    return true
  },
  breaksNext(rule, context, values) {
    ;(context as PatchedContext).transition?.breakNext(key, rule, values)
    return true
  },
  silence: (context): PatchedContext => ({ ...context, rules: undefined, transition: null }),
})

type Report = Parameters<RuleReporter['report']>

/** The bugs that are triggered while a server handles one input. It holds the rule reports back, to mark them. */
class Transition implements RuleReporter {
  private readonly triggered = new Set<string>()
  private readonly reports: Report[] = []
  private readonly marks = new Map<RuleId, { readonly key: string; readonly values: object | undefined }>()
  private readonly server: Server
  private readonly patches: readonly NamedPatch[]
  private readonly context: ContextWithBugs

  constructor(server: Server, patches: readonly NamedPatch[], context: ContextWithBugs) {
    this.server = server
    this.patches = patches
    this.context = context
  }

  emit(fact: AmendedFact): void {
    let amended = fact
    for (const [key, { amendFact }] of this.patches)
      amended = amendFact?.(amended, this.triggered.has(key), this.server) ?? amended
    this.context.out.fact(amended)
  }

  report(...[rule, tookEffect, values]: Report): void {
    const mark = this.marks.get(rule)
    this.marks.delete(rule)
    this.reports.push([rule, tookEffect, { ...values, ...mark?.values }, mark?.key])
  }

  breakLast(key: string): void {
    this.recordBug(key)
    const last = this.reports.at(-1)
    if (last !== undefined) last[3] = key
  }

  breakNext(key: string, rule: RuleId, values: object | undefined): void {
    this.recordBug(key)
    this.marks.set(rule, { key, values: { ...values, ...this.marks.get(rule)?.values } })
  }

  flushReports(): void {
    for (const report of this.reports) this.context.rules?.report(...report)
  }

  /** An unsafe setting is a mode that the user chose, so unlike a bug, it has no fact. */
  private recordBug(key: string): void {
    this.triggered.add(key)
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
