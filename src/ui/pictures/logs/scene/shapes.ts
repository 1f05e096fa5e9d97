// The drawing primitives of the logs picture, such as entries, text, rectangles and paths, with functions
// that build and place them. A shape is plain data, which `ShapeDrawing` renders as SVG. The lessons' other
// diagrams use the same shapes. All sizes are in CSS pixels.

import { clamp } from '#core/base/clamp.ts'
import type { EntryPayload } from '#core/raft/model/commands.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { formatConfigurationLabel } from '../../../components/selectors/members.ts'
import type { EntryLook } from '../../common/EntryGlyph.tsx'
import type { Point, Size } from '../../common/geometry.ts'
import { type Box, centerOf, estimateLabelWidth, rightOf } from '../../common/geometry.ts'
import { type LabelTone, measureLabel } from '../../common/LabelGlyph.tsx'
import type { Tally } from '../../common/TallyGlyph.tsx'
import { measureTally } from '../../common/TallyGlyph.tsx'

interface Placed {
  readonly box: Box
  readonly opacity: number
}

/** An entry outside a log: in a message, erased, or expected. */
export interface EntryShape extends Placed {
  readonly kind: 'entry'
  readonly look: EntryLook
  readonly index: number
  readonly term: number
  readonly label: string
  /** If false, an entry that has a label shows the label without its term. */
  readonly hasTerm?: boolean
  /** Raises the picture's smallest font size for this shape. */
  readonly minFontSize?: number
}

/** One line of text. The width of its box is an estimate, so `align` says which edge or middle is exact. */
export interface TextShape extends Placed {
  readonly kind: 'text'
  readonly text: string
  readonly fontSize: number
  readonly align: keyof typeof ALIGNMENTS
  readonly style: 'title' | 'note' | 'strong' | 'granted' | 'warning' | 'loss' | 'inverse' | 'focus'
  /** The term whose color the text takes. Without one, `style` decides the color. */
  readonly term?: number | undefined
  /** Draws the name of a configuration, such as `C_old`, with a subscript. */
  readonly hasSubscript?: boolean
}

/** A few words in a pill, with a check mark or a cross. */
export interface LabelShape extends Placed {
  readonly kind: 'label'
  readonly text: string
  readonly tone: LabelTone
  readonly fontSize: number
}

/** The server's name at the start of a log. A leader's crown is drawn after the box. */
export interface NameShape extends Placed {
  readonly kind: 'name'
  readonly text: string
  /** The term that the server leads, which colors its name and crown, or `null` if it wears no crown. */
  readonly leaderTerm: number | null
  /** Lines of small text below the name. */
  readonly notes: readonly string[]
  readonly fontSize: number
  readonly noteFontSize: number
  readonly style?: 'down' | 'violation' | 'outdated' | undefined
  /**
   * Draws the name in a disc as wide as the box, as on the ring of servers. The crown is then above the disc,
   * and the notes come after it.
   */
  readonly disc?: NameDisc | undefined
}

/** How a server's disc looks: the role decides its shape, and the term its color. */
export interface NameDisc {
  readonly role: ServerViewModel['role'] | 'down'
  readonly term: number
}

/** Returns the disc of a server. */
export const discOf = ({ role, state, currentTerm }: ServerViewModel): NameDisc => ({
  role: state === 'down' ? state : role,
  term: currentTerm,
})

/** A rounded rectangle. Its `style` is a CSS class (see logs-drawing.css), and `term` gives it that term's color. */
interface RectShape extends Placed {
  readonly kind: 'rect'
  readonly style:
    | 'column'
    | 'card'
    | 'slot'
    | 'match'
    | 'mismatch'
    | 'envelope'
    | 'sent'
    | 'halo'
    | 'solid'
    | 'state'
    | 'changed'
    | 'stored'
    | 'committed'
    | 'unwritten'
    | 'value'
    | 'focus'
  readonly term?: number | undefined
}

