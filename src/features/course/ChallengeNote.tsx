import { X } from 'lucide-react'
import { useState } from 'react'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { t } from '#core/i18n/translate.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import '#ui/workspace/link-note.css'

/** A strip above the simulator with a challenge's task, and a link to where it is played. */
export function ChallengeNote({ id }: { readonly id: string }) {
  const [isHidden, setIsHidden] = useState(false)
  const challenge = COURSE_CHALLENGES.find((other) => other.id === id)
  if (challenge === undefined || isHidden) return null
  return (
    <section className="link-note" aria-label={t('Challenge')}>
      <p>
        <b>{t('Challenge')}</b> {challenge.question.text}{' '}
        <a href={lessonUrlFragment(id)}>{t('Start this challenge')}</a>
      </p>
      <Button variant="quiet" label={t('Hide the note')} onClick={() => setIsHidden(true)}>
        <X aria-hidden="true" />
      </Button>
    </section>
  )
}
