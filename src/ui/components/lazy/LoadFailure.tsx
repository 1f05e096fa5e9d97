import { useLayoutEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { explainLoadFailure } from '#services/ui-state/load-failure.ts'
import { CHUNK_LOAD_ERROR_MESSAGE, setToast, uiStore } from '#services/ui-state/ui-store.ts'
import '../errors/failure.css'

/** Takes the place of a pane whose code could not be downloaded. */
export function LoadFailure({ onRetry }: { readonly onRetry: () => void }) {
  useLayoutEffect(() => {
    // Dismiss the toast that every failed import raises, because this notice already says the same.
    if (uiStore.getState().toast?.text === CHUNK_LOAD_ERROR_MESSAGE) setToast(null)
  }, [])
  return (
    <div className="panel-failure" role="alert">
      <p>
        {explainLoadFailure(
          t(/* id: paneNotLoaded */ 'This part could not be loaded. Check your connection.'),
        )}
      </p>
      <button type="button" className="button small" onClick={onRetry}>
        {t('Try again')}
      </button>
    </div>
  )
}
