import type { CourseChallenge } from '#content/challenges/challenges.ts'
import { CHALLENGE_GOAL_PREDICATES } from '#content/challenges/goals.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import type { ScriptItem } from '#core/simulation/script.ts'
import { World } from '#core/simulation/world.ts'

/** Bounds the work for an untrusted script. An idle cluster takes several simulated minutes to get there. */
const MAX_EVENTS = 100_000
/** How long after the last intervention the goal can still be reached. */
const SETTLING_MICROS = 10_000_000

/** What a script achieves. `events` counts the events up to the goal, or up to the limit of a replay. */
export type ChallengeOutcome =
  | { readonly kind: 'solved'; readonly at: Micros; readonly events: number }
  | { readonly kind: 'tooLong'; readonly events: number }
  | { readonly kind: 'unsolved' }

/**
 * Runs a validated script from the challenge's own scenario until the goal is first reached. The simulator and the
 * homework grader both use this, so they always agree.
 */
export function replayChallenge(challenge: CourseChallenge, script: readonly ScriptItem[]): ChallengeOutcome {
  const world = new World({ ...challenge.scenario, script })
  const checker = new RunChecker(world)
  const isGoalReached = CHALLENGE_GOAL_PREDICATES[challenge.id]
  const crashed = new Set<ServerId>()
  const deposed: ServerId[] = []
  world.observer = {
    event() {},
    redirected() {},
    sent() {},
    ended() {},
    fact(fact) {
      if (fact.kind === 'ServerCrashed') crashed.add(fact.server)
      if (fact.kind === 'TermAdopted' && fact.role === 'leader') deposed.push(fact.server)
    },
  }
  const deadline = (script.at(-1)?.at ?? 0) + SETTLING_MICROS
  while (world.now <= deadline && world.advance()) {
    const fatalViolation = checker.afterEvent(world)
    const violatesLinearizability = checker.notes.some(({ kind }) => kind === 'Linearizability')
    if (isGoalReached?.({ world, crashed, deposed, violatesLinearizability }))
      return { kind: 'solved', at: world.now, events: world.events }
    if (fatalViolation !== null) break
    if (world.events >= MAX_EVENTS) return { kind: 'tooLong', events: world.events }
    deposed.length = 0
  }
  return { kind: 'unsolved' }
}
