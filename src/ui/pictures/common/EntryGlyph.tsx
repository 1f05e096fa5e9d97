import { memo } from 'react'
import { clamp } from '#core/base/clamp.ts'
import { formatEntryTerm, termColor } from '../../components/format.ts'
import type { Size } from './geometry.ts'
import { centeredBaseline, estimateLabelWidth, truncateLabel } from './geometry.ts'
import './scene.css'

/**
 * How an entry is drawn:
 * - `command`: a client's command, which has no term until a leader appends it
 * - `stored`: in a log or a message, and not known to be committed (tinted)
 * - `committed`: known to be committed (solid)
 * - `skipped`: committed, but the state machine did not carry it out (solid, with its command struck through)
 * - `unknown`: its commit status could not be worked out (hollow, with a solid outline)
 * - `possible`: may or may not be committed, because only the logs are known, and not the run that led to them
 *   (tinted, with a solid corner)
 * - `unwritten`: only in memory, waiting for the disk (hollow and dotted)
 * - `probe`: the prevLogTerm that an AppendEntries asks about (dashed, with a question mark, or its label if
 *   that fits)
 * - `expected`: the empty place that an entry is heading for (dotted, with no term)
 * - `erased`: removed from a log (struck through)
 */
export type EntryLook =
  | 'command'
  | 'stored'
  | 'committed'
  | 'skipped'
  | 'unknown'
  | 'possible'
  | 'unwritten'
  | 'probe'
  | 'expected'
  | 'erased'

interface Props extends Size {
  readonly look: EntryLook
  readonly term: number
  /**
   * The command, such as `x←3`. It is wrapped or shortened to fit. If it is empty or there is no space, only
   * the term is shown.
   */
  readonly label: string
  /** False leaves out the term, if there is a command to show instead. */
  readonly hasTerm?: boolean
  /** The smallest font size, in CSS pixels. */
  readonly minFontSize: number
}

const CORNER_RADIUS = { ofHeight: 0.2, maxPx: 7 } as const
/** The size of a `possible` entry's solid corner, as a share of its shorter side. */
const SOLID_CORNER_SHARE = 0.45
/** The strike through a flat entry is thin, so that the text under it can be read. */
const STRIKE = { insetPx: 3, maxWidthPx: 2, widthShareOfHeight: 0.07 } as const

/**
 * Draws a log entry with its top left corner at the origin. It looks the same in a log, a message and an export.
 *
 * The command goes below the term or, in a flat entry (one too low for two lines), beside it. If there is no space for
 * the command, only the term is shown.
 */
export const EntryGlyph = memo(function EntryGlyph(props: Props) {
  const { look, term, width, height } = props
  if (width < 0 || height < 0) return null
  const rx = Math.min(CORNER_RADIUS.maxPx, CORNER_RADIUS.ofHeight * height)
  // An opaque base keeps the background from showing through a tinted face. A committed entry's face is solid.
  return (
    <g className={`scene-entry ${look}`} style={look === 'command' ? undefined : { color: termColor(term) }}>
      {look !== 'committed' && <rect className="entry-base" width={width} height={height} rx={rx} />}
      <rect className="entry-face" width={width} height={height} rx={rx} />
      {look === 'possible' && (
        <path
          className="entry-corner"
          d={cornerPath(width, SOLID_CORNER_SHARE * Math.min(width, height), rx)}
        />
      )}
      {look === 'erased' && (
        <path
          className="entry-strike"
          d={strikePath(props, STRIKE.insetPx)}
          strokeWidth={Math.min(STRIKE.maxWidthPx, STRIKE.widthShareOfHeight * height)}
        />
      )}
      <EntryText {...props} />
    </g>
  )
})

/** The solid corner is the top right one, because the term can be in the top left. */
const cornerPath = (width: number, size: number, radius: number) =>
  `M${width} ${size}V${radius}a${radius} ${radius} 0 0 0 ${-radius} ${-radius}H${width - size}z`

const strikePath = ({ width, height }: Size, inset: number) =>
  `M${inset} ${height - inset}L${width - inset} ${inset}`

