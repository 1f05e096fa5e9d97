import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { RingLabelGlyph } from './drawing/RingLabelGlyph.tsx'
import { type Label, layOutLabel, pill, strong, termChip } from './scene/label.ts'
import './legend.css'

const FONT_SIZE_PX = 12

/** The term whose color a sample takes, where it needs one. */
const SAMPLE_TERM = 2
const SAMPLE_TALLY = { voters: 5, granted: 2, refused: 1, needed: 3, term: SAMPLE_TERM }

interface LegendItem {
  /** A sample of the symbol, drawn like any label on the ring: as rows of parts. */
  readonly label: Label
  readonly text: string
}

const listItems = (): readonly LegendItem[] => [
  { label: { rows: [[termChip(1), termChip(2)]] }, text: t('Each term has its own color.') },
  {
    label: { rows: [[{ kind: 'crown' }]], color: SAMPLE_TERM },
    text: joinSentences(
      t('The leader wears a crown. The ring around any other server is its election timer.'),
      t('A thin arc around the leader is its lease, and one inside it is its CheckQuorum timer.'),
    ),
  },
  {
    label: { rows: [[{ kind: 'tally', pitchEm: 1.1, tally: SAMPLE_TALLY }]] },
    text: t('Votes, copies and confirmations are counted up to the line, which marks a majority.'),
  },
  {
    label: { rows: [[pill('', 'granted'), pill('', 'refused')]] },
    text: t('A request was accepted or refused.'),
  },
  {
    label: { rows: [[{ kind: 'dot' }]] },
    text: joinSentences(
      t('A small dot is a heartbeat, or a message that has no room for its label.'),
      t('A gray cross marks where a message was lost.'),
    ),
  },
  {
    label: { rows: [[strong(t('PreVote?'))]], isFramed: true, isHypothetical: true, color: SAMPLE_TERM },
    text: t('A dashed outline belongs to a PreVote, which changes no term or vote.'),
  },
]

/** Explains the few symbols on the ring that have no words of their own. */
export function RingLegend() {
  return (
    <ul className="legend">
      {listItems().map(({ label, text }) => {
        const { width, height } = layOutLabel(label, FONT_SIZE_PX)
        return (
          <li key={text}>
            <svg width={width} height={height} aria-hidden="true">
              <RingLabelGlyph label={label} fontSize={FONT_SIZE_PX} minFontSize={FONT_SIZE_PX} />
            </svg>
            <span>{text}</span>
          </li>
        )
      })}
    </ul>
  )
}
