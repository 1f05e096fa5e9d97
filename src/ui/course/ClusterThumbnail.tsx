import { CROWN_SVG_PATH } from '../cluster/scene/geometry.ts'
import { termColor } from '../components/format.ts'
import './cluster-thumbnail.css'

const WIDTH = 220
const HEIGHT = 110
const RADIUS = 10

/**
 * A decorative thumbnail of a cluster. `notation` has one token per server: `L2` is the leader of term 2, `f2`
 * a follower, `c3` a candidate and `x` a crashed server. Server numbers after `|` are partitioned from the
 * rest, as in `L2 f2 c3 | 3`.
 */
export function ClusterThumbnail({ notation }: { notation: string }) {
  const [tokens = '', partition = ''] = notation.split('|')
  const servers = tokens.trim().split(/\s+/)
  const positions = servers.map((_, i) => {
    const angle = (i / servers.length - 0.25) * 2 * Math.PI
    return { x: WIDTH / 2 + 46 * Math.cos(angle), y: HEIGHT / 2 + 6 + 38 * Math.sin(angle) }
  })
  const partitioned = new Set(partition.trim().split(/\s+/).filter(Boolean).map(Number))
  return (
    <svg className="thumbnail" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {positions.flatMap((a, i) =>
        positions
          .slice(i + 1)
          .map((b, j) => (
            <path
              key={`${i} ${j}`}
              className={partitioned.has(i + 1) === partitioned.has(i + j + 2) ? undefined : 'cut'}
              d={`M${a.x} ${a.y}L${b.x} ${b.y}`}
            />
          )),
      )}
      {positions.map(({ x, y }, i) => (
        <ServerDot key={i} x={x} y={y} token={servers[i] ?? ''} />
      ))}
    </svg>
  )
}

function ServerDot({ x, y, token }: { x: number; y: number; token: string }) {
  const role = token.charAt(0)
  const color = termColor(Number(token.slice(1) || 0))
  if (role === 'x') return <circle className="down" cx={x} cy={y} r={RADIUS} />
  return (
    <g style={{ stroke: color, fill: role === 'L' ? color : 'var(--surface)' }}>
      <circle cx={x} cy={y} r={RADIUS} strokeDasharray={role === 'c' ? '42 21' : undefined} />
      {role === 'L' && (
        <path
          className="crown"
          transform={`translate(${x - 7} ${y - RADIUS - 11}) scale(0.54)`}
          d={CROWN_SVG_PATH}
        />
      )}
    </g>
  )
}
