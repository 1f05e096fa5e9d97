import { Scissors } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { resetRingTool } from '#services/selection/selection.ts'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'

/** Toggles the partition tool, without which a drag on a slide only points. */
export function CutButton() {
  const run = useRun()
  const isActive = useRunState(({ tool }) => tool === 'partition')
  // A tool that was left open, as in the speaker window, would stop the next slide, or turn pointing there into a cut.
  useEffect(
    () =>
      getLessonStore(run).subscribe(({ index }, before) => {
        if (index !== before.index) resetRingTool(run)
      }),
    [run],
  )
  return (
    <CommandButton command="tool.partition" variant="quiet" label={t('Cut links')} aria-pressed={isActive}>
      <Scissors />
    </CommandButton>
  )
}
