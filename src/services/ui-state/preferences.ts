import { createStore } from 'zustand/vanilla'
import { declareStored } from '../storage/stored-value.ts'

type Theme = 'system' | 'light' | 'dark'

interface Preferences {
  readonly theme: Theme
  /** Whether the effective theme is dark. */
  readonly dark: boolean
  /** Whether single-character shortcuts are enabled (WCAG 2.1.4). */
  readonly singleKeys: boolean
}

const storedTheme = declareStored({ key: 'whitewater.theme' })
const storedSingleKeys = declareStored({ key: 'whitewater.single-keys' })

/**
 * The user's theme and keyboard preferences, saved in localStorage and shared by all tabs. Holds defaults until
 * `initPreferences` runs.
 */
export const preferencesStore = createStore<Preferences>()(() => ({
  theme: 'system',
  dark: false,
  singleKeys: true,
}))

const darkSchemeQuery = () => matchMedia('(prefers-color-scheme: dark)')
const forcedColorsQuery = () => matchMedia('(forced-colors: active)')

/** Applies a theme to the document, by default the saved one. Returns whether the result is dark. */
export function applyTheme(theme = loadPreferences().theme): boolean {
  // In forced-colors (high contrast) mode, the system sets the background, so the theme has to match it.
  const followsSystem = theme === 'system' || forcedColorsQuery().matches
  const dark = followsSystem ? darkSchemeQuery().matches : theme === 'dark'
  document.documentElement.dataset['theme'] = dark ? 'dark' : 'light'
  return dark
}

/**
 * Loads the saved preferences, and keeps them in sync with the system theme and other tabs. Call it once at
 * startup.
 */
export function initPreferences(): void {
  const syncTheme = () => {
    const dark = applyTheme(preferencesStore.getState().theme)
    if (dark !== preferencesStore.getState().dark) preferencesStore.setState({ dark })
  }
  for (const query of [darkSchemeQuery(), forcedColorsQuery()]) query.addEventListener('change', syncTheme)
  preferencesStore.subscribe(syncTheme)
  addEventListener('storage', ({ key }) => {
    // Another tab has changed a preference or, if the key is `null`, has cleared the storage.
    if (key === storedTheme.key || key === storedSingleKeys.key || key === null)
      preferencesStore.setState(loadPreferences())
  })
  preferencesStore.setState(loadPreferences())
}

function loadPreferences(): Pick<Preferences, 'theme' | 'singleKeys'> {
  // The site that shows an embed can choose its theme, with `?theme=dark`.
  const isEmbedded = 'embedded' in document.documentElement.dataset
  const embedTheme = isEmbedded ? new URLSearchParams(location.search).get('theme') : null
  const choices = [embedTheme, storedTheme.get()]
  return {
    theme: choices.find((theme) => theme === 'light' || theme === 'dark') ?? 'system',
    singleKeys: storedSingleKeys.get() !== 'off',
  }
}

function setTheme(theme: Theme): void {
  if (theme === 'system') storedTheme.remove()
  else storedTheme.set(theme)
  preferencesStore.setState({ theme })
}

/** Switches between light and dark. If the result matches the system theme, the app follows the system again. */
export function toggleTheme(): void {
  const nextTheme = preferencesStore.getState().dark ? 'light' : 'dark'
  const systemTheme = darkSchemeQuery().matches ? 'dark' : 'light'
  setTheme(nextTheme === systemTheme ? 'system' : nextTheme)
}

/** Enables or disables single-character shortcuts (WCAG 2.1.4), and saves the choice. */
export function setSingleKeyShortcuts(singleKeys: boolean): void {
  if (singleKeys) storedSingleKeys.remove()
  else storedSingleKeys.set('off')
  preferencesStore.setState({ singleKeys })
}
