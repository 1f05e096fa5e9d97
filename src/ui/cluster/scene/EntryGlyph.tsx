import { memo } from 'react'
import { formatEntryTerm, termColor } from '../../components/format.ts'
import type { Size } from './geometry.ts'
import { estimateLabelWidth, truncateLabel } from './geometry.ts'
import './scene.css'

/**
 * How an entry is drawn:
 * - `command`: a client's command, which has no term until a leader appends it
 * - `stored`: in a log or a message, and not known to be committed (tinted)
 * - `committed`: known to be committed (solid)
 * - `skipped`: committed, but the state machine did not carry it out (solid, with its command struck through)
 * - `unknown`: its commit status could not be worked out (hollow, with a solid outline)
 * - `possible`: committed in some of the runs that lead to these logs (tinted, with a solid corner)
 * - `unwritten`: only in memory, waiting for the disk (hollow)
 * - `probe`: the prevLogTerm that an AppendEntries asks about (dashed, with a question mark, or its label if that fits)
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
  /** The command, such as `x←3`. It is shortened to fit. If it is empty or there is no room, only the term is shown. */
  readonly label: string
  /** False leaves out the term, if there is a command to show instead. */
  readonly hasTerm?: boolean
  /** The smallest font size, in CSS pixels. */
  readonly minFontSize: number
}

/** Draws a log entry with its top left corner at the origin. It looks the same in a log, a message and an export. */
export const EntryGlyph = memo(function EntryGlyph(props: Props) {
  const { look, term, width, height } = props
  if (width < 0 || height < 0) return null
  const rx = Math.min(7, 0.2 * height)
  return (
    <g className={`scene-entry ${look}`} style={look === 'command' ? undefined : { color: termColor(term) }}>
      {look !== 'committed' && <rect className="entry-base" width={width} height={height} rx={rx} />}
      <rect className="entry-face" width={width} height={height} rx={rx} />
      {look === 'possible' && (
        <path className="entry-corner" d={cornerPath(0.45 * Math.min(width, height), rx)} />
      )}
      {look === 'erased' && <path className="entry-strike" d={`M3 ${height - 3}L${width - 3} 3`} />}
      <EntryText {...props} />
    </g>
  )
})

const cornerPath = (size: number, radius: number) =>
  `M0 ${size}V${radius}A${radius} ${radius} 0 0 1 ${radius} 0H${size}z`

/** A command is not shortened to less than this width, in ems, below or beside the term. */
const MIN_LABEL_WIDTH_EM = { below: 1.8, beside: 3 } as const

function EntryText(props: Props) {
  const { look, term, label, width, height, minFontSize } = props
  const termText = look === 'probe' && term > 0 ? `${formatEntryTerm(term)}?` : formatEntryTerm(term)
  if (look === 'command' || look === 'expected' || (props.hasTerm === false && label !== ''))
    return label === '' ? null : (
      <CenteredText {...props} text={truncateLabel(label, minFontSize, width - 5)} />
    )
  if (look === 'probe') {
    const fits = label !== '' && estimateLabelWidth(label, minFontSize) <= width - 8
    return <CenteredText {...props} text={fits ? label : termText} margin={fits ? 4 : 2} />
  }
  const termSize = Math.max(minFontSize, 0.25 * height)
  const isStacked = height - termSize - 5 >= minFontSize
  const left = isStacked ? 2.5 : estimateLabelWidth(termText, termSize) + 0.1 * height + 4
  const room = width - left - 2.5
  const needed = Math.min(
    estimateLabelWidth(label, 1),
    isStacked ? MIN_LABEL_WIDTH_EM.below : MIN_LABEL_WIDTH_EM.beside,
  )
  const hasRoom = room >= needed * minFontSize && height >= minFontSize + 3
  if (label === '' || !hasRoom)
    return <CenteredText {...props} text={termText} share={0.56 * Math.min(1, (1.3 * width) / height)} />
  const fitted = truncateLabel(label, minFontSize, room)
  const largest = isStacked ? Math.min(0.35 * height, height - termSize - 5) : 0.5 * height
  const size = Math.max(minFontSize, Math.min(largest, (0.92 * room) / estimateLabelWidth(fitted, 1)))
  const middle = (fontSize: number) => height / 2 + 0.36 * fontSize
  return (
    <>
      <text
        className="entry-term"
        x={0.1 * height + 1}
        y={isStacked ? termSize + 1.5 : middle(termSize)}
        fontSize={termSize}
      >
        {termText}
      </text>
      <text
        className="entry-label"
        x={left + room / 2}
        y={isStacked ? 0.84 * height : middle(size)}
        fontSize={size}
      >
        {fitted}
      </text>
    </>
  )
}

/** Draws one line of text in the middle of an entry, or an ellipsis if it is too wide to be read. `share` is its share of the height. */
function CenteredText(
  props: Props & { readonly text: string; readonly margin?: number; readonly share?: number },
) {
  const { width, height, minFontSize, margin = 2, share = 0.42 } = props
  const fittingSize = (text: string) => (width - 2 * margin) / estimateLabelWidth(text, 1)
  const text = fittingSize(props.text) >= minFontSize ? props.text : '…'
  const size = Math.min(Math.max(minFontSize, share * height), fittingSize(text))
  if (size < minFontSize || 0.9 * size > height) return null
  return (
    <text className="entry-only" x={width / 2} y={height / 2 + 0.36 * size} fontSize={size}>
      {text}
    </text>
  )
}
