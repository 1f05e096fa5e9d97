// Coordinates are relative to the center of the server's disc. *Glyph units* are CSS pixels at the server's natural
// size, and are multiplied by the layout's `scale`.

import { dequal } from 'dequal'
import { memo } from 'react'
import { buttonProps } from '../../../components/button-props.ts'
import { termColor } from '../../../components/format.ts'
import type { Point } from '../../common/geometry.ts'
import { CROWN_SVG_PATH, lerp } from '../../common/geometry.ts'
import { SERVER_DISC_RADIUS } from '../layout/glyph-metrics.ts'
import { formatSvgTransform, type RingLayout } from '../layout/ring-layout.ts'
import type { SceneCrown, SceneTimer, ServerDisc } from '../scene/servers.ts'
import './ring.css'

/** How the user's choices affect a server's look. */
export interface ServerEmphasis {
  readonly isSelected: boolean
  /** Whether this server is highlighted, or dimmed because another one is. */
  readonly highlight: 'plain' | 'highlighted' | 'dimmed'
}

interface Props {
  readonly layout: Pick<RingLayout, 'radius' | 'scale'>
  readonly center: Point
  readonly disc: ServerDisc
  readonly timers: readonly SceneTimer[]
  readonly crown: SceneCrown | null
  readonly opacity: number
  readonly emphasis: ServerEmphasis | undefined
  readonly onPick: ((id: number) => void) | undefined
}

/** Draws a server. Its fill shows its role, its color shows its term, and its timers run around its edge. */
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
  const { radius, scale } = layout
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
    </g>
  )
}, dequal)

/** The circles around a disc: the area that takes clicks, and the halo for a selection or a safety violation. */
const AROUND_DISC = { hitAreaRadii: 1.15, haloRadii: 1.1, extraPx: 3 } as const
/** A learner is a rounded square. Its sizes are in radii of the usual disc. */
const LEARNER_RADII = { halfSide: 0.9, corner: 0.38 } as const

const Disc = memo(function Disc(props: { disc: ServerDisc; radius: number; isSelected: boolean }) {
  const { disc, radius, isSelected } = props
  const strokeWidth = (radius / SERVER_DISC_RADIUS) * TIMER_ARCS.election.width
  const half = LEARNER_RADII.halfSide * radius
  const haloRadius = AROUND_DISC.haloRadii * radius + AROUND_DISC.extraPx
  return (
    <>
      <circle className="server-hit-area" r={AROUND_DISC.hitAreaRadii * radius + AROUND_DISC.extraPx} />
      <circle className="server-halo" r={haloRadius} data-on={isSelected} />
      {disc.isViolating && <circle className="server-violation" r={haloRadius} />}
      {disc.membership === 'learner' ? (
        <rect
          className="server-disc"
          x={-half}
          y={-half}
          width={2 * half}
          height={2 * half}
          rx={LEARNER_RADII.corner * radius}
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

/**
 * The arcs of the election timer, a leader's lease and its CheckQuorum timer, in glyph units. `offset` is how far
 * outside the edge of the disc an arc lies, and `width` is that of its line.
 */
const TIMER_ARCS = {
  election: { offset: 0, width: 7 },
  lease: { offset: -1, width: 7 },
  quorum: { offset: -10, width: 2.6 },
} as const

/** The progress bar of a disk write, in glyph units. */
const WRITE_BAR = { left: -14, y: 30, length: 28, thickness: 4 } as const
/** An SVG arc that ends where it starts draws nothing, so a full timer stops just short of a whole turn. */
const MAX_ARC_TURNS = 0.995
/** How much wider than the lease's arc the track behind it is, in glyph units. */
const LEASE_TRACK_EXTRA_WIDTH = 4

/** Draws a timer as a shrinking arc, clockwise from the top, or a disk write as a growing bar. */
const Timer = memo(function Timer({ kind, remaining, scale }: SceneTimer & { scale: number }) {
  if (kind === 'write') {
    const bar = (done: number) =>
      `M${WRITE_BAR.left * scale} ${WRITE_BAR.y * scale}h${WRITE_BAR.length * scale * done}`
    return (
      <g className="server-timer write" strokeWidth={WRITE_BAR.thickness * scale}>
        <path d={bar(1)} opacity={0.25} />
        <path d={bar(1 - remaining)} />
      </g>
    )
  }
  const { offset, width } = TIMER_ARCS[kind]
  const radius = (SERVER_DISC_RADIUS + offset) * scale
  const angle = 2 * Math.PI * Math.min(MAX_ARC_TURNS, remaining)
  const largeArcFlag = remaining > 0.5 ? 1 : 0
  const end = `${(radius * Math.sin(angle)).toFixed(1)} ${(-radius * Math.cos(angle)).toFixed(1)}`
  return (
    <>
      {kind === 'lease' && (
        <circle
          className="server-lease-track"
          r={radius}
          strokeWidth={(width + LEASE_TRACK_EXTRA_WIDTH) * scale}
        />
      )}
      <path
        className={`server-timer ${kind}`}
        strokeWidth={width * scale}
        d={`M0 ${-radius}A${radius} ${radius} 0 ${largeArcFlag} 1 ${end}`}
      />
    </>
  )
})

/** A crown's scale, and the height of its center above the disc's in glyph units. */
const CROWN = { scale: 1.2, elevation: 58 } as const
/** Moves the center of `CROWN_SVG_PATH`, which is 26 by 16 units, to the origin. */
const CENTER_CROWN = 'translate(-13 -8)'
/** The share of its size from which a new crown grows. */
const NEW_CROWN_SIZE = 0.4
/** How far a lost crown slides in glyph units, how far it tilts, and the share of its size that it loses. */
const CROWN_FALL = { slide: 4, degrees: 40, shrink: 0.12 } as const

/** Draws a crown. A new one grows onto its server, and a lost one tips over. */
const Crown = memo(function Crown({ kind, term, progress, opacity, scale }: SceneCrown & { scale: number }) {
  const fall = kind === 'fallen' ? progress : 0
  const shareOfFullSize = kind === 'worn' ? lerp(NEW_CROWN_SIZE, 1, progress) : 1 - CROWN_FALL.shrink * fall
  const size = CROWN.scale * shareOfFullSize
  const pose = `translate(${CROWN_FALL.slide * fall} ${-CROWN.elevation}) rotate(${CROWN_FALL.degrees * fall})`
  return (
    <g
      className={`server-crown ${kind}`}
      style={{ color: termColor(term) }}
      opacity={opacity}
      transform={`scale(${scale}) ${pose} scale(${size}) ${CENTER_CROWN}`}
    >
      <path d={CROWN_SVG_PATH} />
    </g>
  )
})
