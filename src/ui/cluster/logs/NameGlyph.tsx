import { termColor } from '../../components/format.ts'
import { CROWN_SVG_PATH, centeredBaseline, type Point } from '../scene/geometry.ts'
import type { NameShape } from './scene/shapes.ts'

type Props = Omit<NameShape, 'kind' | 'opacity'>

/** Draws the name at the start of a log, with its top left corner at the origin. */
export function NameGlyph({ text, leaderTerm, notes, box, fontSize, noteFontSize, style, disc }: Props) {
  const { width, height } = box
  const lineHeight = NOTE_LINE_HEIGHT_EM * noteFontSize
  const middle = (height - (disc ? 0 : notes.length * lineHeight)) / 2
  const radius = width / 2
  const crown = disc
    ? placeCrown(CROWN_ON_DISC, { x: 0, y: middle }, radius)
    : placeCrown(CROWN_AFTER_NAME, { x: width, y: middle }, fontSize)
  const firstNote = disc
    ? {
        x: width + DISC_GAP_EM * noteFontSize,
        y: centeredBaseline(middle, noteFontSize) - ((notes.length - 1) * lineHeight) / 2,
      }
    : { x: 0, y: centeredBaseline(middle, fontSize) + lineHeight }
  const term = disc?.term ?? leaderTerm
  return (
    <g
      className={style === undefined ? 'logs-name-glyph' : `logs-name-glyph ${style}`}
      data-disc={disc?.role}
      style={term === null ? undefined : { color: termColor(term) }}
    >
      {disc && <circle cx={radius} cy={middle} r={0.95 * radius} strokeWidth={0.1 * radius} />}
      <text x={disc && radius} y={centeredBaseline(middle, fontSize)} fontSize={fontSize}>
        {text}
      </text>
      {leaderTerm !== null && (
        <path d={CROWN_SVG_PATH} transform={`translate(${crown.x} ${crown.y}) scale(${crown.scale})`} />
      )}
      {notes.map((note, i) => (
        <text
          key={note}
          className="logs-tag"
          x={firstNote.x}
          y={firstNote.y + i * lineHeight}
          fontSize={noteFontSize}
        >
          {note}
        </text>
      ))}
    </g>
  )
}

/** Where a crown's top left corner is, in radii of the disc or ems of the name, and how many units of its path make one. */
const CROWN_ON_DISC = { right: 0.58, up: 1.6, pathUnits: 31 }
const CROWN_AFTER_NAME = { right: 0.3, up: 0.39, pathUnits: 22 }

const placeCrown = ({ right, up, pathUnits }: typeof CROWN_ON_DISC, from: Point, unitPx: number) => ({
  x: from.x + right * unitPx,
  y: from.y - up * unitPx,
  scale: unitPx / pathUnits,
})

/** The distance between the baselines of notes. */
export const NOTE_LINE_HEIGHT_EM = 1.15
/** The width of a crown and of the gap before it, in ems of the name. */
export const CROWN_WIDTH_EM = 1.5
/** The space between a disc and its notes, in ems of the notes. */
export const DISC_GAP_EM = 0.45
/** The font size of a name, as a fraction of its disc's width. */
export const DISC_TEXT_RATIO = 0.44
