import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { isPlayingOn, pausePlayback } from '#services/actions/playback.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { activeComparison, isPresenting, notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'

/** Registers the command that leads from the simulator to the log board. */
export const logBoardFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'edit.board',
      label: t('Edit the logs…'),
      keywords: [t('Log board')],
      enabled: () => isStandaloneSimulator() && !isPresenting() && activeComparison() === null,
      run(run) {
        // Pause before the download, so that the board gets the moment of the click.
        const wasPlaying = isPlayingOn(run)
        pausePlayback(run)
        void trackWork(
          import('./open-from-run.ts').then(
            ({ openBoardFromRun }) => openBoardFromRun(run, wasPlaying),
            notifyChunkLoadError,
          ),
        )
      },
    },
  ],
}
