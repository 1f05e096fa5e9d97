import { listPartitionSides, type PartitionSide } from '#analysis/queries/partition.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { distanceToBox } from '../layout/glyph-metrics.ts'
import { isRoomy, type StageLayout } from '../layout/stage-layout.ts'
import { layOutWall, type Wall } from '../layout/wall.ts'
import { type Label, pill } from './label.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'

/** One side of a partition. */
export interface SceneSide {
  readonly share: PartitionSide['share']
  readonly accessibleName: string
  /** The runs of neighbors on the ring that are shaded together. */
  readonly arcs: readonly (readonly number[])[]
  /** Says whether the side is a majority. `null` if there is no room. */
  readonly placed: PlacedLabel | null
}

const SHARE_LABELS = { majority: t('Majority'), minority: t('Minority'), neither: t('No majority') } as const

/** Describes the sides of a partition, and places their labels. */
export function placePartitionSides(frame: Frame, layout: StageLayout, space: LabelSpace): SceneSide[] {
  return listPartitionSides(frame).map(({ servers, share, voters }) => {
    const name = SHARE_LABELS[share]
    const counted = voters === null ? name : t('{share}: {running} of {total}', { share: name, ...voters })
    const areAllRunning = servers.every((id) => frame.servers[id - 1]?.state === 'up')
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
      accessibleName: t('{servers}. {share}', {
        servers: servers.map(formatServerName).join(', '),
        share: counted,
      }),
      arcs: splitIntoArcs(servers, layout.ring),
      placed: placeSideLabel(servers, [...longForms, name].map(toLabel), space),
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

/** Returns the wall between two sides that each take one arc of the ring. */
export function findWall(sides: readonly SceneSide[], layout: StageLayout): Wall | null {
  const [a, b, other] = sides.flatMap(({ arcs }) => arcs)
  if (sides.length !== 2 || a === undefined || b === undefined || other !== undefined) return null
  return a.length + b.length === layout.servers.length ? layOutWall(layout, a, b) : null
}

/** A link that loses every message from `from` to `to`. */
export interface SceneCut {
  readonly from: number
  readonly to: number
  readonly isOneWay: boolean
  readonly hasBar: boolean
}

/**
 * Lists each cut link once. Between the sides of a partition, bars on all of them would hide the sides, so there a link
 * has one only while it stops a message, and never at the wall.
 * @param stopped The messages that are drawn on their way to a cut, or lost at one.
 */
export function listCuts(
  { cuts }: Frame,
  { sides, wall }: { readonly sides: readonly SceneSide[]; readonly wall: Wall | null },
  stopped: readonly { readonly from: number; readonly to: number }[],
): SceneCut[] {
  const sideOf = (id: number) => sides.find(({ arcs }) => arcs.some((arc) => arc.includes(id)))
  return cuts.flatMap(([from, to]) => {
    const isOneWay = !cuts.some(([a, b]) => a === to && b === from)
    if (!isOneWay && from > to) return []
    const isEnd = (id: number) => id === from || id === to
    const stopsMessage = wall === null && stopped.some((message) => isEnd(message.from) && isEnd(message.to))
    return { from, to, isOneWay, hasBar: sideOf(from) === sideOf(to) || stopsMessage }
  })
}

/** Splits one side's servers into arcs: runs of neighbors on the `ring` of a layout, clockwise. */
export function splitIntoArcs(side: readonly number[], ring: readonly number[]): number[][] {
  const next = (id: number) => ring[(ring.indexOf(id) + 1) % ring.length] ?? 0
  return ring
    .filter((id) => side.includes(id) && !side.some((other) => next(other) === id))
    .map((first) => {
      const arc = [first]
      for (let id = next(first); side.includes(id); id = next(id)) arc.push(id)
      return arc
    })
}
