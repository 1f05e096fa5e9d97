import { CornerUpLeft, Play } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { resumePlayback } from '#services/actions/playback.ts'
import { keepDetourInHistory } from '#services/routing/overlay-history.ts'
import { findWalkthroughEnd, findWayToOwnVersion, hasLeftSharedRun } from '#services/sharing/link-state.ts'
import {
  advanceWalkthrough,
  canContinuePastWalkthrough,
  playWalkthrough,
} from '#services/sharing/link-walkthrough.ts'
import { returnToOwnVersion, returnToSharedRun } from '#services/sharing/open-link.ts'
import { openSummary } from '#services/summary/open-summary.ts'
import { Button } from '../components/Button.tsx'
import { useRun, useRunState } from '../components/hooks/run-context.ts'
import { useIsAwayFromSummary } from '../components/hooks/use-away-from-summary.ts'
import { useCanSummarize } from './SummaryButton.tsx'
import './walkthrough-buttons.css'

/**
 * The buttons for whoever opens a shared link. One plays its walkthrough, and the other opens the summary or, during the
 * walkthrough, advances it. At its end, they offer to go on. Once the user edits the run, the way back takes their place.
 * After going back, one more button leads to the user's own version. In any run, they lead back from a summary's part.
 */
export function WalkthroughButtons() {
  const run = useRun()
  const isOffered = useRunState(() => findWalkthroughEnd(run) !== null)
  const isFollowing = useRunState(({ limit }) => limit !== null)
  const isPlaying = useRunState(({ playing }) => playing)
  const canContinue = useRunState(() => canContinuePastWalkthrough(run))
  const hasOwnVersion = useRunState(() => findWayToOwnVersion(run) !== null)
  const canSummarize = useCanSummarize()
  const isAwayFromSummary = useIsAwayFromSummary()
  useEffect(() => {
    // The browser's Back closes any open dialog after it has ended the detour.
    return isAwayFromSummary ? keepDetourInHistory(() => queueMicrotask(() => openSummary(run))) : undefined
  }, [run, isAwayFromSummary])
  // The second button stays the same element, so that the focus returns from the summary to Next step or the way back.
  const nextStepButton = (
    <Button variant="quiet" disabled={!isFollowing} onClick={() => advanceWalkthrough(run)}>
      {t('Next step')}
    </Button>
  )
  const summaryButton = canSummarize && (
    <Button variant="quiet" onClick={() => openSummary(run)}>
      {t('Summary')}
    </Button>
  )
  if (isAwayFromSummary)
    return (
      <div className="walkthrough-buttons">
        {nextStepButton}
        <Button variant={isFollowing ? 'plain' : 'primary'} onClick={() => openSummary(run)}>
          <CornerUpLeft aria-hidden="true" /> {t('Back to the summary')}
        </Button>
      </div>
    )
  if (!isOffered)
    return (
      <div className="walkthrough-buttons">
        <BackToSharedRunButton />
        <OwnVersionButton />
      </div>
    )
  // There is room for three buttons, and the summary is also under More.
  const thirdButton = hasOwnVersion ? <OwnVersionButton /> : summaryButton
  if (canContinue)
    return (
      <div className="walkthrough-buttons">
        <Button variant="primary" onClick={() => resumePlayback(run)}>
          <Play aria-hidden="true" /> {t('Continue')}
        </Button>
        <Button variant="quiet" onClick={() => playWalkthrough(run)}>
          {t('Start over')}
        </Button>
        {thirdButton}
      </div>
    )
  return (
    <div className="walkthrough-buttons">
      <Button
        variant={isFollowing || isPlaying ? 'plain' : 'primary'}
        title={t('Play from the start to the shared moment')}
        singleClick
        onClick={() => playWalkthrough(run)}
      >
        <Play aria-hidden="true" /> {t('Play from the start')}
      </Button>
      {isFollowing ? nextStepButton : summaryButton}
      {isFollowing ? thirdButton : <OwnVersionButton />}
    </div>
  )
}

/** Brings back the changes that the user has taken back. Renders nothing if there are none. */
function OwnVersionButton() {
  const run = useRun()
  if (!useRunState(() => findWayToOwnVersion(run) !== null)) return null
  return (
    <Button variant="quiet" singleClick onClick={() => returnToOwnVersion(run)}>
      {t('Your version')}
    </Button>
  )
}

/** Takes back the user's changes to a run that came from a link. Renders nothing if there are none. */
export function BackToSharedRunButton() {
  const run = useRun()
  if (!useRunState(() => hasLeftSharedRun(run))) return null
  return (
    <Button onClick={() => void returnToSharedRun(run)}>
      <CornerUpLeft aria-hidden="true" /> {t('Back to the shared run')}
    </Button>
  )
}
