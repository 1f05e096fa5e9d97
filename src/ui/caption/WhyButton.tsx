import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { getWhyStore, toggleWhy } from '#services/actions/why.ts'
import { Button } from '../components/Button.tsx'
import { useRun } from '../components/hooks/run-context.ts'
import './caption.css'

/** Opens and closes `WhyPanel`, which the view places below its caption. */
export function WhyButton() {
  const run = useRun()
  const { isOpen } = useStore(getWhyStore(run))
  return (
    <Button className="why-button" aria-expanded={isOpen} onClick={() => toggleWhy(run)}>
      {t('Why?')}
    </Button>
  )
}
