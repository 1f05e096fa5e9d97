import { memo } from 'react'
import type { PartitionSide } from '#analysis/queries/partition.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { estimateTextWidthEm } from '../../../components/text-width.ts'
import { MIN_FONT_SIZE_PX } from '../layout/glyph-metrics.ts'
import { placeSideLabels, splitIntoArcs } from '../layout/side-labels.ts'
import { getNodePosition, type StageLayout } from '../layout/stage-layout.ts'
import './partition-sides.css'

interface Props {
  readonly layout: StageLayout
  /** The smallest font size for labels, in CSS pixels. */
  readonly minFontSize: number
  readonly sides: readonly PartitionSide[]
  readonly cuts: Frame['cuts']
}

const SHARE_LABELS = { majority: t('Majority'), minority: t('Minority'), neither: t('No majority') } as const
const FONT_SIZE_PX = 11.5
/** The stage width below which labels leave out the number of voters. */
const MIN_WIDTH_FOR_COUNTS_PX = 440

/** Shades the servers on each side of a partition, and labels the side as a majority or a minority. */
export const PartitionSides = memo(
  function PartitionSides({ layout, minFontSize, sides, cuts }: Props) {
    const fontSize = Math.max(FONT_SIZE_PX, minFontSize)
    const showsCounts = minFontSize === MIN_FONT_SIZE_PX && layout.width >= MIN_WIDTH_FOR_COUNTS_PX
    // A side whose servers are not neighbors gets one label per arc. Every side's first label takes priority.
    const labels = sides
      .flatMap((side) =>
        splitIntoArcs(side.servers, layout.ring).map((arc, rank) => {
          const text = formatSide(side, showsCounts)
          return {
            side,
            arc,
            rank,
            text,
            width: (estimateTextWidthEm(text, 0.52) + 1.1) * fontSize,
            height: 1.5 * fontSize,
          }
        }),
      )
      .sort((a, b) => a.rank - b.rank)
    const boxes = placeSideLabels(layout, minFontSize, labels, cuts)
    return labels.map(({ side, arc, rank, text }, i) => {
      const points = arc.map((id) => getNodePosition(layout, id))
      const box = boxes[i] ?? null
      const distance = ({ x, y }: { x: number; y: number }) =>
        Math.hypot(x - (box?.x ?? 0), y - (box?.y ?? 0))
      const nearest = points.reduce((a, b) => (distance(a) <= distance(b) ? a : b))
      const name = t('{servers}. {share}', {
        servers: side.servers.map(formatServerName).join(', '),
        share: formatSide(side, true),
      })
      return (
        <g
          key={arc.join()}
          className={`partition-side ${side.share}`}
          {...(rank === 0 ? { role: 'img', 'aria-label': name } : { 'aria-hidden': true })}
        >
          <path
            className="partition-side-band"
            d={`M${points.map(({ x, y }) => `${x} ${y}`).join('L')}l0 0.01`}
            strokeWidth={2 * (layout.radius + 12 * layout.scale)}
          />
          {box !== null && (
            <>
              <line x1={box.x} y1={box.y} x2={nearest.x} y2={nearest.y} />
              <rect
                x={box.x - box.width / 2}
                y={box.y - box.height / 2}
                width={box.width}
                height={box.height}
                rx={box.height / 2}
              />
              <text x={box.x} y={box.y + 0.35 * fontSize} style={{ fontSize }}>
                {text}
              </text>
            </>
          )}
        </g>
      )
    })
  },
  // Placing the labels is too slow to repeat for every frame.
  (a, b) =>
    a.layout === b.layout &&
    a.minFontSize === b.minFontSize &&
    JSON.stringify([a.sides, a.cuts]) === JSON.stringify([b.sides, b.cuts]),
)

const formatSide = ({ share, voters }: PartitionSide, showsCount: boolean): string =>
  voters === null || !showsCount
    ? SHARE_LABELS[share]
    : t('{share}: {running} of {total}', {
        share: SHARE_LABELS[share],
        running: voters.running,
        total: voters.total,
      })
