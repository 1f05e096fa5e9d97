import { Languages, Moon, Sun } from 'lucide-react'
import { useStore } from 'zustand'
import { DEFAULT_LANGUAGE, LANGUAGES } from '#content/locales/languages.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { requestLanguageSwitch } from '#services/ui-state/language-switch.ts'
import { preferencesStore, toggleTheme } from '#services/ui-state/preferences.ts'
import { Button } from '../components/Button.tsx'
import { DropdownMenu, Menu } from '../components/DropdownMenu.tsx'

/**
 * A menu of the theme and the languages. Its icons and each language's own name need no English. Choosing a language
 * reloads the page.
 */
export function AppearanceMenu() {
  const { locale: current } = activeCatalog()
  const isDark = useStore(preferencesStore, ({ dark }) => dark)
  const label = t('Language and theme')
  return (
    <DropdownMenu
      trigger={
        <Button variant="quiet" className="header-appearance" aria-label={label} title={label}>
          {isDark ? <Moon aria-hidden="true" /> : <Sun aria-hidden="true" />}
          <Languages aria-hidden="true" />
          <span>{label}</span>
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
      <Menu.Separator className="menu-separator" />
      <Menu.CheckboxItem className="menu-item" checked={isDark} onCheckedChange={toggleTheme} closeOnClick>
        {t('Dark theme')}
        <Menu.CheckboxItemIndicator className="menu-indicator">✓</Menu.CheckboxItemIndicator>
      </Menu.CheckboxItem>
    </DropdownMenu>
  )
}
