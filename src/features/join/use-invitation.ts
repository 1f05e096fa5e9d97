import { useEffect, useState } from 'react'
import { type Invitation, invitationTo } from './invitation.ts'

const MISSING = 'It could not be loaded. Check the connection, then reload the page.'

/** Returns the preview for the URL fragment `to`, an error message, or `null` while loading. */
export function useInvitation(to: string | null): Invitation | string | null {
  const [known, setKnown] = useState<{ readonly to: string; readonly it: Invitation | string } | null>(null)
  useEffect(() => {
    if (to === null) return
    let gone = false
    void invitationTo(to)
      .catch(() => MISSING)
      .then((it) => {
        if (!gone) setKnown({ to, it })
      })
    return () => {
      gone = true
    }
  }, [to])
  return known?.to === to ? known.it : null
}
