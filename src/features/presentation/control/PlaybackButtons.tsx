import { Pause, Play } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { StepButton } from '#ui/controls/playback/StepButton.tsx'

/**
 * The ‹, Play and › buttons for a slide's simulation, on the projector and in the speaker window. Their usual shortcuts
 * are not shown, because the arrow keys and Space change slides in present mode.
 */
export function PlaybackButtons({ isPlaying }: { readonly isPlaying: boolean }) {
  return (
    <>
      <StepButton direction={-1} hideShortcut />
      <CommandButton
        command="time.play"
        variant="quiet"
        hideShortcut
        label={isPlaying ? t('Pause') : t('Play')}
      >
        {isPlaying ? <Pause fill="currentColor" /> : <Play fill="currentColor" />}
      </CommandButton>
      <StepButton direction={1} hideShortcut />
    </>
  )
}