/** Font sizes, as shares of the entry's height. */
const FONT_SHARE = {
  term: 0.25,
  labelBelow: 0.35,
  labelBeside: 0.5,
  centered: 0.42,
  termAlone: 0.56,
} as const
/** The least space to the left and right of a text. */
const MARGIN_PX = { centered: 2, label: 2.5, probeLabel: 4 } as const
/** The height that an entry needs besides that of its text. */
const VERTICAL_PADDING_PX = { oneLine: 3, twoLines: 5 } as const
/** The term is indented by a share of the entry's height, and has this much space around it. */
const TERM_SPACING = { indentShare: 0.1, leftPx: 1, rightPx: 3, topPx: 1.5 } as const
/** The baseline of a command below the term, as a share of the entry's height. */
const LOWER_BASELINE_SHARE = 0.84
/** The distance between the baselines of a wrapped command. */
const LINE_HEIGHT_EM = 1.05
/** A command is not shortened to less than this width, in ems, below or beside the term. */
const MIN_LABEL_WIDTH_EM = { below: 1.8, beside: 3 } as const
/** A command grows until it fills this share of the width that it has. */
const MAX_LABEL_FILL = 0.92
/** A term on its own stops growing once the entry is this many times as high as it is wide. */
const MAX_TERM_ASPECT = 1.3
/** A term on its own is at most as wide as this many digits of full size, which keeps it clear of the entry's border. */
const MAX_TERM_DIGITS = 2.2
/** An entry whose height is less than this, in ems, has no text. */
const MIN_HEIGHT_EM = 0.9

/** Draws an entry's command, its term or both, depending on its look and its size. */
function EntryText(props: Props) {
  const { look, label, hasTerm = true } = props
  if (look === 'command' || look === 'expected' || (!hasTerm && label !== '')) return drawLabelAlone(props)
  if (look === 'probe') return drawProbe(props)
  return drawTermAndLabel(props) ?? drawTermAlone(props)
}

function drawLabelAlone(props: Props) {
  const { label, width, minFontSize } = props
  if (label === '') return null
  return <CenteredText {...props} text={truncateLabel(label, minFontSize, width - 2 * MARGIN_PX.label)} />
}

function drawProbe(props: Props) {
  const { term, label, width, minFontSize } = props
  const margin = MARGIN_PX.probeLabel
  if (label !== '' && estimateLabelWidth(label, minFontSize) <= width - 2 * margin)
    return <CenteredText {...props} text={label} margin={margin} />
  // `formatEntryTerm` takes 0 to mean an unknown term and returns "?", so do not add a second question mark.
  return <CenteredText {...props} text={term > 0 ? `${formatEntryTerm(term)}?` : formatEntryTerm(term)} />
}

/** Draws the term in the middle. In a narrow entry, its size follows the width instead of the height. */
function drawTermAlone(props: Props) {
  const { term, width, height } = props
  const share = FONT_SHARE.termAlone * Math.min(1, (MAX_TERM_ASPECT * width) / height)
  const text = formatEntryTerm(term)
  return <CenteredText {...props} text={text} share={share * Math.min(1, MAX_TERM_DIGITS / text.length)} />
}

/** Draws the command below the term or, in a flat entry, beside it. Returns `null` without a command or space. */
function drawTermAndLabel(props: Props) {
  const { term, label, width, height, minFontSize } = props
  if (label === '' || height < minFontSize + VERTICAL_PADDING_PX.oneLine) return null
  // Fonts follow the shorter side, so that the text of a narrow entry is no larger than that of a square one.
  const termSize = Math.max(minFontSize, FONT_SHARE.term * Math.min(width, height))
  const area = findLabelArea(props, termSize)
  // A long command can be shortened to `minWidthEm`. A command that is shorter than that needs only its own width.
  const fullWidthEm = estimateLabelWidth(label, 1)
  const neededWidthEm = Math.min(fullWidthEm, area.minWidthEm)
  if (area.width < neededWidthEm * minFontSize) return null

  const { firstLine, secondLine, fontSize } = fitLabel(props, area, termSize)
  const { indentShare, leftPx, topPx } = TERM_SPACING
  const termY = area.isBelowTerm ? termSize + topPx : centeredBaseline(height / 2, termSize)
  const lastLineY = area.isBelowTerm ? LOWER_BASELINE_SHARE * height : centeredBaseline(height / 2, fontSize)
  const drawLine = (text: string, y: number) => (
    <text className="entry-label" x={area.left + area.width / 2} y={y} fontSize={fontSize}>
      {text}
    </text>
  )
  return (
    <>
      <text className="entry-term" x={indentShare * height + leftPx} y={termY} fontSize={termSize}>
        {formatEntryTerm(term)}
      </text>
      {secondLine && drawLine(firstLine, lastLineY - LINE_HEIGHT_EM * fontSize)}
      {drawLine(secondLine ?? firstLine, lastLineY)}
    </>
  )
}

