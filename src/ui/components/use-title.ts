import { useEffect } from 'react'

/** Sets the document title to "`title` — Whitewater" and restores the previous title on unmount. */
export function usePageTitle(title: string): void {
  useEffect(() => {
    const before = document.title
    document.title = `${title} — Whitewater`
    return () => {
      document.title = before
    }
  }, [title])
}
