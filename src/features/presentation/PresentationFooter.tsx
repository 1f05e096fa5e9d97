import { t } from '#core/i18n/translate.ts'
import { endDetour } from '#services/lesson-player/lesson-state.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { SeekBar } from '#ui/cluster/playback/SeekBar.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandMenuItem, Menu } from '#ui/components/DropdownMenu.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useLessonState, useStepIndex } from '#ui/hooks/use-lesson-state.ts'
import { useDetourEndLabel } from '#ui/lesson/ExperimentStep.tsx'
import { useNextButtonLabel } from '#ui/lesson/StepNavigation.tsx'
import { PresentationControls } from '#ui/presentation/PresentationControls.tsx'
import { openSpeakerWindow } from './speaker/connection.ts'

interface Props {
  /** The digits that the presenter has typed so far to jump to a step by number. */
  readonly typedStep: string
  /** False while an experiment, text or the title slide takes the cluster's place. */
  readonly hasCluster: boolean
  readonly isAtTitle: boolean
}

const SPEAKER_WINDOW_LABEL = t('Open the speaker window')

/** The bottom bar of presentation mode, with the title, the step number, a seek bar and the presenter's buttons. */
export function PresentationFooter({ typedStep, hasCluster, isAtTitle }: Props) {
  const run = useRun()
  const name = useRunState(({ scenario }) => scenario.name)
  const title = useLessonState((state) => state.lesson.title) || formatScenarioTitle(name)
  const count = useLessonState((state) => state.lesson.steps.length)
  const stepIndex = useStepIndex()
  const nextLabel = useNextButtonLabel()
  const detourEndLabel = useDetourEndLabel()
  return (
    <footer className="presentation-footer">
      {isAtTitle ? (
        <div className="presentation-controls presentation-setup">
          <Button variant="quiet" onClick={openNotes}>
            {SPEAKER_WINDOW_LABEL}
          </Button>
        </div>
      ) : (
        <h1 className="presentation-position">
          <b>{title}</b>
          {count > 0 && (
            <span>
              {stepIndex + 1} / {count}
            </span>
          )}
        </h1>
      )}
      {detourEndLabel === null ? (
        hasCluster && <SeekBar />
      ) : (
        <Button onClick={() => endDetour(run)}>{detourEndLabel}</Button>
      )}
      <PresentationControls
        nextLabel={isAtTitle ? t('Start') : nextLabel}
        hasCluster={hasCluster}
        hasOutline={count > 0}
      >
        {hasCluster && <CommandMenuItem command="whatIf.start" label={t('What if…')} />}
        {hasCluster && <CommandMenuItem command="dialog.ask" showsShortcut />}
        <CommandMenuItem command="dialog.qrCode" label={t('Show a QR code')} showsShortcut />
        <Menu.Item className="menu-item" onClick={openNotes}>
          {SPEAKER_WINDOW_LABEL}
        </Menu.Item>
      </PresentationControls>
      {typedStep !== '' && (
        <p className="presentation-typed" role="status">
          {tRich('Go to step <b>{number}</b> <kbd>Enter</kbd>', { number: typedStep })}
        </p>
      )}
    </footer>
  )
}

function openNotes(): void {
  if (!openSpeakerWindow())
    showToast(t('The browser blocked the window. Allow pop-ups for this page.'), 'bad')
}
