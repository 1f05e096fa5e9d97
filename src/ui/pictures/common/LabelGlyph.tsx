import { memo } from 'react'
import { estimateLabelWidth } from './geometry.ts'
import './scene.css'

/** What a label reports. `granted` adds a check mark in a disc, and `refused` a cross in a square. */
export type LabelTone = 'plain' | 'granted' | 'refused'

interface Props {
  /** The words. If empty, only the tone's mark is drawn. */
  readonly text: string
  readonly tone: LabelTone
  readonly fontSize: number
  /** The CSS color of a plain label, such as a term's. */
  readonly color?: string | undefined
}

const HEIGHT_EM = 1.7
/** The width of a label besides its words, including the tone's mark. */
const PADDING_EM = { plain: 1.1, granted: 2.6, refused: 2.6 } as const
/** How far the words' baseline lies below the middle of the pill. */
const BASELINE_OFFSET_EM = 0.35
/** The width set aside for the mark, as a share of the pill's height. The words are centered in the remainder. */
const MARK_INDENT_SHARE = 0.8
/** The corner radius of a refusal, as a share of its height. Other pills have round ends. */
const REFUSED_CORNER_SHARE = 0.25

/** The marks are drawn in a square of this size, which is then scaled to the pill's height. */
const MARK_SIZE = 20
const MARKS = {
  granted: { path: 'M5.5 10.5l3 3 6-6.5', cornerRadius: 10 },
  refused: { path: 'M6.5 6.5l7 7m0-7-7 7', cornerRadius: 5 },
} as const

/** Returns the size of a label in CSS pixels. */
export function measureLabel({ text, tone, fontSize }: Props) {
  const height = HEIGHT_EM * fontSize
  if (text === '') return { width: height, height }
  return { width: estimateLabelWidth(text, fontSize) + fontSize * PADDING_EM[tone], height }
}

/** Draws a few words in a pill with its top left corner at the origin, such as a reply and its reason. */
export const LabelGlyph = memo(function LabelGlyph(props: Props) {
  const { text, tone, fontSize, color } = props
  const { width, height } = measureLabel(props)
  const textX = tone === 'plain' ? width / 2 : (width + MARK_INDENT_SHARE * height) / 2
  const cornerRadius = tone === 'refused' ? REFUSED_CORNER_SHARE * height : height / 2
  return (
    <g className={`scene-label ${tone}`} style={color === undefined ? undefined : { color }}>
      {text !== '' && (
        <>
          <rect width={width} height={height} rx={cornerRadius} />
          <text x={textX} y={height / 2 + BASELINE_OFFSET_EM * fontSize} fontSize={fontSize}>
            {text}
          </text>
        </>
      )}
      {tone !== 'plain' && (
        <g className="scene-mark" transform={`scale(${height / MARK_SIZE})`}>
          <rect width={MARK_SIZE} height={MARK_SIZE} rx={MARKS[tone].cornerRadius} />
          <path d={MARKS[tone].path} />
        </g>
      )}
    </g>
  )
})
