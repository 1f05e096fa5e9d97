import { termColor } from '../components/format.ts'
import { CROWN_SVG_PATH } from './common/geometry.ts'
import './cluster-thumbnail.css'

// All lengths are in the units of the SVG's `viewBox`.
const WIDTH = 220
const HEIGHT = 110
const DOT_RADIUS = 10
/** The servers lie on this ellipse. It is a little below the middle, which leaves space for a crown at the top. */
const ELLIPSE = { centerX: WIDTH / 2, centerY: HEIGHT / 2 + 6, radiusX: 46, radiusY: 38 }
/** Leaves a third of a candidate's outline open. */
const CANDIDATE_DASHES = '42 21'
/** Shrinks the leader's crown, and puts its top left corner this far left of and above the top of the dot. */
const CROWN = { scale: 0.54, left: 7, above: 11 }

/**
 * A decorative thumbnail of a cluster. `notation` has one token per server: `L2` is the leader of term 2, `f2`
 * a follower, `c3` a candidate and `x` a crashed server. Server numbers after `|` are partitioned from the
 * rest, as in `L2 f2 c3 | 3`.
 */
export function ClusterThumbnail({ notation }: { notation: string }) {
  const [serversText = '', partitionText = ''] = notation.split('|')
  const tokens = serversText.trim().split(/\s+/)
  const partitionedIds = new Set(partitionText.trim().split(/\s+/).filter(Boolean).map(Number))
  const servers = tokens.map((token, i) => {
    // The first server is at the top, a quarter turn before angle 0.
    const angle = (i / tokens.length - 0.25) * 2 * Math.PI
    return {
      token,
      isPartitioned: partitionedIds.has(i + 1),
      x: ELLIPSE.centerX + ELLIPSE.radiusX * Math.cos(angle),
      y: ELLIPSE.centerY + ELLIPSE.radiusY * Math.sin(angle),
    }
  })
  return (
    <svg className="thumbnail" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {/* One link for each pair of servers. */}
      {servers.flatMap((from, i) =>
        servers
          .slice(i + 1)
          .map((to, j) => (
            <path
              key={`${i} ${j}`}
              className={from.isPartitioned === to.isPartitioned ? undefined : 'cut'}
              d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
            />
          )),
      )}
      {servers.map(({ x, y, token }, i) => (
        <ServerDot key={i} x={x} y={y} token={token} />
      ))}
    </svg>
  )
}

/** Draws a server in the color of its term. A leader is filled and wears a crown. */
function ServerDot({ x, y, token }: { x: number; y: number; token: string }) {
  const role = token.charAt(0)
  const color = termColor(Number(token.slice(1) || 0))
  if (role === 'x') return <circle className="down" cx={x} cy={y} r={DOT_RADIUS} />
  return (
    <g style={{ stroke: color, fill: role === 'L' ? color : 'var(--surface)' }}>
      <circle cx={x} cy={y} r={DOT_RADIUS} strokeDasharray={role === 'c' ? CANDIDATE_DASHES : undefined} />
      {role === 'L' && (
        <path
          className="crown"
          transform={`translate(${x - CROWN.left} ${y - DOT_RADIUS - CROWN.above}) scale(${CROWN.scale})`}
          d={CROWN_SVG_PATH}
        />
      )}
    </g>
  )
}
