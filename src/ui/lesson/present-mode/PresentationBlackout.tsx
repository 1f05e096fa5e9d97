import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { isPlayingOn, pausePlayback, setPlaying } from '#services/actions/playback.ts'
import { isModifierKey } from '#services/commands/keys.ts'
import { toggleBlankScreen } from '#services/ui-state/ui-store.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import './presentation-blackout.css'

/** Blacks out the screen and pauses playback until the next key press or click. */
export function PresentationBlackout() {
  const run = useRun()
  useEffect(() => {
    const wasPlaying = isPlayingOn(run)
    pausePlayback(run)
    const endBlackout = (event: KeyboardEvent) => {
      if (isModifierKey(event.key)) return
      // The browser keeps its own shortcuts, such as those that zoom.
      if (!event.ctrlKey && !event.metaKey) event.preventDefault()
      event.stopImmediatePropagation()
      toggleBlankScreen()
    }
    // Listen in the capture phase, so that the key that ends the blackout does not also run a shortcut.
    addEventListener('keydown', endBlackout, true)
    return () => {
      removeEventListener('keydown', endBlackout, true)
      if (wasPlaying) setPlaying(run, true)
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
