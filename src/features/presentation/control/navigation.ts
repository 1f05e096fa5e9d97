// How the clicker, the outline and the speaker window move through a presentation.

import { useEffect, useMemo } from 'react'
import { useStore } from 'zustand'
import type { Run } from '#engine/client/run/run.ts'
import { seekToAdjacentEventOfKind } from '#services/actions/playback.ts'
import { stepToAdjacentTourStepOrEvent } from '#services/commands/core-commands.ts'
import { getShownTitleSlide, setTitleSlideShown, titleSlideStore } from '#services/lectures/title-slide.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { buildTourOutline, presentedTourStore } from '#services/tour/outline.ts'
import { revealAnswerOrAdvanceTour } from '#services/tour/questions.ts'
import {
  endTourDetour,
  finishTour,
  getCurrentTourPart,
  getTourStore,
  goToAdjacentTourStep,
  isAtOrSeekingTourStep,
  isTourSuspended,
  jumpToTourStep,
  returnToTourStep,
  startTour,
  type Tour,
  type TourPartWithScenarios,
} from '#services/tour/tour.ts'
import { activeComparison } from '#services/ui-state/ui-store.ts'
import { executeUiCommand } from '#ui/extensions/command-table.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useTour } from '#ui/hooks/use-tour.ts'

/**
 * Handles the "Next" command: moves to the next tour step or notable event. It stops at the end of a tour, so
 * that one press too many does not take the audience somewhere else.
 */
export function advancePresentation(run: Run): void {
  if (getShownTitleSlide() !== null) return setTitleSlideShown(false)
  if (revealAnswerOrAdvanceTour(run)) return
  if (isAtOrSeekingTourStep(run, getTourStore(run).getState())) finishTour(run)
  else void seekToAdjacentEventOfKind(run, 'notable', 1)
}

/** Handles the "Back" command. A lecture's title slide comes before its first step. */
export function goBackInPresentation(run: Run): void {
  const tour = getTourStore(run).getState()
  // Moves toward a goal are a live detour too.
  if (tour.attempt?.phase === 'trying') return void returnToTourStep(run)
  const isAtStart =
    tour.index === 0 &&
    tour.detourFrom === null &&
    !tour.isFinished &&
    !isTourSuspended(run, tour) &&
    isAtOrSeekingTourStep(run, tour)
  if (isAtStart && titleSlideStore.getState().slide !== null) setTitleSlideShown(true)
  else if (getCurrentTourPart(tour).experiment !== undefined) goToAdjacentTourStep(run, -1)
  else stepToAdjacentTourStepOrEvent(run, -1)
}

/** Jumps to a step (1-based) of the presentation, out of any title slide, comparison or detour. */
export function goToPresentationStep(run: Run, stepNumber: number): void {
  leaveOverlays(run)
  endTourDetour(run)
  void jumpToTourStep(run, stepNumber - 1)
}

/** Plays a part that the presentation lacks. Stepping past either of its ends returns to the current step. */
function showDetour(run: Run, part: TourPartWithScenarios, stepNumber: number): void {
  leaveOverlays(run)
  const tour = getTourStore(run)
  const { scenes, entries, index } = getMainTour(tour.getState())
  void startTour(run, [part], stepNumber - 1)
  tour.setState({ detourFrom: { scenes, entries, index } })
}

function leaveOverlays(run: Run): void {
  setTitleSlideShown(false)
  if (activeComparison() !== null) executeUiCommand(run, 'presentation.back')
}

/** Returns the steps of the presentation itself, even during a detour. */
export const getMainTour = (tour: Tour): NonNullable<Tour['detourFrom']> => tour.detourFrom ?? tour

/** While mounted, offers the run's tour to the outline and the command palette. */
export function useOfferPresentedTour(): void {
  const run = useRun()
  const entries = useTour((tour) => getMainTour(tour).entries)
  const index = useTour((tour) => getMainTour(tour).index)
  const isAtTitle = useStore(titleSlideStore, getShownTitleSlide) !== null
  const parts = useMemo(() => buildTourOutline(entries), [entries])
  useEffect(() => {
    if (parts.length === 0) return
    presentedTourStore.setState(
      {
        parts,
        stepNumber: isAtTitle ? 0 : index + 1,
        goToStep: (stepNumber) => goToPresentationStep(run, stepNumber),
        // Elsewhere, the run may hold the user's own scenario, which a detour would replace.
        showDetour: currentRoute().kind === 'talk' ? (...detour) => showDetour(run, ...detour) : undefined,
      },
      true,
    )
    return () => presentedTourStore.setState(null, true)
  }, [run, parts, index, isAtTitle])
}
