import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { downloadScenarioBackup } from '#services/persistence/files.ts'
import { openDefaultScenario } from '#services/persistence/open-scenario.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { isChunkLoadError } from '#services/ui-state/errors.ts'
import { explainLoadFailure } from '#services/ui-state/load-failure.ts'
import { reloadPage } from '#services/ui-state/reload.ts'
import { useRun } from '../hooks/run-context.ts'
import './failure.css'

/**
 * Shows a fatal simulation or rendering error, with buttons to restart, save the scenario or reload. It
 * avoids other views, lazy chunks and the worker, because any of them may be what failed.
 */
export function FatalErrorScreen({ message }: { message: string }) {
  const run = useRun()
  // A lesson's scenario cannot be replaced, so a lesson does not offer "Open a fresh cluster".
  const isLesson = currentRoute().kind === 'lesson'
  useEffect(() => pausePlayback(run), [run])
  // If code failed to download, offer only a reload. Restarting cannot help: the browser remembers a failed import.
  if (isChunkLoadError(message))
    return (
      <div className="failure" role="alert">
        <h2>{t('This page could not be loaded')}</h2>
        <p>{explainLoadFailure(t('Check your connection, then reload the page. Your work is safe.'))}</p>
        <div className="button-row failure-actions">
          <ReloadButton />
        </div>
      </div>
    )
  return (
    <div className="failure" role="alert">
      <h2>{t(/* id: simulationFailed */ 'The simulation stopped working')}</h2>
      <p>{t('Your scenario is safe. This is a bug in the page. The error was: “{message}”', { message })}</p>
      <div className="button-row failure-actions">
        <button type="button" className="button primary" onClick={() => run.restart()}>
          {t('Restart from here')}
        </button>
        <button type="button" className="button" onClick={() => downloadScenarioBackup(run)}>
          {t('Save the scenario')}
        </button>
        {!isLesson && (
          <button
            type="button"
            className="button"
            onClick={() => {
              run.restart()
              void openDefaultScenario(run)
            }}
          >
            {t('Open a fresh cluster')}
          </button>
        )}
        <ReloadButton />
      </div>
    </div>
  )
}

/** Reloads the page. Offered after a chunk fails to load, because a redeploy may have replaced it. */
export const ReloadButton = () => (
  <button type="button" className="button" onClick={reloadPage}>
    {t('Reload')}
  </button>
)
