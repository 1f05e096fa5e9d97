import { Play } from 'lucide-react'
import { type CSSProperties, useEffect, useId, useRef } from 'react'
import { formatSentenceParts } from '#content/narration/sentence.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatSummaryClaim, formatSummaryText, type SummaryClaim } from '#narrator/summary/sentences.ts'
import type { SummaryPanel } from '#narrator/summary/summary.ts'
import { Button } from '../components/Button.tsx'
import { useElementSize } from '../components/hooks/browser.ts'
import { NarrationSentenceText } from '../components/rich-text.tsx'
import { termColorToken } from '../components/term-colors.ts'
import { arrangePanels, PANEL_GAP_PX, PANEL_INSET_PX } from './arrange-panels.ts'
import { PanelPicture } from './picture/PanelPicture.tsx'
import { measurePanel } from './picture/panel-scene.ts'
import './summary.css'

interface Props {
  readonly panels: readonly SummaryPanel[]
  /** The largest size for the pictures' text, in CSS pixels. */
  readonly maxFontSize: number
  /** Where playback is, if the user comes back from a part. That part's panel is then scrolled into view. */
  readonly playedEventCount: number | undefined
  readonly onPlay: (panel: SummaryPanel) => void
}

/** A summary's numbered panels, in as many columns as fit. */
export function SummaryPanels({ panels, maxFontSize, playedEventCount, onPlay }: Props) {
  const list = useRef<HTMLOListElement>(null)
  const id = useId()
  const { width } = useElementSize(list, { width: 1000 })
  const { columnCount, panelWidth, fontSize } = arrangePanels(panels.length, width, maxFontSize, (size) =>
    Math.max(...panels.map((panel) => measurePanel(panel, size).width)),
  )
  const playedIndex = panels.findIndex(
    ({ to }) => playedEventCount !== undefined && playedEventCount <= to.eventCount,
  )
  useEffect(() => {
    if (width > 0) list.current?.children[playedIndex]?.scrollIntoView({ block: 'nearest' })
  }, [playedIndex, width])
  const style = {
    gridTemplateColumns: `repeat(${columnCount}, minmax(0, ${panelWidth}px))`,
    gap: PANEL_GAP_PX,
    fontSize: `max(1em, ${fontSize}px)`,
    '--panel-inset': `${PANEL_INSET_PX}px`,
  } as CSSProperties
  return (
    <ol className="summary-panels" ref={list} style={style}>
      {panels.map((panel, i) => (
        <li key={String(i)} className="summary-panel" data-violation={panel.hasViolation || undefined}>
          <h3 id={`${id}-${i}`}>
            {i + 1}.{' '}
            <b style={panel.term === null ? undefined : { color: `var(--${termColorToken(panel.term)})` }}>
              {formatSummaryText([panel.heading])}
            </b>
          </h3>
          <PanelPicture panel={panel} fontSize={fontSize} maxWidth={panelWidth - 2 * PANEL_INSET_PX} />
          <Sentences claims={panel.sentences} />
          {panel.to.eventCount > panel.from.eventCount && (
            <Button variant="quiet" aria-describedby={`${id}-${i}`} onClick={() => onPlay(panel)}>
              <Play aria-hidden="true" /> {t('Play this part')}
            </Button>
          )}
        </li>
      ))}
    </ol>
  )
}

/** Claims as one paragraph, with their strong parts in bold. Renders nothing if there are none. */
export function Sentences({ claims }: { readonly claims: readonly SummaryClaim[] }) {
  const parts = claims.map(formatSummaryClaim).flatMap((sentence) => {
    const needsSpace = joinSentences(formatSentenceParts(sentence), '.').endsWith(' .')
    return needsSpace ? [...sentence, { text: ' ' }] : sentence
  })
  return (
    parts.length > 0 && (
      <p>
        <NarrationSentenceText parts={parts} />
      </p>
    )
  )
}
