import { termColor } from '../../components/format.ts'
import { CROWN_SVG_PATH } from '../scene/geometry.ts'
import type { NameShape } from './scene/shapes.ts'

type Props = Omit<NameShape, 'kind' | 'opacity'>

/** Draws the name at the start of a log, with its top left corner at the origin. */
export function NameGlyph({ text, leaderTerm, notes, box, fontSize, noteFontSize, style }: Props) {
  const { width, height } = box
  const lineHeight = NOTE_LINE_HEIGHT_EM * noteFontSize
  const middle = (height - notes.length * lineHeight) / 2
  const crownScale = fontSize / 22
  return (
    <g
      className={style === undefined ? 'logs-name-glyph' : `logs-name-glyph ${style}`}
      style={leaderTerm === null ? undefined : { color: termColor(leaderTerm) }}
    >
      <text y={middle + 0.36 * fontSize} fontSize={fontSize}>
        {text}
      </text>
      {leaderTerm !== null && (
        <path
          d={CROWN_SVG_PATH}
          transform={`translate(${width + 0.3 * fontSize} ${middle - 8.5 * crownScale}) scale(${crownScale})`}
        />
      )}
      {notes.map((note, i) => (
        <text
          key={note}
          className="logs-tag"
          y={middle + 0.36 * fontSize + (i + 1) * lineHeight}
          fontSize={noteFontSize}
        >
          {note}
        </text>
      ))}
    </g>
  )
}

/** The distance between the baselines of notes. */
export const NOTE_LINE_HEIGHT_EM = 1.15
/** The width of a crown and of the gap before it, in ems of the name. */
export const CROWN_WIDTH_EM = 1.5
