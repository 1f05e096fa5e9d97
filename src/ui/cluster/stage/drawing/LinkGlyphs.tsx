import { dequal } from 'dequal'
import { memo } from 'react'
import { formatPath, slicePath } from '../layout/message-paths.ts'
import { getNodePosition, type StageLayout } from '../layout/stage-layout.ts'
import type { Wall } from '../layout/wall.ts'
import type { SceneLinkLabel } from '../scene/link-labels.ts'
import type { SceneCut, SceneSide } from '../scene/partition-sides.ts'
import { DECORATIVE } from './button-props.ts'
import { PlacedLabelGlyph } from './RingLabelGlyph.tsx'

interface LinksProps {
  readonly layout: StageLayout
  /** The crashed servers. */
  readonly down: readonly number[]
  readonly cuts: readonly SceneCut[]
}

/** Draws a line between each pair of servers: dotted if either has crashed, and dashed if it is cut both ways. */
export const Links = memo(function Links({ layout, down, cuts }: LinksProps) {
  const pairs = layout.servers.flatMap((a, i) =>
    layout.servers.slice(i + 1).map((b, k) => ({ a, b, ends: [i + 1, i + 2 + k] })),
  )
  return (
    <g className="links">
      {pairs.map(({ a, b, ends }) => {
        const cut = cuts.find(({ from, to }) => ends.includes(from) && ends.includes(to))
        const state = cut?.isOneWay === false ? 'cut' : ends.some((id) => down.includes(id)) ? 'off' : ''
        return (
          <g key={ends.join()}>
            <line className={`link ${state}`} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
            {cut?.hasBar && <CutMark cut={cut} layout={layout} />}
          </g>
        )
      })}
    </g>
  )
}, dequal)

/** Draws the latencies of single links, each in a gap in its line. */
export const LinkLabels = ({ layout, labels }: { layout: StageLayout; labels: readonly SceneLinkLabel[] }) =>
  labels.map((placed) => (
    <g key={placed.ends.join()} className="link-latency" opacity={placed.opacity} {...DECORATIVE}>
      <rect {...placed.box} rx={0.5 * layout.fontSize} />
      <PlacedLabelGlyph placed={placed} layout={layout} />
    </g>
  ))

/** Draws the wall between the two sides of a partition, up to `progress` (0 to 1) of its length. */
export const PartitionWall = ({ wall, progress }: { readonly wall: Wall; readonly progress: number }) => (
  <path className="partition" d={formatPath(slicePath(wall, 0, progress))} />
)

/** Draws a bar across the middle of a cut link. On a one-way cut, an arrowhead shows the direction that it stops. */
function CutMark({ cut, layout }: { readonly cut: SceneCut; readonly layout: StageLayout }) {
  const { isOneWay } = cut
  const [from, to] = [getNodePosition(layout, cut.from), getNodePosition(layout, cut.to)]
  const scale = Math.max(0.7, layout.scale)
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  return (
    <g
      transform={`translate(${(from.x + to.x) / 2} ${(from.y + to.y) / 2}) rotate(${angle}) scale(${scale})`}
    >
      <line className="partition" x1={0} x2={0} y1={isOneWay ? 0 : -11} y2={isOneWay ? 22 : 11} />
      {isOneWay && <path className="partition-arrow" d="M-24 12h17m-5-4.5 5 4.5-5 4.5" />}
    </g>
  )
}

interface BandsProps {
  readonly layout: StageLayout
  readonly sides: readonly Pick<SceneSide, 'share' | 'arcs'>[]
}

/** Shades each side of a partition as one shape: a band along its neighbors on the ring, and a bridge to the others. */
export const PartitionBands = memo(function PartitionBands({ layout, sides }: BandsProps) {
  const formatLine = (servers: readonly number[]) =>
    `M${servers
      .map((id) => getNodePosition(layout, id))
      .map(({ x, y }) => `${x} ${y}`)
      .join('L')}l0 0.01`
  return sides
    .toSorted((a, b) => b.arcs.flat().length - a.arcs.flat().length)
    .map(({ share, arcs }) => (
      <g key={arcs.join()} className={`partition-side-band ${share}`}>
        <path d={arcs.map(formatLine).join('')} strokeWidth={2 * (layout.radius + 14 * layout.scale)} />
        {arcs.length > 1 && <path d={`${formatLine(arcs.flat())}z`} strokeWidth={0.8 * layout.radius} />}
      </g>
    ))
}, dequal)
