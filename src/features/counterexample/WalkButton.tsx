import { Footprints } from 'lucide-react'
import { useState } from 'react'
import { startViolationTour } from '../../services/tour/tour.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'

/** Starts a step-by-step explanation of the violation at the event with index `event`. */
export function ExplainViolationButton({ event }: { event: number }) {
  const run = useRun()
  const [isUnavailable, setUnavailable] = useState(false)
  const showExplanation = async () => setUnavailable(!(await startViolationTour(run, event)))
  return (
    <Button small disabled={isUnavailable} onClick={() => void showExplanation()}>
      <Footprints aria-hidden="true" /> {isUnavailable ? 'No explanation available' : 'Walk through it'}
    </Button>
  )
}
