import { useEffect } from 'react'
import { showToast } from '#services/ui-state/ui-store.ts'

/** Shows `notice` as a toast when the component mounts and whenever the text changes. An empty one is not shown. */
export function useNotice(notice: string): void {
  useEffect(() => {
    if (notice !== '') showToast(notice)
  }, [notice])
}
