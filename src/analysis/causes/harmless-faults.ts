// A bug can take effect long before a violation without contributing to it. Only an experiment can tell: this
// file replays the run without each suspect, and looks whether the violation still occurs.

import { dequal } from 'dequal'
import type { Micros } from '#core/base/ids.ts'
import { BUG_IDS, type BugId } from '#core/bugs/bugs.ts'
import { type SafetyViolation, violatesRaftGuarantee } from '#core/check/properties.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import type { SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import { DRIFT_FREE_HOST_CLOCK } from '#core/simulation/cluster/host.ts'
import { INTERVENTION_TRAITS, listSettingsSoFar } from '#core/simulation/interventions/intervention-traits.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { findUnsafeSettingKeys } from '#core/simulation/model/unsafe-settings.ts'
import { World } from '#core/simulation/world.ts'
import { listViolations } from '../queries/safety.ts'
import { type HarmlessFaults, NO_HARMLESS_FAULTS } from './violation-causes.ts'

/** A bug or an unsafe setting, or the script index of an intervention that may break Raft's assumptions. */
type Suspect = keyof Settings | number

/** A violation or, if that is `null`, a server's failed invariant. */
interface Failure {
  readonly at: Micros
  readonly event: number
  readonly violation: SafetyViolation | null
}

/** The limit on a run's events times its suspects, which keeps the replays to a few seconds at most. */
const MAX_REPLAYED_EVENTS = 200_000

/**
 * Finds the bugs, unsafe settings, data losses and edits without all of which a failure still occurs. Of two
 * that would each cause it, only one is returned. Returns none if the run is too long to replay.
 */
export function findHarmlessFaults(setup: SimulationConfig, failure: Failure): HarmlessFaults {
  if (failure.violation !== null && !violatesRaftGuarantee(failure.violation)) return NO_HARMLESS_FAULTS
  const script = setup.script.filter(({ at }) => at <= failure.at)
  const suspects = listSuspects({ ...setup, script })
  if (suspects.length < 2 || suspects.length * failure.event > MAX_REPLAYED_EVENTS) return NO_HARMLESS_FAULTS
  const original = getReplay(setup, script, [])
  original.runUntil(failure.at)
  // If either of two rules would cause the failure, the one that was broken last is kept.
  const lastBreach = (suspect: Suspect) =>
    BUG_IDS.some((rule) => rule === suspect)
      ? (original.breaches.findLast(({ rule, event }) => rule === suspect && event <= failure.event)?.event ??
        -1)
      : failure.event
  suspects.sort((a, b) => lastBreach(a) - lastBreach(b))
  const harmless = suspects.filter((suspect) => lastBreach(suspect) < 0)
  // Faults that make no difference at all are removed before those that shift the failure in time.
  for (const slack of [0, setup.settings.electionTimeoutMax])
    for (const suspect of suspects.filter((other) => !harmless.includes(other)))
      if (getReplay(setup, script, [...harmless, suspect]).repeats(failure, slack)) harmless.push(suspect)
  return {
    settings: harmless.filter((suspect) => typeof suspect === 'string'),
    events: harmless.flatMap((suspect) =>
      typeof suspect === 'number' ? (original.interventionEvents[suspect] ?? []) : [],
    ),
  }
}

function listSuspects(setup: SimulationConfig): Suspect[] {
  const clocks = [
    DRIFT_FREE_HOST_CLOCK.rate,
    ...setup.script.flatMap(({ act }) => (act.kind === 'SetClock' ? act.rate : [])),
  ]
  const keys = listSettingsSoFar({ setup, scriptDone: setup.script.length }).flatMap((settings) => [
    ...BUG_IDS.filter((rule) => settings[rule]),
    ...findUnsafeSettingKeys(settings, clocks),
  ])
  const indexes = setup.script.flatMap(({ act }, index) =>
    act.kind === 'Change' || INTERVENTION_TRAITS[act.kind].assumptions === 'kept' ? [] : index,
  )
  return [...new Set(keys), ...indexes]
}

