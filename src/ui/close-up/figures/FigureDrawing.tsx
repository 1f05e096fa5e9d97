import { dequal } from 'dequal'
import { memo } from 'react'
import { opacityAttribute, ShapeList } from '../../cluster/logs/ShapeDrawing.tsx'
import { ALIGNMENTS, centerOf, type Point } from '../../cluster/logs/scene/shapes.ts'
import type { RingInteraction } from '../../cluster/ring/drawing/RingDrawing.tsx'
import { ServerGlyph } from '../../cluster/ring/drawing/ServerGlyph.tsx'
import { SERVER_DISC_RADIUS } from '../../cluster/ring/layout/glyph-metrics.ts'
import { termColor } from '../../components/format.ts'
import type { FigureScene } from './figure.ts'
import type { FigureShape, LineShape, ServerShape, WordsShape } from './figure-shapes.ts'
import '../../cluster/logs/logs-drawing.css'
import '../../cluster/ring/drawing/ring.css'
import './figure.css'

interface Props {
  readonly scene: FigureScene
  readonly width: number
  readonly height: number
  readonly minFontSize: number
  /** Without it, the figure is only a picture. */
  readonly interaction?: RingInteraction
}

/** Draws a figure. Its servers lie on top, and are buttons as on the ring. */
export function FigureDrawing({ scene, width, height, minFontSize, interaction }: Props) {
  const { shapes, description } = scene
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
          <Server key={i} shape={shape} minFontSize={minFontSize} interaction={interaction} />
        ))}
    </svg>
  )
}

interface ShapeProps<S> {
  readonly shape: S
  readonly minFontSize: number
}

function Server({
  shape,
  minFontSize,
  interaction,
}: ShapeProps<ServerShape> & { readonly interaction: RingInteraction | undefined }) {
  const { box, disc, timers, crown, opacity, isCutOff } = shape
  const [center, radius] = [centerOf(box), box.width / 2]
  return (
    <g className={timers.length > 0 ? 'figure-server timed' : 'figure-server'}>
      {isCutOff && <circle className="figure-panel wall" cx={center.x} cy={center.y} r={1.1 * radius + 3} />}
      <ServerGlyph
        layout={{ radius, scale: radius / SERVER_DISC_RADIUS, minFontSize }}
        {...{ center, disc, timers, crown, opacity }}
        emphasis={interaction?.emphasis[disc.id - 1]}
        onPick={interaction?.onPickServer}
      />
    </g>
  )
}

const paint = ({ term, opacity }: Pick<LineShape, 'term' | 'opacity'>) => ({
  style: term === undefined ? undefined : { color: termColor(term) },
  opacity: opacityAttribute(opacity),
})

const Shape = memo(function Shape({ shape, minFontSize }: ShapeProps<Exclude<FigureShape, ServerShape>>) {
  switch (shape.kind) {
    case 'panel': {
      const { box, style } = shape
      const rx = Math.min(style === 'tinted' || style === 'solid' ? 5 : 12, box.height / 5, box.width / 2)
      return rx > 0 && <rect className={`figure-panel ${style}`} {...box} rx={rx} {...paint(shape)} />
    }
    case 'words':
      return <Words shape={shape} minFontSize={minFontSize} />
    case 'line':
      return <Line {...shape} />
    default:
      return <ShapeList shapes={[shape]} minFontSize={minFontSize} />
  }
}, dequal)

const TEXT_ANCHORS = { left: 'start', center: 'middle', right: 'end' } as const

function Words({ shape, minFontSize }: ShapeProps<WordsShape>) {
  const { text, box, align, fontSize, style } = shape
  const [, before, subscript, after] = /^(.*C)_([a-z,]+)(.*)$/.exec(text) ?? []
  return (
    <text
      className={`figure-words ${style}`}
      x={box.x + ALIGNMENTS[align] * box.width}
      y={box.y + 0.86 * box.height}
      textAnchor={TEXT_ANCHORS[align]}
      fontSize={fontSize}
      {...paint(shape)}
    >
      {subscript === undefined ? (
        text
      ) : (
        <>
          <tspan>{before}</tspan>
          <tspan dy={0.2 * fontSize} fontSize={Math.max(minFontSize, 0.75 * fontSize)}>
            {subscript}
          </tspan>
          <tspan dy={-0.2 * fontSize}>{after}</tspan>
        </>
      )}
    </text>
  )
}

/** The length of an arrowhead is this many pixels plus this many line widths. */
const HEAD = { px: 4, widths: 3 } as const

const formatPoints = (points: readonly Point[]) =>
  points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ')

function Line(shape: LineShape) {
  const { points, width, style, hasHead, isDashed } = shape
  const tip = points.at(-1)
  if (tip === undefined) return null
  const length = hasHead ? HEAD.px + HEAD.widths * width : 0
  // The line ends at the base of its head.
  const shaft = points.slice(
    0,
    points.findLastIndex(({ x, y }) => Math.hypot(tip.x - x, tip.y - y) >= length) + 1,
  )
  const from = shaft.at(-1) ?? tip
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x)
  const [dx, dy] = [length * Math.cos(angle), length * Math.sin(angle)]
  const corner = (side: number) => ({ x: tip.x - dx + side * dy, y: tip.y - dy - side * dx })
  return (
    <g className={`figure-line ${style}`} {...paint(shape)}>
      <polyline
        points={formatPoints([...shaft, corner(0)])}
        strokeWidth={width}
        strokeDasharray={isDashed ? `${2 + 1.6 * width} ${2 + 1.2 * width}` : undefined}
      />
      {hasHead && <polygon points={formatPoints([tip, corner(0.5), corner(-0.5)])} />}
    </g>
  )
}
