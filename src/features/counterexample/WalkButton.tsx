import { Footprints } from 'lucide-react'
import { useState } from 'react'
import { explain } from '../../services/tour/tour.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'

/** The way to how what was broken in an event came about, step by step. */
export function WalkButton({ event }: { event: number }) {
  const run = useRun()
  const [untold, setUntold] = useState(false)
  const walk = async () => setUntold(!(await explain(run, event)))
  return (
    <Button small disabled={untold} onClick={() => void walk()}>
      <Footprints aria-hidden="true" /> {untold ? 'No explanation available' : 'Walk through it'}
    </Button>
  )
}
