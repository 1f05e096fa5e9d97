import { t } from '#core/i18n/translate.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { endTourDetour, getCurrentTourPart } from '#services/tour/tour.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { SeekBar } from '#ui/cluster/playback/SeekBar.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandMenuItem, Menu } from '#ui/components/DropdownMenu.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useTour, useTourStepIndex } from '#ui/hooks/use-tour.ts'
import { PresentationControls } from '#ui/presentation/PresentationControls.tsx'
import { useDetourEndLabel } from '#ui/tour/TourExperiment.tsx'
import { useNextButtonLabel } from '#ui/tour/TourNavigation.tsx'
import { openSpeakerWindow } from './speaker/connection.ts'

interface Props {
  /** The digits that the presenter has typed so far to jump to a tour step by number. */
  readonly typedStep: string
  /** False while an experiment or a title slide takes the cluster's place. */
  readonly hasCluster: boolean
  readonly isAtTitle: boolean
}

const SPEAKER_WINDOW_LABEL = t('Open the speaker window')

/** The bottom bar of presentation mode, with the title, the step number, a seek bar and the presenter's buttons. */
export function PresentationFooter({ typedStep, hasCluster, isAtTitle }: Props) {
  const run = useRun()
  const name = useRunState(({ scenario }) => scenario.name)
  const title = useTour((tour) => getCurrentTourPart(tour).title) || formatScenarioTitle(name)
  const count = useTour((tour) => tour.entries.length)
  const stepIndex = useTourStepIndex()
  const nextLabel = useNextButtonLabel()
  const detourEndLabel = useDetourEndLabel()
  return (
    <footer className="presentation-footer">
      {isAtTitle ? (
        <div className="presentation-controls presentation-setup">
          <Button variant="quiet" onClick={openNotes}>
            {SPEAKER_WINDOW_LABEL}
          </Button>
        </div>
      ) : (
        <h1 className="presentation-position">
          <b>{title}</b>
          {count > 0 && (
            <span>
              {stepIndex + 1} / {count}
            </span>
          )}
        </h1>
      )}
      {detourEndLabel === null ? (
        hasCluster && <SeekBar />
      ) : (
        <Button onClick={() => endTourDetour(run)}>{detourEndLabel}</Button>
      )}
      <PresentationControls
        nextLabel={isAtTitle ? t('Start') : nextLabel}
        hasCluster={hasCluster}
        hasOutline={count > 0}
      >
        {hasCluster && <CommandMenuItem command="whatIf.start" label={t('What if…')} />}
        {hasCluster && <CommandMenuItem command="dialog.ask" showsShortcut />}
        <CommandMenuItem command="dialog.qrCode" label={t('Show a QR code')} showsShortcut />
        <Menu.Item className="menu-item" onClick={openNotes}>
          {SPEAKER_WINDOW_LABEL}
        </Menu.Item>
      </PresentationControls>
      {typedStep !== '' && (
        <p className="presentation-typed" role="status">
          {tRich('Go to step <b>{number}</b> <kbd>Enter</kbd>', { number: typedStep })}
        </p>
      )}
    </footer>
  )
}

function openNotes(): void {
  if (!openSpeakerWindow())
    showToast(t('The browser blocked the window. Allow pop-ups for this page.'), 'bad')
}
