import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { filedWorkStore, isInFile } from '#services/persistence/filed-work.ts'
import { isStorageKept } from '#services/storage/eviction.ts'

/** Whether any of these texts, such as lessons or programs, is in no file, while the browser may delete its storage. */
export const useNeedsFile = (texts: readonly string[]): boolean =>
  useIsAtRisk(useStore(filedWorkStore, () => !texts.every(isInFile)))

/** Whether there is work in no file, while the browser may delete its storage. */
export function useIsAtRisk(hasUnfiled: boolean): boolean {
  const [isKept, setKept] = useState(true)
  // The browser is asked to keep its storage at the first change, so its answer may come after any later one.
  useEffect(() => {
    if (hasUnfiled) void isStorageKept().then(setKept)
  })
  return hasUnfiled && !isKept
}