/** The part of an entry that its term leaves for the command. Lengths are in CSS pixels unless they say otherwise. */
interface LabelArea {
  readonly isBelowTerm: boolean
  readonly left: number
  readonly width: number
  readonly minWidthEm: number
  readonly maxFontSize: number
}

function findLabelArea({ term, width, height, minFontSize }: Props, termSize: number): LabelArea {
  const heightBelow = height - termSize - VERTICAL_PADDING_PX.twoLines
  if (heightBelow >= minFontSize)
    return {
      isBelowTerm: true,
      left: MARGIN_PX.label,
      width: width - MARGIN_PX.label - MARGIN_PX.label,
      minWidthEm: MIN_LABEL_WIDTH_EM.below,
      maxFontSize: Math.min(FONT_SHARE.labelBelow * Math.min(width, height), heightBelow),
    }
  const { indentShare, leftPx, rightPx } = TERM_SPACING
  const termWidth =
    estimateLabelWidth(formatEntryTerm(term), termSize) + indentShare * height + (leftPx + rightPx)
  return {
    isBelowTerm: false,
    left: termWidth,
    width: width - termWidth - MARGIN_PX.label,
    minWidthEm: MIN_LABEL_WIDTH_EM.beside,
    maxFontSize: FONT_SHARE.labelBeside * height,
  }
}

/** Wraps and shortens the command until it fits at the smallest font size, and then enlarges it to fill its area. */
function fitLabel({ label, height, minFontSize }: Props, area: LabelArea, termSize: number) {
  // Two lines must fit between the term's baseline and the baseline of the lower line.
  const heightForLines = LOWER_BASELINE_SHARE * height - termSize - TERM_SPACING.topPx
  const maxTwoLineSize = heightForLines / (2 * LINE_HEIGHT_EM)
  const lines = maxTwoLineSize >= minFontSize ? wrapLabel(label, minFontSize, area.width) : [label]
  const [firstLine = '', secondLine] = lines.map((line) => truncateLabel(line, minFontSize, area.width))
  const widthEm = Math.max(estimateLabelWidth(firstLine, 1), estimateLabelWidth(secondLine ?? '', 1))
  const maxFontSize = secondLine ? Math.min(area.maxFontSize, maxTwoLineSize) : area.maxFontSize
  const fontSize = clamp((MAX_LABEL_FILL * area.width) / widthEm, minFontSize, maxFontSize)
  return { firstLine, secondLine, fontSize }
}

/** Breaks a write that is wider than `maxWidth` pixels at its arrow, which stays with the value if it fits there. */
function wrapLabel(label: string, fontSize: number, maxWidth: number): string[] {
  const fits = (text: string) => estimateLabelWidth(text, fontSize) <= maxWidth
  const [, key, value] = /^(.+?)←(.+)$/.exec(label) ?? []
  if (key === undefined || value === undefined || fits(label)) return [label]
  if (fits(`←${value}`)) return [key, `←${value}`]
  return [`${truncateLabel(key, fontSize, maxWidth - estimateLabelWidth('←', fontSize))}←`, value]
}

/**
 * Draws one line of text in the middle of an entry, or an ellipsis if the text would be too small to read.
 * `margin` is the space on either side in CSS pixels, and `share` is the font size as a share of the height.
 */
function CenteredText(
  props: Props & { readonly text: string; readonly margin?: number; readonly share?: number },
) {
  const { width, height, minFontSize, margin = MARGIN_PX.centered, share = FONT_SHARE.centered } = props
  const fittingSize = (text: string) => (width - 2 * margin) / estimateLabelWidth(text, 1)
  const text = fittingSize(props.text) >= minFontSize ? props.text : '…'
  const size = Math.max(minFontSize, Math.min(share * height, MAX_LABEL_FILL * fittingSize(text)))
  if (fittingSize(text) < minFontSize || height < MIN_HEIGHT_EM * size) return null
  return (
    <text className="entry-only" x={width / 2} y={centeredBaseline(height / 2, size)} fontSize={size}>
      {text}
    </text>
  )
}
