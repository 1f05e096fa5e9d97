import { Check, X } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import {
  getChallengeStore,
  leaveChallenge,
  showNextChallengeHint,
  startChallenge,
} from '#services/challenges/challenge-attempt.ts'
import { getChallengeAssignment } from '#services/persistence/open-scenario.ts'
import { navigate } from '#services/routing/navigation.ts'
import { COURSE_URL_FRAGMENT } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import './challenge-bar.css'

const INVALID_ATTEMPT_TEXT = {
  otherSetup: t('This run does not count, because its seed, servers, or initial settings were changed.'),
  tooLong: t('This run is too long to check.'),
}

/** Shows the active challenge's task, with a hint or the result. Renders nothing without a challenge. */
export function ChallengeBar() {
  const run = useRun()
  const { challenge, result, hints } = useStore(getChallengeStore(run))
  if (challenge === null) return null
  const assignment = getChallengeAssignment(run)
  const isSolved = result.kind === 'solved'
  const isInvalid = result.kind === 'otherSetup' || result.kind === 'tooLong'
  const note = isInvalid ? INVALID_ATTEMPT_TEXT[result.kind] : challenge.hints[hints - 1]
  return (
    <aside className={isSolved ? 'challenge-bar solved' : 'challenge-bar'} aria-label={t('Challenge')}>
      <div role="status">
        <p>{tRich('<b>Challenge:</b> {task}', { task: challenge.task })}</p>
        {isSolved ? (
          <p>
            <Check aria-hidden="true" />{' '}
            <b>{t(/* id: challengeSolved */ 'Solved at {ms} ms.', { ms: Math.round(result.at / 1000) })}</b>
          </p>
        ) : (
          note !== undefined && <p className="challenge-hint">{note}</p>
        )}
      </div>
      {result.kind === 'unsolved' && hints < challenge.hints.length && (
        <Button onClick={() => showNextChallengeHint(run)}>{t('Hint')}</Button>
      )}
      {isInvalid && (
        <Button onClick={() => startChallenge(run, challenge, assignment)}>{t('Start over')}</Button>
      )}
      {assignment !== null ? (
        <Button variant={isSolved ? 'primary' : 'plain'} onClick={() => navigate(assignment.fragment)}>
          {t('Back to the assignment')}
        </Button>
      ) : (
        <>
          {isSolved && <CommandButton command="dialog.share">{t('Share solution')}</CommandButton>}
          {isSolved && (
            <Button variant="primary" onClick={() => navigate(`${COURSE_URL_FRAGMENT}/challenges`)}>
              {t('Next challenge')}
            </Button>
          )}
          <Button variant="quiet" small label={t('Leave the challenge')} onClick={() => leaveChallenge(run)}>
            <X aria-hidden="true" />
          </Button>
        </>
      )}
    </aside>
  )
}
