import { Languages, Moon, Sun } from 'lucide-react'
import { useStore } from 'zustand'
import { DEFAULT_LANGUAGE, LANGUAGES } from '#content/locales/languages.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { requestLanguageSwitch } from '#services/ui-state/language-switch.ts'
import { preferencesStore, toggleTheme } from '#services/ui-state/preferences.ts'
import { Button } from '../components/Button.tsx'
import { DropdownMenu } from '../components/menu/DropdownMenu.tsx'
import type { MenuItems } from '../components/menu/menu-item.ts'

/**
 * The header's menu for choosing the language and the theme. The button has icons and each language is listed under its
 * own name, so that the menu works for someone who cannot read the page. Choosing a language reloads the page.
 */
export function AppearanceMenu() {
  const { locale: currentLocale } = activeCatalog()
  const isDark = useStore(preferencesStore, ({ dark }) => dark)
  const label = t('Language and theme')
  const trigger = (
    <Button variant="quiet" className="header-appearance" aria-label={label} title={label}>
      {isDark ? <Moon aria-hidden="true" /> : <Sun aria-hidden="true" />}
      <Languages aria-hidden="true" />
      <span>{label}</span>
    </Button>
  )
  const languages = LANGUAGES.map(({ locale, name }) => ({
    label: <span lang={locale}>{name}</span>,
    detail:
      locale === currentLocale && locale !== DEFAULT_LANGUAGE.locale
        ? t('Not yet reviewed by native speakers. The README explains how to send a correction.')
        : null,
    checked: locale === currentLocale,
    onSelect: () => requestLanguageSwitch(locale),
  }))
  const items: MenuItems = [
    { kind: 'radioGroup', options: languages },
    { kind: 'separator' },
    { kind: 'checkbox', label: t('Dark theme'), checked: isDark, onSelect: toggleTheme },
  ]
  return <DropdownMenu trigger={trigger} items={items} />
}
