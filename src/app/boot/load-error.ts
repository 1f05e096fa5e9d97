import { msg } from '#core/i18n/translate.ts'
import { reloadPage } from '#services/ui-state/reload.ts'
import { rejectOldBrowser } from './browser-support.ts'

/**
 * Shows a load error with a Reload button. Uses plain DOM, because React itself may have failed to load.
 * @param translate Omitted by the inline script, which has no catalog and must stay small.
 */
export function showAppLoadError(translate = (message: string) => message): void {
  if (rejectOldBrowser()) return
  const notice = Object.assign(document.createElement('div'), { className: 'failure', role: 'alert' })
  const heading = Object.assign(document.createElement('h2'), {
    textContent: translate(msg(/* id: pageNotLoaded */ 'This page could not be loaded')),
  })
  const message = translate(msg('Check your connection, then reload the page. Your work is safe.'))
  notice.append(heading, Object.assign(document.createElement('p'), { textContent: message }))
  notice.append(
    Object.assign(document.createElement('button'), {
      className: 'button',
      textContent: translate(msg('Reload')),
      onclick: reloadPage,
    }),
  )
  document.body.append(notice)
}
