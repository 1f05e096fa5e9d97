import { showTheme } from '../../services/ui-state/preferences.ts'
import { showPicture } from '../../tooling/vite/picture.ts'
import { tellMissing } from './missing.ts'

// The built page carries this within itself (plugin.ts): the first picture waits for no script and no styles.
showTheme()
// Where a web server refuses the styles within the page, the picture waits for their file (start.ts).
if (document.querySelector('style')?.sheet) void fontsOrSoon().then(showPicture)

// The browser tells of a missing program only after the whole page was read, so never before this.
document.querySelector('script[type=module]')?.addEventListener('error', tellMissing)

/** The fonts are small, and come first. To lay out the page with the system's fonts, and then again, takes longer. */
function fontsOrSoon(): Promise<unknown> {
  const fonts = Promise.allSettled([...document.fonts].map((font) => font.load()))
  return Promise.race([fonts, new Promise((resolve) => setTimeout(resolve, 100))])
}
