import { ChevronLeft, ChevronRight, Pause, Play, X } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { pausePlayback, setPlaying } from '#services/actions/playback.ts'
import { toggleBlankScreen } from '#services/ui-state/ui-store.ts'
import { CommandButton } from '../components/CommandButton.tsx'
import { DebuggerButton } from '../debugger/DebuggerPane.tsx'
import { useRun, useRunState } from '../hooks/run-context.ts'
import './presentation.css'

interface Props {
  /** The label of the forward button. Defaults to "Next". */
  readonly nextLabel?: string
  /** Whether to offer playback and the debugger. Defaults to true. */
  readonly hasCluster?: boolean
  /** Extra buttons, placed before the exit button. */
  readonly children?: ReactNode
}

/** The presenter's buttons in present mode: back, play or pause, next, the debugger and exit. */
export function PresentationControls({ nextLabel = t('Next'), hasCluster = true, children }: Props) {
  const playing = useRunState((state) => state.playing)
  return (
    <div className="presentation-controls">
      <CommandButton command="presentation.back" variant="quiet" label={tInContext('previous step', 'Back')}>
        <ChevronLeft aria-hidden="true" />
      </CommandButton>
      {hasCluster && (
        <CommandButton
          command="time.play"
          hideShortcut
          variant="quiet"
          label={playing ? t('Pause') : t('Play')}
        >
          {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
        </CommandButton>
      )}
      <CommandButton command="presentation.next" variant="quiet" label={nextLabel}>
        <ChevronRight aria-hidden="true" />
      </CommandButton>
      {hasCluster && <DebuggerButton />}
      {children}
      <CommandButton command="presentation.toggle" variant="quiet" label={t('Leave present mode')}>
        <X aria-hidden="true" />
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
