import { type ReactNode, useRef } from 'react'
import { startTraceCheck } from './state/trace-check.ts'

/** Lets the viewer choose the file of a trace, which is then checked. `input` has to stand somewhere, and is not seen. */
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
        // The same file can be chosen again once the program has written a new one.
        currentTarget.value = ''
      }}
    />
  )
  return { input, choose: () => ref.current?.click() }
}
