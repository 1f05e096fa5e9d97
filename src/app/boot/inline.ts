import { showTheme } from '../../services/ui-state/preferences.ts'
import { tellMissing } from './missing.ts'

// Inlined in the built page, so that the theme is set before the first paint.
showTheme()

// The browser tells of a missing program only after the whole page was read, so never before this.
document.querySelector('script[type=module]')?.addEventListener('error', tellMissing)
