// Simplifies a failing run that the random search found, so that a person can follow it.
//
// Each pass proposes simpler candidates, for example with fewer interventions or servers. Every candidate is simulated,
// and kept if it still fails in the same way. The passes repeat until none makes progress or the budget is used up.

import { isServer, type Micros, type ServerId, serverId } from '#core/base/ids.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import { renameServers } from '#core/simulation/interventions/rename-servers.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { type Counterexample, reproduceViolation } from './counterexample.ts'
import { type RecoveryCounterexample, reproduceRecoveryFailure } from './recovery.ts'

/**
 * Yields simpler configurations to try. Each `yield` evaluates to the accepted configuration if the candidate
 * reproduces the failure, and otherwise to `null`. So `best = (yield candidate) ?? best` keeps a candidate that does.
 */
type Candidates = Generator<SimulationConfig, void, SimulationConfig | null>

/** One strategy for simplifying a counterexample. */
type Pass = (setup: SimulationConfig) => Candidates

interface ShrinkOptions {
  /** The values to restore for any settings that the violation does not depend on. */
  readonly settings: Settings
  /** The maximum number of simplified scenarios to simulate. */
  readonly maxRuns?: number
}

const MAX_RUNS = 3000
/** How many times, at most, the whole list of passes is repeated. */
const MAX_ROUNDS = 5
/** How many events later than the best run so far a candidate may reach its violation and still be accepted. */
const EXTRA_EVENTS = 100

/**
 * Simplifies a counterexample while preserving its kind of violation. Yields the best result so far after
 * each simulated candidate, so the caller can stop early, and returns the simplest.
 */
export function* shrinkCounterexampleStepwise(
  counterexample: Counterexample,
  options: ShrinkOptions,
): Generator<Counterexample, Counterexample> {
  const { setup, filter, finding } = counterexample
  // Begin by replaying to one event past the violation, which drops the interventions that come after it.
  const eventsThroughViolation = finding.event + 1
  const start = reproduceViolation(setup, filter, eventsThroughViolation + 1) ?? counterexample
  return yield* shrinkStepwise(start, options, (candidate, best) =>
    reproduceViolation(candidate, filter, best.finding.event + EXTRA_EVENTS),
  )
}

/**
 * Like `shrinkCounterexampleStepwise`, but for a cluster that does not recover from its faults. It preserves the kind
 * of obstacle, such as having no leader.
 *
 * Removing a restart from the script cannot produce a false failure, because the check ends by repairing all faults.
 * It leaves crashed servers down only if the best counterexample so far does.
 */
export function shrinkRecoveryFailureStepwise(
  counterexample: RecoveryCounterexample,
  options: ShrinkOptions,
): Generator<RecoveryCounterexample, RecoveryCounterexample> {
  return shrinkStepwise(counterexample, options, (candidate, best) => {
    const found = reproduceRecoveryFailure(candidate, {
      leavesMinorityDown: best.failure.leftDown.length > 0,
    })
    return found?.failure.obstacle.kind === best.failure.obstacle.kind ? found : null
  })
}

/**
 * Simplifies any kind of failing run, and yields the best one so far after each candidate.
 * @param reproduce Runs a candidate, and returns `null` unless it fails in the same way.
 */
export function* shrinkStepwise<Found extends { readonly setup: SimulationConfig }>(
  start: Found,
  { settings, maxRuns = MAX_RUNS }: ShrinkOptions,
  reproduce: (candidate: SimulationConfig, best: Found) => Found | null,
): Generator<Found, Found> {
  const passes: readonly Pass[] = [
    shrinkByRemovingScriptChunks,
    (setup) => shrinkByResettingSettings(setup, settings),
    shrinkClusterSize,
    shrinkByRemovingScriptChunks,
    shrinkByRemovingInterventionPairs,
    shrinkByTryingOtherSeeds,
    simplifyInterventions,
    shortenGaps,
    shrinkByRoundingScriptTimes,
  ]
  let best = start
  let runs = 0
  for (let round = 0; round < MAX_ROUNDS && runs < maxRuns; round++) {
    const bestBeforeRound = best
    for (const pass of passes) {
      const candidates = pass(best.setup)
      let next = candidates.next()
      while (next.done !== true && runs < maxRuns) {
        runs++
        const found = reproduce(next.value, best)
        if (found !== null) best = found
        yield best
        next = candidates.next(found === null ? null : found.setup)
      }
    }
    if (best === bestBeforeRound) break
  }
  return best
}

/** Returns the simplest counterexample with the same kind of violation that `shrinkCounterexampleStepwise` can find. */
export function shrinkCounterexample(counterexample: Counterexample, options: ShrinkOptions): Counterexample {
  return finishShrinking(shrinkCounterexampleStepwise(counterexample, options))
}

