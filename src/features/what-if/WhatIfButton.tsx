import { Split } from 'lucide-react'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { tryWhatIf } from './state/begin.ts'

/** Splits the screen from a lesson, or before an audience. */
export function WhatIfButton() {
  const run = useRun()
  return (
    <Button look="quiet" label="What if…" onClick={() => tryWhatIf(run)}>
      <Split aria-hidden="true" />
    </Button>
  )
}
