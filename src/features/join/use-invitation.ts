import { useEffect, useState } from 'react'
import { type LinkPreview, loadLinkPreview } from './invitation.ts'

const LOAD_ERROR_MESSAGE = 'It could not be loaded. Check the connection, then reload the page.'

/** Returns the preview for the URL fragment `to`, an error message, or `null` while loading. */
export function useLinkPreview(to: string | null): LinkPreview | string | null {
  const [loaded, setLoaded] = useState<{ readonly to: string; readonly result: LinkPreview | string } | null>(
    null,
  )
  useEffect(() => {
    if (to === null) return
    let isCanceled = false
    void loadLinkPreview(to)
      .catch(() => LOAD_ERROR_MESSAGE)
      .then((result) => {
        if (!isCanceled) setLoaded({ to, result })
      })
    return () => {
      isCanceled = true
    }
  }, [to])
  return loaded?.to === to ? loaded.result : null
}
