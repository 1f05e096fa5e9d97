import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { makeLessonFromRun } from '../state/lesson-from-run.ts'
import { EpisodeChoices, EpisodeProgress, SlideCount, useRunChoice } from './EpisodeChoices.tsx'

const AddRunDialog = lazyDialog(() => import('./AddRunDialog.tsx').then((module) => module.AddRunDialog))

/** Asks which episodes of the simulator's run become slides, and puts them into a new lesson or an existing one. */
export function LessonFromRunDialog() {
  const run = useRun()
  const { choice, setChoice, done, steps } = useRunChoice()
  const [isAdding, setAdding] = useState(false)
  if (isAdding) return <AddRunDialog steps={steps} onBack={() => setAdding(false)} />
  return (
    <DialogFrame
      title={t('Make slides from this run')}
      description={t('Choose the episodes that become slides.')}
      shape="small"
      footer={
        <>
          {choice && <SlideCount count={steps.length} />}
          <Button disabled={steps.length === 0} onClick={() => setAdding(true)}>
            {t('Add to a lesson…')}
          </Button>
          <Button
            variant="primary"
            singleClick
            disabled={steps.length === 0}
            onClick={() => choice && makeLessonFromRun(run, choice)}
          >
            {t('Create lesson')}
          </Button>
        </>
      }
    >
      {choice ? <EpisodeChoices choice={choice} onChange={setChoice} /> : <EpisodeProgress done={done} />}
    </DialogFrame>
  )
}