/** Runs a stepwise shrink to its end and returns its result. */
export function finishShrinking<Found>(shrinking: Generator<Found, Found>): Found {
  for (;;) {
    const next = shrinking.next()
    if (next.done === true) return next.value
  }
}

/** A shrinking pass that removes ever smaller chunks of the script, as in Zeller's delta debugging. */
export function* shrinkByRemovingScriptChunks(setup: SimulationConfig): Candidates {
  let best = setup
  for (let size = best.script.length; size >= 1; size = Math.floor(size / 2)) {
    // Try each chunk of this size, from the end of the script back to its beginning.
    let start = best.script.length
    do {
      // Accepting a candidate also drops the interventions after its violation, so the script may now end before
      // `start`.
      const end = Math.min(start, best.script.length)
      start = Math.max(0, end - size)
      best = (yield { ...best, script: best.script.toSpliced(start, size) }) ?? best
    } while (start > 0)
  }
}

/** The longest script for which `shrinkByRemovingInterventionPairs` runs, since its cost is quadratic. */
const MAX_SCRIPT_LENGTH_FOR_PAIRS = 24

/** A shrinking pass that removes two nonadjacent interventions at once, such as a crash and its restart. */
export function* shrinkByRemovingInterventionPairs(setup: SimulationConfig): Candidates {
  let best = setup
  if (best.script.length > MAX_SCRIPT_LENGTH_FOR_PAIRS) return
  for (let i = 0; i < best.script.length; i++) {
    const firstNonadjacent = i + 2
    let j = firstNonadjacent
    while (j < best.script.length) {
      const script = best.script.filter((_, index) => index !== i && index !== j)
      const accepted: SimulationConfig | null = yield { ...best, script }
      if (accepted === null) j++
      else {
        best = accepted
        // Another intervention has moved to index `i`, so try all of its pairs.
        j = firstNonadjacent
      }
    }
  }
}

const SEED_ATTEMPTS = 16

/**
 * Tries to simplify a counterexample by removing one intervention and changing the seed. With different
 * random timing, the intervention is often unnecessary.
 */
export function* shrinkByTryingOtherSeeds(setup: SimulationConfig): Candidates {
  let best = setup
  for (let i = best.script.length - 1; i >= 0; i--) {
    for (let seed = 1; seed <= SEED_ATTEMPTS; seed++) {
      const script = best.script.toSpliced(i, 1)
      const accepted: SimulationConfig | null = yield { ...best, seed, script }
      if (accepted === null) continue
      best = accepted
      break
    }
  }
}

/** A shrinking pass that resets settings to `baseline`, first all at once and then one at a time. */
export function* shrinkByResettingSettings(setup: SimulationConfig, baseline: Settings): Candidates {
  const allReset: SimulationConfig | null = yield { ...setup, settings: baseline }
  if (allReset !== null) return
  let best = setup
  for (const key of Object.keys(baseline) as (keyof Settings)[]) {
    if (best.settings[key] === baseline[key]) continue
    best = (yield { ...best, settings: { ...best.settings, [key]: baseline[key] } }) ?? best
  }
}

/** A shrinking pass that removes a server and its interventions, and renumbers the remaining servers. */
export function* shrinkClusterSize(setup: SimulationConfig): Candidates {
  let best = setup
  for (let removed = best.servers; removed >= 1 && best.servers > 1; removed--) {
    const script = best.script.flatMap((item) => withoutServer(item, removed))
    best = (yield { ...best, servers: best.servers - 1, script }) ?? best
  }
}

/** Returns a script item as it reads once a server is removed, or an empty list if the item needs that server. */
function withoutServer(item: ScriptItem, removed: number): ScriptItem[] {
  const act = renameServers(item.act, (id) => (id === removed ? null : renumber(id, removed)))
  return act === null ? [] : [{ ...item, act }]
}

/** Closes the gap that a removed server leaves in the IDs. Clients keep their IDs. */
function renumber<Id extends number>(id: Id, removed: number): Id {
  return (isServer(serverId(id)) && id > removed ? id - 1 : id) as Id
}

/** A shrinking pass that replaces interventions with simpler ones, such as a long delay with a drop. */
function* simplifyInterventions(setup: SimulationConfig): Candidates {
  let best = setup
  for (let i = 0; i < best.script.length; i++) {
    const item = best.script[i] as ScriptItem
    for (const act of simplerThan(item.act)) {
      const script = best.script.with(i, { ...item, act })
      const accepted: SimulationConfig | null = yield { ...best, script }
      if (accepted === null) continue
      best = accepted
      break
    }
  }
}

const LONG_DELAY_UNIT_MICROS = 50_000

