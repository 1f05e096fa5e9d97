// Turns shapes into SVG elements. A shape's position is in CSS pixels, and its `style` names a class in
// logs-drawing.css.

import { dequal } from 'dequal'
import { memo } from 'react'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { termColor } from '../../components/format.ts'
import { EntryGlyph } from '../common/EntryGlyph.tsx'
import type { Box, Size } from '../common/geometry.ts'
import { LabelGlyph } from '../common/LabelGlyph.tsx'
import { TallyGlyph } from '../common/TallyGlyph.tsx'
import { NameGlyph } from './NameGlyph.tsx'
import { ALIGNMENTS, rectShape, type Shape, type TextShape } from './scene/shapes.ts'
import { layOutSnapshotFace } from './scene/snapshot-face.ts'
import './logs-drawing.css'

interface Props {
  readonly shapes: readonly Shape[]
  readonly minFontSize: number
}

/** Draws shapes in order. It renders again only if one of them has changed. */
export const ShapeList = memo(function ShapeList({ shapes, minFontSize }: Props) {
  return shapes.map((shape, i) => <ShapeDrawing key={i} shape={shape} minFontSize={minFontSize} />)
}, dequal)

/** Returns the transform that moves the origin to a box's top left corner. */
export const translateTo = ({ x, y }: Box): string => `translate(${x.toFixed(2)} ${y.toFixed(2)})`

/** Returns the value of an `opacity` attribute, which is left out for an opaque element. */
export const opacityAttribute = (opacity: number): string | undefined =>
  opacity >= 1 ? undefined : opacity.toFixed(2)

/** Returns the corner radius of a cell of the logs that is `height` pixels high. */
export const cellCornerRadius = (height: number): number => Math.min(7, 0.2 * height)

const MAX_RECT_RADIUS_PX = 9
/** The corner radii that are not a quarter of the height: a `solid` rectangle is a pill, and a slot is square. */
const RECT_ROUNDING: Partial<Record<string, number>> = { solid: 1 / 2, slot: 0 }
const TEXT_ANCHORS = { left: 'start', center: 'middle', right: 'end' } as const
/** How far the baseline is below the top of a text's box, as a fraction of the box's height. */
const BASELINE_RATIO = 0.86
/** A subscript's font size and its distance below the baseline, in ems of the text around it. */
const SUBSCRIPT_EM = { fontSize: 0.75, drop: 0.2 }

const termColorStyle = (term: number | undefined) =>
  term === undefined ? undefined : { color: termColor(term) }

/**
 * Draws one shape. A path, rectangle or text is a single SVG element and is placed by its coordinates, which costs the
 * browser much less than a transform. Any other shape is drawn at the origin, in a group that is moved into place.
 */
function ShapeDrawing({ shape, minFontSize }: { readonly shape: Shape; readonly minFontSize: number }) {
  // A pane that is too small for its picture can leave a box with a negative size, which SVG rejects.
  const hasNegativeSize = shape.kind !== 'path' && (shape.box.width < 0 || shape.box.height < 0)
  if (shape.opacity <= 0 || hasNegativeSize) return null
  const opacity = opacityAttribute(shape.opacity)
  switch (shape.kind) {
    case 'path':
      return (
        <path
          className={`logs-path ${shape.style}`}
          d={shape.d}
          style={termColorStyle(shape.term)}
          opacity={opacity}
        />
      )
    case 'rect':
      return (
        <rect
          className={`logs-rect ${shape.style}`}
          {...shape.box}
          rx={Math.min(MAX_RECT_RADIUS_PX, shape.box.height * (RECT_ROUNDING[shape.style] ?? 1 / 4))}
          style={termColorStyle(shape.term)}
          opacity={opacity}
        />
      )
    case 'text':
      return (
        <text
          className={`logs-text ${shape.style}`}
          x={shape.box.x + ALIGNMENTS[shape.align] * shape.box.width}
          y={shape.box.y + BASELINE_RATIO * shape.box.height}
          textAnchor={TEXT_ANCHORS[shape.align]}
          fontSize={shape.fontSize}
          style={shape.term === undefined ? undefined : { fill: termColor(shape.term) }}
          opacity={opacity}
        >
          {shape.hasSubscript ? drawSubscript(shape, minFontSize) : shape.text}
        </text>
      )
  }
  return (
    <g transform={translateTo(shape.box)} opacity={opacity}>
      {drawAtOrigin(shape, minFontSize)}
    </g>
  )
}

/** Draws a text that names a configuration, such as `C_old,new` (§6), with the part after `C_` as a subscript. */
function drawSubscript({ text, fontSize }: TextShape, minFontSize: number) {
  const [, before, subscript, after] = /^(.*C)_([a-z,]+)(.*)$/.exec(text) ?? [text, text]
  return (
    <>
      <tspan>{before}</tspan>
      <tspan
        dy={SUBSCRIPT_EM.drop * fontSize}
        fontSize={Math.max(minFontSize, SUBSCRIPT_EM.fontSize * fontSize)}
      >
        {subscript}
      </tspan>
      <tspan dy={-SUBSCRIPT_EM.drop * fontSize}>{after}</tspan>
    </>
  )
}

function drawAtOrigin(shape: Exclude<Shape, { kind: 'path' | 'rect' | 'text' }>, minFontSize: number) {
  const { width, height } = shape.box
  const shapeMinFontSize = 'minFontSize' in shape ? shape.minFontSize : undefined
  const size = { width, height, minFontSize: Math.max(minFontSize, shapeMinFontSize || 0) }
  switch (shape.kind) {
    case 'entry':
      return (
        <EntryGlyph
          look={shape.look}
          term={shape.term}
          label={shape.label}
          hasTerm={shape.hasTerm ?? true}
          {...size}
        />
      )
    case 'snapshot':
      return <SnapshotGlyph {...shape} {...size} />
    case 'name':
      return <NameGlyph {...shape} />
    case 'tally':
      return <TallyGlyph tally={shape.tally} pitch={shape.pitch} />
    case 'label':
      return <LabelGlyph text={shape.text} tone={shape.tone} fontSize={shape.fontSize} />
  }
}

interface SnapshotGlyphProps extends Size, Pick<SnapshotViewModel, 'store'> {
  readonly lastIncludedIndex: number
  readonly term: number
  readonly minFontSize: number
  /** How much of the width, from the left, the title and the state may take. The default is all of it. */
  readonly faceWidth?: number
  /** Whether to draw the saved state. If not, its place is left empty. */
  readonly hasState?: boolean
  /** The opacity of the highlight on a state that was just saved or loaded, from 0 to 1. */
  readonly highlight?: number
}

/** Draws a snapshot (§7) as a block with a title and the saved state, with its top left corner at the origin. */
export function SnapshotGlyph(props: SnapshotGlyphProps) {
  const { term, width, height, minFontSize, faceWidth = width, hasState = true, highlight = 0 } = props
  const { title, state } = layOutSnapshotFace(props, { width: faceWidth, height }, minFontSize)
  const shapes: Shape[] = title === null ? [] : [title]
  if (state !== null && hasState)
    shapes.push(
      rectShape('state', state.box),
      rectShape('changed', state.box, { opacity: highlight }),
      state.text,
    )
  return (
    <g className="logs-snapshot" style={termColorStyle(term)}>
      <rect width={width} height={height} rx={cellCornerRadius(height)} />
      <ShapeList shapes={shapes} minFontSize={minFontSize} />
    </g>
  )
}
