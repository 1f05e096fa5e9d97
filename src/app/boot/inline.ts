// A small script that the build inlines in the HTML page, so that it runs before the app has downloaded. It sets the
// theme before the first paint, reports a slow or failed load, and preloads the files that the URL's page needs.

import { applyTheme } from '#services/ui-state/preferences.ts'
import { showAppLoadError, suggestReloadIfSlow } from './load-error.ts'

applyTheme()
suggestReloadIfSlow()

// A module script's error event fires only after the document is parsed, so this listener cannot miss it.
document.querySelector('script[type=module]')?.addEventListener('error', () => showAppLoadError())

// Download the files of a linked lesson or scenario alongside the main script. The build's `preloadPlugin` lists each
// file in a <meta> tag, whose `data-route` is the prefix of the URL fragments that need the file.
for (const { dataset, content: href } of document.querySelectorAll<HTMLMetaElement>(
  'meta[name=route-preload]',
)) {
  if (!`${location.hash}/`.startsWith(dataset['route'] ?? '')) continue
  // The course overview and the practice pages share the prefix `#/learn` with lessons, but need none of their files.
  if (/^#\/learn(\/practice|$)/.test(location.hash)) continue
  const linkAttributes = href.endsWith('.css') ? { rel: 'preload', as: 'style' } : { rel: 'modulepreload' }
  document.head.append(
    Object.assign(document.createElement('link'), { crossOrigin: '', href }, linkAttributes),
  )
}
