import { ImageIcon, Play, QrCode } from 'lucide-react'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import { t } from '#core/i18n/translate.ts'
import type { RunSummary } from '#narrator/summary/summary.ts'
import { currentRoute, isEmbedded } from '#services/routing/navigation.ts'
import { getLinkIntroductionStore } from '#services/sharing/link-state.ts'
import { isAwayFromSummary } from '#services/summary/open-summary.ts'
import { playFromStart, playPart } from '#services/summary/play-part.ts'
import { findSummaryEnd, rememberSummary } from '#services/summary/summary-end.ts'
import { getSummaryHeading } from '#services/summary/summary-heading.ts'
import { closeDialog, isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { DialogFrame } from '../components/DialogFrame.tsx'
import { useMediaQuery } from '../components/hooks/browser.ts'
import { useRun, useRunState } from '../components/hooks/run-context.ts'
import { useCanSummarize } from '../workspace/SummaryButton.tsx'
import { MIN_FONT_SIZE_PX } from './arrange-panels.ts'
import { openSummaryExport } from './picture/open-summary-export.ts'
import { describeLegend } from './picture/panel-scene.ts'
import { Sentences, SummaryPanels } from './SummaryPanels.tsx'
import { usePagingKeys } from './turn-page.ts'
import { useSummary } from './use-summary.ts'
import './summary.css'

/** Shows the current run on one page, which fills the window. It closes if the run has no summary, or starts to play. */
export function SummaryDialog() {
  const isAllowed = useCanSummarize()
  const isPlaying = useRunState(({ playing }) => playing)
  useEffect(() => {
    // Only the speaker window can start playback behind the dialog.
    if (!isAllowed || isPlaying) closeDialog()
  }, [isAllowed, isPlaying])
  return isAllowed && <SummaryPage />
}

/** The size of the pictures' text in a window with room to spare, in CSS pixels. */
const LARGE_FONT_SIZE_PX = 16

function SummaryPage() {
  const run = useRun()
  const end = useRunState(useShallow(() => findSummaryEnd(run)))
  const { summary, progress } = useSummary(run, end)
  useEffect(() => rememberSummary(run, end), [run, end])
  usePagingKeys(run)
  // A link's title may arrive after its summary has opened.
  useStore(getLinkIntroductionStore(run))
  const { title, note } = getSummaryHeading(run)
  const isOnSlide = useUiState(isPresenting)
  const hasRoom = useMediaQuery('(min-width: 701px) and (min-height: 600px)') && !isOnSlide
  // A narrow footer would need two rows for all the buttons, and take them from the panels.
  const isNarrow = useMediaQuery('(max-width: 640px)')
  const mismatchWarning = useRunState((state) => state.replayMismatchWarning)
  const actions = summary && <Actions summary={summary} isOnSlide={isOnSlide} />
  const footer = (
    <div className="summary-actions">
      {!isNarrow && actions}
      <Button variant="primary" onClick={closeDialog}>
        {t('Show the cluster')}
      </Button>
    </div>
  )
  return (
    <DialogFrame title={title} shape="full" footer={footer}>
      <div className="summary">
        {note !== '' && (
          <p className="summary-note" dir="auto">
            {note}
          </p>
        )}
        {mismatchWarning !== null && <p className="summary-warning">{mismatchWarning}</p>}
        {summary === null ? (
          <label className="summary-progress">
            {t('Replaying the run…')} <progress value={progress} />
          </label>
        ) : (
          <>
            <Sentences claims={summary.setup} />
            <SummaryPanels
              panels={summary.panels}
              maxFontSize={hasRoom ? LARGE_FONT_SIZE_PX : MIN_FONT_SIZE_PX}
              playedEventCount={isAwayFromSummary(run) ? run.state.getState().frame?.eventCount : undefined}
              onPlay={(panel) => void playPart(run, panel)}
            />
            <div className="summary-outcome">
              <Sentences claims={summary.outcome} />
              <p className="summary-legend">{describeLegend(summary)}</p>
            </div>
            {isNarrow && <div className="summary-actions">{actions}</div>}
          </>
        )}
      </div>
    </DialogFrame>
  )
}

/** The buttons that act on the whole summary. */
function Actions({ summary: { panels }, isOnSlide }: { summary: RunSummary; isOnSlide: boolean }) {
  const run = useRun()
  const [from, to] = [panels[0]?.from, panels.at(-1)?.to]
  const whole = from && to && to.eventCount > 0 && { from, to }
  // An embed has no export, and may have no buttons to step with. A lesson may forbid exports.
  const canExport = !isOnSlide && !isEmbedded() && currentRoute().kind === 'cluster'
  return (
    <>
      {canExport && (
        <Button variant="quiet" className="summary-export" onClick={openSummaryExport}>
          <ImageIcon aria-hidden="true" /> {t('Save as image…')}
        </Button>
      )}
      {isOnSlide && (
        <CommandButton command="dialog.qrCode" variant="quiet" className="summary-export">
          <QrCode aria-hidden="true" /> {t('Show a QR code')}
        </CommandButton>
      )}
      {whole && !isOnSlide && !isEmbedded() && (
        <Button variant="quiet" onClick={() => playFromStart(run, whole, 'step')}>
          {t('Step through')}
        </Button>
      )}
      {whole && (
        <Button onClick={() => playFromStart(run, whole, 'play')}>
          <Play aria-hidden="true" /> {t('Play from the start')}
        </Button>
      )}
    </>
  )
}
