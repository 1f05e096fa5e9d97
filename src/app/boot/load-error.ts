import { msg } from '#core/i18n/translate.ts'
import { removePlaceholder, setPlaceholderStatus } from '#services/ui-state/placeholder.ts'
import { reloadPage } from '#services/ui-state/reload.ts'
import { rejectOldBrowser } from './browser-support.ts'

/** How long the placeholder waits before it suggests a reload. */
const SLOW_LOAD_MS = 20_000

/**
 * Replaces the placeholder with a load error and a Reload button. Uses plain DOM and the placeholder's styles, because
 * React and the app's style sheet may have failed to load.
 * @param translate Omitted by the inline script, which has no translations and must stay small.
 */
export function showAppLoadError(translate = (message: string) => message): void {
  if (rejectOldBrowser()) return
  const notice = Object.assign(document.createElement('div'), { className: 'placeholder', role: 'alert' })
  const heading = Object.assign(document.createElement('h2'), {
    className: 'placeholder-title',
    textContent: translate(msg(/* id: pageNotLoaded */ 'This page could not be loaded')),
  })
  const message = translate(msg('Check your connection, then reload the page. Your work is safe.'))
  notice.append(heading, Object.assign(document.createElement('p'), { textContent: message }))
  notice.append(
    Object.assign(document.createElement('button'), {
      textContent: translate(msg('Reload')),
      onclick: reloadPage,
    }),
  )
  removePlaceholder()
  document.body.append(notice)
}

/**
 * Makes the placeholder suggest a reload if it is still there after a while. There may never be an error to show: a
 * request can hang, and Chromium fires no event when the download of the HTML page itself breaks off.
 */
export function suggestReloadIfSlow(): void {
  setTimeout(() => {
    // Show the text in both English and Chinese, because the translations may be what has failed to arrive.
    const chinese = Object.assign(document.createElement('div'), {
      lang: 'zh-CN',
      textContent: '仍在加载。如果一直没有反应，请检查网络连接并重新加载页面。',
    })
    setPlaceholderStatus(
      'Still loading. If nothing happens, check your connection and reload the page.',
      chinese,
    )
  }, SLOW_LOAD_MS)
}
