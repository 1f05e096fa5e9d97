import { MessageSquarePlus } from 'lucide-react'
import { addStop } from '../../services/tour/stops.ts'
import { openDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { firstWords } from './first-words.ts'
import { wishFor } from './focus.ts'

/** Adds a stop at the moment on the screen, and opens it to be written. */
export function AddStop() {
  const run = useRun()
  const add = () => {
    addStop(run, firstWords(run))
    wishFor('write')
    openDialog('stops')
  }
  return (
    <Button
      look="quiet"
      className="add-stop"
      title="Rest at this moment, with words of your own. So a scenario becomes a talk."
      onClick={add}
    >
      <MessageSquarePlus aria-hidden="true" /> <span>Add a stop here</span>
    </Button>
  )
}