/** A line or a small marker, given as SVG path data. Its `style` is a CSS class. */
interface PathShape {
  readonly kind: 'path'
  readonly style:
    | 'route'
    | 'guide'
    | 'arrow'
    | 'next'
    | 'probing'
    | 'matched'
    | 'tie'
    | 'pointer'
    | 'disk'
    | 'wall'
    | 'pause'
  readonly d: string
  readonly opacity: number
  readonly term?: number | undefined
  /** Set for a marker of a leader's nextIndex or matchIndex: that leader, and where a click selects it. */
  readonly target?: { readonly server: number; readonly box: Box }
}

/** A snapshot outside a log. */
export interface SnapshotShape extends Placed, Pick<SnapshotViewModel, 'lastIncludedIndex' | 'store'> {
  readonly kind: 'snapshot'
  readonly term: number
  readonly minFontSize?: number
}

/** The dots and the majority line of one quorum. */
interface TallyShape extends Placed {
  readonly kind: 'tally'
  readonly tally: Tally
  /** The distance from one dot to the next. */
  readonly pitch: number
}

/** Any shape of the logs. */
export type Shape =
  EntryShape | TextShape | LabelShape | NameShape | RectShape | PathShape | SnapshotShape | TallyShape

/**
 * Returns the text of a log entry, such as `x←3` or `S1–5`. Without `hasSpace`, a configuration entry gets
 * `cfg` and any other entry an empty string.
 */
export function formatEntryLabel(payload: EntryPayload, hasSpace = true): string {
  if (payload.kind !== 'Configuration') return hasSpace ? formatEntryPayload(payload) : ''
  return hasSpace ? formatConfigurationLabel(payload.configuration) : 'cfg'
}

/** Builds the shape of a log entry. */
export function entryShape(
  { index, term, command }: LogEntry,
  {
    hasLabel = true,
    ...placement
  }: Pick<EntryShape, 'box' | 'look'> & { opacity?: number; hasLabel?: boolean },
): EntryShape {
  return { kind: 'entry', index, term, label: formatEntryLabel(command, hasLabel), opacity: 1, ...placement }
}

/** Builds the shape of a server's snapshot. */
export function snapshotShape(snapshot: SnapshotViewModel, box: Box): SnapshotShape {
  const { lastIncludedIndex, lastIncludedTerm: term, store } = snapshot
  return { kind: 'snapshot', lastIncludedIndex, term, store, box, opacity: 1 }
}

/** Builds a tally whose dots are `pitch` apart. */
export function tallyShape(tally: Tally, anchor: Anchor, pitch: number, opacity = 1): TallyShape {
  return { kind: 'tally', tally, pitch, box: boxAt(anchor, measureTally(tally, pitch)), opacity }
}

/** Builds the dotted outline of a place in a log that has no entry. Term 0 stands for no term. */
export const expectedShape = (box: Box, index: number, opacity: number): EntryShape => ({
  kind: 'entry',
  look: 'expected',
  index,
  term: 0,
  label: '',
  box,
  opacity,
})

/** The opacity of a rectangle or a path, which is 1 by default, and the term whose color it has. */
type Paint = { readonly opacity?: number; readonly term?: number | undefined }

/** Builds a rounded rectangle. */
export const rectShape = (style: RectShape['style'], box: Box, paint?: Paint): Shape => ({
  kind: 'rect',
  style,
  box,
  opacity: 1,
  ...paint,
})

/** Builds a line or a marker from SVG path data. */
export const pathShape = (style: PathShape['style'], d: string, paint?: Paint): Shape => ({
  kind: 'path',
  style,
  d,
  opacity: 1,
  ...paint,
})

/** Where to put something. The point is its middle, unless `align` makes `x` its left or right edge. */
export interface Anchor extends Point {
  readonly align?: 'left' | 'right'
}

/** For each alignment, the fraction of the width that lies left of the anchor. */
export const ALIGNMENTS = { left: 0, center: 0.5, right: 1 } as const

/** Returns the box of the given size at an anchor. */
export const boxAt = ({ x, y, align }: Anchor, { width, height }: Size): Box => ({
  x: x - ALIGNMENTS[align ?? 'center'] * width,
  y: y - height / 2,
  width,
  height,
})

/** How a line of text looks. It is opaque by default. */
export type TextStyle = Omit<TextShape, 'kind' | 'text' | 'box' | 'align' | 'opacity'> & {
  readonly opacity?: number
}

