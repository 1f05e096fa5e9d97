import { ChevronLeft, ChevronRight, ChevronUp } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { pausePlayback, setPlaying } from '#services/actions/playback.ts'
import { toggleBlankScreen } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { CommandMenuItem, DropdownMenu } from '../components/DropdownMenu.tsx'
import { useRun, useRunState } from '../hooks/run-context.ts'
import './presentation.css'

interface Props {
  /** The label of the forward button. */
  readonly nextLabel: string
  /** Whether to offer playback and the debugger. */
  readonly hasCluster: boolean
  readonly hasOutline: boolean
  /** Extra items for the Tools menu. */
  readonly children: ReactNode
}

/** The presenter's buttons in present mode. Each has a label, and keeps its place when a label changes. */
export function PresentationControls({ nextLabel, hasCluster, hasOutline, children }: Props) {
  const playing = useRunState((state) => state.playing)
  return (
    <div className="presentation-controls">
      <CommandButton
        command="time.play"
        hideShortcut
        variant="quiet"
        className="presentation-play"
        disabledReason={hasCluster ? null : t('This slide has nothing to play.')}
      >
        {playing ? t('Pause') : t('Play')}
      </CommandButton>
      <CommandButton command="presentation.back" hideShortcut variant="quiet">
        <ChevronLeft aria-hidden="true" />
        {tInContext('previous step', 'Back')}
      </CommandButton>
      <CommandButton command="presentation.next" hideShortcut className="presentation-next" title={nextLabel}>
        <span>{nextLabel}</span>
        <ChevronRight aria-hidden="true" />
      </CommandButton>
      {hasOutline && (
        <CommandButton command="dialog.outline" hideShortcut variant="quiet">
          {t('Outline')}
        </CommandButton>
      )}
      <DropdownMenu
        side="top"
        trigger={
          <Button variant="quiet">
            {t('Tools')}
            <ChevronUp aria-hidden="true" />
          </Button>
        }
      >
        {hasCluster && <CommandMenuItem command="debugger.algorithm" showsShortcut />}
        {children}
        <CommandMenuItem command="presentation.blank" label={t('Blank the screen')} showsShortcut />
      </DropdownMenu>
      <CommandButton
        command="presentation.toggle"
        hideShortcut
        variant="quiet"
        aria-label={t('Leave present mode')}
      >
        {tInContext('present mode', 'Leave')}
      </CommandButton>
    </div>
  )
}

/** Blacks out the screen and pauses playback until the next key press or click. */
export function PresentationBlackout() {
  const run = useRun()
  useEffect(() => {
    const { playing } = run.state.getState()
    pausePlayback(run)
    const leave = (event: Event) => {
      event.preventDefault()
      event.stopImmediatePropagation()
      toggleBlankScreen()
    }
    addEventListener('keydown', leave, true)
    return () => {
      removeEventListener('keydown', leave, true)
      if (playing) setPlaying(run, true)
    }
  }, [run])
  return (
    <button
      type="button"
      className="presentation-blank"
      aria-label={t('Show the screen again')}
      ref={(button) => button?.focus()}
      onClick={toggleBlankScreen}
    />
  )
}