/** Whether a delay is a multiple of 50 ms. Of the delays that random-actions.ts draws, only 20 ms is not. */
const isLongDelay = (delayMicros: number): boolean => delayMicros % LONG_DELAY_UNIT_MICROS === 0

/** Returns simpler interventions that may have the same effect, in the order in which to try them. */
function simplerThan(intervention: Intervention): Intervention[] {
  switch (intervention.kind) {
    case 'Partition': {
      const alone = intervention.groups.find((group) => group.length === 1)
      const server: ServerId | undefined = alone?.[0]
      return server === undefined ? [] : [{ kind: 'Isolate', server }]
    }
    case 'ChangeMembers': {
      const { kind, add, remove } = intervention
      if (add.length + remove.length < 2) return []
      const fewerAdded = add.map((omitted) => ({ kind, add: add.filter((id) => id !== omitted), remove }))
      const fewerRemoved = remove.map((omitted) => ({
        kind,
        add,
        remove: remove.filter((id) => id !== omitted),
      }))
      return [...fewerAdded, ...fewerRemoved]
    }
    case 'Delay':
      return isLongDelay(intervention.by) ? [{ kind: 'Drop', message: intervention.message }] : []
    case 'Command':
      // A run is easier to follow if all commands use the same key.
      if (intervention.command.key === 'x') return []
      return [{ ...intervention, command: { ...intervention.command, key: 'x' } }]
    default:
      return []
  }
}

/** The granularities to which times are rounded, coarsest first. */
const ROUNDING_MICROS = [10_000, 5_000, 1_000]
/** The longest idle time between interventions that `shortenGaps` leaves unchanged. */
const SHORT_GAP_MICROS = 20_000
/** The idle time that `shortenGaps` aims for. */
const TARGET_GAP_MICROS = SHORT_GAP_MICROS / 2

/** A shrinking pass that reduces the idle time between interventions. */
function* shortenGaps(setup: SimulationConfig): Candidates {
  let best = setup
  for (let i = 0; i < best.script.length; i++) {
    // Try to remove all of the excess time, and then half of it.
    for (const fraction of [1, 0.5]) {
      const gap = gapBefore(best.script, i)
      if (gap <= SHORT_GAP_MICROS) break
      const savedMicros = Math.floor((gap - TARGET_GAP_MICROS) * fraction)
      best = (yield { ...best, script: moveEarlierFrom(best.script, i, savedMicros) }) ?? best
    }
  }
}

/** A shrinking pass that rounds intervention times, first all at once and then one at a time. */
export function* shrinkByRoundingScriptTimes(setup: SimulationConfig): Candidates {
  let best = setup
  for (const grid of ROUNDING_MICROS) {
    const script = best.script.map((item) => withTime(item, Math.round(item.at / grid) * grid))
    if (script.every((item, i) => isSamePosition(item, best.script[i]))) break
    const accepted: SimulationConfig | null = yield { ...best, script }
    if (accepted === null) continue
    best = accepted
    break
  }
  for (let i = 0; i < best.script.length; i++) {
    for (const at of rounderThan(best.script, i)) {
      const script = best.script.map((item, j) => (i === j ? withTime(item, at) : item))
      const accepted: SimulationConfig | null = yield { ...best, script }
      if (accepted === null) continue
      best = accepted
      break
    }
  }
}

/** Yields nearby, rounder times for item `i` that preserve the order of the script. */
function* rounderThan(script: readonly ScriptItem[], i: number): Generator<number> {
  const item = script[i]
  if (item === undefined) return
  const earliest = script[i - 1]?.at ?? 0
  const latest = script[i + 1]?.at ?? Infinity
  for (const grid of ROUNDING_MICROS) {
    if (item.at % grid === 0 && isFirstAtItsTime(item)) return
    const below = Math.floor(item.at / grid) * grid
    for (const at of [below, below + grid]) if (at >= earliest && at <= latest) yield at
  }
}

const isFirstAtItsTime = (item: ScriptItem): boolean => item.skip === 0

/** Moves a script item to a time (µs), before any other event at that time. */
const withTime = (item: ScriptItem, at: number): ScriptItem => ({ ...item, ...beforeEventsAt(at as Micros) })

const isSamePosition = (a: ScriptItem, b: ScriptItem | undefined): boolean =>
  a.at === b?.at && a.skip === b.skip

/** Returns the µs between item `i` and the previous item, or the start of the run. */
const gapBefore = (script: readonly ScriptItem[], i: number): number =>
  (script[i]?.at ?? 0) - (script[i - 1]?.at ?? 0)

/** Moves the item at index `first`, and all after it, earlier by `shiftMicros`. */
const moveEarlierFrom = (script: readonly ScriptItem[], first: number, shiftMicros: number): ScriptItem[] =>
  script.map((item, i) => (i < first ? item : withTime(item, item.at - shiftMicros)))
