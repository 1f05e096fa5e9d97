import { unreachable } from '#core/base/assert.ts'
import { type NonFatalCheckerFinding, violatesRaftGuarantee } from '#core/check/properties.ts'
import { RunChecker, type RunCheckerCheckpoint } from '#core/check/run-checker.ts'
import type { World } from '#core/simulation/world.ts'
import { isLeaderHost } from '../queries/world.ts'

/** Something that can go wrong in a run, such as two leaders, whose probability the user can estimate. */
export type MonteCarloOutcomeKind = 'violation' | 'two leaders' | 'no leader'

/** How long the cluster must lack a leader for the `no leader` outcome. */
const MIN_LEADERLESS_MICROS = 1_000_000

/**
 * Watches a run for an outcome, such as two leaders. Its state must be saved and restored along with the
 * simulation's.
 */
export interface MonteCarloOutcomeDetector {
  /** Returns whether the outcome has occurred. Must be called after every event. */
  afterEvent(world: World): boolean
  /**
   * Whether the outcome will occur by the given time (µs) if no more events run, as with a long time without
   * a leader.
   */
  occursBy(at: number): boolean
  checkpoint(): unknown
  restore(checkpoint: unknown, world: World): void
}

/** Creates the detector for an outcome. `world` must not have executed any events yet. */
export function createMonteCarloOutcomeDetector(
  outcome: MonteCarloOutcomeKind,
  world: World,
): MonteCarloOutcomeDetector {
  switch (outcome) {
    case 'violation':
      return new ViolationDetector(world)
    case 'two leaders':
      return new TwoLeadersDetector()
    case 'no leader':
      return new NoLeaderDetector(world)
    default:
      return unreachable(outcome)
  }
}

/** Detects a harmful safety violation or a failed server invariant. */
class ViolationDetector implements MonteCarloOutcomeDetector {
  private readonly checker: RunChecker

  constructor(world: World) {
    this.checker = new RunChecker(world)
  }

  afterEvent(world: World): boolean {
    const violation = this.checker.afterEvent(world)
    return (
      violation !== null || this.checker.notes.some(isHarmful) || world.halted?.fact.kind === 'Impossible'
    )
  }

  occursBy(): boolean {
    return false
  }

  checkpoint(): RunCheckerCheckpoint {
    return this.checker.checkpoint()
  }

  restore(checkpoint: unknown, world: World): void {
    this.checker.restore(checkpoint as RunCheckerCheckpoint, world)
  }
}

/** Detects two simultaneous leaders. This is not a violation as long as their terms differ. */
class TwoLeadersDetector implements MonteCarloOutcomeDetector {
  afterEvent(world: World): boolean {
    return countLeaders(world) > 1
  }

  occursBy(): boolean {
    return false
  }

  checkpoint(): null {
    return null
  }

  restore(): void {}
}

class NoLeaderDetector implements MonteCarloOutcomeDetector {
  /** The time since which there has been no leader, or Infinity while there is one. */
  private since: number

  constructor({ now }: World) {
    this.since = now
  }

  afterEvent(world: World): boolean {
    const { now } = world
    const isOver = this.occursBy(now)
    this.since = countLeaders(world) > 0 ? Infinity : Math.min(this.since, now)
    return isOver
  }

  occursBy(at: number): boolean {
    return at - this.since >= MIN_LEADERLESS_MICROS
  }

  checkpoint(): number {
    return this.since
  }

  restore(checkpoint: unknown): void {
    this.since = checkpoint as number
  }
}

/** Counts the servers in the leader role that are neither crashed nor paused. */
function countLeaders({ hosts }: World): number {
  let count = 0
  for (const host of hosts) if (isLeaderHost(host)) count++
  return count
}

/** The violations, such as a double vote, that do no harm alone and that `ViolationDetector` ignores. */
const HARMLESS_KINDS: readonly NonFatalCheckerFinding['kind'][] = ['TermsRise', 'OneVote', 'IndexOrder']

const isHarmful = (note: NonFatalCheckerFinding): boolean =>
  note.kind !== 'UndecidedKey' && !HARMLESS_KINDS.includes(note.kind) && violatesRaftGuarantee(note)
