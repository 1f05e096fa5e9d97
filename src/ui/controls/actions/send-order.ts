import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { getSides } from '#analysis/queries/partition.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'
import {
  listEarlierSides,
  listWholeRingSlotIds,
  orderFromLeft,
} from '../../components/selectors/side-order.ts'

/**
 * Puts the Send buttons in the order in which the ring draws their sides of a partition. Without sides, as when only
 * some links are cut, the order stays.
 * @param facts The facts up to `frame`, because earlier partitions decide where a side is drawn.
 */
export function orderBySide(
  buttons: readonly BarButton[],
  frame: Frame,
  facts: readonly FactRecord[],
): readonly BarButton[] {
  const sides = orderFromLeft(
    getSides(frame).map((servers) => ({ servers })),
    listEarlierSides(facts),
    listWholeRingSlotIds(frame.servers.length, frame.topology),
  )
  const majorityServer = frame.servers.find((server) => canServerReachQuorum(frame, server))?.id
  const findSide = (button: BarButton) =>
    sides.findIndex(({ servers }) =>
      servers.some((id) => id === ('server' in button ? button.server : majorityServer)),
    )
  return buttons.toSorted((a, b) => findSide(a) - findSide(b))
}
