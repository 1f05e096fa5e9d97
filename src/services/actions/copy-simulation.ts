import { dequal } from 'dequal'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import type { Run } from '#engine/client/run/run.ts'

/** How many events are replayed before the page gets a turn. That takes some tens of milliseconds. */
const EVENTS_PER_SLICE = 50_000

interface Copy {
  readonly setup: SimulationConfig
  readonly state: WorldState
}

/** Each run's latest copy, from which the next can usually go on. */
const latestCopies = new WeakMap<Run, Copy>()

/** Replays a run on the page, until `eventCount` events and the whole script of `setup` have run. */
export async function copySimulation(
  run: Run,
  setup: SimulationConfig,
  eventCount: number,
): Promise<WorldState> {
  const world = new World(setup)
  const latest = latestCopies.get(run)
  if (latest !== undefined && latest.state.eventCount <= eventCount && isPastOf(latest, setup))
    world.restore(latest.state)
  while ((world.eventCount < eventCount || world.interventionCount < setup.script.length) && world.advance())
    if (world.eventCount % EVENTS_PER_SLICE === 0) await new Promise((resolve) => setTimeout(resolve))
  const state = world.snapshot()
  latestCopies.set(run, { setup, state })
  return state
}

/** Whether a run passes through the state of a copy: it starts alike, and adds interventions only after that state. */
function isPastOf({ setup: earlier, state }: Copy, setup: SimulationConfig): boolean {
  const { length } = earlier.script
  const listInputs = ({ seed, servers, settings, initial, script }: SimulationConfig) => [
    [seed, servers, settings, initial],
    script.slice(0, length),
  ]
  const { at = Infinity, skip = 0 } = setup.script[length] ?? {}
  const isLater = at > state.now || (at === state.now && at > 0 && skip >= state.eventCountAtTime)
  return isLater && dequal(listInputs(earlier), listInputs(setup))
}
