import { CornerUpLeft, Pencil, X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { getCurrentTourPart, leaveTour } from '../../services/tour/tour.ts'
import { EventCaption } from '../../ui/cluster/caption/Now.tsx'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { Button } from '../../ui/components/Button.tsx'
import { bring } from '../../ui/components/bring.ts'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useIsAtStop, useTour } from '../../ui/hooks/use-tour.ts'
import { StopWords } from '../../ui/tour/StopWords.tsx'
import { Ways } from '../../ui/tour/Ways.tsx'
import { useOnward } from './use-onward.ts'
import { useWayBack } from './use-way-back.ts'
import './story-bar.css'

/**
 * Replaces the caption bar during a scenario's tour. Shows the current step (or the latest event between
 * steps) and the navigation.
 */
export function StoryBar() {
  const run = useRun()
  const bar = useRef<HTMLElement>(null)
  const legs = useTour((tour) => tour.entries)
  const title = useTour((tour) => getCurrentTourPart(tour).title)
  const isFirst = useTour((tour) => tour.index === 0)
  const isAtStop = useIsAtStop()
  const back = useWayBack()
  useEffect(() => {
    // Do not move the focus or the timeline while the user is editing the tour.
    const { steps, scenario } = run.state.getState()
    if (steps.length > 0 && legs[0]?.step === scenario.stops[0]) return
    // Fit the whole tour into the timeline.
    timelineCamera.fit(legs.at(-1)?.step.at ?? 0)
    // A user who just arrived by a link should start at the top of the page.
    if (document.activeElement === document.body) return
    bar.current?.focus({ preventScroll: true })
    bring(bar.current, 'end')
  }, [run, legs])
  return (
    <section className="story-bar" aria-label="Story" tabIndex={-1} ref={bar}>
      {/* Events between steps change too quickly to announce. They are in the event list. */}
      <div className="story-bar-words" aria-live={isAtStop ? 'polite' : 'off'}>
        {isAtStop ? (
          <>
            {isFirst && <h2>{title}</h2>}
            <StopWords />
          </>
        ) : (
          <EventCaption />
        )}
      </div>
      <Ways onward={useOnward()} />
      <span className="story-bar-own">
        {back !== null && (
          <Button look="quiet" label={back.label} onClick={back.go}>
            <CornerUpLeft aria-hidden="true" />
          </Button>
        )}
        <CommandButton command="dialog.stops" look="quiet" iconOnly>
          <Pencil aria-hidden="true" />
        </CommandButton>
        <Button look="quiet" label="Close the story" onClick={() => leaveTour(run)}>
          <X aria-hidden="true" />
        </Button>
      </span>
    </section>
  )
}
