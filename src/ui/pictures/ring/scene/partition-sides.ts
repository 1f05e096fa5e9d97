// Labels each side of a network partition with its *share* of the voters, such as "Majority: 3 of 5". Only
// running voters count toward a share, which is one of these:
// - `majority` or `minority`: more or fewer than half of all voters
// - `neither`: exactly half, or the two configurations of a joint consensus disagree
// - `disputed`: no answer is given, and the label has only the side's size, such as "2 servers"

import { listPartitionSides, type PartitionSide } from '#analysis/queries/partition.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { boxAround } from '../../common/geometry.ts'
import type { SideRegion } from '../layout/ring-layout.ts'
import { getSideLabelCenter, moveInto } from '../layout/spots.ts'
import { type Label, layOutLabel, pill } from './label.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'

/** The label of one side of a partition. */
export interface SceneSide {
  readonly majorityStatus: PartitionSide['majorityStatus']
  readonly accessibleName: string
  /** Says whether the side is a majority. `null` if the side is too narrow for any words. */
  readonly placed: PlacedLabel | null
}

const STATUS_LABELS = { majority: t('Majority'), minority: t('Minority'), neither: t('No majority') } as const
const STATUS_STYLES: Record<PartitionSide['majorityStatus'], Pick<Label, 'color'>> = {
  majority: { color: 'granted' },
  minority: { color: 'warning' },
  neither: { color: 'warning' },
  disputed: {},
}

/** Labels the sides of a partition, in the order of `RingLayout.sides`, and takes the space for those labels. */
export function placePartitionSides(frame: Frame, space: LabelSpace, hidesMajority: boolean): SceneSide[] {
  return space.layout.sides.map((region) => {
    const { variants, ...side } = labelSide(frame, region.servers, hidesMajority)
    return { ...side, placed: placeSideLabel(region, variants, space) }
  })
}

/**
 * Returns one side's share, its text for screen readers, and its possible labels, the longest first.
 * @param hidesMajority Gives only the side's size, so as not to reveal the answer to a lesson's question.
 */
export function labelSide(frame: Frame, servers: readonly ServerId[], hidesMajority: boolean) {
  const knownSides = hidesMajority ? [] : listPartitionSides(frame)
  // `listPartitionSides` omits a majority that has a broken link between two of its voters, since it may have no
  // quorum. An omitted side gets no answer. Sides do not overlap, so the first server identifies a side.
  const side: PartitionSide = knownSides.find((other) => other.servers[0] === servers[0]) ?? {
    servers,
    majorityStatus: 'disputed',
    voters: null,
  }
  const { accessibleName, texts } = describeSide(side, frame)
  const variants = texts.map(
    (text): Label => ({ ...STATUS_STYLES[side.majorityStatus], rows: [[pill(text)]] }),
  )
  return { majorityStatus: side.majorityStatus, accessibleName, variants }
}

/** Returns what a screen reader says about a side, and the text of its label from the longest form to the shortest. */
function describeSide({ servers, majorityStatus, voters: voterCounts }: PartitionSide, frame: Frame) {
  const names = servers.map(formatServerName).join(', ')
  if (majorityStatus === 'disputed')
    return {
      accessibleName: names,
      texts: [t('{count, plural, one {# server} other {# servers}}', { count: servers.length })],
    }
  const name = STATUS_LABELS[majorityStatus]
  const nameWithCounts =
    voterCounts === null ? name : t('{share}: {running} of {total}', { share: name, ...voterCounts })
  const accessibleName = t('{servers}. {share}', { servers: names, share: nameWithCounts })
  const areAllRunning = servers.every((id) => frame.servers[id - 1]?.state === 'up')
  // A side with 4 of 5 servers is a minority if two of them are down. The bare word "Minority" would look wrong
  // there, so a side with crashed or paused servers says "No majority" in its short form.
  const short = areAllRunning || majorityStatus === 'majority' ? name : STATUS_LABELS.neither
  if (voterCounts === null || voterCounts.running === 0) return { accessibleName, texts: [short] }
  const long = areAllRunning
    ? nameWithCounts
    : t('{share}: {running} running of {total}', { share: name, ...voterCounts })
  return { accessibleName, texts: [long, short] }
}

/**
 * Centers the longest variant that fits on the lower edge of a side's shaded area, its `box`. The shortest variant
 * may use the width of `bounds`, which reach to the lines that divide the sides. Returns `null` if none fits.
 */
function placeSideLabel(side: SideRegion, variants: readonly Label[], space: LabelSpace): PlacedLabel | null {
  for (const label of variants) {
    const size = layOutLabel(label, space.layout.fontSize)
    const isShortest = label === variants.at(-1)
    const maxWidth = isShortest ? side.bounds.width : side.box.width
    const box = moveInto(side.bounds, boxAround(getSideLabelCenter(side), size))
    if (size.width > maxWidth || !space.isFree(box)) continue
    space.take(box)
    return { label, box }
  }
  return null
}
