import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { SimulationSession } from '../session.ts'

/** The frame of `scenario` before its first event. */
export function buildInitialFrame(scenario: Scenario): Frame {
  const session = new SimulationSession()
  session.load({ scenario, epoch: 1 })
  const position = { kind: 'events', events: 0 } as const
  return session.frame({ position, window: { first: 'head', columns: 12 }, have: 0 })
}
