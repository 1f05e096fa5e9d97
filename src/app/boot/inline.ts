import { applyTheme } from '#services/ui-state/preferences.ts'
import { showAppLoadError } from './load-error.ts'

// Inlined in the built page, so that the theme is set before the first paint.
applyTheme()

// A module script's error event fires only after the document is parsed, so this listener cannot miss it.
document.querySelector('script[type=module]')?.addEventListener('error', () => showAppLoadError())
