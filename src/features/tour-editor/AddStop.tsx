import { MessageSquarePlus } from 'lucide-react'
import { addTourStep } from '../../services/tour/stops.ts'
import { openDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { initialStepContent } from './first-words.ts'
import { requestStepEditorFocus } from './focus.ts'

/** Adds a tour step at the playhead and opens it in the editor. */
export function AddTourStepButton() {
  const run = useRun()
  const add = () => {
    addTourStep(run, initialStepContent(run))
    requestStepEditorFocus('write')
    openDialog('stops')
  }
  return (
    <Button
      variant="quiet"
      className="add-step"
      title="Rest at this moment, with words of your own. So a scenario becomes a talk."
      onClick={add}
    >
      <MessageSquarePlus aria-hidden="true" /> <span>Add a stop here</span>
    </Button>
  )
}
