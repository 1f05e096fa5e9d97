// The shapes that the logs are drawn with, apart from the rows themselves. All sizes are in CSS pixels.

import type { EntryPayload } from '#core/raft/model/commands.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import type { EntryLook } from '../../scene/EntryGlyph.tsx'
import { type Box, estimateLabelWidth, lerp } from '../../scene/geometry.ts'
import { type LabelTone, measureLabel } from '../../scene/LabelGlyph.tsx'
import type { Tally } from '../../scene/TallyGlyph.tsx'
import { formatConfigurationLabel } from '../../selectors/members.ts'

/** A point in CSS pixels. */
export interface Point {
  readonly x: number
  readonly y: number
}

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
  /** False leaves out the term, if there is a command to show instead. */
  readonly hasTerm?: boolean
  /** Raises the picture's smallest font size for this shape. */
  readonly minFontSize?: number
}

/** One line of text. Its box is an estimate, so `align` says which edge it keeps to. */
export interface TextShape extends Placed {
  readonly kind: 'text'
  readonly text: string
  readonly fontSize: number
  readonly align: Anchor['align']
  readonly style: 'title' | 'note' | 'strong' | 'warning' | 'loss' | 'inverse' | 'focus'
}

/** A few words in a pill, with a check mark or a cross. */
export interface LabelShape extends Placed {
  readonly kind: 'label'
  readonly text: string
  readonly tone: LabelTone
  readonly fontSize: number
}

/** The name at the start of a log. A leader's crown follows its box. */
export interface NameShape extends Placed {
  readonly kind: 'name'
  readonly text: string
  /** The term that the server leads, which colors its name and crown, or `null` if it wears no crown. */
  readonly leaderTerm: number | null
  /** Lines of small text below the name. */
  readonly notes: readonly string[]
  readonly fontSize: number
  readonly noteFontSize: number
  readonly style?: 'down' | 'violation' | undefined
  /** Puts the text in a disc as on the ring, which is as wide as the box. The crown is then above it, and the notes follow it. */
  readonly disc?: NameDisc | undefined
}

/** A server as its disc shows it: the role is its shape, and the term its color. */
export interface NameDisc {
  readonly role: ServerViewModel['role'] | 'down'
  readonly term: number
}

/** Returns the disc of a server. */
export const discOf = ({ role, state, currentTerm }: ServerViewModel): NameDisc => ({
  role: state === 'down' ? state : role,
  term: currentTerm,
})

/** A rounded rectangle. */
interface RectShape extends Placed {
  readonly kind: 'rect'
  readonly style:
    | 'column'
    | 'card'
    | 'prefix'
    | 'mismatch'
    | 'conflict'
    | 'envelope'
    | 'halo'
    | 'solid'
    | 'state'
    | 'changed'
    | 'stored'
    | 'committed'
    | 'unwritten'
    | 'value'
    | 'focus'
  readonly term?: number
}

/** A line or a small marker, given as SVG path data. */
interface PathShape {
  readonly kind: 'path'
  readonly style: 'route' | 'guide' | 'arrow' | 'next' | 'probing' | 'matched' | 'tie' | 'pointer' | 'disk'
  readonly d: string
  readonly opacity: number
  readonly term?: number
}

/** A snapshot outside a log. */
interface SnapshotShape extends Placed {
  readonly kind: 'snapshot'
  readonly minFontSize?: number
  readonly lastIncludedIndex: number
  readonly store: SnapshotViewModel['store']
  readonly term: number
}

/** The dots and the majority line of one quorum. */
interface TallyShape extends Placed {
  readonly kind: 'tally'
  readonly tally: Tally
  readonly pitch: number
}

/** Any shape of the logs. */
export type Shape =
  EntryShape | TextShape | LabelShape | NameShape | RectShape | PathShape | SnapshotShape | TallyShape

/** Returns the text of a log entry, such as `x←3` or `S1–5`. Without room for that, only a configuration is marked. */
export function formatEntryLabel(payload: EntryPayload, hasRoom = true): string {
  if (payload.kind !== 'Configuration') return hasRoom ? formatEntryPayload(payload) : ''
  return hasRoom ? formatConfigurationLabel(payload.configuration) : 'cfg'
}

/** Builds the shape of a log entry. */
export function entryShape(
  { index, term, command }: LogEntry,
  { hasLabel, ...rest }: Placed & Pick<EntryShape, 'look'> & { readonly hasLabel: boolean },
): EntryShape {
  return { kind: 'entry', index, term, label: formatEntryLabel(command, hasLabel), ...rest }
}

