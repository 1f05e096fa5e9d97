import { CROWN_SVG_PATH } from '../cluster/stage/ServerGlyph.tsx'
import { termColor } from '../components/format.ts'
import './vignette.css'

const WIDTH = 220
const HEIGHT = 110
const RADIUS = 10

/**
 * A decorative thumbnail of a cluster. `picture` has one token per server: `L2` is the leader of term 2, `f2`
 * a follower, `c3` a candidate and `x` a crashed server. Server numbers after `|` are partitioned from the
 * rest, as in `L2 f2 c3 | 3`.
 */
export function Vignette({ picture }: { picture: string }) {
  const [words = '', apart = ''] = picture.split('|')
  const servers = words.trim().split(/\s+/)
  const places = servers.map((_, i) => {
    const angle = (i / servers.length - 0.25) * 2 * Math.PI
    return { x: WIDTH / 2 + 46 * Math.cos(angle), y: HEIGHT / 2 + 6 + 38 * Math.sin(angle) }
  })
  const far = new Set(apart.trim().split(/\s+/).filter(Boolean).map(Number))
  return (
    <svg className="vignette" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {places.flatMap((a, i) =>
        places
          .slice(i + 1)
          .map((b, j) => (
            <path
              key={`${i} ${j}`}
              className={far.has(i + 1) === far.has(i + j + 2) ? undefined : 'cut'}
              d={`M${a.x} ${a.y}L${b.x} ${b.y}`}
            />
          )),
      )}
      {places.map(({ x, y }, i) => (
        <Dot key={i} x={x} y={y} word={servers[i] ?? ''} />
      ))}
    </svg>
  )
}

function Dot({ x, y, word }: { x: number; y: number; word: string }) {
  const role = word.charAt(0)
  const color = termColor(Number(word.slice(1) || 0))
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
