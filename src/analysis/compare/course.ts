import type { Micros } from '../../core/base/ids.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import { factImportance } from '../../core/simulation/notable.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import { findLags, Milestones, type TimingLag } from './lag.ts'

/** The maximum number of events simulated per run. */
const MAX_EVENTS = 100_000

/** The times at which two runs diverge, and the intervals in which one merely lags behind the other. */
export interface RunDifferences {
  /** The time of the first difference, followed by each time at which only one run has a notable event. */
  readonly times: readonly Micros[]
  /** The differences that are only a matter of timing. */
  readonly lags: readonly TimingLag[]
}

/**
 * Simulates two configurations up to `until` and compares them. Random draws are keyed by purpose, so a
 * change in one run does not shift unrelated draws.
 */
export function compareRunsUntil(a: SimulationConfig, b: SimulationConfig, until: Micros): RunDifferences {
  const [first, second] = [recordRun(a, until), recordRun(b, until)]
  const [factsA, factsB] = [first.facts, second.facts]
  const times = [...new Set([...factsA.keys(), ...factsB.keys()])].sort((x, y) => x - y)
  const found: Micros[] = []
  for (const at of times) {
    const [some, others] = [factsA.get(at) ?? [], factsB.get(at) ?? []]
    const differing = [...subtractFacts(some, others), ...subtractFacts(others, some)]
    if (found.length === 0 ? differing.length > 0 : differing.some((fact) => factImportance(fact) === 'beat'))
      found.push(at)
  }
  return { times: found, lags: findLags(first.milestones, second.milestones) }
}

/** Simulates a run and returns its milestones and its facts, grouped by time. */
function recordRun(
  setup: SimulationConfig,
  until: Micros,
): { facts: ReadonlyMap<Micros, readonly Fact[]>; milestones: Milestones } {
  const world = new World(setup)
  const facts = new Map<Micros, Fact[]>()
  const active = new Set(world.hosts.map(({ id }) => id))
  world.observer = {
    event: () => undefined,
    fact(fact) {
      if ('server' in fact && fact.server !== null) active.add(fact.server)
      const now = facts.get(world.now)
      if (now === undefined) facts.set(world.now, [fact])
      else now.push(fact)
    },
    sent: () => undefined,
    ended: () => undefined,
    redirected: () => undefined,
  }
  const milestones = new Milestones()
  do {
    milestones.observe(world, active)
    active.clear()
  } while (world.events < MAX_EVENTS && world.nextAt() <= until && world.advance())
  return { facts, milestones }
}

function subtractFacts(facts: readonly Fact[], others: readonly Fact[]): readonly Fact[] {
  const known = new Set(others.map((fact) => JSON.stringify(fact)))
  return facts.filter((fact) => !known.has(JSON.stringify(fact)))
}
