import { unreachable } from '../../core/base/assert.ts'
import { RunChecker, type RunCheckerCheckpoint } from '../../core/check/judges.ts'
import { type CheckerNote, violatesGuarantee } from '../../core/check/properties.ts'
import type { World } from '../../core/simulation/world.ts'
import { isLeaderHost } from '../queries/world.ts'

/** How a run can go, to be asked how likely it is. */
export type SampledOutcome = 'violation' | 'two leaders' | 'no leader'

/** How long there must be no leader before it counts, in µs. */
const MIN_LEADERLESS_MICROS = 1_000_000

/** Looks whether a run has come to an outcome. `mark` and `backTo` go with the world's own snapshots. */
export interface OutcomeDetector {
  /** To be called after every event. */
  afterEvent(world: World): boolean
  /** Whether it comes about up to a time, if nothing happens until then. */
  occursBy(at: number): boolean
  checkpoint(): unknown
  restore(checkpoint: unknown, world: World): void
}

/** For a world in which nothing has happened yet. */
export function createOutcomeDetector(outcome: SampledOutcome, world: World): OutcomeDetector {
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

/** A promise that is broken so that harm is done, and whatever no server may ever have to do. */
class ViolationDetector implements OutcomeDetector {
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

/** Two servers lead at the same time, in whatever terms: Raft promises only that the terms differ. */
class TwoLeadersDetector implements OutcomeDetector {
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

class NoLeaderDetector implements OutcomeDetector {
  /** Since when there is no leader; Infinity while there is one. */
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

/** A server that is down or paused does not lead. */
function countLeaders({ hosts }: World): number {
  let count = 0
  for (const host of hosts) if (isLeaderHost(host)) count++
  return count
}

/** A broken rule alone does not count, such as a vote given twice. What counts is its consequence. */
const HARMLESS_KINDS: readonly CheckerNote['kind'][] = ['TermsRise', 'OneVote', 'IndexOrder']

/** What was never promised cannot be broken. */
const isHarmful = (note: CheckerNote): boolean =>
  note.kind !== 'Untold' && !HARMLESS_KINDS.includes(note.kind) && violatesGuarantee(note)
