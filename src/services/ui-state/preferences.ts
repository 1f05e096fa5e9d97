import { createStore } from 'zustand/vanilla'
import { lasting } from '../storage/safe-storage.ts'

type Theme = 'system' | 'light' | 'dark'

interface Preferences {
  readonly theme: Theme
  /** What the theme comes to just now. */
  readonly dark: boolean
  /** Whether a letter, digit or symbol alone does something (WCAG 2.1.4). */
  readonly singleKeys: boolean
}

const THEME = 'whitewater.theme'
const SINGLE_KEYS = 'whitewater.single-keys'

export const preferences = createStore<Preferences>()(() => ({
  theme: 'system',
  dark: false,
  singleKeys: true,
}))

const systemIsDark = () => matchMedia('(prefers-color-scheme: dark)')
const hasContrastTheme = () => matchMedia('(forced-colors: active)')

/** Gives the page a theme, by default the one that was chosen before. Returns whether it is dark. */
export function showTheme(theme = chosen().theme): boolean {
  // A contrast theme brings its own ground, which only the system knows.
  const isSystems = theme === 'system' || hasContrastTheme().matches
  const dark = isSystems ? systemIsDark().matches : theme === 'dark'
  document.documentElement.dataset['theme'] = dark ? 'dark' : 'light'
  return dark
}

/** Takes up what was chosen before, and follows the system where nothing was. Called once. */
export function followPreferences(): void {
  const update = () => {
    const dark = showTheme(preferences.getState().theme)
    if (dark !== preferences.getState().dark) preferences.setState({ dark })
  }
  for (const query of [systemIsDark(), hasContrastTheme()]) query.addEventListener('change', update)
  preferences.subscribe(update)
  // Another tab may choose, too.
  addEventListener('storage', ({ key }) => {
    if (key === THEME || key === SINGLE_KEYS || key === null) preferences.setState(chosen())
  })
  preferences.setState(chosen())
}

function chosen(): Pick<Preferences, 'theme' | 'singleKeys'> {
  const theme = lasting.get(THEME)
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : 'system',
    singleKeys: lasting.get(SINGLE_KEYS) !== 'off',
  }
}

function setTheme(theme: Theme): void {
  if (theme === 'system') lasting.remove(THEME)
  else lasting.set(THEME, theme)
  preferences.setState({ theme })
}

/** To the other theme; to follow the system again where that is the system's. */
export function toggleTheme(): void {
  const wanted = preferences.getState().dark ? 'light' : 'dark'
  const systems = systemIsDark().matches ? 'dark' : 'light'
  setTheme(wanted === systems ? 'system' : wanted)
}

export function setSingleKeys(singleKeys: boolean): void {
  if (singleKeys) lasting.remove(SINGLE_KEYS)
  else lasting.set(SINGLE_KEYS, 'off')
  preferences.setState({ singleKeys })
}
