import { useSyncExternalStore } from 'react'

const narrow = () => matchMedia('(max-width: 640px), (max-width: 900px) and (orientation: portrait)')

function onChange(tell: () => void): () => void {
  const query = narrow()
  query.addEventListener('change', tell)
  return () => query.removeEventListener('change', tell)
}

/** Whether the two runs stand one above the other, as what-if.css has it. */
export const useIsNarrow = (): boolean => useSyncExternalStore(onChange, () => narrow().matches)
