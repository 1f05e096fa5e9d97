import { Play } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { findWalkthroughEnd } from '#services/sharing/link-introduction.ts'
import {
  advanceWalkthrough,
  getWalkthroughStore,
  playWalkthrough,
} from '#services/sharing/link-walkthrough.ts'
import { Button } from '../components/Button.tsx'
import { useRun, useRunState } from '../hooks/run-context.ts'
import './walkthrough-buttons.css'

/** Offers to play or step through what happened before a link's moment, for as long as the run is unedited. */
export function WalkthroughButtons() {
  const run = useRun()
  const isOffered = useRunState(() => findWalkthroughEnd(run) !== null)
  const { isFollowing, hasArrived } = useStore(getWalkthroughStore(run))
  // On a phone, the picture would otherwise grow into the buttons' row.
  if (!isOffered) return <div className="walkthrough-buttons" />
  return (
    <div className="walkthrough-buttons">
      <Button
        variant={isFollowing ? 'plain' : 'primary'}
        title={t('Play from the start to the shared moment')}
        onClick={() => playWalkthrough(run)}
      >
        <Play aria-hidden="true" /> {t('Play from the start')}
      </Button>
      <Button
        variant="quiet"
        disabledReason={hasArrived ? t('You have reached the shared moment.') : null}
        onClick={() => advanceWalkthrough(run)}
      >
        {isFollowing ? t('Next step') : t('Step through')}
      </Button>
    </div>
  )
}
