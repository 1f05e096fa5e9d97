import { X } from 'lucide-react'
import { useStore } from 'zustand'
import { ChallengeBar } from '../../features/course/ChallengeBar.tsx'
import { attemptOf } from '../../features/course/state/challenge.ts'
import { courseProgressStore, dismissWelcome } from '../../services/persistence/progress.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { lessonUrlFragment } from '../../services/routing/routes.ts'
import { EventCaption } from '../../ui/cluster/caption/Now.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useWayBack } from './use-way-back.ts'

/**
 * The bar below the stage. Describes the latest event, next to the active challenge, a return button or the
 * welcome prompt.
 */
export function NowBar() {
  const back = useWayBack()
  const isTrying = useStore(attemptOf(useRun()), (attempt) => attempt.challenge !== null)
  return (
    <section className="now" aria-label="Now">
      <EventCaption />
      {isTrying ? (
        <ChallengeBar />
      ) : back === null ? (
        <Welcome />
      ) : (
        <Button look="primary" onClick={back.go}>
          {back.label}
        </Button>
      )}
    </section>
  )
}

/** Offers the introductory lesson until the user accepts or dismisses it. */
function Welcome() {
  const isWelcomed = useStore(courseProgressStore, (state) => state.isWelcomed)
  if (isWelcomed) return null
  const begin = () => {
    dismissWelcome()
    navigate(lessonUrlFragment('raft-in-three-minutes'))
  }
  return (
    <aside className="now-welcome" aria-label="New to Raft?">
      <p>
        <b>New to Raft?</b> <span>See how servers agree on one list.</span>
      </p>
      <Button look="primary" onClick={begin}>
        Show me, 3 min
      </Button>
      <Button look="quiet" small label="Not now" onClick={dismissWelcome}>
        <X aria-hidden="true" />
      </Button>
    </aside>
  )
}
