import { CornerUpLeft, Pencil, X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getCurrentTourPart, leaveTour } from '#services/tour/tour.ts'
import { EventCaption } from '#ui/cluster/caption/EventCaption.tsx'
import { WhyButton } from '#ui/cluster/caption/WhyButton.tsx'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useShowsTourStep, useTour } from '#ui/hooks/use-tour.ts'
import { TourNavigation } from '#ui/tour/TourNavigation.tsx'
import { TourStepContent } from '#ui/tour/TourStepContent.tsx'
import { useBackToPreviousPageAction, useTourEndAction } from './end-actions.ts'
import './tour-bar.css'

/**
 * The bar shown during a guided tour: the current step's text (or the latest event, away from the steps) and the
 * navigation buttons.
 */
export function TourBar() {
  const run = useRun()
  const bar = useRef<HTMLElement>(null)
  const entries = useTour((tour) => tour.entries)
  const title = useTour((tour) => getCurrentTourPart(tour).title)
  const isFirst = useTour((tour) => tour.index === 0)
  const showsStep = useShowsTourStep()
  const back = useBackToPreviousPageAction()
  useEffect(() => {
    // Do not move the focus or the timeline while the user is editing the tour.
    const { steps, scenario } = run.state.getState()
    if (steps.length > 0 && entries[0]?.step === scenario.stops[0]) return
    // Fit the whole tour into the timeline.
    timelineCamera.fit(entries.at(-1)?.step.at ?? 0)
    // A user who just arrived by a link should start at the top of the page.
    if (document.activeElement === document.body) return
    bar.current?.focus({ preventScroll: true })
    smoothScrollIntoView(bar.current, 'end')
  }, [run, entries])
  return (
    <section className="caption-bar" aria-label={t('Tour')} tabIndex={-1} ref={bar}>
      {/* `ScreenReaderAnnouncer` reads out the events. */}
      <div className="caption-bar-text" aria-live={showsStep ? 'polite' : 'off'}>
        {showsStep ? (
          <>
            {isFirst && <h2>{title}</h2>}
            <TourStepContent />
          </>
        ) : (
          <EventCaption />
        )}
      </div>
      {showsStep && <WhyButton onlyWhileOpen />}
      <TourNavigation endAction={useTourEndAction()} />
      <span className="caption-bar-actions">
        {back !== null && (
          <Button variant="quiet" label={back.label} onClick={back.onSelect}>
            <CornerUpLeft aria-hidden="true" />
          </Button>
        )}
        <CommandButton command="dialog.tourEditor" variant="quiet" iconOnly>
          <Pencil aria-hidden="true" />
        </CommandButton>
        <Button variant="quiet" label={t('Close the tour')} onClick={() => leaveTour(run)}>
          <X aria-hidden="true" />
        </Button>
      </span>
    </section>
  )
}
