import { CornerUpLeft } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { getWhyPlaceCountStore } from '#services/actions/why.ts'
import { canSummarize, openSummary } from '#services/summary/open-summary.ts'
import { Button, type ButtonProps } from '../components/Button.tsx'
import { useRun, useRunState } from '../components/hooks/run-context.ts'
import { useIsAwayFromSummary } from '../components/hooks/use-away-from-summary.ts'
import { useLessonState } from '../components/hooks/use-lesson-state.ts'

type Props = Omit<ButtonProps, 'children' | 'onClick'>

/** Opens the summary, or leads back to it from one of its parts. Renders nothing where there is no summary. */
export function SummaryButton(props: Props) {
  const run = useRun()
  const isAway = useIsAwayFromSummary()
  if (!useCanSummarize()) return null
  return (
    <Button {...props} onClick={() => openSummary(run)}>
      {isAway && <CornerUpLeft aria-hidden="true" />} {isAway ? t('Back to the summary') : t('Summary')}
    </Button>
  )
}

/** Like `SummaryButton`, for a view that offers the summary in a menu, and needs only the way back. */
export const BackToSummaryButton = (props: Props) => useIsAwayFromSummary() && <SummaryButton {...props} />

/** Returns `canSummarize` for the current run, and renders again when that changes. */
export function useCanSummarize(): boolean {
  const run = useRun()
  useStore(getWhyPlaceCountStore(run))
  useLessonState(() => canSummarize(run))
  return useRunState(() => canSummarize(run))
}
