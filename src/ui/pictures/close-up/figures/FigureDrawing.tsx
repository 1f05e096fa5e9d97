import { dequal } from 'dequal'
import { memo } from 'react'
import { termColor } from '../../../components/format.ts'
import type { Size } from '../../common/geometry.ts'
import { centerOf, distanceBetween, formatPoint } from '../../common/geometry.ts'
import { opacityAttribute, ShapeList } from '../../logs/ShapeDrawing.tsx'
import type { RingInteraction } from '../../ring/drawing/RingDrawing.tsx'
import { RingLabelGlyph } from '../../ring/drawing/RingLabelGlyph.tsx'
import { ServerGlyph } from '../../ring/drawing/ServerGlyph.tsx'
import { SERVER_DISC_RADIUS } from '../../ring/layout/glyph-metrics.ts'
import type { FigureScene } from './figure.ts'
import type { FigureShape, LineShape, ServerShape } from './figure-shapes.ts'
import '../../logs/logs-drawing.css'
import '../../ring/drawing/ring.css'
import './figure.css'

interface Props {
  readonly scene: FigureScene & Size
  readonly minFontSize: number
  /** How the servers are emphasized, and what a click on one does. Without it, the figure is only a picture. */
  readonly interaction?: RingInteraction | undefined
}

/**
 * Draws a figure that `buildFigure` has laid out. Screen readers treat it as one image, except for the servers. Those
 * are buttons, so they are drawn outside the image's group, on top of it.
 */
export function FigureDrawing({ scene, minFontSize, interaction }: Props) {
  const { shapes, description, width, height } = scene
  return (
    <svg className="logs-drawing figure" width={width} height={height} role="presentation">
      {/* biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: an SVG group is not interactive */}
      <g role="img" aria-label={description.join('. ')}>
        {shapes.map(
          (shape, i) => shape.kind !== 'server' && <Shape key={i} shape={shape} minFontSize={minFontSize} />,
        )}
      </g>
      {shapes
        .filter((shape) => shape.kind === 'server')
        .map((shape, i) => (
          <Server key={i} shape={shape} interaction={interaction} />
        ))}
    </svg>
  )
}

function Server({ shape, interaction }: Pick<Props, 'interaction'> & { shape: ServerShape }) {
  const { box, disc, timers, crown, opacity, isCutOff } = shape
  const center = centerOf(box)
  const radius = box.width / 2
  // A server that is cut off from the majority has a circle around it, in the style of a partition's wall.
  const wallRadius = 1.1 * radius + 3
  return (
    <g className={timers.length > 0 ? 'figure-server timed' : 'figure-server'}>
      {isCutOff && <circle className="figure-panel wall" cx={center.x} cy={center.y} r={wallRadius} />}
      <ServerGlyph
        layout={{ radius, scale: radius / SERVER_DISC_RADIUS }}
        {...{ center, disc, timers, crown, opacity }}
        emphasis={interaction?.emphasis[disc.id - 1]}
        onPick={interaction?.onPickServer}
      />
    </g>
  )
}

/** Returns the SVG attributes for a shape's opacity and for the color of its term, if it has one. */
const paintAttributes = ({ term, opacity }: Pick<LineShape, 'term' | 'opacity'>) => ({
  style: term === undefined ? undefined : { color: termColor(term) },
  opacity: opacityAttribute(opacity),
})

/** The largest corner radius of a panel. A span of time, such as an election, has tighter corners. */
const MAX_CORNER_RADIUS_PX = { timeSpan: 5, other: 12 } as const

type ShapeProps = Pick<Props, 'minFontSize'> & { readonly shape: Exclude<FigureShape, ServerShape> }

/** Draws one shape. Shapes are rebuilt in every animation frame, so the props are compared by value. */
const Shape = memo(function Shape({ shape, minFontSize }: ShapeProps) {
  switch (shape.kind) {
    case 'panel': {
      const { box, style } = shape
      const isTimeSpan = style === 'tinted' || style === 'solid'
      const maxRadius = isTimeSpan ? MAX_CORNER_RADIUS_PX.timeSpan : MAX_CORNER_RADIUS_PX.other
      const rx = Math.min(maxRadius, box.height / 5, box.width / 2)
      return (
        rx > 0 && <rect className={`figure-panel ${style}`} {...box} rx={rx} {...paintAttributes(shape)} />
      )
    }
    case 'side-label':
      return (
        <g transform={`translate(${formatPoint(shape.box)})`} {...paintAttributes(shape)}>
          <RingLabelGlyph label={shape.label} fontSize={minFontSize} minFontSize={minFontSize} />
        </g>
      )
    case 'line':
      return <Line {...shape} />
    default:
      return <ShapeList shapes={[shape]} minFontSize={minFontSize} />
  }
}, dequal)

/** The length of an arrowhead is this many pixels plus this many line widths. */
const HEAD = { px: 4, widths: 3 } as const

function Line(shape: LineShape) {
  const { points, width, style, hasHead, isDashed } = shape
  const tip = points.at(-1)
  if (tip === undefined) return null
  const headLength = hasHead ? HEAD.px + HEAD.widths * width : 0
  // The shaft leaves out the points that the arrowhead covers, and ends at the middle of the arrowhead's base.
  const lastUncovered = points.findLastIndex((point) => distanceBetween(point, tip) >= headLength)
  const shaft = points.slice(0, lastUncovered + 1)
  const from = shaft.at(-1) ?? tip
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x)
  const [dx, dy] = [headLength * Math.cos(angle), headLength * Math.sin(angle)]
  /** Returns a point of the arrowhead's base: its middle for 0, and its corners for ±0.5. */
  const pointOnBase = (side: number) => ({ x: tip.x - dx + side * dy, y: tip.y - dy - side * dx })
  return (
    <g className={`figure-line ${style}`} {...paintAttributes(shape)}>
      <polyline
        points={[...shaft, pointOnBase(0)].map(formatPoint).join(' ')}
        strokeWidth={width}
        strokeDasharray={isDashed ? `${2 + 1.6 * width} ${2 + 1.2 * width}` : undefined}
      />
      {hasHead && <polygon points={[tip, pointOnBase(0.5), pointOnBase(-0.5)].map(formatPoint).join(' ')} />}
    </g>
  )
}
