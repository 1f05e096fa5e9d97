import { dequal } from 'dequal'
import { memo } from 'react'
import { termColor } from '../../../components/format.ts'
import type { Point } from '../../scene/geometry.ts'
import { CROWN_SVG_PATH, lerp } from '../../scene/geometry.ts'
import { SERVER_DISC_RADIUS } from '../layout/glyph-metrics.ts'
import { formatSvgTransform, type RingLayout } from '../layout/ring-layout.ts'
import type { SceneCrown, SceneTimer, ServerDisc } from '../scene/servers.ts'
import { buttonProps } from './button-props.ts'

/** How the user's choices affect a server's look. */
export interface ServerEmphasis {
  readonly isSelected: boolean
  /** Whether this server is highlighted, or dimmed because another one is. */
  readonly highlight: 'plain' | 'highlighted' | 'dimmed'
  /** The letter of the server's group while the user builds a partition, otherwise `null`. */
  readonly group: string | null
}

interface Props {
  readonly layout: Pick<RingLayout, 'radius' | 'scale' | 'minFontSize'>
  readonly center: Point
  readonly disc: ServerDisc
  readonly timers: readonly SceneTimer[]
  readonly crown: SceneCrown | null
  readonly opacity: number
  readonly emphasis: ServerEmphasis | undefined
  readonly onPick: ((id: number) => void) | undefined
}

/** Draws a server. Its role is its shape, its term is its color, and its timers run around its edge. */
export const ServerGlyph = memo(function ServerGlyph({
  layout,
  center,
  disc,
  timers,
  crown,
  opacity,
  emphasis,
  onPick,
}: Props) {
  const { id, state, role, membership, term } = disc
  const { radius, scale, minFontSize } = layout
  const look = role === 'leader' && state !== 'down' ? 'leads' : role
  return (
    <g
      className={`server ${state} ${look} ${membership} ${emphasis?.highlight ?? 'plain'}`}
      transform={formatSvgTransform(center)}
      style={{ color: termColor(term) }}
      opacity={opacity}
      aria-label={disc.accessibleName}
      data-server-id={id}
      {...buttonProps(onPick && (() => onPick(id)), emphasis?.isSelected)}
    >
      <Disc disc={disc} radius={radius} isSelected={emphasis?.isSelected === true} />
      {timers.map((timer) => (
        <Timer key={timer.kind} {...timer} scale={scale} />
      ))}
      {crown !== null && <Crown {...crown} scale={scale} />}
      {emphasis?.group != null && (
        <g className="server-group" transform={`translate(${0.9 * radius} ${-0.9 * radius})`}>
          <circle r={Math.max(12, 0.8 * minFontSize)} />
          <text y={0.35 * Math.max(13, minFontSize)} fontSize={Math.max(13, minFontSize)}>
            {emphasis.group}
          </text>
        </g>
      )}
    </g>
  )
}, dequal)

const Disc = memo(function Disc(props: { disc: ServerDisc; radius: number; isSelected: boolean }) {
  const { disc, radius, isSelected } = props
  const strokeWidth = (radius / SERVER_DISC_RADIUS) * TIMER_ARCS.election.width
  const half = 0.9 * radius
  return (
    <>
      <circle className="server-hit-area" r={1.15 * radius + 3} />
      <circle className="server-halo" r={1.1 * radius + 3} data-on={isSelected} />
      {disc.isViolating && <circle className="server-violation" r={1.1 * radius + 3} />}
      {disc.membership === 'learner' ? (
        <rect
          className="server-disc"
          x={-half}
          y={-half}
          width={2 * half}
          height={2 * half}
          rx={0.38 * radius}
        />
      ) : (
        <circle className="server-disc" r={radius} strokeWidth={strokeWidth} />
      )}
      {disc.role.endsWith('candidate') && <circle className="server-tint" r={radius - strokeWidth / 2} />}
      {disc.lines.map(({ text, y, fontSize }, i) => (
        <text key={i} className={i === 0 ? 'server-name' : 'server-term'} y={y} fontSize={fontSize}>
          {text}
        </text>
      ))}
    </>
  )
}, dequal)

/** Each timer's arc: how far it is from the edge of the disc, and its line width, in CSS pixels at scale 1. */
const TIMER_ARCS = {
  election: { offset: 0, width: 7 },
  lease: { offset: -1, width: 7 },
  quorum: { offset: -10, width: 2.6 },
} as const

/** Draws a timer as a shrinking arc, or a disk write as a growing bar. */
const Timer = memo(function Timer({ kind, remaining, scale }: SceneTimer & { scale: number }) {
  if (kind === 'write') {
    const bar = (done: number) => `M${-14 * scale} ${30 * scale}h${28 * scale * done}`
    return (
      <g className="server-timer write" strokeWidth={4 * scale}>
        <path d={bar(1)} opacity={0.25} />
        <path d={bar(1 - remaining)} />
      </g>
    )
  }
  const { offset, width } = TIMER_ARCS[kind]
  const radius = (SERVER_DISC_RADIUS + offset) * scale
  const angle = 2 * Math.PI * Math.min(0.995, remaining)
  const end = `${(radius * Math.sin(angle)).toFixed(1)} ${(-radius * Math.cos(angle)).toFixed(1)}`
  return (
    <>
      {kind === 'lease' && (
        <circle className="server-lease-track" r={radius} strokeWidth={(width + 4) * scale} />
      )}
      <path
        className={`server-timer ${kind}`}
        strokeWidth={width * scale}
        d={`M0 ${-radius}A${radius} ${radius} 0 ${Number(remaining > 0.5)} 1 ${end}`}
      />
    </>
  )
})

/** A crown's scale, and the height of its center above the disc's in glyph units. */
const CROWN = { scale: 1.2, elevation: 58 } as const
/** The share of its size from which a new crown grows. */
const NEW_CROWN_SIZE = 0.4
/** How far a lost crown slides in glyph units, how far it tilts, and the share of its size that it loses. */
const CROWN_FALL = { slide: 4, degrees: 40, shrink: 0.12 } as const

/** Draws a crown. A new one grows onto its server, and a lost one tips over. */
const Crown = memo(function Crown({ kind, term, progress, opacity, scale }: SceneCrown & { scale: number }) {
  const fall = kind === 'fallen' ? progress : 0
  const size =
    CROWN.scale * (kind === 'worn' ? lerp(NEW_CROWN_SIZE, 1, progress) : 1 - CROWN_FALL.shrink * fall)
  const pose = `translate(${CROWN_FALL.slide * fall} ${-CROWN.elevation}) rotate(${CROWN_FALL.degrees * fall})`
  return (
    <g
      className={`server-crown ${kind}`}
      style={{ color: termColor(term) }}
      opacity={opacity}
      transform={`scale(${scale}) ${pose} scale(${size}) translate(-13 -8)`}
    >
      <path d={CROWN_SVG_PATH} />
    </g>
  )
})
