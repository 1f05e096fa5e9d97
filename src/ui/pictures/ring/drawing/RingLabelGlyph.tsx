import { dequal } from 'dequal'
import { memo } from 'react'
import { termColor } from '../../../components/format.ts'
import { EntryGlyph } from '../../common/EntryGlyph.tsx'
import { CROWN_SVG_PATH } from '../../common/geometry.ts'
import { LabelGlyph } from '../../common/LabelGlyph.tsx'
import { TallyGlyph } from '../../common/TallyGlyph.tsx'
import { formatSvgTransform, type RingLayout } from '../layout/ring-layout.ts'
import { type Label, LOG_CELL_EM, layOutLabel, type MeasuredLabel } from '../scene/label.ts'
import type { PlacedLabel } from '../scene/label-space.ts'
import './ring.css'

interface Props {
  readonly label: Label
  /** In CSS pixels. */
  readonly fontSize: number
  /** The smallest size to which the text in a log entry may shrink. */
  readonly minFontSize: number
}

const OUTCOME_COLORS = { granted: 'var(--good)', refused: 'var(--bad)', warning: 'var(--warn)' } as const

/** How far below the middle of a line its baseline lies. */
const BASELINE_OFFSET_EM = 0.35
const CARD_CORNER_RADIUS_EM = 0.55
/** How far the command in a log entry may shrink. */
const MIN_ENTRY_TEXT_EM = 0.85
/** The widths of the icons in their own coordinates. */
const ICON_WIDTH = { crown: 26, snapshot: 16 } as const

/** Returns the CSS color of a label's frame and bold words. `color` is an outcome, or the number of a term. */
export function getLabelColor({ color }: { readonly color?: Label['color'] }): string {
  if (typeof color === 'string') return OUTCOME_COLORS[color]
  return color ? termColor(color) : 'var(--ink-2)'
}

/** Draws a label with its top left corner at the origin. Statuses, decisions and messages are all drawn as labels. */
export const RingLabelGlyph = memo(function RingLabelGlyph(props: Props) {
  const { label, fontSize } = props
  const { width, height, parts } = layOutLabel(label, fontSize)
  return (
    <g
      className={label.isHypothetical ? 'ring-label hypothetical' : 'ring-label'}
      style={{ color: getLabelColor(label) }}
    >
      {label.isFramed && (
        <rect className="ring-card" width={width} height={height} rx={CARD_CORNER_RADIUS_EM * fontSize} />
      )}
      {parts.map((placed, i) => (
        <g key={i} transform={formatSvgTransform(placed)}>
          <Part {...props} placed={placed} />
        </g>
      ))}
    </g>
  )
}, dequal)

type PlacedProps = { readonly placed: PlacedLabel | null; readonly layout: RingLayout }

/** Draws a label in its box, or nothing for `null`, which means that there was no space for it. */
export const PlacedLabelGlyph = memo(function PlacedLabelGlyph({ placed, layout }: PlacedProps) {
  if (placed === null) return null
  return (
    <g transform={formatSvgTransform(placed.box)}>
      <RingLabelGlyph label={placed.label} fontSize={layout.fontSize} minFontSize={layout.minFontSize} />
    </g>
  )
})

/** Draws one part of a label with its top left corner at the origin. */
function Part({ placed, label, fontSize, minFontSize }: Props & { placed: MeasuredLabel['parts'][number] }) {
  const { part, width, height } = placed
  const cell = { look: 'stored', label: '', width, height } as const
  const baseline = height / 2 + BASELINE_OFFSET_EM * fontSize
  switch (part.kind) {
    case 'text':
      return (
        <text
          className={part.isStrong ? 'ring-text strong' : 'ring-text'}
          style={part.color === undefined ? undefined : { color: getLabelColor(part) }}
          x={width / 2}
          y={baseline}
          fontSize={fontSize}
        >
          {part.text}
        </text>
      )
    case 'pill': {
      const color = part.tone === 'plain' ? getLabelColor(label) : undefined
      return <LabelGlyph text={part.text} tone={part.tone} fontSize={fontSize} color={color} />
    }
    case 'entry': {
      // An entry without a command shows only its term, which does not shrink.
      const minSize = part.label === '' ? fontSize : Math.max(minFontSize, MIN_ENTRY_TEXT_EM * fontSize)
      return <EntryGlyph {...part} width={width} height={height} minFontSize={minSize} />
    }
    case 'tile':
      // A tile shows only its term's color. No text fits at an infinite minimum size.
      return <EntryGlyph {...cell} term={part.term} minFontSize={Infinity} />
    case 'tally':
      return (
        <g transform={part.isUpright && `translate(0 ${height}) rotate(-90)`}>
          <TallyGlyph tally={part.tally} pitch={part.pitchEm * fontSize} />
        </g>
      )
    case 'log': {
      const pitch = LOG_CELL_EM * fontSize
      return (
        <g className="ring-log">
          {part.hasEarlier && (
            <text className="ring-text" x={pitch / 2} y={baseline} fontSize={fontSize}>
              …
            </text>
          )}
          {part.terms.map((term, i) => (
            <g key={i} transform={`translate(${(i + Number(part.hasEarlier)) * pitch} 0)`}>
              <EntryGlyph
                {...cell}
                look={i < part.committed ? 'committed' : 'stored'}
                term={term}
                width={pitch - 1}
                minFontSize={minFontSize}
              />
            </g>
          ))}
        </g>
      )
    }
    case 'crown':
      return (
        <path
          className="ring-icon"
          transform={`scale(${width / ICON_WIDTH.crown}) translate(0 5)`}
          d={CROWN_SVG_PATH}
        />
      )
    case 'snapshot':
      return (
        <g className="ring-snapshot" transform={`scale(${width / ICON_WIDTH.snapshot})`}>
          <rect x={1} y={1} width={14} height={14} rx={3} />
          <path d="M4.5 4.8h7M4.5 8h7M4.5 11.2h7" />
        </g>
      )
    case 'stretch':
      // Only a spacer.
      return null
    case 'dot':
      return <circle className="ring-icon" cx={width / 2} cy={height / 2} r={width / 2} />
  }
}
