import { findCommandToRetry } from '#analysis/queries/clients.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type BarButton, fillBarSlots } from '../bar-buttons.ts'

/** Lists the buttons that act on the cluster with one click: those of the action bar, and Retry at the client. */
export function listOneClickButtons(frame: Frame, scenario: Scenario): BarButton[] {
  const { commands, servers, network } = fillBarSlots(frame, scenario)
  const command = findCommandToRetry(frame)
  const retry = command === null ? [] : [{ kind: 'retry', command } as const]
  return [...commands, ...retry, ...servers.toReversed(), ...network].filter(
    ({ kind }) => kind !== 'crashAny',
  )
}
