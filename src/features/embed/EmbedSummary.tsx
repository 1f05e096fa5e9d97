import { CornerUpLeft, LayoutGrid } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { openSummary } from '#services/summary/open-summary.ts'
import { useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { useIsAwayFromSummary } from '#ui/components/hooks/use-away-from-summary.ts'
import { useCanSummarize } from '#ui/workspace/SummaryButton.tsx'
import { ActiveDialog } from '#ui/workspace/Workspace.tsx'
import './embed.css'

/** The summary of an embed that opens on it, and the button that leads back there. */
export function EmbedSummary(): ReactNode {
  const run = useRun()
  const button = useRef<HTMLButtonElement>(null)
  const isOpen = useUiState(({ dialog }) => dialog === 'summary')
  const isAway = useIsAwayFromSummary()
  const canSummarize = useCanSummarize()
  const wasOpen = useRef(false)
  useEffect(() => {
    // The focus must stay in the host page if that has closed the summary.
    if (wasOpen.current && !isOpen && document.hasFocus()) button.current?.focus({ preventScroll: true })
    wasOpen.current = isOpen
  }, [isOpen])
  const label = isAway ? t('Back to the summary') : t('Summary')
  return (
    <>
      {canSummarize && (
        <Button ref={button} className="embed-summary" title={label} onClick={() => openSummary(run)}>
          {isAway ? <CornerUpLeft aria-hidden="true" /> : <LayoutGrid aria-hidden="true" />}{' '}
          <span>{label}</span>
        </Button>
      )}
      {isOpen && <ActiveDialog />}
    </>
  )
}
