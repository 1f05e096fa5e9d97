import { memo } from 'react'
import type { StageLayout } from './geometry.ts'
import type { StagePoint } from './glyph-size.ts'
import { cutMarkHalfLength, cutMarkScale, getCutMarkPosition } from './walls.ts'

interface LinksProps {
  layout: StageLayout
  /** Space-separated IDs of crashed servers. */
  down: string
  /** Directed cuts, as `from>to` joined by spaces. */
  cuts: string
}

/** Draws a line between each pair of servers: dotted if either has crashed, and with a bar across it if cut. */
export const Links = memo(function Links({ layout, down, cuts }: LinksProps) {
  const off = new Set(down.split(' ').map(Number))
  const cut = new Set(cuts.split(' '))
  const pairs = layout.servers.flatMap((a, i) =>
    layout.servers.slice(i + 1).map((b, k) => ({ a, b, from: i + 1, to: i + 2 + k })),
  )
  return (
    <g className="links">
      {pairs.map(({ a, b, from, to }) => {
        const forward = cut.has(`${from}>${to}`)
        const backward = cut.has(`${to}>${from}`)
        const state = forward && backward ? 'cut' : off.has(from) || off.has(to) ? 'off' : ''
        return (
          <g key={`${from}-${to}`}>
            <line className={`link ${state}`} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
            {(forward || backward) && (
              <CutMark
                a={a}
                b={b}
                at={getCutMarkPosition(layout, from, to)}
                forward={forward}
                backward={backward}
                scale={layout.scale}
              />
            )}
          </g>
        )
      })}
    </g>
  )
})

/** A bar across a cut link. For a one-way cut, it blocks only that direction's side and has an arrowhead. */
function CutMark({
  a,
  b,
  at,
  forward,
  backward,
  scale,
}: {
  a: StagePoint
  b: StagePoint
  /** Position along the link, from 0 at `a` to 1 at `b`. */
  at: number
  forward: boolean
  backward: boolean
  scale: number
}) {
  const angle = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI
  const both = forward && backward
  // Messages curve to their right, so those from a to b pass at positive y in the link's coordinates.
  const low = both ? -cutMarkHalfLength(a, b) : forward ? 2 : -26
  const high = both ? cutMarkHalfLength(a, b) : forward ? 26 : -2
  const side = forward ? 13 : -13
  const head = forward ? 'M-15 -4l6 4-6 4' : 'M15 -4l-6 4 6 4'
  return (
    <g
      transform={`translate(${a.x + (b.x - a.x) * at} ${a.y + (b.y - a.y) * at}) rotate(${angle}) scale(${cutMarkScale(scale)})`}
    >
      <line className="partition" x1={0} x2={0} y1={low} y2={high} />
      {!both && <path className="partition-arrow" transform={`translate(0 ${side})`} d={head} />}
    </g>
  )
}
