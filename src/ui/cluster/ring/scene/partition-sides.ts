import { listPartitionSides, type PartitionSide } from '#analysis/queries/partition.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { distanceToBox } from '../../scene/geometry.ts'
import { isRoomy, type RingLayout } from '../layout/ring-layout.ts'
import { layOutWall, type Wall } from '../layout/wall.ts'
import { type Label, pill } from './label.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'

/** One side of a partition. */
export interface SceneSide {
  readonly share: PartitionSide['share']
  readonly accessibleName: string
  /** The runs of neighbors on the ring that are shaded together. */
  readonly arcs: readonly (readonly number[])[]
  /** Says whether the side is a majority. `null` if there is no room, or if its servers disagree. */
  readonly placed: PlacedLabel | null
}

const SHARE_LABELS = { majority: t('Majority'), minority: t('Minority'), neither: t('No majority') } as const

/** Describes the sides of a partition, and places their labels. */
export function placePartitionSides(frame: Frame, layout: RingLayout, space: LabelSpace): SceneSide[] {
  return listPartitionSides(frame).map(({ servers, share, voters }) => {
    const names = servers.map(formatServerName).join(', ')
    const arcs = splitIntoArcs(servers, layout.ring)
    if (share === 'disputed') return { share, accessibleName: names, arcs, placed: null }
    const name = SHARE_LABELS[share]
    const counted = voters === null ? name : t('{share}: {running} of {total}', { share: name, ...voters })
    const areAllRunning = servers.every((id) => frame.servers[id - 1]?.state === 'up')
    // Without the count, "Minority" would seem wrong for a large side whose servers have crashed.
    const short = areAllRunning || share === 'majority' ? name : SHARE_LABELS.neither
    const longForms =
      voters === null || voters.running === 0 || !isRoomy(layout)
        ? []
        : [areAllRunning ? counted : t('{share}: {running} running of {total}', { share: name, ...voters })]
    const toLabel = (text: string): Label => ({
      rows: [[pill(text)]],
      color: share === 'majority' ? 'granted' : 'warning',
    })
    return {
      share,
      accessibleName: t('{servers}. {share}', { servers: names, share: counted }),
      arcs,
      placed: placeSideLabel(servers, [...longForms, short].map(toLabel), space),
    }
  })
}

/** Puts a side's label as far from the other sides as the room allows, so that it is not read as theirs. */
function placeSideLabel(
  servers: readonly number[],
  variants: readonly Label[],
  space: LabelSpace,
): PlacedLabel | null {
  const strangers = space.layout.servers.filter((_, i) => !servers.includes(i + 1))
  const remoteness = ({ box }: PlacedLabel) => Math.min(...strangers.map((at) => distanceToBox(at, box)))
  const offers = space.find(servers, variants, 'note')
  const [best = null] = offers
    .filter(({ label }) => label === offers[0]?.label)
    .sort((a, b) => remoteness(b) - remoteness(a))
  if (best !== null) space.take(best.box)
  return best
}

/** Returns the wall between two sides that each take one arc of the ring. Other cuts are marked link by link. */
export function findWall(sides: readonly SceneSide[], layout: RingLayout): Wall | null {
  const [a, b, other] = sides.flatMap(({ arcs }) => arcs)
  if (sides.length !== 2 || a === undefined || b === undefined || other !== undefined) return null
  return a.length + b.length === layout.servers.length ? layOutWall(layout, a, b) : null
}

/**
 * Returns the clockwise order of the servers once some facts have happened. It is by ID, except that a partition
 * gathers each scattered side, so that one wall can run between them.
 */
export function orderServers({ servers }: Frame, facts: readonly FactRecord[], factCount: number): number[] {
  const ids: number[] = servers.map(({ id }) => id)
  const { fact } =
    facts.slice(0, factCount).findLast(({ fact }) => fact.kind === 'Partitioned' || fact.kind === 'Healed') ??
    {}
  const groups: readonly (readonly number[])[] = fact?.kind === 'Partitioned' ? fact.groups : []
  if (groups.every((group) => splitIntoArcs(group, ids).length <= 1)) return ids
  const firstOfGroup = (id: number) => Math.min(...(groups.find((group) => group.includes(id)) ?? [id]))
  return ids.sort((a, b) => firstOfGroup(a) - firstOfGroup(b))
}

/** Splits one side's servers into arcs: runs of neighbors on the `ring` of a layout, clockwise. */
export function splitIntoArcs(side: readonly number[], ring: readonly number[]): number[][] {
  const next = (id: number) => ring[(ring.indexOf(id) + 1) % ring.length] ?? 0
  return side
    .filter((id) => !side.some((other) => next(other) === id))
    .map((first) => {
      const arc = [first]
      for (let id = next(first); side.includes(id); id = next(id)) arc.push(id)
      return arc
    })
}
