import {
  centerOf,
  crossPath,
  directionTo,
  distanceBetween,
  formatPoint,
  moveBy,
} from '../../scene/geometry.ts'
import { formatPath, type MessagePath } from '../layout/message-paths.ts'
import { formatSvgTransform, type RingLayout } from '../layout/ring-layout.ts'
import type { Label } from '../scene/label.ts'
import type { SceneLoss } from '../scene/losses.ts'
import type { SceneMessage } from '../scene/messages.ts'
import { DECORATIVE } from './button-props.ts'
import { getLabelColor, RingLabelGlyph } from './RingLabelGlyph.tsx'

interface Props {
  readonly messages: readonly SceneMessage[]
  readonly layout: RingLayout
}

/** Draws messages, the first on top. All the dots are two paths, so that hundreds of them stay cheap. */
export function MessageGlyphs({ messages, layout: { fontSize, minFontSize } }: Props) {
  const dots = messages.filter(({ label }) => label === null)
  return (
    <g className="ring-messages" {...DECORATIVE}>
      {[true, false].map((isRoutine) => {
        const d = dots
          .filter((dot) => dot.isRoutine === isRoutine)
          .map(({ box }) => `M${formatPoint(centerOf(box))}h.01`)
          .join('')
        const className = isRoutine ? 'ring-dots routine' : 'ring-dots'
        return d !== '' && <path key={className} className={className} d={d} strokeWidth={0.6 * fontSize} />
      })}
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
    </g>
  )
}

interface TrailsProps {
  readonly messages: readonly SceneMessage[]
  readonly hasArrows: boolean
  readonly fontSize: number
}

/** Draws the way that each labeled message has come as a line, and the way ahead as dots or an arrow. */
export function MessageTrails({ messages, hasArrows, fontSize }: TrailsProps) {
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
          <path className="tip" d={formatArrowhead(trail.ahead, (hasArrows ? 0.7 : 0.45) * fontSize)} />
        </g>
      ),
  )
}

/** A trail takes the color of the entry or the outcome that its message carries. */
function getTrailColor(label: Label): string {
  const part = label.rows[0]?.[0]
  if (label.color !== undefined) return getLabelColor(label)
  if (part?.kind === 'entry' || part?.kind === 'tile') return getLabelColor({ color: part.term })
  return getLabelColor(part?.kind === 'pill' && part.tone !== 'plain' ? { color: part.tone } : label)
}

function formatArrowhead({ start, control, end }: MessagePath, size: number): string {
  if (distanceBetween(start, end) < 3 * size) return ''
  const along = directionTo(control, end)
  const corner = (side: number) => moveBy(moveBy(end, along, -size), { x: along.y, y: -along.x }, side * size)
  return `M${[corner(-0.7), end, corner(0.7)].map(formatPoint).join('L')}`
}

/** Draws a cross where each lost message ended, and the way that it had come. */
export function LossMarks({ losses, fontSize }: { losses: readonly SceneLoss[]; fontSize: number }) {
  return losses.map(({ record, at, trail, opacity }) => (
    <g key={record.serial} className="ring-loss" opacity={opacity}>
      {!record.routine && <path className="ring-loss-trail" d={formatPath(trail)} />}
      <path d={crossPath(at, (record.routine ? 0.25 : 0.42) * fontSize)} />
    </g>
  ))
}
