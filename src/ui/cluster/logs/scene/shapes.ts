// The shapes that the logs are drawn with, apart from the rows themselves. All sizes are in CSS pixels.

import type { EntryPayload } from '#core/raft/model/commands.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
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
  /** In degrees, clockwise. */
  readonly tilt?: number
}

/** One line of text. Its box is an estimate, so `align` says which edge it keeps to. */
export interface TextShape extends Placed {
  readonly kind: 'text'
  readonly text: string
  readonly fontSize: number
  readonly align: Anchor['align']
  readonly style: 'title' | 'note' | 'strong' | 'warning' | 'loss' | 'inverse' | 'focus'
}

/** A few words in a pill, or just a check mark or a cross. */
export interface LabelShape extends Placed {
  readonly kind: 'label'
  readonly text: string
  readonly tone: LabelTone
  readonly fontSize: number
  readonly term?: number
}

/** A message in flight. It is a pill, so that it cannot be taken for a cell of a log. */
export interface CapsuleShape extends Placed {
  readonly kind: 'capsule'
  readonly text: string
  readonly fontSize: number
  readonly term: number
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
}

/** A rounded rectangle. */
interface RectShape extends Placed {
  readonly kind: 'rect'
  readonly style:
    | 'column'
    | 'card'
    | 'prefix'
    | 'match'
    | 'mismatch'
    | 'envelope'
    | 'solid'
    | 'halo'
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
  readonly style:
    | 'route'
    | 'guide'
    | 'arrow'
    | 'next'
    | 'probing'
    | 'matched'
    | 'tick'
    | 'figure'
    | 'tie'
    | 'pointer'
    | 'disk'
  readonly d: string
  readonly opacity: number
  readonly term?: number
}

/** A snapshot outside a log. */
interface SnapshotShape extends Placed {
  readonly kind: 'snapshot'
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
  | EntryShape
  | CapsuleShape
  | TextShape
  | LabelShape
  | NameShape
  | RectShape
  | PathShape
  | SnapshotShape
  | TallyShape

/** Returns the text of a log entry, such as `x←3` or `S1–5`. */
export const formatEntryLabel = (payload: EntryPayload): string =>
  payload.kind === 'Configuration'
    ? formatConfigurationLabel(payload.configuration)
    : formatEntryPayload(payload)

/** Builds the shape of a log entry. */
export function entryShape(
  { index, term, command }: LogEntry,
  { hasLabel, ...rest }: Placed & Pick<EntryShape, 'look' | 'tilt'> & { readonly hasLabel: boolean },
): EntryShape {
  return { kind: 'entry', index, term, label: hasLabel ? formatEntryLabel(command) : '', ...rest }
}

/** Builds the dotted outline of the place that an entry is heading for. */
export const expectedShape = (box: Box, index: number, term: number, opacity = 1): EntryShape => ({
  kind: 'entry',
  look: 'expected',
  index,
  term,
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

/** Builds a label. Without text, it is only the mark of its tone. */
export function labelShape(
  text: string,
  anchor: Anchor,
  options: Pick<LabelShape, 'fontSize' | 'tone' | 'term'> & { readonly opacity?: number },
): LabelShape {
  const { width, height } = measureLabel({ text, tone: options.tone, fontSize: options.fontSize })
  return { kind: 'label', text, box: boxAt(anchor, width, height), opacity: 1, ...options }
}

/** Builds a message in flight. */
export function capsuleShape(
  text: string,
  anchor: Anchor,
  options: Pick<CapsuleShape, 'fontSize' | 'term' | 'opacity'>,
): CapsuleShape {
  const { width, height } = measureLabel({ text, tone: 'plain', fontSize: options.fontSize })
  return { kind: 'capsule', text, box: boxAt(anchor, width, height), ...options }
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

/** Grows a box by `margin` on every side. */
export const inflate = ({ x, y, width, height }: Box, margin: number): Box => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
})

/** Returns the box that lies `fraction` of the way between two boxes. */
export const lerpBox = (from: Box, to: Box, fraction: number): Box => ({
  x: lerp(from.x, to.x, fraction),
  y: lerp(from.y, to.y, fraction),
  width: lerp(from.width, to.width, fraction),
  height: lerp(from.height, to.height, fraction),
})
