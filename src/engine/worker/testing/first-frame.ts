import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { Session } from '../session.ts'

/** The frame of `scenario` before its first event. */
export function firstFrame(scenario: Scenario): Frame {
  const session = new Session()
  session.load({ scenario, epoch: 1 })
  const position = { kind: 'events', events: 0 } as const
  return session.frame({ position, window: { first: 'head', columns: 12 }, have: 0 })
}
