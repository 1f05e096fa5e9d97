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
  const center = tone === 'plain' ? width / 2 : (width + 0.8 * height) / 2
  return (
    <g className={`scene-label ${tone}`} style={color === undefined ? undefined : { color }}>
      {text !== '' && (
        <>
          <rect width={width} height={height} rx={tone === 'refused' ? 0.25 * height : height / 2} />
          <text x={center} y={height / 2 + 0.35 * fontSize} fontSize={fontSize}>
            {text}
          </text>
        </>
      )}
      {tone !== 'plain' && (
        <g className="scene-mark" transform={`scale(${height / 20})`}>
          <rect width={20} height={20} rx={tone === 'granted' ? 10 : 5} />
          <path d={tone === 'granted' ? 'M5.5 10.5l3 3 6-6.5' : 'M6.5 6.5l7 7m0-7-7 7'} />
        </g>
      )}
    </g>
  )
})
