import { NotebookText } from 'lucide-react'
import { formatScenarioTitle } from '../../services/persistence/names.ts'
import { getCurrentTourPart } from '../../services/tour/tour.ts'
import { showToast } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { FeatureSlot } from '../../ui/extensions/registry.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'
import { useTour, useTourStepIndex } from '../../ui/hooks/use-tour.ts'
import { PresentationControls } from '../../ui/presentation/HallWays.tsx'
import { TermSeekBar } from '../../ui/presentation/TermStrip.tsx'
import { useNextButtonLabel } from '../../ui/tour/Ways.tsx'
import { openSpeakerWindow } from './speaker/host.ts'

interface FooterProps {
  /** The digits typed so far for "go to step". */
  readonly typedStep: string
}

/** Shows the term strip, the presenter's controls and the position in the lecture. */
export function PresentationFooter({ typedStep }: FooterProps) {
  const name = useRunState(({ scenario }) => scenario.name)
  const title = useTour((tour) => getCurrentTourPart(tour).title) || formatScenarioTitle(name)
  const count = useTour((tour) => tour.entries.length)
  const stepIndex = useTourStepIndex()
  const wayOn = useNextButtonLabel()
  return (
    <footer className="presentation-footer">
      <TermSeekBar />
      <PresentationControls nextLabel={wayOn}>
        <FeatureSlot name="tourToolbar" />
        <Button variant="quiet" label="Open the speaker’s window" onClick={openNotes}>
          <NotebookText aria-hidden="true" />
        </Button>
      </PresentationControls>
      <h1 className="presentation-position">
        {title}
        {count > 0 && (
          <span>
            {stepIndex + 1} / {count}
          </span>
        )}
      </h1>
      {typedStep !== '' && (
        <p className="presentation-typed" role="status">
          Go to stop <b>{typedStep}</b> <kbd>Enter</kbd>
        </p>
      )}
    </footer>
  )
}

function openNotes(): void {
  if (!openSpeakerWindow())
    showToast('The browser did not open the window. Allow pop-up windows for this page.', 'bad')
}
