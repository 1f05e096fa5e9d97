import { useRef } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { presentedTourStore } from '#services/tour/outline.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { TourOutline } from '#ui/tour/TourOutline.tsx'

/** The outline of the presentation, in the audience window or the speaker window. It closes after a jump. */
export function OutlineDialog() {
  const tour = useStore(presentedTourStore)
  const body = useRef<HTMLDivElement>(null)
  if (tour === null) return null
  const goToStep = (stepNumber: number) => {
    closeDialog()
    tour.goToStep(stepNumber)
  }
  return (
    <DialogFrame
      title={t('Outline')}
      shape="small"
      initialFocus={() => body.current?.querySelector('[aria-current=step]') ?? null}
    >
      <div ref={body}>
        <TourOutline {...tour} goToStep={goToStep} />
      </div>
    </DialogFrame>
  )
}
