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

/**
 * The buttons for a shared link's walkthrough. One button plays it, and the other advances it piece by piece. They
 * disappear once the user edits the run.
 */
export function WalkthroughButtons() {
  const run = useRun()
  const isOffered = useRunState(() => findWalkthroughEnd(run) !== null)
  const { isFollowing } = useStore(getWalkthroughStore(run))
  // Keep an empty row in place of the buttons. On a phone, the picture would otherwise grow into that space.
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
      <Button variant="quiet" onClick={() => advanceWalkthrough(run)}>
        {isFollowing ? t('Next step') : t('Step through')}
      </Button>
    </div>
  )
}
