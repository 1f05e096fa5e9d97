import { termColor } from '../../components/format.ts'
import { crossPath } from './geometry.ts'
import './scene.css'

/** A count toward one majority, as the deciding server knows it. It is the same for votes, copies and reads. */
export interface Tally {
  readonly voters: number
  /** How many voters are counted in favor. */
  readonly granted: number
  /** How many have refused. */
  readonly refused: number
  /** How many it takes to cross the line. */
  readonly needed: number
  readonly term: number
}

/** Returns the size of a tally whose dots are `pitch` CSS pixels apart. */
export const measureTally = ({ voters }: Tally, pitch: number) => ({
  width: (voters + LINE_GAP) * pitch,
  height: 1.25 * pitch,
})

/** The extra space around the majority line, in dots. */
const LINE_GAP = 0.5

/**
 * Draws a tally with its top left corner at the origin: a dot for each voter, which fill from the left up to the
 * majority line. Refusals are crossed out from the right.
 */
export function TallyGlyph({ tally, pitch }: { readonly tally: Tally; readonly pitch: number }) {
  const { voters, granted, refused, needed, term } = tally
  const { height } = measureTally(tally, pitch)
  const arm = 0.26 * pitch
  return (
    <g className={granted >= needed ? 'tally reached' : 'tally'} style={{ color: termColor(term) }}>
      {Array.from({ length: voters }, (_, i) => {
        const [x, y] = [(i + 0.5 + (i < needed ? 0 : LINE_GAP)) * pitch, height / 2]
        if (i >= voters - refused)
          return <path key={i} className="tally-refused" d={crossPath({ x, y }, arm)} />
        return (
          <circle key={i} className={i < granted ? 'granted' : undefined} cx={x} cy={y} r={0.37 * pitch} />
        )
      })}
      <path className="tally-line" d={`M${(needed + LINE_GAP / 2) * pitch} 0v${height}`} />
    </g>
  )
}
