import { type ReactNode, Suspense } from 'react'
import { sayFault } from '../../services/ui-state/faults.ts'
import { useRun } from '../hooks/run-context.ts'
import { Guard } from './Guard.tsx'

interface Props {
  readonly children: ReactNode
  /** What stands in its place until it is there. */
  readonly fallback?: ReactNode
  /** It did not come, or it broke. */
  readonly onMissing?: () => void
}

/** A part that is loaded when it is wanted. If it does not come, or breaks, the rest of the page goes on without it. */
export function Part({ children, fallback = null, onMissing }: Props) {
  const run = useRun()
  const tell = (error: unknown) => {
    sayFault(run, error)
    onMissing?.()
  }
  return (
    <Guard broken={() => null} onBroken={tell}>
      <Suspense fallback={fallback}>{children}</Suspense>
    </Guard>
  )
}
