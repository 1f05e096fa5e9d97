import { t } from '#core/i18n/translate.ts'
import { hasPlaceholder } from '#services/ui-state/placeholder.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { SiteHeader } from './SiteHeader.tsx'
import './loading-page.css'

/**
 * Takes the place of a page while its code or content loads, so that the header stays. It is empty in a presentation,
 * which has no header, and at startup, where text would end the placeholder before there is anything to see.
 */
export function LoadingPage() {
  const isEmpty = useUiState(isPresenting) || hasPlaceholder()
  return (
    <div aria-busy="true">
      {!isEmpty && (
        <>
          <SiteHeader />
          <p className="loading-page-status">{t('Loading…')}</p>
        </>
      )}
    </div>
  )
}
