import { X } from 'lucide-react'
import { useStore } from 'zustand'
import { ChallengeBar } from '../../features/course/ChallengeBar.tsx'
import { getChallengeStore } from '../../features/course/challenges.ts'
import { courseProgressStore, dismissWelcomePrompt } from '../../services/persistence/progress.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { lessonUrlFragment } from '../../services/routing/routes.ts'
import { EventCaption } from '../../ui/cluster/caption/EventCaption.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useBackToPreviousPageAction } from './end-actions.ts'

/**
 * The bar below the cluster diagram that describes the latest event. It also holds the active challenge, a
 * Back button or the welcome prompt.
 */
export function CaptionBar() {
  const back = useBackToPreviousPageAction()
  const hasChallenge = useStore(getChallengeStore(useRun()), (attempt) => attempt.challenge !== null)
  return (
    <section className="live-caption" aria-label="Now">
      <EventCaption />
      {hasChallenge ? (
        <ChallengeBar />
      ) : back === null ? (
        <WelcomePrompt />
      ) : (
        <Button variant="primary" onClick={back.onSelect}>
          {back.label}
        </Button>
      )}
    </section>
  )
}

/** Offers the introductory lesson until the user accepts or dismisses it. */
function WelcomePrompt() {
  const isWelcomed = useStore(courseProgressStore, (state) => state.isWelcomed)
  if (isWelcomed) return null
  const startIntroLesson = () => {
    dismissWelcomePrompt()
    navigate(lessonUrlFragment('raft-in-three-minutes'))
  }
  return (
    <aside className="live-caption-welcome" aria-label="New to Raft?">
      <p>
        <b>New to Raft?</b> <span>See how servers agree on one list.</span>
      </p>
      <Button variant="primary" onClick={startIntroLesson}>
        Show me, 3 min
      </Button>
      <Button variant="quiet" small label="Not now" onClick={dismissWelcomePrompt}>
        <X aria-hidden="true" />
      </Button>
    </aside>
  )
}
