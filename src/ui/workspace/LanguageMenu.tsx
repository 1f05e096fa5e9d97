import { Languages } from 'lucide-react'
import { DEFAULT_LANGUAGE, LANGUAGES } from '#content/locales/languages.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { requestLanguageSwitch } from '#services/ui-state/language-switch.ts'
import { Button } from '../components/Button.tsx'
import { DropdownMenu, Menu } from '../components/DropdownMenu.tsx'

/** A menu of the available languages, each named in its own language. Choosing one reloads the page. */
export function LanguageMenu({ className }: { readonly className: string }) {
  const { locale: current } = activeCatalog()
  return (
    <DropdownMenu
      trigger={
        <Button variant="quiet" className={className} aria-label={t('Language')} title={t('Language')}>
          <Languages aria-hidden="true" />
          <span>{t('Language')}</span>
        </Button>
      }
    >
      <Menu.RadioGroup value={current} onValueChange={requestLanguageSwitch}>
        {LANGUAGES.map(({ locale, name }) => (
          <Menu.RadioItem key={locale} className="menu-item" value={locale} closeOnClick>
            <span lang={locale}>{name}</span>
            <Menu.RadioItemIndicator className="menu-indicator">✓</Menu.RadioItemIndicator>
            {locale === current && locale !== DEFAULT_LANGUAGE.locale && (
              <small>
                {t('Not yet reviewed by native speakers. The README explains how to send a correction.')}
              </small>
            )}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </DropdownMenu>
  )
}
