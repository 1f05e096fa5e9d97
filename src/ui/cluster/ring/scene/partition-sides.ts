import { listPartitionSides, type PartitionSide } from '#analysis/queries/partition.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { boxAround } from '../../scene/geometry.ts'
import type { SideRegion } from '../layout/ring-layout.ts'
import { getSideLabelCenter, moveInto } from '../layout/spots.ts'
import { type Label, layOutLabel, pill } from './label.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'

/** The label of one side of a partition. */
export interface SceneSide {
  readonly share: PartitionSide['share']
  readonly accessibleName: string
  /** Says whether the side is a majority. `null` if the side is too narrow for any words. */
  readonly placed: PlacedLabel | null
}

const SHARE_LABELS = { majority: t('Majority'), minority: t('Minority'), neither: t('No majority') } as const

/** Labels the sides of a partition, in the order of `RingLayout.sides`, and takes the room for those labels. */
export function placePartitionSides(frame: Frame, space: LabelSpace, hidesMajority: boolean): SceneSide[] {
  return space.layout.sides.map((region) => {
    const { variants, ...side } = labelSide(frame, region.servers, hidesMajority)
    return { ...side, placed: placeSideLabel(region, variants, space) }
  })
}

/** Returns the labels that one side can have, the longest first. With `hidesMajority`, they only give its size. */
export function labelSide(frame: Frame, servers: readonly ServerId[], hidesMajority: boolean) {
  const counted = hidesMajority ? [] : listPartitionSides(frame)
  // A side with cuts inside it is not counted, since it may have no quorum whatever its size.
  const side: PartitionSide = counted.find((other) => other.servers[0] === servers[0]) ?? {
    servers,
    share: 'disputed',
    voters: null,
  }
  const { accessibleName, texts } = describeSide(side, frame)
  const style =
    side.share === 'disputed' ? {} : ({ color: side.share === 'majority' ? 'granted' : 'warning' } as const)
  const variants = texts.map((text): Label => ({ ...style, rows: [[pill(text)]] }))
  return { share: side.share, accessibleName, variants }
}

/** Returns what a screen reader says about a side, and the text of its label from the longest form to the shortest. */
function describeSide({ servers, share, voters }: PartitionSide, frame: Frame) {
  const names = servers.map(formatServerName).join(', ')
  if (share === 'disputed')
    return {
      accessibleName: names,
      texts: [t('{count, plural, one {# server} other {# servers}}', { count: servers.length })],
    }
  const name = SHARE_LABELS[share]
  const counted = voters === null ? name : t('{share}: {running} of {total}', { share: name, ...voters })
  const accessibleName = t('{servers}. {share}', { servers: names, share: counted })
  const areAllRunning = servers.every((id) => frame.servers[id - 1]?.state === 'up')
  // Without the count, "Minority" would seem wrong for a large side whose servers have crashed.
  const short = areAllRunning || share === 'majority' ? name : SHARE_LABELS.neither
  if (voters === null || voters.running === 0) return { accessibleName, texts: [short] }
  const long = areAllRunning
    ? counted
    : t('{share}: {running} running of {total}', { share: name, ...voters })
  return { accessibleName, texts: [long, short] }
}

/** Centers the longest variant that is no wider than the side on its lower edge. The shortest may reach up to a wall. */
function placeSideLabel(side: SideRegion, variants: readonly Label[], space: LabelSpace): PlacedLabel | null {
  for (const label of variants) {
    const size = layOutLabel(label, space.layout.fontSize)
    const room = label === variants.at(-1) ? side.bounds : side.box
    const box = moveInto(side.bounds, boxAround(getSideLabelCenter(side), size))
    if (size.width > room.width || !space.isFree(box)) continue
    space.take(box)
    return { label, box }
  }
  return null
}
