import { Footprints, Radar } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRun } from '#ui/components/hooks/run-context.ts'

/** Button that opens the dialog for searching for a safety violation. */
export function FindViolationButton() {
  return (
    <CommandButton command="dialog.findViolation" small>
      <Radar aria-hidden="true" /> {t('Find a violation')}
    </CommandButton>
  )
}

/**
 * Button that starts a guided explanation of the safety violation at event index `event`. The code for that is
 * downloaded on the first click. If the violation turns out to have no explanation, the button is disabled.
 */
export function ExplainViolationButton({ event }: { event: number }) {
  const run = useRun()
  const [isUnavailable, setUnavailable] = useState(false)
  const showExplanation = async () => {
    const module = await import('#services/lesson-player/explain-violation.ts').catch(notifyChunkLoadError)
    if (!module) return
    const isExplained = await module.explainViolation(run, event)
    setUnavailable(!isExplained)
  }
  return (
    <Button small disabled={isUnavailable} onClick={() => void showExplanation()}>
      <Footprints aria-hidden="true" /> {isUnavailable ? t('No explanation available') : t('Walk through it')}
    </Button>
  )
}
