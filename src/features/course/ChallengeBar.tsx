import { Check, X } from 'lucide-react'
import { useStore } from 'zustand'
import { navigate } from '../../services/routing/navigation.ts'
import { COURSE_URL_FRAGMENT } from '../../services/routing/routes.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { getChallengeStore, leaveChallenge, showNextChallengeHint } from './challenges.ts'
import './challenge-bar.css'

/**
 * Shows the active challenge's task and hints, or a success message once it is solved. Renders nothing
 * without a challenge.
 */
export function ChallengeBar() {
  const run = useRun()
  const { challenge, isSolved, hints } = useStore(getChallengeStore(run))
  if (challenge === null) return null
  const shown = challenge.hints.slice(0, hints)
  return (
    <aside className={isSolved ? 'challenge-bar solved' : 'challenge-bar'} aria-label="Challenge">
      <div role="status">
        {isSolved ? (
          <p>
            <Check aria-hidden="true" /> <b>Solved!</b> Pause, and look at how it came about.
          </p>
        ) : (
          <p>
            <b>Challenge:</b> {challenge.task}
          </p>
        )}
        {!isSolved && shown.length > 0 && <p className="challenge-hint">{shown.at(-1)}</p>}
      </div>
      {isSolved ? (
        <>
          <CommandButton command="dialog.share">Share it</CommandButton>
          <Button variant="primary" onClick={() => navigate(`${COURSE_URL_FRAGMENT}/challenges`)}>
            Next challenge
          </Button>
        </>
      ) : (
        hints < challenge.hints.length && <Button onClick={() => showNextChallengeHint(run)}>Hint</Button>
      )}
      <Button variant="quiet" small label="Leave the challenge" onClick={() => leaveChallenge(run)}>
        <X aria-hidden="true" />
      </Button>
    </aside>
  )
}
