import { reloadPage } from '../../services/ui-state/reload.ts'
import { rejectOldBrowser } from './browser-support.ts'

/** Offers a reload when the application fails to load. Uses plain DOM because React may be what is missing. */
export function showAppLoadError(): void {
  if (rejectOldBrowser()) return
  const notice = Object.assign(document.createElement('div'), { className: 'failure', role: 'alert' })
  const heading = Object.assign(document.createElement('h2'), {
    textContent: 'This page could not be loaded',
  })
  const message = 'Check the connection, then reload it. Your work is safe.'
  notice.append(heading, Object.assign(document.createElement('p'), { textContent: message }))
  notice.append(
    Object.assign(document.createElement('button'), {
      className: 'button',
      textContent: 'Reload',
      onclick: reloadPage,
    }),
  )
  document.body.append(notice)
}
