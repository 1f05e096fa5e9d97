import { t } from '#core/i18n/translate.ts'
import { stopPresenting } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'

/** Ends the presentation. It has a word, because an × could be taken for the one that clears the selection. */
export const ExitPresentationButton = () => (
  <Button aria-label={t('Exit present mode')} title={t('Exit present mode')} onClick={stopPresenting}>
    {t('Exit')}
  </Button>
)
