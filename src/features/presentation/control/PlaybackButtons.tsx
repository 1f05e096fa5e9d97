import { Pause, Play } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { StepButton } from '#ui/cluster/playback/StepButton.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'

/** Steps and plays the run on a slide, in either window. It names no shortcuts, because those keys change slides. */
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
