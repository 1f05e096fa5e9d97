import { reloadPage } from '../../services/ui-state/reload.ts'

/** Offered when a file could not be loaded. After a redeploy, only a reload finds its replacement. */
export const ReloadButton = () => (
  <button type="button" className="button" onClick={reloadPage}>
    Reload
  </button>
)