/** For each setting, the safe value that is closest to its unsafe one. */
const SAFE_SETTINGS: Settings = {
  ...DEFAULT_SETTINGS,
  membership: 'joint',
  reads: 'readIndex',
  followerReads: 'readIndex',
}

function removeSuspects(setup: SimulationConfig, suspects: readonly Suspect[]): SimulationConfig {
  const safe = Object.fromEntries(
    suspects.flatMap((key) => (typeof key === 'string' ? [[key, SAFE_SETTINGS[key]]] : [])),
  )
  const repair = (act: Intervention, index: number): Intervention => {
    if (act.kind === 'Change') return { ...act, settings: { ...act.settings, ...safe } }
    if (!suspects.includes(index)) return act
    // An empty change stands in, so that the events of that instant keep their order.
    return act.kind === 'RestartWithout' || act.kind === 'RestartWithoutTail'
      ? { kind: 'Restart', server: act.server }
      : { kind: 'Change', settings: {} }
  }
  const script = setup.script.map((item, index) => ({ ...item, act: repair(item.act, index) }))
  return { ...setup, settings: { ...setup.settings, ...safe }, script }
}

/** The replays of each run. One fault can cause hundreds of violations, which then share them. */
const replays = new WeakMap<SimulationConfig, Map<string, Replay>>()

function getReplay(
  setup: SimulationConfig,
  script: readonly ScriptItem[],
  without: readonly Suspect[],
): Replay {
  const known = replays.get(setup) ?? new Map<string, Replay>()
  const key = `${script.length} ${without}`
  const replay = known.get(key) ?? new Replay(removeSuspects({ ...setup, script }, without))
  replays.set(setup, known.set(key, replay))
  return replay
}

/** A checked run that is simulated only as far as it is asked about. */
class Replay implements SimulationObserver {
  /** The event index of each script item so far. */
  readonly interventionEvents: number[] = []
  /** Each event in which a bug took effect. */
  readonly breaches: { readonly rule: BugId; readonly event: number }[] = []
  private readonly world: World
  private readonly checker: RunChecker
  private readonly failures: Failure[] = []
  private hasEnded = false

  constructor(setup: SimulationConfig) {
    this.world = new World(setup)
    this.world.observer = this
    this.checker = new RunChecker(this.world)
  }

  fact(fact: Fact): void {
    if (fact.kind === 'BugTriggered') this.breaches.push({ rule: fact.bug, event: this.world.event })
  }

  /** Whether the run has the same failure, give or take `slack` microseconds. */
  repeats({ at, violation }: Failure, slack: number): boolean {
    this.runUntil(at + slack)
    return this.failures.some(
      (other) => Math.abs(other.at - at) <= slack && dequal(identify(other.violation), identify(violation)),
    )
  }

  runUntil(time: number): void {
    const { world, checker } = this
    while (
      !this.hasEnded &&
      world.eventCount < MAX_REPLAYED_EVENTS &&
      world.nextAt() <= time &&
      world.advance()
    ) {
      const { now: at, event, halted } = world
      if (world.scriptDone > this.interventionEvents.length) this.interventionEvents.push(event)
      const fatal = checker.afterEvent(world)
      for (const violation of listViolations(checker.notes)) this.failures.push({ at, event, violation })
      if (fatal !== null) this.failures.push({ at, event, violation: fatal })
      if (halted?.fact.kind === 'Impossible') this.failures.push({ at, event, violation: null })
      this.hasEnded = fatal !== null
    }
  }
}

/** Returns what stays the same about a violation if the run's timing changes a little. */
function identify(violation: SafetyViolation | null): unknown {
  if (violation === null) return null
  const { kind, servers } = violation
  if (kind === 'Linearizability') {
    const { client, serial } = violation.evidence.operation
    return [kind, client, serial]
  }
  return 'index' in violation
    ? [kind, violation.index]
    : [kind, servers[0], 'term' in violation && violation.term]
}