/** Builds the dotted outline of a place in a log that holds no entry. */
export const expectedShape = (box: Box, index: number, opacity: number): EntryShape => ({
  kind: 'entry',
  look: 'expected',
  index,
  term: 0,
  label: '',
  box,
  opacity,
})

/** Where to put something: `y` is its middle, and `x` is its left edge, its middle or its right edge. */
export interface Anchor extends Point {
  readonly align: 'left' | 'center' | 'right'
}

/** For each alignment, the fraction of the width that lies left of the anchor. */
export const ALIGNMENTS = { left: 0, center: 0.5, right: 1 } as const

/** Returns the box of the given size at an anchor. */
export const boxAt = ({ x, y, align }: Anchor, width: number, height: number): Box => ({
  x: x - ALIGNMENTS[align] * width,
  y: y - height / 2,
  width,
  height,
})

/** Builds a line of text. */
export function textShape(
  text: string,
  anchor: Anchor,
  options: Pick<TextShape, 'fontSize' | 'style'> & { readonly opacity?: number },
): TextShape {
  const { fontSize } = options
  const box = boxAt(anchor, estimateLabelWidth(text, fontSize), fontSize)
  return { kind: 'text', text, box, align: anchor.align, opacity: 1, ...options }
}

/** Builds a label. */
export function labelShape(
  text: string,
  anchor: Anchor,
  options: Pick<LabelShape, 'fontSize' | 'tone'> & { readonly opacity?: number },
): LabelShape {
  const { width, height } = measureLabel({ text, tone: options.tone, fontSize: options.fontSize })
  return { kind: 'label', text, box: boxAt(anchor, width, height), opacity: 1, ...options }
}

type TextStyle = Parameters<typeof textShape>[2]

/** Centers the first of `texts` that fits in an area, at `fontSize` or as little as `minFontSize`. None may fit. */
export function fitText(
  texts: readonly string[],
  area: Box,
  { minFontSize, ...style }: TextStyle & { readonly minFontSize: number },
): TextShape[] {
  const measureSize = (text: string) =>
    Math.min(style.fontSize, area.height, area.width / estimateLabelWidth(text, 1))
  const text = texts.find((candidate) => measureSize(candidate) >= minFontSize)
  if (text === undefined) return []
  return [textShape(text, { ...centerOf(area), align: 'center' }, { ...style, fontSize: measureSize(text) })]
}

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

/** Places the first of `texts` that fits in the scene, on the left of a box or else on its right. None may fit. */
export function textBeside(
  texts: readonly string[],
  box: Box,
  scene: Pick<Box, 'width'>,
  style: TextStyle,
): TextShape[] {
  if (box.height < style.fontSize) return []
  return texts
    .flatMap((text) => anchorsBeside(box, style.fontSize).map((anchor) => textShape(text, anchor, style)))
    .filter((shape) => shape.box.x >= 0 && rightOf(shape.box) <= scene.width)
    .slice(0, 1)
}

/** Moves a shape as little as possible so that it lies within a scene of the given size. */
export function keepInside<S extends Placed>(shape: S, { width, height }: Pick<Box, 'width' | 'height'>): S {
  const { box } = shape
  const x = clamp(box.x, 1, width - box.width - 1)
  return { ...shape, box: { ...box, x, y: clamp(box.y, 1, height - box.height - 1) } }
}

/** Limits a value to a range. The lower limit wins if they conflict. */
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

/** Returns the x coordinate of a box's right edge. */
export const rightOf = ({ x, width }: Box): number => x + width

/** Returns the middle of a box. */
export const centerOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })

/** Returns the smallest box that holds one or more boxes. */
export function enclose(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))]
  const bottom = Math.max(...boxes.map((box) => box.y + box.height))
  return { x, y, width: Math.max(...boxes.map(rightOf)) - x, height: bottom - y }
}

/** Grows a box by `margin` on every side. */
export const inflate = ({ x, y, width, height }: Box, margin: number): Box => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
})

/** Returns the horizontal strip that lies `fraction` of the way between two others. */
export const lerpBand = (
  from: Pick<Box, 'y' | 'height'>,
  to: Pick<Box, 'y' | 'height'>,
  fraction: number,
) => ({
  y: lerp(from.y, to.y, fraction),
  height: lerp(from.height, to.height, fraction),
})

/** Returns the box that lies `fraction` of the way between two boxes. */
export const lerpBox = (from: Box, to: Box, fraction: number): Box => ({
  x: lerp(from.x, to.x, fraction),
  width: lerp(from.width, to.width, fraction),
  ...lerpBand(from, to, fraction),
})
