import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'
import type { DrawnSides } from '../scene/drawn-sides.ts'

/**
 * Puts the Send buttons in the order in which the ring draws their sides of a partition. Without sides, as when only
 * some links are cut, the order stays.
 */
export function orderBySide(
  buttons: readonly BarButton[],
  frame: Frame,
  sides: DrawnSides,
): readonly BarButton[] {
  const majorityServer = frame.servers.find((server) => canServerReachQuorum(frame, server))?.id
  const findSide = (button: BarButton) =>
    sides.findIndex(({ servers }) =>
      servers.some((id) => id === ('server' in button ? button.server : majorityServer)),
    )
  return buttons.toSorted((a, b) => findSide(a) - findSide(b))
}
