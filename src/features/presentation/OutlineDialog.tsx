import { useRef } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { presentedLessonStore } from '#services/lesson-player/outline.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { LessonOutline } from '#ui/lesson/navigation/LessonOutline.tsx'

/**
 * Lists the steps of the lesson being presented, and closes once the presenter picks one to jump to. It opens on the
 * projector or in the speaker window, with the focus on the current step.
 */
export function OutlineDialog() {
  const presented = useStore(presentedLessonStore)
  const body = useRef<HTMLDivElement>(null)
  if (presented === null) return null
  const goToStep = (stepNumber: number) => {
    closeDialog()
    presented.goToStep(stepNumber)
  }
  return (
    <DialogFrame
      title={t('Outline')}
      shape="small"
      initialFocus={() => body.current?.querySelector('[aria-current=step]') ?? null}
    >
      <div ref={body}>
        <LessonOutline {...presented} goToStep={goToStep} />
      </div>
    </DialogFrame>
  )
}
