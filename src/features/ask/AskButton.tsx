import { MessageCircleQuestion } from 'lucide-react'
import { openDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'

/** Before an audience there are no panels: the questions open over the stage. */
export const AskButton = () => (
  <Button look="quiet" label="Ask about this moment" onClick={() => openDialog('ask')}>
    <MessageCircleQuestion aria-hidden="true" />
  </Button>
)
