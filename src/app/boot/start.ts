import { followPreferences } from '../../services/ui-state/preferences.ts'
import { rejectOldBrowser } from '../../tooling/vite/browser-support.ts'
import { showPicture, showRestAfter } from '../../tooling/vite/picture.ts'
import { engine } from '../workers.ts'
import { tellMissing } from './missing.ts'

/** In a frame of another page (embed.html) nothing starts before somebody sees it. */
const isEmbedded = 'embedded' in document.documentElement.dataset
// The first worker starts to load before anything else: while the page is drawn, a browser cannot start one.
const first = isEmbedded ? null : engine()
followPreferences()
if (!rejectOldBrowser()) start().catch(tellMissing)

async function start(): Promise<void> {
  const styles = document.querySelector<HTMLLinkElement>('link[rel=stylesheet][disabled]')
  // A web server's own policy may forbid the styles and the script within the page: then files do the same.
  if (styles !== null && document.querySelector('style')?.sheet === null) await load(styles)
  showPicture()
  const { embed, open } = await import('../main.tsx')
  await (first === null ? embed() : showRestAfter(open(first)))
}

function load(styles: HTMLLinkElement): Promise<unknown> {
  return new Promise((resolve, reject) => {
    styles.addEventListener('load', resolve)
    styles.addEventListener('error', reject)
    styles.disabled = false
  })
}
