import { type ReactNode, useRef } from 'react'
import { startTraceCheck } from './state/trace-check.ts'

/**
 * Returns a hidden file `input`, which the caller must render, and `choose`, which prompts for a trace to
 * check.
 */
export function useTraceFilePicker(): { readonly input: ReactNode; readonly choose: () => void } {
  const ref = useRef<HTMLInputElement>(null)
  const input = (
    <input
      ref={ref}
      type="file"
      hidden
      aria-label="Trace"
      onChange={({ currentTarget }) => {
        const file = currentTarget.files?.[0]
        if (file !== undefined) startTraceCheck(file.name, { kind: 'file', file })
        // Reset so that choosing the same file again fires another change event.
        currentTarget.value = ''
      }}
    />
  )
  return { input, choose: () => ref.current?.click() }
}
