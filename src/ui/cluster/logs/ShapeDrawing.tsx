import { dequal } from 'dequal'
import { memo } from 'react'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { termColor } from '../../components/format.ts'
import { EntryGlyph } from '../scene/EntryGlyph.tsx'
import type { Box, Size } from '../scene/geometry.ts'
import { LabelGlyph } from '../scene/LabelGlyph.tsx'
import { TallyGlyph } from '../scene/TallyGlyph.tsx'
import { NameGlyph } from './NameGlyph.tsx'
import type { TextShape } from './scene/shapes.ts'
import { ALIGNMENTS, rectShape, type Shape } from './scene/shapes.ts'
import { layOutSnapshotFace } from './scene/snapshot-face.ts'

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

const TEXT_ANCHORS = { left: 'start', center: 'middle', right: 'end' } as const

const colorOf = (term: number | undefined) => (term === undefined ? undefined : { color: termColor(term) })

/** A shape of one element is placed by its coordinates, which costs the browser much less than a transform. */
function ShapeDrawing({ shape, minFontSize }: { readonly shape: Shape; readonly minFontSize: number }) {
  // A pane that is too small for its picture can leave a box with a negative size, which SVG rejects.
  const hasNoRoom = shape.kind !== 'path' && (shape.box.width < 0 || shape.box.height < 0)
  if (shape.opacity <= 0 || hasNoRoom) return null
  const opacity = opacityAttribute(shape.opacity)
  switch (shape.kind) {
    case 'path':
      return (
        <path
          className={`logs-path ${shape.style}`}
          d={shape.d}
          style={colorOf(shape.term)}
          opacity={opacity}
        />
      )
    case 'rect':
      return (
        <rect
          className={`logs-rect ${shape.style}`}
          {...shape.box}
          rx={Math.min(9, shape.box.height / (shape.style === 'solid' ? 2 : 4))}
          style={colorOf(shape.term)}
          opacity={opacity}
        />
      )
    case 'text':
      return (
        <text
          className={`logs-text ${shape.style}`}
          x={shape.box.x + ALIGNMENTS[shape.align] * shape.box.width}
          y={shape.box.y + 0.86 * shape.box.height}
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

function drawSubscript({ text, fontSize }: TextShape, minFontSize: number) {
  const [, before, subscript, after] = /^(.*C)_([a-z,]+)(.*)$/.exec(text) ?? [text, text]
  return (
    <>
      <tspan>{before}</tspan>
      <tspan dy={0.2 * fontSize} fontSize={Math.max(minFontSize, 0.75 * fontSize)}>
        {subscript}
      </tspan>
      <tspan dy={-0.2 * fontSize}>{after}</tspan>
    </>
  )
}

function drawAtOrigin(shape: Exclude<Shape, { kind: 'path' | 'rect' | 'text' }>, minFontSize: number) {
  const { width, height } = shape.box
  const size = {
    width,
    height,
    minFontSize: Math.max(minFontSize, ('minFontSize' in shape && shape.minFontSize) || 0),
  }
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
  /** How much of the width, from the left, its words may take. The default is all of it. */
  readonly faceWidth?: number
  /** False leaves the place of the state empty. */
  readonly hasState?: boolean
  /** From 0 to 1. */
  readonly highlight?: number
}

/** Draws a snapshot as one solid block that holds a state, with its top left corner at the origin. */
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
    <g className="logs-snapshot" style={colorOf(term)}>
      <rect width={width} height={height} rx={Math.min(7, 0.2 * height)} />
      <ShapeList shapes={shapes} minFontSize={minFontSize} />
    </g>
  )
}
