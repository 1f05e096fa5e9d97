import { MessageCircleQuestion } from 'lucide-react'
import { CommandButton } from '../../ui/components/CommandButton.tsx'

/** Before an audience there are no panels: the questions open over the stage. */
export const AskButton = () => (
  <CommandButton command="dialog.ask" look="quiet" iconOnly>
    <MessageCircleQuestion aria-hidden="true" />
  </CommandButton>
)
