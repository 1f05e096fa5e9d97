import { t } from '#core/i18n/translate.ts'
import { showsCluster } from '#services/lesson-player/current-step.ts'
import { Button } from '#ui/components/Button.tsx'
import { useIsDetour, useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { useWayBack } from '#ui/components/hooks/use-way-back.ts'
import { ActionBar } from '#ui/controls/actions/ActionBar.tsx'
import { SeekBar } from '#ui/controls/playback/SeekBar.tsx'
import { PlaybackButtons } from '../control/PlaybackButtons.tsx'
import { QuestionActions } from '../control/QuestionActions.tsx'
import { useToolResetBetweenSlides } from '../control/use-tool-reset.ts'
import type { PresenterCommand } from './channel.ts'
import '#ui/lesson/question/step-content.css'
import './speaker.css'

interface Props {
  /** Whether the projector's simulation is playing. This window's copy stays paused, and only follows its position. */
  readonly isPlaying: boolean
  /** Sends a command to the projector's window. */
  readonly send: (command: PresenterCommand) => void
}

/**
 * The bars below the slide in the speaker window, with the same controls for the slide's cluster as the projector's
 * footer. Renders nothing if the slide has no cluster.
 */
export function SpeakerActions({ isPlaying, send }: Props) {
  const [isDetour, wayBack] = [useIsDetour(), useWayBack()]
  useToolResetBetweenSlides()
  if (!useLessonState(showsCluster)) return null
  return (
    <div>
      <div className="speaker-question">
        {isDetour && <Button onClick={() => send({ kind: 'endDetour' })}>{wayBack?.label}</Button>}
        <QuestionActions onDetour={(lesson) => send({ kind: 'detour', lesson })} />
      </div>
      <ActionBar hasDetails={false} />
      <section className="speaker-playback" aria-label={t('Playback')}>
        <PlaybackButtons isPlaying={isPlaying} />
        <SeekBar
          onSeek={(viewingMs) => send({ kind: 'seek', viewingMs })}
          onReplay={({ start, end }) => send({ kind: 'replay', start, end })}
        />
      </section>
    </div>
  )
}
