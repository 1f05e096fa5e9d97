import { termColor } from '../../components/format.ts'
import { CROWN_SVG_PATH, centeredBaseline, type Point } from '../common/geometry.ts'
import type { NameShape } from './scene/shapes.ts'
import './logs-drawing.css'

type Props = Omit<NameShape, 'kind' | 'opacity'>

/**
 * Draws the name at the start of a log, with its top left corner at the origin. A leader gets a crown, and `notes` are
 * lines of small text such as "crashed". There are two forms:
 * - Plain: the crown follows the name, and the notes are below it.
 * - With `disc`: the name is inside a circle, the crown is on top of it, and the notes are to its right.
 */
export function NameGlyph({ text, leaderTerm, notes, box, fontSize, noteFontSize, style, disc }: Props) {
  const { width, height } = box
  const lineHeight = NOTE_LINE_HEIGHT_EM * noteFontSize
  const heightOfNotesBelow = disc ? 0 : notes.length * lineHeight
  const centerY = (height - heightOfNotesBelow) / 2
  const radius = width / 2
  const crown = disc
    ? placeCrown(CROWN_ON_DISC, { x: 0, y: centerY }, radius)
    : placeCrown(CROWN_AFTER_NAME, { x: width, y: centerY }, fontSize)
  const firstNote = disc
    ? {
        x: width + DISC_GAP_EM * noteFontSize,
        y: centeredBaseline(centerY, noteFontSize) - ((notes.length - 1) * lineHeight) / 2,
      }
    : { x: 0, y: centeredBaseline(centerY, fontSize) + lineHeight }
  const term = disc?.term ?? leaderTerm
  return (
    <g
      className={style === undefined ? 'logs-name-glyph' : `logs-name-glyph ${style}`}
      data-disc={disc?.role}
      style={term === null ? undefined : { color: termColor(term) }}
    >
      {disc && (
        <circle
          cx={radius}
          cy={centerY}
          r={DISC_OUTLINE.radius * radius}
          strokeWidth={DISC_OUTLINE.width * radius}
        />
      )}
      <text x={disc ? radius : undefined} y={centeredBaseline(centerY, fontSize)} fontSize={fontSize}>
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

/** The disc's outline, in radii. A stroke is centered on its path, so this one ends exactly at the disc's edge. */
const DISC_OUTLINE = { radius: 0.95, width: 0.1 }

/** The position and size of a crown, in a unit that grows with the name. */
interface CrownPlacement {
  /** How far the crown's top left corner is to the right of a reference point. */
  readonly right: number
  /** How far that corner is above the reference point. */
  readonly up: number
  /** How many units of `CROWN_SVG_PATH` make one unit. A larger number gives a smaller crown. */
  readonly pathUnits: number
}

/** In radii of the disc, from its leftmost point. */
const CROWN_ON_DISC: CrownPlacement = { right: 0.58, up: 1.6, pathUnits: 31 }
/** In ems of the name, from its right end. */
const CROWN_AFTER_NAME: CrownPlacement = { right: 0.3, up: 0.39, pathUnits: 22 }

const placeCrown = ({ right, up, pathUnits }: CrownPlacement, reference: Point, unitPx: number) => ({
  x: reference.x + right * unitPx,
  y: reference.y - up * unitPx,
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
