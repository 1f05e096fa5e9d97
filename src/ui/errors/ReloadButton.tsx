import { reloadPage } from '../../services/ui-state/reload.ts'

/** Reloads the page. Offered after a chunk fails to load, because a redeploy may have replaced it. */
export const ReloadButton = () => (
  <button type="button" className="button" onClick={reloadPage}>
    Reload
  </button>
)
