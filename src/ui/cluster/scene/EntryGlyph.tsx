import { memo } from 'react'
import { termColor } from '../../components/format.ts'
import { estimateLabelWidth } from './geometry.ts'
import './scene.css'

/**
 * How an entry is drawn:
 * - `command`: a client's command, which has no term until a leader appends it
 * - `stored`: in a log or a message, and not known to be committed (tinted)
 * - `committed`: known to be committed (solid)
 * - `unwritten`: only in memory, waiting for the disk (hollow)
 * - `probe`: the prevLogTerm that an AppendEntries asks about (dashed, with a question mark)
 * - `expected`: the empty place that an entry is heading for (dotted)
 * - `erased`: removed from a log (struck through)
 */
export type EntryLook = 'command' | 'stored' | 'committed' | 'unwritten' | 'probe' | 'expected' | 'erased'

interface Props {
  readonly look: EntryLook
  readonly term: number
  /** The command, such as `x←3`. If it is empty or does not fit, only the term is shown. */
  readonly label: string
  readonly width: number
  readonly height: number
  /** The smallest font size, in CSS pixels. */
  readonly minFontSize: number
}

/** Draws a log entry with its top left corner at the origin. It looks the same in a log, a message and an export. */
export const EntryGlyph = memo(function EntryGlyph(props: Props) {
  const { look, term, width, height } = props
  const rx = Math.min(7, 0.2 * height)
  return (
    <g className={`scene-entry ${look}`} style={look === 'command' ? undefined : { color: termColor(term) }}>
      <rect className="entry-base" width={width} height={height} rx={rx} />
      <rect className="entry-face" width={width} height={height} rx={rx} />
      {look !== 'expected' && <EntryText {...props} />}
      {look === 'erased' && <path className="entry-strike" d={`M3 ${height - 3}L${width - 3} 3`} />}
    </g>
  )
})

function EntryText({ look, term, label, width, height, minFontSize }: Props) {
  const termText = look === 'probe' ? `${term}?` : String(term)
  const shrink = (text: string, size: number) => Math.min(size, (width - 5) / estimateLabelWidth(text, 1))
  const termSize = Math.max(minFontSize, 0.25 * height)
  const labelSize = Math.min(shrink(label, Math.max(minFontSize, 0.35 * height)), height - termSize - 5)
  if (look !== 'command' && look !== 'probe' && label !== '' && labelSize >= minFontSize)
    return (
      <>
        <text className="entry-term" x={0.1 * height + 1} y={termSize + 1.5} fontSize={termSize}>
          {termText}
        </text>
        <text className="entry-label" x={width / 2} y={0.84 * height} fontSize={labelSize}>
          {label}
        </text>
      </>
    )
  const text = look === 'command' ? label : termText
  const size = shrink(text, Math.max(minFontSize, 0.42 * height))
  if (size < minFontSize || size > height) return null
  return (
    <text className="entry-only" x={width / 2} y={height / 2 + 0.36 * size} fontSize={size}>
      {text}
    </text>
  )
}
