import { DECORATIVE } from '../../../components/button-props.ts'
import {
  centerOf,
  crossPath,
  directionTo,
  distanceBetween,
  formatPoint,
  moveBy,
} from '../../common/geometry.ts'
import { formatPath, type MessagePath } from '../layout/message-paths.ts'
import { formatSvgTransform, type RingLayout } from '../layout/ring-layout.ts'
import type { Label } from '../scene/label.ts'
import type { SceneLoss } from '../scene/losses.ts'
import type { SceneMessage } from '../scene/messages.ts'
import { getLabelColor, RingLabelGlyph } from './RingLabelGlyph.tsx'
import './ring.css'

// Sizes in ems of the ring's font.
const DOT_DIAMETER_EM = 0.6
const ARROWHEAD_LENGTH_EM = { onArrow: 0.7, onDots: 0.45 } as const
const CROSS_ARM_EM = { routine: 0.25, significant: 0.42 } as const

interface Props {
  readonly messages: readonly SceneMessage[]
  readonly layout: RingLayout
}

/** Draws messages: those without a label as dots, and the labeled ones over them, with the first on top. */
export function MessageGlyphs({ messages, layout: { fontSize, minFontSize } }: Props) {
  const dots = messages.filter(({ label }) => label === null)
  return (
    <g className="ring-messages" {...DECORATIVE}>
      <Dots className="ring-dots routine" dots={dots.filter((dot) => dot.isRoutine)} fontSize={fontSize} />
      <Dots className="ring-dots" dots={dots.filter((dot) => !dot.isRoutine)} fontSize={fontSize} />
      {messages.toReversed().map(
        ({ flight, label, box, opacity, prominence }) =>
          label !== null && (
            <g
              key={flight.serial}
              className="ring-message"
              opacity={opacity * prominence}
              transform={formatSvgTransform(box)}
            >
              <RingLabelGlyph label={label} fontSize={fontSize} minFontSize={minFontSize} />
            </g>
          ),
      )}
      {messages.map(
        ({ flight, box, isHeld }) =>
          isHeld && <HeldBadge key={flight.serial} box={box} fontSize={fontSize} />,
      )}
    </g>
  )
}

/** Draws a pause sign on a message's top right corner. Its shapes are in ems. */
const HeldBadge = ({ box, fontSize }: Pick<SceneMessage, 'box'> & { fontSize: number }) => (
  <g className="ring-held" transform={`translate(${box.x + box.width} ${box.y}) scale(${fontSize})`}>
    <circle cx={0.25} cy={-0.25} r={0.65} strokeWidth={0.1} />
    <path d="M.07 -.55v.6M.43 -.55v.6" strokeWidth={0.18} />
  </g>
)

interface DotsProps {
  readonly className: string
  readonly dots: readonly SceneMessage[]
  readonly fontSize: number
}

/** Draws dots as one SVG path, so that hundreds of them stay cheap. Each is a very short line with round caps. */
function Dots({ className, dots, fontSize }: DotsProps) {
  if (dots.length === 0) return null
  const d = dots.map(({ box }) => `M${formatPoint(centerOf(box))}h.01`).join('')
  return <path className={className} d={d} strokeWidth={DOT_DIAMETER_EM * fontSize} />
}

interface TrailsProps {
  readonly messages: readonly SceneMessage[]
  /** Whether each trail is a solid arrow, which replaces the animation for a user who prefers reduced motion. */
  readonly hasArrows: boolean
  readonly fontSize: number
}

/** Draws the path behind each labeled message as a line, and the path ahead of it as dots or an arrow. */
export function MessageTrails({ messages, hasArrows, fontSize }: TrailsProps) {
  const arrowheadEm = hasArrows ? ARROWHEAD_LENGTH_EM.onArrow : ARROWHEAD_LENGTH_EM.onDots
  return messages.map(
    ({ flight, label, trail, opacity }) =>
      label !== null &&
      trail !== null && (
        <g
          key={flight.serial}
          className="ring-trail"
          opacity={opacity}
          style={{ color: getTrailColor(label) }}
        >
          <path className="behind" d={formatPath(trail.behind)} />
          <path className={hasArrows ? 'behind' : 'ahead'} d={formatPath(trail.ahead)} />
          <path className="tip" d={formatArrowhead(trail.ahead, arrowheadEm * fontSize)} />
        </g>
      ),
  )
}

/** Draws the whole path of a request that has arrived, as a bold arrow. */
export function RequestArrow({
  request: { label, trail },
  fontSize,
}: {
  request: SceneMessage
  fontSize: number
}) {
  if (label === null || trail === null) return null
  const { behind, ahead } = trail
  const tip = formatArrowhead({ ...ahead, start: behind.start }, ARROWHEAD_LENGTH_EM.onArrow * fontSize)
  return (
    <g className="ring-trail" style={{ color: getTrailColor(label) }}>
      <path className="arrived" d={formatPath(behind) + formatPath(ahead) + tip} />
    </g>
  )
}

/** A trail takes its label's own color, or else that of the log entry or the outcome with which the label starts. */
function getTrailColor(label: Label): string {
  if (label.color !== undefined) return getLabelColor(label)
  const part = label.rows[0]?.[0]
  if (part?.kind === 'entry' || part?.kind === 'tile') return getLabelColor({ color: part.term })
  if (part?.kind === 'pill' && part.tone !== 'plain') return getLabelColor({ color: part.tone })
  return getLabelColor(label)
}

/** Half the width of an arrowhead, and the shortest path that gets one, as multiples of the arrowhead's length. */
const ARROWHEAD = { halfWidth: 0.7, minPathLength: 3 } as const

/** Returns the SVG path data of an arrowhead at the end of a path. It is empty if the path is too short. */
export function formatArrowhead({ start, control, end }: MessagePath, length: number): string {
  if (distanceBetween(start, end) < ARROWHEAD.minPathLength * length) return ''
  const along = directionTo(control, end)
  const across = { x: along.y, y: -along.x }
  const base = moveBy(end, along, -length)
  const halfWidth = ARROWHEAD.halfWidth * length
  const corners = [moveBy(base, across, -halfWidth), end, moveBy(base, across, halfWidth)]
  return `M${corners.map(formatPoint).join('L')}`
}

/** Draws a cross where each lost message ended, and its path up to there unless it was routine. */
export function LossMarks({ losses, fontSize }: { losses: readonly SceneLoss[]; fontSize: number }) {
  return losses.map(({ record, at, trail, opacity }) => (
    <g key={record.serial} className="ring-loss" opacity={opacity}>
      {!record.routine && <path className="ring-loss-trail" d={formatPath(trail)} />}
      <path
        d={crossPath(at, (record.routine ? CROSS_ARM_EM.routine : CROSS_ARM_EM.significant) * fontSize)}
      />
    </g>
  ))
}
