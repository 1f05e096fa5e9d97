import { createContext, useContext } from 'react'
import type { Run } from '#engine/client/run/run.ts'
import { useRun } from './run-context.ts'

/**
 * Holds the function that opens a file of any supported type, such as a scenario or a trace, and resolves to whether
 * that succeeded. The application's root provides it.
 */
export const FileOpenerContext = createContext<
  ((run: Run, file: File, ...others: File[]) => Promise<boolean>) | null
>(null)

/** Returns a function that shows the file picker and opens the chosen file. `onOpened` is called on success. */
export function useFilePicker(onOpened?: () => void): () => void {
  const run = useRun()
  const openFile = useContext(FileOpenerContext)
  return () => {
    const input = document.createElement('input')
    // No `accept` filter: a trace can have any extension, or none.
    input.type = 'file'
    input.onchange = async () => {
      const file = input.files?.[0]
      if (file !== undefined && (await openFile?.(run, file))) onOpened?.()
    }
    input.click()
  }
}
