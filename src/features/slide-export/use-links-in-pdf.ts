import { useEffect } from 'react'
import { getLinkReach } from '#services/sharing/public-address.ts'

/**
 * Keeps links to the app's other pages clickable in a PDF. They differ from this page's address only in their fragment,
 * so Chromium takes them for links to missing parts of the printed document, and drops them. The page therefore has
 * another address while it is printed.
 */
export function useLinksInPdf(): void {
  useEffect(() => {
    // On a local address, the links lead elsewhere or are left out.
    if (getLinkReach().kind !== 'public') return undefined
    const listeners = new AbortController()
    const { signal } = listeners
    const changeAddress = () => {
      const address = location.href
      const printed = new URL(address)
      printed.searchParams.append('print', '')
      history.replaceState(history.state, '', printed)
      addEventListener('afterprint', () => history.replaceState(history.state, '', address), {
        once: true,
        signal,
      })
    }
    addEventListener('beforeprint', changeAddress, { signal })
    return () => listeners.abort()
  }, [])
}
