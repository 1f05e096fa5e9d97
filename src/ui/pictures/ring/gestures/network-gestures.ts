import { greatest } from 'd3-array'
import { getSides, hasCut } from '#analysis/queries/partition.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { listCuts, planNetworkChange } from '#services/actions/network-change.ts'
import { type Box, distanceToBox, type Point } from '../../common/geometry.ts'
import { findSideOf, getNodePosition } from '../layout/ring-layout.ts'
import { carry, type DragPath, type GestureContext, NO_OUTCOME, NOT_ALLOWED, type Outcome } from './drag.ts'
import { placeEmptySide } from './empty-side.ts'

export interface NetworkOutcome extends Outcome {
  /** The links that are cut after the release. */
  readonly cuts: Frame['cuts']
}

export interface ServerGesture extends NetworkOutcome {
  readonly kind: 'server'
  readonly server: ServerId
  readonly center: Point
  /** Where to drop the server to cut it off. `null` if it is alone already, or must not be cut off. */
  readonly emptySide: Box | null
  /** The side that the release puts it on. */
  readonly target: Box | null
}

/** A server is on the empty side once its center is this near, in radii. `placeEmptySide` keeps farther away. */
const DROP_REACH_RADII = 0.5

/** Carries a server to another side of the partition, or to an empty one. */
export function moveServer(context: GestureContext, server: ServerId, path: DragPath): ServerGesture {
  const { scene, frame } = context
  const { layout } = scene
  const center = carry(getNodePosition(layout, server), path)
  const ownSide = findSideOf(layout, server)
  const joinCuts = (side: readonly ServerId[]) =>
    listCuts(frame, (from, to) =>
      from === server || to === server
        ? !side.includes(from) && !side.includes(to)
        : hasCut(frame.cuts, from, to),
    )
  const cutOff = proposeCuts(context, joinCuts([]), describeSplit([[server]]))
  const canCutOff = ownSide?.servers.length !== 1 && cutOff.interventions.length > 0
  const emptySide = canCutOff ? placeEmptySide(layout, server) : null
  const held = { kind: 'server', server, center, emptySide } as const
  const reaches = (box: Box) => distanceToBox(center, box) <= DROP_REACH_RADII * layout.radius
  if (emptySide === null && ownSide === undefined) return { ...held, ...cutOff, target: null }
  if (emptySide !== null && reaches(emptySide)) return { ...held, ...cutOff, target: emptySide }

  const side = layout.sides.find(({ box, bounds }) => reaches(box) && distanceToBox(center, bounds) === 0)
  if (side === undefined || side === ownSide)
    return { ...held, ...NO_OUTCOME, cuts: frame.cuts, target: null }
  const cuts = joinCuts(side.servers)
  const names = { server: formatNodeName(server), other: formatNodeList(side.servers.slice(0, 1)) }
  const text = cuts.length === 0 ? t('Heal the network') : t('Move {server} to {other}’s side', names)
  const joined = proposeCuts(context, cuts, text)
  return { ...held, ...joined, target: joined.interventions.length > 0 ? side.box : null }
}

/** Lists the sides that further `cuts` split off: the parts of each present side, except for its largest. */
export function listSplitOffSides(frame: Frame, cuts: Frame['cuts']): Sides {
  const before = getSides(frame)
  const after = getSides({ servers: frame.servers, cuts })
  return (before.length > 0 ? before : [after.flat()]).flatMap((side) => {
    const parts = after.filter((part) => part.every((id) => side.includes(id)))
    const rest = greatest(parts.toReversed(), ({ length }) => length)
    return parts.filter((part) => part !== rest)
  })
}

export const describeSplit = (sides: Sides): string =>
  sides.length === 1
    ? t('Cut off {servers}', { servers: formatNodeList(sides.flat()) })
    : t('Cut off {count} groups', { count: sides.length })

/** Returns the outcome after which exactly `cuts` are cut, if that is allowed. */
export function proposeCuts(
  { frame, allowed }: GestureContext,
  cuts: Frame['cuts'],
  text: string,
): NetworkOutcome {
  const interventions = planNetworkChange(frame, cuts, allowed)
  return interventions === null ? { ...NOT_ALLOWED, cuts: frame.cuts } : { interventions, text, cuts }
}
