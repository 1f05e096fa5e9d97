import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { makeLessonFromRun } from '../state/lesson-from-run.ts'
import { EpisodeChoices, SlideCount, useRunChoice } from './EpisodeChoices.tsx'

/** Asks which episodes of the simulator's run go into a new lesson. */
export function LessonFromRunDialog() {
  const run = useRun()
  const { choice, setChoice, steps } = useRunChoice()
  return (
    <DialogFrame
      title={t('Make a lesson from this run')}
      description={t('Choose the episodes that become slides.')}
      shape="small"
      footer={
        <>
          {choice && <SlideCount count={steps.length} />}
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
      <EpisodeChoices choice={choice} onChange={setChoice} />
    </DialogFrame>
  )
}
