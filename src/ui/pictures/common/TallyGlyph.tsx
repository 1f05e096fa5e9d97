import { termColor } from '../../components/format.ts'
import { crossPath } from './geometry.ts'
import './scene.css'

/**
 * A count toward one majority, as the counting server knows it: of votes, of an entry's copies, or of the
 * confirmations of a read. Two votes and a refusal among five voters are drawn as ● ● ○ | ○ ✕.
 */
export interface Tally {
  readonly voters: number
  /** How many voters are counted in favor. */
  readonly granted: number
  /** How many have refused. */
  readonly refused: number
  /** How many make a majority. The majority line is drawn after this many dots. */
  readonly needed: number
  /** The term whose color the dots have. */
  readonly term: number
}

// These lengths are multiples of the pitch, which is the distance between the centers of two dots.
const HEIGHT = 1.25
const DOT_RADIUS = 0.37
const CROSS_ARM = 0.26
/** The extra space around the majority line. */
const LINE_GAP = 0.5

/** Returns the size of a tally whose dots are `pitch` CSS pixels apart. */
export const measureTally = ({ voters }: Tally, pitch: number) => ({
  width: (voters + LINE_GAP) * pitch,
  height: HEIGHT * pitch,
})

/**
 * Draws a tally with its top left corner at the origin: a dot for each voter, which fill from the left up to
 * the majority line. Refusals are crossed out from the right.
 */
export function TallyGlyph({ tally, pitch }: { readonly tally: Tally; readonly pitch: number }) {
  const { voters, granted, refused, needed, term } = tally
  const { height } = measureTally(tally, pitch)
  const arm = CROSS_ARM * pitch
  return (
    <g className={granted >= needed ? 'tally reached' : 'tally'} style={{ color: termColor(term) }}>
      {Array.from({ length: voters }, (_, i) => {
        const gapBefore = i < needed ? 0 : LINE_GAP
        const x = (i + 0.5 + gapBefore) * pitch
        const y = height / 2
        const isRefusal = i >= voters - refused
        if (isRefusal) return <path key={i} className="tally-refused" d={crossPath({ x, y }, arm)} />
        return (
          <circle
            key={i}
            className={i < granted ? 'granted' : undefined}
            cx={x}
            cy={y}
            r={DOT_RADIUS * pitch}
          />
        )
      })}
      <path className="tally-line" d={`M${(needed + LINE_GAP / 2) * pitch} 0v${height}`} />
    </g>
  )
}
