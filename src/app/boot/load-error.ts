import { reloadPage } from '../../services/ui-state/reload.ts'
import { rejectOldBrowser } from './browser-support.ts'

/** Shows a load error with a Reload button. Uses plain DOM, because React itself may have failed to load. */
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
