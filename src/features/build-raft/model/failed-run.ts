// Plays a test, and reduces a run that fails to a short scenario that the page can open.

import type { StartRun } from '#analysis/search/search.ts'
import { shrinkStepwise } from '#analysis/search/shrink.ts'
import { micros, millis } from '#core/base/ids.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { type ProgramFailure, ProgramRun, type RunProgress } from './program-run.ts'
import { isRecoverableFault } from './sandbox/program-error.ts'
import type { ProgramSandbox } from './sandbox/sandbox.ts'

/** One run that a learner's program has to get through. */
export interface StageTest {
  readonly name: string
  /** Whether its faults are drawn at random instead of scripted. */
  readonly isRandom?: boolean
  /** Starts a run, drives it, and returns it. */
  readonly play: (start: StartRun<ProgramRun>) => ProgramRun
  /** What the cluster then has to achieve. This also holds if some of the interventions are left out. */
  readonly expectGoal?: ((run: ProgramRun) => unknown) | undefined
  /** By rule, what shows its harm to someone who plays on. Each time is in ms after the rule was violated. */
  readonly sequels?: { readonly [Rule in FailureName]?: readonly (readonly [number, Intervention])[] }
}

/** A test that a program has failed. */
export interface FailedRun {
  readonly stage: number
  readonly test: StageTest
  readonly failure: ProgramFailure
  readonly position: RunProgress
  /** Leads to the failure. */
  readonly replay: SimulationConfig
  /** The part of `replay` that can be shrunk. For a stall, it lacks the interventions of the goal. */
  readonly setup: SimulationConfig
}

/** Plays a test under the rules up to `stage`. Returns `null` if the program passes. */
export function playStageTest(sandbox: ProgramSandbox, stage: number, test: StageTest): FailedRun | null {
  const run = test.play((setup) => new ProgramRun(sandbox, stage, setup))
  const beforeGoal = run.world.scriptDone
  test.expectGoal?.(run)
  const failure = run.finish()
  if (failure === null) return null
  const position = run.locate(failure)
  const { seed, servers, settings, initial, script } = run.world.setup
  const replay = { seed, servers, settings, initial, script: script.slice(0, position.scriptDone) }
  const setup = failure.kind === 'stall' ? { ...replay, script: script.slice(0, beforeGoal) } : replay
  return { stage, test, failure, position, replay, setup }
}

/** Shrinking simulates about this many events, which takes a few seconds. */
const SHRINK_BUDGET_EVENTS = 12_000
/** What starting and checking a run costs, in events. */
const RUN_OVERHEAD_EVENTS = 40
/** With fewer, a majority tolerates no failure. */
const MIN_SERVERS = 3

/** Searches for a simpler run that fails in the same way at the same line, and takes no more events to do so. */
export function shrinkFailedRun(failed: FailedRun, sandbox: ProgramSandbox): FailedRun {
  const { stage, test, failure, setup } = failed
  const isStall = failure.kind === 'stall'
  // A directed test expects progress only because of its own interventions.
  if (isFatal(failure) || (isStall && test.expectGoal === undefined)) return failed
  let budget = SHRINK_BUDGET_EVENTS
  const reproduce = (candidate: SimulationConfig, best: FailedRun): FailedRun | null => {
    if (!isSensible(candidate)) return null
    const { eventCount } = best.position
    let run: ProgramRun | undefined
    const play: StageTest['play'] = (start) => {
      run = start({ ...candidate, script: [...candidate.script] })
      run.advanceTo(Infinity, eventCount, () => isStall && run?.world.scriptDone === candidate.script.length)
      return run
    }
    const found = playStageTest(sandbox, stage, {
      ...test,
      play,
      expectGoal: isStall ? test.expectGoal : undefined,
    })
    budget =
      found !== null && isFatal(found.failure)
        ? 0
        : budget - (run?.world.eventCount ?? 0) - RUN_OVERHEAD_EVENTS
    return found !== null && found.position.eventCount <= eventCount && isSameFailure(found.failure, failure)
      ? found
      : null
  }
  // A mixture of two sets of timings could stall any program.
  const steps = shrinkStepwise(
    failed,
    { settings: isStall ? setup.settings : BASIC_CLUSTER_SETTINGS },
    reproduce,
  )
  let step = steps.next()
  while (!step.done && budget > 0) step = steps.next()
  return step.value
}

const isFatal = (failure: ProgramFailure): boolean =>
  failure.kind === 'error' && !isRecoverableFault(failure.fault)

const isSensible = ({ servers, initial, settings }: SimulationConfig): boolean =>
  servers >= (initial?.length ?? MIN_SERVERS) &&
  settings.latencyMin <= settings.latencyMax &&
  settings.electionTimeoutMin <= settings.electionTimeoutMax &&
  settings.electionTimeoutMax <= 10 * settings.electionTimeoutMin

const isSameFailure = (a: ProgramFailure, b: ProgramFailure): boolean =>
  a.line === b.line && nameFailure(a) === nameFailure(b)

/** Returns a stable name for the violated rule, the stall or the kind of error. */
export function nameFailure(failure: ProgramFailure) {
  if (failure.kind === 'error') return failure.fault.kind
  if (failure.kind === 'trace') return failure.finding.rule
  return failure.kind === 'stall' ? failure.stall : failure.rule
}

/** The name of a violated rule, a stall or a kind of error. */
export type FailureName = ReturnType<typeof nameFailure>

const TIMEOUT_STEP = millis(150)

/**
 * Returns a setup that leads to the same failure, followed by the test's sequel. Its election timers expire soon after the
 * failure. A directed test sets them so long that the cluster could not be played on.
 */
export function toPlayableSetup({ replay, position, test, failure }: FailedRun): SimulationConfig {
  const sequel = test.sequels?.[nameFailure(failure)] ?? []
  const later = sequel.map(([ms, act]) => ({ ...beforeEventsAt(micros(position.now + millis(ms))), act }))
  const setup = { ...replay, script: [...replay.script, ...later] }
  const timeout = micros(TIMEOUT_STEP * (1 + Math.floor(position.now / TIMEOUT_STEP)))
  if (replay.settings.electionTimeoutMin <= timeout) return setup
  const timers = { electionTimeoutMin: timeout, electionTimeoutMax: micros(2 * timeout) }
  return { ...setup, settings: { ...replay.settings, ...timers } }
}
