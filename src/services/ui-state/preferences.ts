import { createStore } from 'zustand/vanilla'
import { safeLocalStorage } from '../storage/safe-storage.ts'

type Theme = 'system' | 'light' | 'dark'

interface Preferences {
  readonly theme: Theme
  /** What the theme comes to just now. */
  readonly dark: boolean
  /** Whether a letter, digit or symbol alone does something (WCAG 2.1.4). */
  readonly singleKeys: boolean
}

const THEME_KEY = 'whitewater.theme'
const SINGLE_KEYS_KEY = 'whitewater.single-keys'

export const preferencesStore = createStore<Preferences>()(() => ({
  theme: 'system',
  dark: false,
  singleKeys: true,
}))

const systemIsDark = () => matchMedia('(prefers-color-scheme: dark)')
const hasContrastTheme = () => matchMedia('(forced-colors: active)')

/** Gives the page a theme, by default the one that was chosen before. Returns whether it is dark. */
export function applyTheme(theme = loadPreferences().theme): boolean {
  // A contrast theme brings its own ground, which only the system knows.
  const followsSystem = theme === 'system' || hasContrastTheme().matches
  const dark = followsSystem ? systemIsDark().matches : theme === 'dark'
  document.documentElement.dataset['theme'] = dark ? 'dark' : 'light'
  return dark
}

/** Takes up what was chosen before, and follows the system where nothing was. Called once. */
export function initPreferences(): void {
  const update = () => {
    const dark = applyTheme(preferencesStore.getState().theme)
    if (dark !== preferencesStore.getState().dark) preferencesStore.setState({ dark })
  }
  for (const query of [systemIsDark(), hasContrastTheme()]) query.addEventListener('change', update)
  preferencesStore.subscribe(update)
  // Another tab may choose, too.
  addEventListener('storage', ({ key }) => {
    if (key === THEME_KEY || key === SINGLE_KEYS_KEY || key === null)
      preferencesStore.setState(loadPreferences())
  })
  preferencesStore.setState(loadPreferences())
}

function loadPreferences(): Pick<Preferences, 'theme' | 'singleKeys'> {
  const theme = safeLocalStorage.get(THEME_KEY)
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : 'system',
    singleKeys: safeLocalStorage.get(SINGLE_KEYS_KEY) !== 'off',
  }
}

function setTheme(theme: Theme): void {
  if (theme === 'system') safeLocalStorage.remove(THEME_KEY)
  else safeLocalStorage.set(THEME_KEY, theme)
  preferencesStore.setState({ theme })
}

/** To the other theme; to follow the system again where that is the system's. */
export function toggleTheme(): void {
  const wanted = preferencesStore.getState().dark ? 'light' : 'dark'
  const systemTheme = systemIsDark().matches ? 'dark' : 'light'
  setTheme(wanted === systemTheme ? 'system' : wanted)
}

export function setSingleKeyShortcuts(singleKeys: boolean): void {
  if (singleKeys) safeLocalStorage.remove(SINGLE_KEYS_KEY)
  else safeLocalStorage.set(SINGLE_KEYS_KEY, 'off')
  preferencesStore.setState({ singleKeys })
}