/** Builds a line of text. */
export function textShape(text: string, anchor: Anchor, style: TextStyle): TextShape {
  const { fontSize, hasSubscript } = style
  const width = estimateLabelWidth(hasSubscript ? text.replace('_', '') : text, fontSize)
  return {
    kind: 'text',
    text,
    box: boxAt(anchor, { width, height: fontSize }),
    align: anchor.align ?? 'center',
    opacity: 1,
    ...style,
  }
}

/** Builds a label. */
export function labelShape(text: string, anchor: Anchor, style: LabelStyle): LabelShape {
  return { kind: 'label', text, box: boxAt(anchor, measureLabel({ text, ...style })), opacity: 1, ...style }
}

type LabelStyle = Pick<LabelShape, 'fontSize' | 'tone'> & { readonly opacity?: number }

/**
 * Builds the first of `texts` that fits into `maxWidth`, shrinking its font as far as `minFontSize`. Returns
 * a list with that one shape, or an empty list if no text fits.
 */
export function fitText(
  texts: readonly string[],
  anchor: Anchor,
  options: FittedStyle & { readonly maxWidth: number },
): TextShape[] {
  const { maxWidth, minFontSize, ...style } = options
  for (const text of texts) {
    const widthEm = textShape(text, anchor, { ...style, fontSize: 1 }).box.width
    const fontSize = Math.min(style.fontSize, maxWidth / widthEm)
    if (fontSize >= minFontSize) return [textShape(text, anchor, { ...style, fontSize })]
  }
  return []
}

type FittedStyle = TextStyle & { readonly minFontSize: number }

/** Like `fitText`, for text that is centered in an area. */
export const fitTextIn = (texts: readonly string[], area: Box, style: FittedStyle): TextShape[] =>
  fitText(texts, centerOf(area), {
    ...style,
    fontSize: Math.min(style.fontSize, area.height),
    maxWidth: area.width,
  })

/** The space between a box and the words beside it, in ems. */
const BESIDE_GAP_EM = 0.8

/** Returns the anchors for words on the left and on the right of a box. */
export function anchorsBeside(box: Box, fontSize: number): [left: Anchor, right: Anchor] {
  const [{ y }, gap] = [centerOf(box), BESIDE_GAP_EM * fontSize]
  return [
    { x: box.x - gap, y, align: 'right' },
    { x: rightOf(box) + gap, y, align: 'left' },
  ]
}

/**
 * Places the first of `texts` that fits in the picture, on the left of a box or else on its right. Returns a
 * list with that one shape, or an empty list if no text fits or the box is lower than the text.
 *
 * A warning or a loss goes on the left only if no wording fits on the right. The entries on the left of a
 * conflict are those that match, and the text would seem to be about them.
 */
export function textBeside(
  texts: readonly string[],
  box: Box,
  scene: Pick<Box, 'width'>,
  style: TextStyle,
): TextShape[] {
  if (box.height < style.fontSize) return []
  const fitting = texts
    .flatMap((text) => anchorsBeside(box, style.fontSize).map((anchor) => textShape(text, anchor, style)))
    .filter((shape) => shape.box.x >= 0 && rightOf(shape.box) <= scene.width)
  const prefersRight = style.style === 'warning' || style.style === 'loss'
  return (prefersRight ? sortRightFirst(fitting, box) : fitting).slice(0, 1)
}

/** Puts the shapes on the right of a box before those on its left, and otherwise keeps their order. */
const sortRightFirst = <S extends Placed>(shapes: readonly S[], { x }: Box): S[] =>
  shapes.toSorted((a, b) => Number(a.box.x < x) - Number(b.box.x < x))

/** The space that `keepInside` leaves at each edge of the picture. */
export const EDGE_MARGIN_PX = 1

/** Moves a shape as little as possible so that it lies within a picture of the given size. */
export function keepInside<S extends Placed>(shape: S, { width, height }: Size): S {
  const { box } = shape
  const x = clamp(box.x, EDGE_MARGIN_PX, width - box.width - EDGE_MARGIN_PX)
  const y = clamp(box.y, EDGE_MARGIN_PX, height - box.height - EDGE_MARGIN_PX)
  return { ...shape, box: { ...box, x, y } }
}
