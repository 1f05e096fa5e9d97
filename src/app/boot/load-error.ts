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
  const explanation = document.createElement('p')
  const isCutShort = document.querySelector('[data-single-file]') && !document.getElementById('end-of-build')
  if (isCutShort)
    explanation.append(
      ...inBothLanguages(
        'This file is incomplete. Download it again, or ask for a new copy.',
        '此文件不完整。请重新下载，或请发送者重新发送。',
      ),
    )
  else explanation.append(translate(msg('Check your connection, then reload the page. Your work is safe.')))
  notice.append(heading, explanation)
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
  const status = inBothLanguages(
    'Still loading. If nothing happens, check your connection and reload the page.',
    '仍在加载。如果一直没有反应，请检查网络连接并重新加载页面。',
  )
  setTimeout(() => setPlaceholderStatus(...status), SLOW_LOAD_MS)
}

/** For a failure in which the translations may be what has not arrived. */
const inBothLanguages = (english: string, chinese: string) => [
  english,
  Object.assign(document.createElement('div'), { lang: 'zh-CN', textContent: chinese }),
]
