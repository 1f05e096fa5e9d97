import { termColor } from '../../components/format.ts'
import { CROWN_SVG_PATH } from '../scene/geometry.ts'

interface Props {
  readonly name: string
  /** The term that the server leads, which colors its name and crown, or `null` if it wears no crown. */
  readonly leaderTerm: number | null
  /** Lines of small text below the name. */
  readonly notes: readonly string[]
  /** The width of the name, which the crown follows, and the height to center the text in. In CSS pixels. */
  readonly width: number
  readonly height: number
  readonly fontSize: number
  readonly noteFontSize: number
}

/** Draws the name at the start of a log, with its top left corner at the origin. */
export function NameGlyph({ name, leaderTerm, notes, width, height, fontSize, noteFontSize }: Props) {
  const lineHeight = NOTE_LINE_HEIGHT_EM * noteFontSize
  const middle = (height - notes.length * lineHeight) / 2
  const crownScale = fontSize / 22
  return (
    <g style={leaderTerm === null ? undefined : { color: termColor(leaderTerm) }} fill="currentColor">
      <text y={middle + 0.36 * fontSize} fontSize={fontSize}>
        {name}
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
