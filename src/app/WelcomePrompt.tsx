import { X } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { courseProgressStore, dismissWelcomePrompt } from '#services/persistence/progress.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import './welcome-prompt.css'

/** Offers the introductory lesson until the user accepts or dismisses it, or has finished any lesson. */
export function WelcomePrompt() {
  if (useStore(courseProgressStore, ({ isWelcomed, done }) => isWelcomed || done.length > 0)) return null
  const startIntroLesson = () => {
    dismissWelcomePrompt()
    navigate(lessonUrlFragment('raft-in-ten-minutes'))
  }
  return (
    <section className="welcome-prompt" aria-label={t('New to Raft?')}>
      <span>{t('New to Raft?')}</span>
      <button type="button" className="text-button" onClick={startIntroLesson}>
        {t('Learn it in 10 minutes')}
      </button>
      <Button variant="quiet" small label={t('Not now')} onClick={dismissWelcomePrompt}>
        <X aria-hidden="true" />
      </Button>
    </section>
  )
}
