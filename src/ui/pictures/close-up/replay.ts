// A close-up may need more than the cluster's current state: a message that has already arrived, or the logs at an
// earlier step of the lesson. A lesson's scenarios are short, so this file gets that state by simulating the scenario
// again, on the main thread.

import { logIndex } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { hasRunAllEventsBefore, toRunPosition } from '#core/simulation/history/position.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { buildSimulatedServerViewModel } from '#engine/worker/frame.ts'

/** The state of a run at a step. */
export interface StepReplay {
  readonly servers: readonly ServerViewModel[]
  /**
   * The message that the step highlights, or else the latest one on the link that it highlights. It may have arrived
   * already. `null` if there is no such message.
   */
  readonly flight: InFlightMessage | null
}

/** A step that lies further into its run is not replayed, because that would block the page. */
const MAX_EVENTS = 20_000
/** How many entries at the end of each log a close-up can draw. */
export const CLOSE_UP_LOG_LENGTH = 64

/** Runs a scenario up to one of its steps. Returns `null` if that takes too many events. */
export function replayToStep(scenario: Scenario, step: ScenarioStep): StepReplay | null {
  const world = new World(scenario)
  const isHighlighted = createHighlightTest(step)
  let flight: InFlightMessage | null = null
  while (!hasRunAllEventsBefore(world, toRunPosition(step)) && world.advance()) {
    if (world.eventCount > MAX_EVENTS) return null
    if (isHighlighted === null) continue
    const { inFlight } = world.network
    for (const candidate of inFlight.first(inFlight.size)) {
      const isLatest: boolean = flight === null || candidate.serial >= flight.serial
      if (isHighlighted(candidate) && isLatest) flight = candidate
    }
  }
  const longestLogLength = Math.max(...world.hosts.map(({ server }) => server.log.length))
  const first = logIndex(Math.max(1, longestLogLength + 1 - CLOSE_UP_LOG_LENGTH))
  const window = { first, columns: CLOSE_UP_LOG_LENGTH }
  return {
    servers: world.hosts.map((host) => buildSimulatedServerViewModel(host, world, [], window)),
    flight,
  }
}

/**
 * Returns a test that matches the message that a step highlights, or else any message on the link that it highlights.
 * Returns `null` if the step highlights neither.
 */
function createHighlightTest({ targets }: ScenarioStep): ((flight: InFlightMessage) => boolean) | null {
  const id = targets.find((target) => target.kind === 'message')?.message
  if (id !== undefined) return ({ id: name }) => isSameMessageId(name, id)
  const link = targets.find((target) => target.kind === 'link')
  return link === undefined ? null : ({ id: name }) => name.from === link.from && name.to === link.to
}
