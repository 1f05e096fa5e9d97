import { Footprints } from 'lucide-react'
import { useState } from 'react'
import { startViolationTour } from '../../services/tour/tour.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'

/** Starts a step-by-step explanation of the violation at the event with index `event`. */
export function WalkButton({ event }: { event: number }) {
  const run = useRun()
  const [untold, setUntold] = useState(false)
  const walk = async () => setUntold(!(await startViolationTour(run, event)))
  return (
    <Button small disabled={untold} onClick={() => void walk()}>
      <Footprints aria-hidden="true" /> {untold ? 'No explanation available' : 'Walk through it'}
    </Button>
  )
}
